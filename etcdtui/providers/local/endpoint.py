"""The endpoint of a local node. It sends no request to another etcd that has taken the node's port.

A copy of a cluster's directory has the ports of the original, which may start at any time.
"""

from collections.abc import Callable
from functools import partial
from typing import Any, cast

from etcdtui.errors import ProviderError
from etcdtui.etcd.api import REQUESTS, EtcdWriter
from etcdtui.etcd.rpc import dial
from etcdtui.polling import wait_until
from etcdtui.providers.endpoints import target
from etcdtui.providers.local.cluster import LocalCluster
from etcdtui.providers.local.node import search_process
from etcdtui.providers.local.ports import accepts, port_of

_PORT_RELEASE_TIMEOUT = 2.0
"""Time in seconds during which the kernel may still accept connections for a killed etcd."""


def dial_node(cluster: LocalCluster, url: str) -> EtcdWriter:
    """Return the API for a client URL. Raises ProviderError if the URL is invalid."""
    return cast(EtcdWriter, _Checked(dial(target(url)), partial(_require_own_etcd, cluster, url)))


class _Checked:
    def __init__(self, inner: EtcdWriter, check: Callable[[], None]) -> None:
        def checked(request: Callable[..., Any], *args: Any, **options: Any) -> Any:
            check()
            return request(*args, **options)

        self.target, self.on_disconnect, self.close = inner.target, inner.on_disconnect, inner.close
        for name in REQUESTS:
            setattr(self, name, partial(checked, getattr(inner, name)))


def _require_own_etcd(cluster: LocalCluster, url: str) -> None:
    """Raise ProviderError if another process is listening on the client port of a stopped node."""
    node = next((node for node in cluster.nodes.values() if node.spec.client_url == url), None)
    if node is None:
        return

    port = port_of(url)
    is_own_or_free = wait_until(lambda: node.process() or not accepts(port), _PORT_RELEASE_TIMEOUT, 0.05)
    if not is_own_or_free and search_process(node.data_dir) is None:
        text = f"{url}: the process listening there does not use the data in {node.data_dir}"
        raise ProviderError(text, "open the directory from which this one was copied")

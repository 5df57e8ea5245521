"""Lists the keys of etcd's v2 API, which uses HTTP and JSON."""

from __future__ import annotations

import contextlib
from http import HTTPStatus
from http.client import HTTPException

from etcdtui.errors import NotPermitted, Refused
from etcdtui.etcd.access import Target
from etcdtui.etcd.rpc.metrics import MetricsConnection
from etcdtui.model.text import sanitize
from etcdtui.model.untrusted import read_json


def read_values(target: Target, directory: str, timeout: float) -> dict[str, str]:
    """See `EtcdReader.v2_values`."""
    with contextlib.closing(MetricsConnection(target, f"/v2/keys{directory}?recursive=true")) as connection:
        try:
            values, nodes = {}, [read_json(connection.read(timeout).metrics)["node"]]
            while nodes:
                node = nodes.pop()
                nodes += node.get("nodes", ())
                if not node.get("dir"):
                    values[str(node["key"])] = str(node.get("value", ""))
        except (OSError, HTTPException, ValueError, KeyError, TypeError, AttributeError) as error:
            if connection.status == HTTPStatus.NOT_FOUND:
                return {}
            # With the status OK, the list was too long.
            kind = NotPermitted if connection.status in (HTTPStatus.OK, HTTPStatus.UNAUTHORIZED) else Refused
            raise kind(f"{target.url} did not list its v2 keys: {sanitize(str(error), 160)}") from None
    return values

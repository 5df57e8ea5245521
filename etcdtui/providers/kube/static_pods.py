"""Provider for kubeadm's static etcd pods. Supports monitoring and maintenance, but not start or stop."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, fields
from typing import Any, ClassVar
from urllib.parse import urlsplit

from etcdtui.config.remote import KubeProfile
from etcdtui.errors import ProviderError
from etcdtui.etcd.api import EtcdWriter
from etcdtui.model.cluster import ClusterState
from etcdtui.model.findings.environment import unmanaged_nodes
from etcdtui.model.health import Finding
from etcdtui.model.text import plural, sanitize
from etcdtui.providers.kube.connection import permissions
from etcdtui.providers.kube.connection.websocket import etcdctl_endpoint
from etcdtui.providers.kube.provider import KubePods
from etcdtui.providers.kube.statefulset.observe.reader import StatefulSetReader
from etcdtui.providers.kube.statefulset.observe.resources import Json, etcd_container, options
from etcdtui.providers.kube.statefulset.observe.spec import EtcdSet, read_set
from etcdtui.providers.kube.statefulset.observe.state import StatefulSetState, pod_state
from etcdtui.providers.kube.statefulset.selection import SELECTOR, SYSTEM, is_static
from etcdtui.providers.kube.statefulset.settings.node_config import read_config
from etcdtui.providers.settings.node_config import NodeConfig
from etcdtui.suggestions import CURRENT_CONTEXT, Kubectl

REASON = (
    "static pods: each kubelet runs them from a local manifest file, so the API server can neither start, "
    "stop nor restart them (deleting one deletes only its mirror pod)"
)
HINT = "use --ssh HOST, or --this-host on a control plane node"


@dataclass(frozen=True, slots=True)
class StaticSet(EtcdSet):
    """Static pods, presented as a StatefulSet."""

    names: tuple[str, ...]
    urls: Mapping[str, str]
    """Advertised client URL of each pod, taken from its command line."""
    options: Mapping[str, tuple[str, ...]]
    """etcdctl flags for each pod that point to the certificates inside that pod."""

    def pod(self, ordinal: int) -> str:
        return self.names[ordinal]

    def ordinal(self, pod: str) -> int | None:
        return self.names.index(pod) if pod in self.names else None

    def host(self, pod: str) -> str:
        return urlsplit(self.urls[pod]).hostname or ""

    def client_url(self, pod: str, *, tls: bool | None = None) -> str:
        """Return the client URL that the pod advertises."""
        del tls
        return self.urls[pod]


class StaticPodsState(StatefulSetState):
    __slots__ = ()
    kind: ClassVar[str] = "static pods"

    def sentence(self) -> str:
        """Return a summary, such as ``etcd: 3 pods, 3 ready``."""
        return f"{self.etcd.name}: {plural(len(self.pods), 'pod')}, {self._ready()} ready"

    def note(self) -> str:
        return f"{self.etcd.namespace} {self._ready()}/{len(self.pods)} static pods ready"

    def _ready(self) -> int:
        return sum(pod_state(pod, self.etcd.container).ready for pod in self.pods.values())


def read_static(namespace: str, pods: Mapping[str, Json], kubectl: Kubectl = CURRENT_CONTEXT) -> StaticSet:
    """Return the static pods that run etcd. Raises ProviderError if there are none."""
    etcds = {name: pod for name, pod in sorted(pods.items()) if is_static(pod)}
    if not etcds:
        raise ProviderError(f"no static pod in namespace {sanitize(namespace)} runs etcd")
    # A second etcd cluster may store Kubernetes events. kubeadm names the main one `etcd`.
    chosen = min((_manifest_name(pod) for pod in etcds.values()), key=lambda name: (name != "etcd", name))
    selected = {name: pod for name, pod in etcds.items() if _manifest_name(pod) == chosen}
    spec = {"replicas": len(selected), "template": {"spec": next(iter(selected.values()))["spec"]}}
    base = read_set({"metadata": {"name": "etcd", "namespace": namespace}, "spec": spec}, kubectl=kubectl)
    # Clear the peer URLs, because `base` has the URLs of only one pod.
    values: dict[str, Any] = {f.name: getattr(base, f.name) for f in fields(EtcdSet)} | {"peer_urls": ""}
    return StaticSet(
        **values,
        names=tuple(selected),
        urls={name: _client_url(pod) for name, pod in selected.items()},
        options={name: _client_flags(pod) for name, pod in selected.items()},
    )


def _manifest_name(pod: Json) -> str:
    """Return the name in a static pod's manifest. The mirror pod's name has the node name appended."""
    return str(pod["metadata"]["name"]).removesuffix(f"-{pod['spec'].get('nodeName', '')}")


def _flag(pod: Json, name: str) -> str:
    """Return the value of a flag on a pod's etcd command line, or an empty string."""
    return next(iter(options(etcd_container(pod["spec"].get("containers") or []) or {}, name)), "")


def _client_url(pod: Json) -> str:
    url = _flag(pod, "advertise-client-urls").partition(",")[0]
    return url or f"https://{(pod.get('status') or {}).get('podIP') or 'unknown'}:2379"


def _client_flags(pod: Json) -> tuple[str, ...]:
    """Return etcdctl's TLS flags. kubeadm's server certificate is also valid as a client certificate."""
    flags = (("cacert", "trusted-ca-file"), ("cert", "cert-file"), ("key", "key-file"))
    return tuple(f"--{ours}={path}" for ours, theirs in flags if (path := _flag(pod, theirs)))


class StaticPodsReader(StatefulSetReader):
    """Reads static pods from the API server in place of a StatefulSet."""

    def _which(self, profile: KubeProfile) -> tuple[str, str]:
        return profile.namespace or SYSTEM, "etcd"

    def _labels(self) -> str:
        return SELECTOR

    def read_set(self) -> EtcdSet:
        """Read the current pods. Raises ProviderError."""
        return read_static(self.namespace, self.pods(), self.access.kubectl)

    def refresh(self) -> StatefulSetState:
        pods = self.pods()
        etcd = read_static(self.namespace, pods, self.access.kubectl)
        return StaticPodsState(etcd, {name: pods[name] for name in etcd.names})


class StaticPods(KubePods):
    """Provider for static pods. It reads the pods and connects to etcd, but cannot start or stop them."""

    reading = permissions.STATIC
    reader_type = StaticPodsReader

    def profile_keys(self) -> Mapping[str, object]:
        namespace = {"namespace": self._state.etcd.namespace} if self._state is not None else {}
        return {**namespace, "static_pods": True}

    def reach_hint(self) -> str:
        return HINT

    def dial(self, url: str) -> EtcdWriter:
        """Connect through a port-forward, or through etcdctl in the pod if we have no client certificate."""
        if self._client_tls() is None and url.startswith("https://"):
            return self._own_etcdctl(self.pod_of(url)[0], url)
        return super().dial(url)

    def _etcdctl_fallback(self, pod: str, url: str) -> EtcdWriter | None:
        return self._own_etcdctl(pod, url) if self._credentials is None else None

    def node_config(self, node: str) -> NodeConfig:
        return read_config(self, node, is_static=True)

    def _own_etcdctl(self, pod: str, url: str) -> EtcdWriter:
        etcd = self.state().etcd
        options = etcd.options.get(pod, ()) if isinstance(etcd, StaticSet) else ()
        return etcdctl_endpoint(self.container(pod), url, options, HINT)

    def findings(self, state: ClusterState) -> tuple[Finding, ...]:
        del state
        return (unmanaged_nodes(REASON, HINT),)

    def check_permissions(self, read_only: bool) -> tuple[Finding, ...]:
        del read_only
        return super().check_permissions(True)

"""Provider for kubeadm's static etcd pods. Supports monitoring and maintenance, but not start or stop."""

from collections.abc import Mapping
from typing import ClassVar

from etcdtui.config.remote import KubeProfile
from etcdtui.errors import ProviderError
from etcdtui.etcd.api import EtcdWriter
from etcdtui.model.cluster import ClusterState
from etcdtui.model.findings.environment import unmanaged_nodes
from etcdtui.model.health import Finding
from etcdtui.model.text import sanitize
from etcdtui.providers.kube.connection.websocket import etcdctl_endpoint
from etcdtui.providers.kube.pod_list import PodList, PodListState, WatchedPods
from etcdtui.providers.kube.statefulset.observe.reader import StatefulSetReader
from etcdtui.providers.kube.statefulset.observe.resources import Json, etcd_container, options
from etcdtui.providers.kube.statefulset.observe.spec import EtcdSet
from etcdtui.providers.kube.statefulset.observe.state import StatefulSetState
from etcdtui.providers.kube.statefulset.selection import SELECTOR, SYSTEM, is_static
from etcdtui.suggestions import CURRENT_CONTEXT, Kubectl

REASON = (
    "static pods: each kubelet runs them from a local manifest file, so the API server can neither start, "
    "stop nor restart them (deleting one deletes only its mirror pod)"
)
HINT = "use --ssh HOST, or --this-host on a control plane node"


class StaticPodsState(PodListState):
    __slots__ = ()
    kind: ClassVar[str] = "static pods"


def read_static(namespace: str, pods: Mapping[str, Json], kubectl: Kubectl = CURRENT_CONTEXT) -> PodList:
    """Return the static pods that run etcd. Raises ProviderError if there are none."""
    etcds = {name: pod for name, pod in sorted(pods.items()) if is_static(pod)}
    if not etcds:
        raise ProviderError(f"no static pod in namespace {sanitize(namespace)} runs etcd")
    # A second etcd cluster may store Kubernetes events. kubeadm names the main one `etcd`.
    chosen = min((_manifest_name(pod) for pod in etcds.values()), key=lambda name: (name != "etcd", name))
    selected = {name: pod for name, pod in etcds.items() if _manifest_name(pod) == chosen}
    urls = {name: _client_url(pod) for name, pod in selected.items()}
    return PodList.of("etcd", namespace, selected, urls, kubectl)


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


class StaticPods(WatchedPods):
    """Provider for static pods. It reads the pods and connects to etcd, but cannot start or stop them."""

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

    def _own_etcdctl(self, pod: str, url: str) -> EtcdWriter:
        pod_json = self.state().pods.get(pod)
        flags = _client_flags(pod_json) if pod_json else ()
        return etcdctl_endpoint(self.container(pod), url, flags, HINT)

    def findings(self, state: ClusterState) -> tuple[Finding, ...]:
        del state
        return (unmanaged_nodes(REASON, HINT),)

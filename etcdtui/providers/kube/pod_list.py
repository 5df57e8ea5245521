"""Presents pods without a StatefulSet as one, for watching and maintenance. Nothing starts or stops them."""

from collections.abc import Mapping
from dataclasses import dataclass, fields
from typing import Any, ClassVar
from urllib.parse import urlsplit

from etcdtui.model.health import Finding
from etcdtui.model.text import plural
from etcdtui.providers.kube.connection import permissions
from etcdtui.providers.kube.provider import KubePods
from etcdtui.providers.kube.statefulset.observe.resources import Json
from etcdtui.providers.kube.statefulset.observe.spec import EtcdSet, read_set
from etcdtui.providers.kube.statefulset.observe.state import StatefulSetState, pod_state
from etcdtui.providers.kube.statefulset.settings.node_config import read_config
from etcdtui.providers.settings.node_config import NodeConfig
from etcdtui.suggestions import Kubectl


@dataclass(frozen=True, slots=True)
class PodList(EtcdSet):
    """Pods with any names, each with its own settings."""

    names: tuple[str, ...]
    urls: Mapping[str, str]
    """The client URL of each pod."""

    @classmethod
    def of(
        cls, name: str, namespace: str, pods: Mapping[str, Json], urls: Mapping[str, str], kubectl: Kubectl
    ) -> PodList:
        first: Json = next(iter(pods.values()), {"spec": {}})
        spec = {"replicas": len(pods), "template": {"spec": first["spec"]}}
        base = read_set({"metadata": {"name": name, "namespace": namespace}, "spec": spec}, kubectl=kubectl)
        # Clear the peer URLs, because `base` has the URLs of only one pod.
        values: dict[str, Any] = {f.name: getattr(base, f.name) for f in fields(EtcdSet)} | {"peer_urls": ""}
        return cls(**values, names=tuple(pods), urls=urls)

    def pod(self, ordinal: int) -> str:
        return self.names[ordinal]

    def ordinal(self, pod: str) -> int | None:
        return self.names.index(pod) if pod in self.names else None

    def host(self, pod: str) -> str:
        return urlsplit(self.urls[pod]).hostname or ""

    def pod_at(self, host: str) -> str:
        return next((pod for pod in self.names if self.host(pod) == host), "")

    def client_url(self, pod: str, *, tls: bool | None = None) -> str:
        del tls
        return self.urls[pod]


class PodListState(StatefulSetState):
    __slots__ = ()
    kind: ClassVar[str] = "pods"

    def sentence(self) -> str:
        """Return a summary, such as ``etcd: 3 pods, 3 ready``."""
        return f"{self.etcd.name}: {plural(len(self.pods), 'pod')}, {self._ready()} ready"

    def note(self) -> str:
        return f"{self.etcd.namespace} {self._ready()}/{len(self.pods)} {self.kind} ready"

    def _ready(self) -> int:
        return sum(pod_state(pod, self.etcd.container).ready for pod in self.pods.values())


class WatchedPods(KubePods):
    """A provider that reads pods and connects to their etcd."""

    reading = permissions.STATIC

    def node_config(self, node: str) -> NodeConfig:
        return read_config(self, node, is_static=True)

    def check_permissions(self, read_only: bool) -> tuple[Finding, ...]:
        del read_only
        return super().check_permissions(read_only=True)

"""Provider for the etcd pods that a label selector matches. A Deployment or an operator may own them."""

from collections import Counter
from collections.abc import Mapping
from dataclasses import replace

from etcdtui.config.remote import KubeProfile
from etcdtui.errors import ProviderError
from etcdtui.etcd.api import EtcdWriter
from etcdtui.model.cluster import ClusterState, Node
from etcdtui.model.findings.environment import unmanaged_nodes
from etcdtui.model.health import Finding
from etcdtui.model.observed.evidence import parse_address
from etcdtui.model.settings.urls import bracketed, split_urls
from etcdtui.model.state.advertised import is_loopback
from etcdtui.model.text import sanitize
from etcdtui.providers.kube.connection.websocket import ExecTarget
from etcdtui.providers.kube.pod_list import PodList, PodListState, WatchedPods
from etcdtui.providers.kube.statefulset.observe.reader import StatefulSetReader
from etcdtui.providers.kube.statefulset.observe.resources import Json, container_of
from etcdtui.providers.kube.statefulset.observe.spec import EtcdSet, read_set
from etcdtui.providers.kube.statefulset.observe.state import StatefulSetState
from etcdtui.providers.kube.statefulset.other_pods import describe_owners, owner_of, runs_member, setting_of

_CONTAINER = "etcd"
_REAL_NAME = "realName"
"""The key that `_with_common_name` adds to etcd's container."""


def _with_common_name(pod: Json) -> Json:
    """Return a copy in which etcd's container has the same name as in all other pods."""
    name = container_of({"spec": {"template": pod}})["name"]

    def renamed(entries: list[Json]) -> list[Json]:
        etcd_entries = [
            {**entry, "name": _CONTAINER, _REAL_NAME: name} for entry in entries if entry["name"] == name
        ]
        return [*etcd_entries, *(entry for entry in entries if entry["name"] not in (name, _CONTAINER))]

    status = pod.get("status") or {}
    return {
        **pod,
        "spec": {**pod["spec"], "containers": renamed(pod["spec"]["containers"])},
        "status": {**status, "containerStatuses": renamed(status.get("containerStatuses") or [])},
    }


def _client_urls(pods: Mapping[str, Json], *, has_certificate: bool) -> dict[str, str]:
    """Prefer the advertised URL, whose host is often the only name in the certificate."""
    advertised = {name: _advertised_url(pod) for name, pod in pods.items()}
    counts = Counter(address.host for address in map(parse_address, advertised.values()) if address)

    urls = {}
    for name, pod in pods.items():
        address = parse_address(advertised[name])
        if address and counts[address.host] == 1:
            urls[name] = advertised[name]
            continue

        # The pods of a Deployment all advertise its Service.
        etcd = read_set({"metadata": pod["metadata"], "spec": {"template": pod}})
        host = (pod.get("status") or {}).get("podIP") or name
        host = bracketed(host)
        urls[name] = f"{'https' if etcd.tls or has_certificate else 'http'}://{host}:{etcd.client_port}"
    return urls


def _advertised_url(pod: Json) -> str:
    urls = split_urls(setting_of(pod, "advertise-client-urls"))
    return next((url for url in urls if not is_loopback(url) and "//0.0.0.0:" not in url), "")


class SelectedPodsReader(StatefulSetReader):
    """Reads the pods of a selector in place of a StatefulSet."""

    def _which(self, profile: KubeProfile) -> tuple[str, str]:
        self._profile = profile
        self._has_had_pods = False
        return profile.namespace or self.access.namespace or "default", sanitize(profile.selector)

    def _labels(self) -> str:
        return self._profile.selector

    def read_set(self) -> EtcdSet:
        return self.refresh().etcd

    def refresh(self) -> StatefulSetState:
        pods = {name: _with_common_name(pod) for name, pod in sorted(self.pods().items()) if runs_member(pod)}
        if not pods and not self._has_had_pods:
            text = f"no pod with the labels {self.name} in namespace {sanitize(self.namespace)} runs etcd"
            raise ProviderError(text, "check the selector, or set the namespace with -n")
        self._has_had_pods = True

        urls = _client_urls(pods, has_certificate=bool(self._profile.tls or self._profile.tls_secret))
        return PodListState(PodList.of(self.name, self.namespace, pods, urls, self.access.kubectl), pods)


class SelectedPods(WatchedPods):
    reader_type = SelectedPodsReader

    def profile_keys(self) -> Mapping[str, object]:
        namespace = {"namespace": self._state.etcd.namespace} if self._state is not None else {}
        return {**namespace, "selector": self.profile.selector}

    def reach_hint(self) -> str:
        pods = list(self._state.pods.values()) if self._state is not None else []
        sets = {owner[1] for pod in pods if (owner := owner_of(pod)) and owner[0] == "StatefulSet"}
        if len(sets) == 1:
            return f"use --statefulset {sanitize(sets.pop())} instead of a selector"
        if owners := describe_owners(pods):
            return f"the pods belong to {owners}: stop, scale or restore them there"
        return "the pods belong to no StatefulSet: stop, scale or restore them with their own manifests"

    def findings(self, state: ClusterState) -> tuple[Finding, ...]:
        del state
        return (unmanaged_nodes("etcdtui does not start or stop these pods", self.reach_hint()),)

    def nodes(self) -> tuple[Node, ...]:
        nodes = super().nodes()
        pods = self.state().pods
        return tuple(_with_identity(node, pods[node.name]) if node.name in pods else node for node in nodes)

    def container(self, pod: str, name: str = "") -> ExecTarget:
        pod_json = self.state().pods.get(pod)
        real_name = pod_json["spec"]["containers"][0][_REAL_NAME] if pod_json else ""
        return super().container(pod, name or real_name)

    def dial(self, url: str) -> EtcdWriter:
        """In a Deployment, a replacement pod has a new name and the same URL."""
        client = super().dial(url)
        self._forward_to(*self.pod_of(url)).current_pod = lambda: self.pod_of(url)[0]
        return client


def _with_identity(node: Node, pod: Json) -> Node:
    """Take the member's name and peer URLs from the pod. They do not follow from the pod's name."""
    peer_urls = tuple(split_urls(setting_of(pod, "initial-advertise-peer-urls")))
    return replace(node, member_name=setting_of(pod, "name") or node.name, peer_urls=peer_urls)

"""Recognizes hosts or a namespace without any etcd, where a cluster can be bootstrapped."""

from __future__ import annotations

from typing import TYPE_CHECKING, NamedTuple, cast

from etcdtui.debug_log import suppress
from etcdtui.errors import EtcdtuiError
from etcdtui.model.text import name_list, sanitize
from etcdtui.providers.base import Provider
from etcdtui.providers.kube.provider import KubeProvider
from etcdtui.providers.kube.statefulset.observe.resources import etcd_container, runs_etcd
from etcdtui.providers.kube.statefulset.selection import candidates_in_all_namespaces
from etcdtui.providers.ssh.bootstrap.provider import SshBootstrapProvider
from etcdtui.providers.ssh.provider import SshProvider

if TYPE_CHECKING:
    from etcdtui.config.remote import KubeProfile, SshProfile


class Vacancy(NamedTuple):
    """The result of a search that has succeeded, and found no etcd."""

    profile: SshProfile | KubeProfile
    place: str
    """Follows ``No etcd``, as in ``on n1, n2``."""
    searched: str


def find_vacancy(provider: Provider) -> Vacancy | None:
    """Return None if there is an etcd, or if that is unknown. Blocks."""
    with suppress(EtcdtuiError):
        if provider.kind == "ssh":
            return _on_hosts(cast("SshProvider", provider))
        if provider.kind == "kube":
            return _in_namespace(cast("KubeProvider", provider))
    return None


def _on_hosts(provider: SshProvider) -> Vacancy | None:
    profile = provider.profile
    if profile.this_host or profile.container:
        return None

    if profile.bootstrap is not None:
        planned = cast("SshBootstrapProvider", provider)
        searched = "The members of the profile have neither a configuration file nor data yet."
        place = f"on {name_list(planned.planned_nodes())}"
        return Vacancy(profile, place, searched) if planned.is_untouched() else None

    hosts = provider.hosts().values()
    if not hosts or any(not host.probed or host.probe_failed or provider.is_node(host) for host in hosts):
        return None

    searched = "Searched the processes, systemd units, static pods and containers."
    return Vacancy(profile, f"on {name_list(host.name for host in hosts)}", searched)


def _in_namespace(provider: KubeProvider) -> Vacancy | None:
    profile = provider.profile
    if profile.static_pods or profile.selector:
        return None

    api = provider.api()
    namespace = profile.namespace or api.access.namespace or "default"
    place = f"in namespace {sanitize(namespace)}"
    sets = api.get(f"/apis/apps/v1/namespaces/{namespace}/statefulsets")["items"]

    if profile.bootstrap is not None:
        if any(item["metadata"]["name"] == profile.statefulset for item in sets):
            return None
        return Vacancy(profile, place, f"The StatefulSet {sanitize(profile.statefulset)} does not exist.")

    pods = api.get(f"/api/v1/namespaces/{namespace}/pods")["items"]
    if any(map(runs_etcd, sets)) or any(etcd_container(pod["spec"].get("containers") or []) for pod in pods):
        return None
    if not profile.namespace and candidates_in_all_namespaces(api):
        return None
    return Vacancy(profile, place, "Searched its StatefulSets and pods: none runs etcd.")

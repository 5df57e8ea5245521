"""The parts that a step needs. Each function raises NotOffered if the provider lacks its part."""

from etcdtui.errors import NotOffered
from etcdtui.providers.base import Provider
from etcdtui.providers.parts.hosts import ControlPlanes, HostAccess
from etcdtui.providers.parts.nodes import (
    Data,
    Lifecycle,
    OfflineTools,
    Provisioning,
    Settings,
)


def need[Part](part: Part | None, provider: Provider, purpose: str) -> Part:
    if part is None:
        raise NotOffered(f"{provider.name}: {provider.kind} providers cannot {purpose}")
    return part


def lifecycle_of(provider: Provider) -> Lifecycle:
    return need(provider.lifecycle, provider, "start or stop nodes")


def provisioning_of(provider: Provider) -> Provisioning:
    return need(provider.provisioning, provider, "manage nodes")


def data_of(provider: Provider) -> Data:
    return need(provider.data, provider, "manage nodes")


def settings_of(provider: Provider) -> Settings:
    return need(provider.settings, provider, "manage nodes")


def offline_tools(provider: Provider) -> OfflineTools:
    return need(data_of(provider).tools, provider, "run etcd's tools on a node")


def control_planes(provider: Provider) -> ControlPlanes:
    return need(
        provider.control_planes, provider, "change a control plane; connect with --ssh or --this-host"
    )


def on_hosts(provider: Provider) -> HostAccess:
    if provider.host_access is None:
        raise NotOffered(f"{provider.name}: only available for hosts that are reached over SSH")
    return provider.host_access


def has_hosts(provider: Provider) -> bool:
    return provider.host_access is not None


def has_pods(provider: Provider) -> bool:
    return provider.orchestration is not None


def has_member_scripts(provider: Provider) -> bool:
    """Return whether scripts on the nodes change the member list, and may delete a node's data."""
    return provider.orchestration is not None and provider.orchestration.replicas.manages_members()

"""Kubernetes' own account of a StatefulSet's pods, which a diagnosis reads. All text is untrusted."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from typing import NamedTuple

from etcdtui.model.unknown import Unknown
from etcdtui.suggestions import CURRENT_CONTEXT, Kubectl

NOT_READ = Unknown("it was not read")
_HOOK_FAILS = "the chart's pre-upgrade hook fails while etcd is down"


class Manifest(NamedTuple):
    """A StatefulSet, and the place where a change of it belongs."""

    namespace: str
    name: str
    container: str
    owner: str = ""
    """The source from which it is applied, such as ``the values of Helm release db``."""
    chart_prefix: str | Unknown | None = None
    """The prefix of its values in Bitnami's chart, such as ``etcd.``; None without that chart."""
    chart_version: tuple[int, ...] = ()
    """The major and minor version of that chart; empty if it is unknown."""
    resources: str = ""
    """The `resources` of etcd's container, as JSON; empty if it has none."""
    is_down: bool = False
    """Whether too few pods are ready for a quorum."""
    cluster: Kubectl = CURRENT_CONTEXT

    def kubectl(self, *words: str, namespace: str | None = None) -> str:
        """Return a command in backticks. The default is the StatefulSet's namespace."""
        return f"`{self.cluster.line(*words, namespace=self.namespace if namespace is None else namespace)}`"

    def change(self, edit: str, value: str = "") -> str:
        """Return the step that edits the manifest. `value` has the same effect in Bitnami's chart."""
        place = self.owner or f"StatefulSet {self.name} ({self.kubectl('edit', 'sts', self.name)})"
        return f"in {place}, {edit}{self.chart_value(value)}"

    def recreate(self, edit: str, value: str = "") -> str:
        """Like `change`, for a field that Kubernetes does not update."""
        delete = self.kubectl("delete", "sts", self.name, "--cascade=orphan")
        place = self.owner or f"a saved copy of the manifest of StatefulSet {self.name}"
        return (
            f"in {place}, {edit}{self.chart_value(value)}; that field is immutable, so run {delete}, "
            "which keeps the pods and PVCs, and apply it again"
        )

    def chart_value(self, value: str) -> str:
        """Return a remark with a value of Bitnami's chart, and with the traps of applying it."""
        if self.chart_prefix is None:
            return ""
        prefix = "" if isinstance(self.chart_prefix, Unknown) else self.chart_prefix
        subchart = ", with the prefix `etcd.` in a subchart" if isinstance(self.chart_prefix, Unknown) else ""
        remarks = [f"chart value `{prefix}{value}`{subchart}"] if value else []
        if value.split(".")[0] == "resources" and self.resources:
            remarks.append(
                f"any such value replaces all of `resourcesPreset`, so start from "
                f"`{prefix}resources={self.resources}`"
            )
        if self.is_down and self.chart_version >= (11, 1):
            remarks.append(
                f"{_HOOK_FAILS}, so set `{prefix}preUpgradeJob.enabled=false` for this one upgrade"
            )
        elif self.is_down and self.chart_version == (11, 0):
            upgrade = self.cluster.line("upgrade", "--no-hooks", namespace=self.namespace, program="helm")
            remarks.append(f"{_HOOK_FAILS}, so skip the hooks, as with `{upgrade}`")
        return f" ({'; '.join(remarks)})" if remarks else ""


class PodEvent(NamedTuple):
    reason: str
    message: str
    at: float


class Container(NamedTuple):
    name: str
    image: str
    is_init: bool
    is_ready: bool
    """For an init container that is no sidecar: whether it has finished."""
    restarts: int
    waiting_reason: str
    error: str
    """The kubelet's explanation of `waiting_reason`, or else of the last exit."""
    started_at: float | None
    """None unless it runs."""
    exit_reason: str
    exit_code: int | None
    exited_at: float
    last_line: str = ""
    """The end of its log. It is read only for a container that holds up its pod."""
    is_sidecar: bool = False
    """Whether it is an init container that keeps running beside the others."""
    has_started: bool = False
    """Whether it runs and has passed its startup probe."""
    last_kill: PodEvent | None = None
    """The last event that says why the kubelet has killed it."""

    @property
    def has_run(self) -> bool:
        return self.started_at is not None or self.exit_code is not None


class KubeletProbe(NamedTuple):
    port: int | str
    scheme: str
    """``HTTP`` or ``HTTPS``; empty unless it is an ``httpGet``."""
    path: str
    timeout: int
    patience: int
    """Seconds from the start of the container until the probe can have failed for good."""


class PendingClaim(NamedTuple):
    name: str
    storage_class: str
    last_event: str


class Service(NamedTuple):
    name: str
    is_headless: bool
    publishes_unready: bool
    selector: str
    selects_pods: bool
    """Whether it selects the StatefulSet's pods."""
    client_target: int | str | None
    """The targetPort behind etcd's client port, if it has that port. A name is kept if the pods lack it."""
    selects_nothing: bool = False


@dataclass(frozen=True, slots=True)
class Workload:
    """The facts that the pods of one StatefulSet share."""

    manifest: Manifest
    service: str
    """Its ``serviceName``."""
    selector: str
    is_ordered: bool
    rolls_out: bool
    """Whether Kubernetes replaces ready pods after a change of the template."""
    password_secret: tuple[str, str] | None = None
    """The name and key of the Secret from which the pods get a password."""
    services: Sequence[Service] | Unknown = NOT_READ
    """All Services of the namespace."""
    policies: Sequence[str] = ()
    """The NetworkPolicies that are known to select the pods."""
    storage_classes: Sequence[str] = ()
    cluster_domain: str | Unknown = NOT_READ
    unread: str = ""
    """The reason why the events or the Services are unknown."""


@dataclass(frozen=True, slots=True)
class Pod:
    """A pod that the StatefulSet wants. If it does not exist, the fields of its spec are the template's."""

    name: str
    workload: Workload
    created_at: float | None = None
    """None if it does not exist."""
    address: str = ""
    is_ready: bool = False
    is_outdated: bool = False
    waits_for: Sequence[str] = ()
    """The earlier pods that must be ready before Kubernetes creates it."""
    not_created: str = ""
    not_scheduled: str = ""
    """The reasons that the controller and the scheduler give."""
    containers: Sequence[Container] = ()
    """The init containers come first."""
    events: Sequence[PodEvent] = ()
    """Oldest first. Of earlier pods of this name, only the reasons why they have ended are included."""
    ended: PodEvent | None = None
    """The reason and message of its status, if the kubelet has rejected or terminated it."""
    claims: Sequence[str] = ()
    pending_claims: Sequence[PendingClaim] = ()
    probes: Mapping[str, KubeletProbe] = field(default_factory=dict)
    """By field, such as ``livenessProbe``."""
    requests: Mapping[str, str] = field(default_factory=dict)
    mounts: Mapping[str, str] = field(default_factory=dict)
    """The kind of volume at each mount path, such as ``secret``."""
    tls_sources: Mapping[str, Sequence[tuple[str, str]]] = field(default_factory=dict)
    """By the path of a TLS file, the objects such as ``secret/NAME`` and their keys that may provide it."""
    user: int | None = None
    fs_group: int | None = None
    uses_host_network: bool = False
    uses_cluster_dns: bool = True
    keeps_data: bool = False
    """Whether its data is known to outlast it."""
    has_hooks: bool = False
    """Whether its scripts may change the member list when it is deleted."""

    @property
    def manifest(self) -> Manifest:
        return self.workload.manifest

    @property
    def is_healthy(self) -> bool:
        return self.is_ready and not any(container.restarts for container in self.containers)

    @property
    def etcd(self) -> Container | None:
        return next(
            (container for container in self.containers if container.name == self.manifest.container), None
        )

    @property
    def blocker(self) -> Container | None:
        """The init container that holds up etcd's container, or else that container."""
        etcd = self.etcd
        for container in self.containers:
            # The kubelet waits for a sidecar only before the first start of etcd.
            is_passed = container.is_sidecar and (container.has_started or (etcd and etcd.has_run))
            if container.is_init and not container.is_ready and not is_passed:
                return container
        return etcd

    def title_of(self, container: Container) -> str:
        if container.name == self.manifest.container:
            return f"container {container.name}"
        is_init = container.is_init and not container.is_sidecar
        return f"{'init container' if is_init else 'sidecar'} {container.name}"

    def last_event(self, *reasons: str, having: str = "") -> PodEvent | None:
        events = (event for event in reversed(self.events) if event.reason in reasons)
        return next((event for event in events if having in event.message), None)  # text of Kubernetes

"""Judges whether a pod comes back, with its data, into its cluster. The review and the diagnosis both ask it.

The running pod and its PVCs decide about the data, and the current template about the return.
"""

import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from typing import NamedTuple

from etcdtui.model.cluster import RunState
from etcdtui.model.kubernetes.pods import Manifest, Service
from etcdtui.model.kubernetes.statefulset import CLAIM, SETTLING_TIME, PodState, unready_with_new_template
from etcdtui.model.settings.arguments import FORCE_NEW_CLUSTER
from etcdtui.model.state.comeback import Comeback, Lack, Obstacle, Origin
from etcdtui.model.unknown import Unknown

IDENTITY = ("name", "initial-advertise-peer-urls")
"""The settings that say which member an etcd is."""
_CLOCK_SKEW = 5.0
_ERASES = re.compile(r"\brm\s|\s-delete\b")
_REPLACE = "replace the member while the others have a quorum, or else save a snapshot and restore it"


class Place(NamedTuple):
    """Where a pod's spec puts the data directory or the WAL."""

    path: str
    """In the container; empty if it is unknown, so that the volume is only the most likely one."""
    kind: str = ""
    """The volume's source field, such as `CLAIM`; empty on the container's own file system."""
    source: str = ""
    """The name of the PVC, or whatever else identifies the storage."""
    inside: str = ""
    """The path on that storage."""
    loss: str = ""
    """The reason why it does not outlast the pod."""
    mount: str = ""
    """The path at which the volume is mounted."""

    def __str__(self) -> str:
        storage = f"PVC {self.source}" if self.kind == CLAIM else f"{self.kind} {self.source}"
        return f"/{self.inside} on {storage}"


class VolumeClaim(NamedTuple):
    phase: str
    is_deleted: bool = False
    created_at: float = 0.0
    is_owned_by_pod: bool = False
    """Whether Kubernetes deletes it with its pod, as it does for the retention policy ``whenScaled``."""


class Start(NamedTuple):
    """The spec of a running pod, or of its successor."""

    places: Sequence[Place]
    """The data directory, and a separate WAL directory."""
    settings: Mapping[str, str]
    service: str
    """The subdomain of its DNS name."""


class PodFacts(NamedTuple):
    running: Start
    coming: Start
    peer_hosts: Sequence[str]
    """The hosts under which the member list has its member."""
    placed_at: float = 0.0
    """A Unix time at which it already had its volumes; 0 if it is unknown."""
    hook: str = ""
    """A preStop command with unknown effects. Scripts that change the member list are judged elsewhere."""


@dataclass(frozen=True, slots=True)
class Evidence:
    """The facts about one StatefulSet. All text is untrusted."""

    manifest: Manifest
    selector: str
    states: Mapping[str, PodState]
    pods: Mapping[str, PodFacts]
    claims: Mapping[str, VolumeClaim] | Unknown
    members: int
    outdated: Sequence[str] = ()
    kept: Sequence[str] = ()
    """The pods below the partition, which are created again from their old template."""
    gates: Sequence[str] = ()
    """The scheduling gates that others have put into the template."""
    awaits_own_name: bool = False
    """Whether start scripts may wait until the pod's name resolves."""
    is_ready_without_quorum: bool = True
    unread_settings: Unknown | None = None
    """Set if the data directory may be named in a source that could not be read."""
    services: Sequence[Service] | Unknown | None = None
    """None if they were not asked for. `Service.selects_pods` is about the template's labels."""
    answers: Mapping[str, Sequence[Obstacle | Unknown]] = field(default_factory=dict)
    """By pod, what Kubernetes or etcd has said when asked about its successor."""


def judge_comeback(evidence: Evidence, name: str, now: float) -> Comeback:
    """Return the answer for one pod at a Unix time."""
    if (pod := evidence.pods.get(name)) is None:
        return Comeback("no pod is left to delete")

    found = (
        *_data_problems(evidence, name, pod),
        *_failing_template(evidence, name, now),
        *_gated(evidence),
        *_other_identity(evidence, pod),
        *_unpublished_name(evidence, pod),
        *evidence.answers.get(name, ()),
    )
    obstacles = tuple(item for item in found if isinstance(item, Obstacle))
    unread = tuple(item for item in found if isinstance(item, Unknown))
    return Comeback(_basis(evidence, pod, obstacles), obstacles, unread)


def _basis(evidence: Evidence, pod: PodFacts, obstacles: Sequence[Obstacle]) -> str | Unknown:
    for obstacle in obstacles:
        if obstacle.lack is Lack.DATA:
            return Unknown(obstacle.reason)

    places = pod.running.places
    if not all(place.path for place in places):
        return Unknown("neither the settings nor the pod show the data directory")
    if pod.hook:
        return Unknown("what its preStop hook does to the data")
    if any(place.kind != CLAIM for place in places):
        return "the data stays on a volume that outlasts the pod"
    if isinstance(evidence.claims, Unknown) or any(place.source not in evidence.claims for place in places):
        return Unknown("its PVC was not found")
    return "the data stays on the PVCs"


# -- the data ------------------------------------------------------------------------------


def _data_problems(evidence: Evidence, name: str, pod: PodFacts) -> Iterator[Obstacle]:
    running, coming = pod.running.places, pod.coming.places
    loss = next((place.loss for place in running if place.loss), "")
    next_loss = next((place.loss for place in coming if place.loss), "")
    if loss and next_loss:
        remedy = "replace the member instead, or move the data to PVCs (volumeClaimTemplates)"
        yield Obstacle(Lack.DATA, loss, remedy, origin=Origin.EPHEMERAL)
        return
    # A pod that no machine has taken has never had any data.
    if evidence.states[name].is_unplaced:
        return

    if loss:
        text = f"only the template has a persistent volume; in the running pod, {loss}"
        yield Obstacle(Lack.DATA, text, _REPLACE, origin=Origin.OTHER_PLACE)
    elif evidence.unread_settings and not running[0].path:
        yield _doubt(evidence.unread_settings)
    elif change := _move(pod, next_loss):
        remedy = f"undo that change of StatefulSet {evidence.manifest.name}, or replace the member"
        yield Obstacle(Lack.DATA, change, remedy, origin=Origin.OTHER_PLACE)

    if _ERASES.search(pod.hook) and any(place.mount and place.mount in pod.hook for place in running):
        text = "its preStop hook deletes files on the volume of the data"
        yield Obstacle(Lack.DATA, text, _REPLACE, is_certain=False)

    for claim in dict.fromkeys(place.source for place in running if place.kind == CLAIM):
        if isinstance(evidence.claims, Unknown):
            yield _doubt(evidence.claims)
        elif problem := _claim_problem(claim, evidence.claims.get(claim), name, pod):
            yield Obstacle(Lack.DATA, problem, _REPLACE, origin=Origin.CLAIM)


def _doubt(unread: Unknown) -> Obstacle:
    text = f"it is unknown whether the data outlives the pod ({unread.reason})"
    return Obstacle(
        Lack.DATA, text, "check your permissions, or try again", is_certain=False, origin=Origin.UNREAD
    )


def _move(pod: PodFacts, next_loss: str) -> str:
    """Describe how the next pod would miss the data of the running one."""
    running, coming = pod.running.places, pod.coming.places
    if next_loss:
        return f"in the next pod, {next_loss}"
    if "data-dir" in pod.running.settings and "data-dir" not in pod.coming.settings:
        return "the template no longer sets data-dir"
    if len(running) != len(coming):
        return "the next pod has another wal-dir"
    for old, new in zip(running, coming, strict=True):
        if str(old) != str(new):
            return f"the pod uses {old}, but the next one would use {new}"
    return ""


def _claim_problem(name: str, claim: VolumeClaim | None, pod_name: str, pod: PodFacts) -> str:
    if claim is None:
        return f"{pod_name} runs without PVC {name}"
    if claim.is_deleted:
        text = f"PVC {name} is being deleted: its data will be lost when pod {pod_name} terminates"
        return f"{text}, unless the reclaim policy is Retain"
    if claim.phase == "Lost":
        return f"PVC {name} has lost its volume"
    if claim.is_owned_by_pod:
        return f"PVC {name} is owned by pod {pod_name}, so Kubernetes deletes both together"
    if pod.placed_at and claim.created_at > pod.placed_at + _CLOCK_SKEW:
        return f"PVC {name} was created again after {pod_name} had mounted the earlier one"
    return ""


# -- the return ----------------------------------------------------------------------------


def _failing_template(evidence: Evidence, name: str, now: float) -> Iterator[Obstacle]:
    states = evidence.states
    if name not in evidence.outdated or name in evidence.kept or not states[name].ready:
        return

    tried = unready_with_new_template(states, evidence.outdated)
    if failing := tuple(other for other in tried if _has_failed(states[other], now)):
        text = f"a new pod gets the new template of StatefulSet {evidence.manifest.name}, "
        text += f"with which {failing[0]} fails ({states[failing[0]].summary[:160]})"
        remedy = f"correct the template or repair {failing[0]}"
        yield Obstacle(Lack.START, text, remedy, is_certain=False, origin=Origin.ROLLOUT, shown_by=failing)


def _has_failed(pod: PodState, now: float) -> bool:
    """Return whether an unready pod is past its start."""
    is_late = pod.created_at > 0 and now - pod.created_at > SETTLING_TIME
    is_rejected = pod.run_state is RunState.FAILED or pod.waiting_reason == "Unschedulable"
    return is_rejected or pod.restarts > 0 or is_late


def _gated(evidence: Evidence) -> Iterator[Obstacle]:
    """A pod that runs with the current template shows that a controller lifts its gates."""
    passed = [
        name for name, state in evidence.states.items() if state.machine and name not in evidence.outdated
    ]
    if evidence.gates and not passed:
        text = f"the template has the scheduling gate {', '.join(evidence.gates)}"
        yield Obstacle(Lack.START, text, "remove that gate", is_certain=False, origin=Origin.PLACEMENT)


def _other_identity(evidence: Evidence, pod: PodFacts) -> Iterator[Obstacle]:
    running, coming = pod.running.settings, pod.coming.settings
    is_forced = coming.get(FORCE_NEW_CLUSTER, "false").lower() in ("", "true", "t", "1")
    if is_forced and evidence.members > 1:
        text = f"its next start has {FORCE_NEW_CLUSTER}, which would split it from the cluster"
        yield Obstacle(
            Lack.CLUSTER, text, "remove that setting", origin=Origin.SETTINGS, terms=FORCE_NEW_CLUSTER
        )

    for setting in IDENTITY:
        old, new = running.get(setting), coming.get(setting)
        is_listed = any(f"//{host}:" in (new or "") for host in pod.peer_hosts)
        if old and new and old != new and not is_listed:
            text = f"the template changes {setting} from {old} to {new}"
            remedy = "undo that change"
            yield Obstacle(
                Lack.CLUSTER, text, remedy, is_certain=False, origin=Origin.SETTINGS, terms=setting
            )


def _unpublished_name(evidence: Evidence, pod: PodFacts) -> Iterator[Obstacle | Unknown]:
    """Open connections outlast the DNS names, so the cluster serves until a pod restarts."""
    name = pod.running.service
    is_used = any(host.split(".")[1:2] == [name] for host in pod.peer_hosts)
    if not is_used or (evidence.members < 2 and not evidence.awaits_own_name):
        return

    if pod.coming.service != name:
        text = f"its peers know it under Service {name}, but serviceName is now {pod.coming.service}"
        yield Obstacle(Lack.CLUSTER, text, f"set `serviceName: {name}` again", origin=Origin.SERVICE)
    elif isinstance(evidence.services, Unknown):
        yield evidence.services.about(f"whether Service {name} publishes the pods")
    elif evidence.services is not None:
        service = next((listed for listed in evidence.services if listed.name == name), None)
        if flaw := service_flaw(name, service, evidence.manifest, evidence.selector):
            yield Obstacle(Lack.CLUSTER, *flaw, origin=Origin.SERVICE)
        elif service and not service.publishes_unready and not evidence.is_ready_without_quorum:
            flaw = unready_flaw(name, evidence.manifest)
            yield Obstacle(Lack.CLUSTER, *flaw, is_certain=False, origin=Origin.COLD_START)


def service_flaw(
    name: str, service: Service | None, manifest: Manifest, selector: str
) -> tuple[str, str] | None:
    """Return the reason why a Service publishes no pod's name, and the remedy."""
    if service is None:
        return f"Service {name} does not exist", (
            f"create Service {name} in namespace {manifest.namespace} with `clusterIP: None`, "
            f"`publishNotReadyAddresses: true`, etcd's ports and the selector `{selector}`"
        )
    if service.selector and not service.selects_pods:
        flaw = f"Service {name} selects {service.selector}, which the pods do not have"
        return flaw, _edit(name, manifest, f"`selector` to `{selector}`")
    return None


def unready_flaw(name: str, manifest: Manifest) -> tuple[str, str]:
    """Like `service_flaw`, for a Service that lacks ``publishNotReadyAddresses``."""
    flaw = f"Service {name} publishes only ready pods, and a pod is not ready without its peers"
    return flaw, _edit(name, manifest, "`publishNotReadyAddresses: true`")


def _edit(name: str, manifest: Manifest, change: str) -> str:
    return f"in Service {name} ({manifest.kubectl('edit', 'service', name)}), set {change}"

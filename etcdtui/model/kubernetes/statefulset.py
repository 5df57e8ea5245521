"""Plain facts about a StatefulSet, its pods, PVCs and PodDisruptionBudgets. Times are Unix seconds."""

from collections.abc import Mapping, Sequence
from typing import NamedTuple

from etcdtui.model.cluster import RunState
from etcdtui.model.state.comeback import Comeback
from etcdtui.model.unknown import Presence
from etcdtui.suggestions import CURRENT_CONTEXT, Kubectl

CLAIM = "persistentVolumeClaim"
"""The source field of a volume that is a PVC."""
INVALID_IMAGE = "InvalidImageName"
HALTED_SUFFIX = "::halted-by-etcdtui"
"""Makes a pod's image name invalid, so that the kubelet cannot run its container."""
STOPPED_SUFFIX = f"::stopped{HALTED_SUFFIX}"
"""The same for a pod that stays a member, and is started again later."""
HALTED = "Halted"
"""The `PodState.waiting_reason` of such a pod."""
KUBELET_WAIT = 60.0
"""Extra seconds after a pod's grace period for a busy kubelet to report that the pod has terminated."""
SETTLING_TIME = 45.0
"""Seconds in which a new pod may still be pending, mounting or initializing without a fault."""
FIRST_ANSWER_TIMEOUT = 10.0
"""Seconds that etcd may need to respond in a container that has just started."""


class PodState(NamedTuple):
    run_state: RunState
    summary: str
    """Short description, e.g. ``Running, ready``."""
    phase: str
    """The pod's phase, with the reason if it has failed; ``exited`` if only its container has."""
    ready: bool
    restarts: int
    last_exit: str
    """Exit reason of the previous container, e.g. ``Error 137``. Empty if it has never restarted."""
    waiting_reason: str
    machine: str
    deleted_at: float | None
    """The end of the grace period of a terminating pod."""
    was_oom_killed: bool = False
    node_problem: str = ""
    """Set if the pod's Kubernetes node is not Ready. The pod's state is then unknown: etcd may still run."""
    created_at: float = 0.0
    started_at: float = 0.0
    """The Unix time since which etcd's container runs, or 0."""

    @property
    def is_unplaced(self) -> bool:
        """Whether it still waits for a Kubernetes node."""
        return self.run_state is RunState.STARTING and not self.machine

    def is_in_first_start(self, when: float) -> bool:
        """Return whether etcd has never failed in this pod, and had no time to respond by a Unix time."""
        if self.restarts or self.deleted_at:
            return False
        if self.run_state is RunState.RUNNING:
            # The start can be later than a poll. A start that is much later means that the clocks differ.
            return self.started_at > 0 and -SETTLING_TIME < when - self.started_at < FIRST_ANSWER_TIMEOUT
        return self.run_state is RunState.STARTING

    def is_new(self, now: float) -> bool:
        """Return `Node.is_new`."""
        is_stuck = self.waiting_reason == "Unschedulable" or abs(now - self.created_at) > SETTLING_TIME
        return self.is_in_first_start(now) and not (self.ready or is_stuck)


def unready_with_new_template(pods: Mapping[str, PodState], outdated: Sequence[str]) -> list[str]:
    """Return the pods that have the current template, if only pods with an older one are ready."""
    ready = {name for name, pod in pods.items() if pod.ready}
    if not ready or not ready <= set(outdated):
        return []
    return [
        name
        for name, pod in pods.items()
        if name not in outdated and pod.run_state is not RunState.STOPPED
        if not (pod.node_problem or pod.deleted_at or pod.waiting_reason == HALTED)
    ]


class Claim(NamedTuple):
    name: str
    pod: str
    phase: str
    """The PVC's phase in Kubernetes, or ``Missing`` or ``Terminating``."""
    created_at: float | None


class Budget(NamedTuple):
    name: str
    kept_pods: int
    """The number of etcd pods that it keeps available, in all StatefulSets that it covers."""
    covers_other_pods: bool
    is_ours: bool


class StatefulSet(NamedTuple):
    name: str
    namespace: str
    wanted: Sequence[str]
    stopped: Sequence[str]
    scaled_away: Mapping[str, Presence]
    """The stopped pods whose replicas another client has removed, and whether each has its volume."""
    unread: Sequence[str]
    """The reasons why related objects could not be read."""
    pods: Mapping[str, PodState]
    member_pods: Mapping[int, str]
    """By member ID; empty for a member that has no pod here."""
    failures: Mapping[str, str]
    """By pod: the reason from etcd's log, or from Kubernetes if the pod cannot be created."""
    self_joining: Sequence[str]
    """The pods whose scripts add their own member at every start."""
    retrying: Sequence[str]
    """The pods that have restarted and may still be in their start scripts."""
    foreign_claims: Sequence[str]
    """The PVCs on which a pod ran another cluster."""
    outdated: Sequence[str]
    partition: int
    claims: Sequence[Claim]
    budgets: Sequence[Budget] | None
    """None without permission to list them."""
    autoscaler: tuple[str, str] | None
    """Its description, and how to disable it."""
    comebacks: Mapping[str, Comeback]
    deletion_reason: str
    has_gate: bool = False
    is_rollout_suspended: bool = False
    """Whether a plan has left the update strategy ``OnDelete``."""
    kubectl: Kubectl = CURRENT_CONTEXT

    def command(self, *words: str) -> str:
        """Return a kubectl command for its namespace."""
        return self.kubectl.line(*words, namespace=self.namespace)

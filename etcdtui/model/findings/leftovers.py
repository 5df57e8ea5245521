"""Reports the leftovers that will block a start or a rollout."""

from collections.abc import Iterator

from etcdtui.model import leftovers as kinds
from etcdtui.model.cluster import ClusterState
from etcdtui.model.findings.base import names, observing, problem, run, warning
from etcdtui.model.findings.codes import Code
from etcdtui.model.findings.mounts import storage_of
from etcdtui.model.health import Finding, Remedy
from etcdtui.model.kubernetes.statefulset import StatefulSet
from etcdtui.model.state.events import Severity
from etcdtui.suggestions import Command

LIST_ARCHIVES = run("look for old archives of etcdtui with", Command("cleanup"))
"""The last step for a full disk."""


def _is_in_use(state: ClusterState) -> bool:
    """A running or unfinished plan needs its devices, and an outage has a more urgent cause."""
    is_running = any(row.activity is not None for row in state.rows)
    return is_running or bool(state.unfinished) or state.leader_id is None


def _removal(kind: kinds.LeftoverKind) -> Remedy:
    return Remedy("cleanup", options=(("remove", kind.name),))


@observing
def fences(state: ClusterState) -> Iterator[Finding]:
    if _is_in_use(state):
        return

    for row in state.rows:
        if not storage_of(state, row).is_fenced:
            continue
        text = f"{names([row])} cannot start: etcdtui has fenced its empty data directory"
        if row.member is None:
            # After a recovery, this is the normal state of the other hosts.
            yield problem(Severity.ADVICE, Code.FENCE_LEFT, text, Remedy("add-member"), row=row)
        else:
            yield warning(Code.FENCE_LEFT, text, Remedy("replace-member", row.key), row=row)


def in_statefulset(workload: StatefulSet, state: ClusterState) -> Iterator[Finding]:
    if _is_in_use(state):
        return

    if workload.has_gate:
        text = f"StatefulSet {workload.name} still has the scheduling gate etcdtui/hold: no new pod can start"
        yield warning(Code.GATE_LEFT, text, _removal(kinds.GATE))

    if workload.is_rollout_suspended:
        text = (
            f"StatefulSet {workload.name} still has etcdtui's updateStrategy OnDelete: "
            "`kubectl rollout restart` and `helm upgrade` replace no pod"
        )
        remedies = (_removal(kinds.STRATEGY), Remedy("rolling-restart"))
        yield warning(Code.STRATEGY_LEFT, text, *remedies)

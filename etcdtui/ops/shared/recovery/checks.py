"""Preconditions and verifications of restores and recoveries."""

from etcdtui.model.cluster import ClusterState, RunState
from etcdtui.model.state.quorum import is_healthy_voter, may_return, quorum_of, quorum_status
from etcdtui.model.text import count_are, plural, sanitize
from etcdtui.ops.arguments.recovery import (
    NewClusterHealthy,
    NodesRunning,
    NodesStopped,
    QuorumLost,
    ServesAlone,
)
from etcdtui.ops.engine.answers import Answer, Lift, Pass, Refusal
from etcdtui.ops.engine.preconditions import Answers, Facts
from etcdtui.ops.engine.verifications import CheckResult, undone_stop, verification


@verification(NodesStopped)
def _nodes_stopped(_args: NodesStopped, state: ClusterState) -> CheckResult:
    if undone := undone_stop(state.nodes):
        return undone

    running = (node for node in state.nodes if node.run_state is not RunState.STOPPED)
    left = [f"{sanitize(node.name)} {node.run_state.phrase}" for node in running]
    left += [f"{sanitize(row.name)} still answers" for row in state.rows if row.reading.answered]
    return CheckResult(not left, ", ".join(left) or f"{count_are(len(state.nodes), 'node')} stopped")


@verification(NodesRunning)
def _nodes_run(args: NodesRunning, state: ClusterState) -> CheckResult:
    states = {node.name: node.run_state for node in state.nodes}
    wanted = [(sanitize(name), states.get(name, RunState.UNKNOWN)) for name in args.nodes]
    left = [f"{name} {run_state.phrase}" for name, run_state in wanted if run_state is not RunState.RUNNING]
    if left:
        return CheckResult(done=False, text=", ".join(left), stable_for=0.0)

    text = "1 node runs" if len(wanted) == 1 else f"{len(wanted)} nodes run"
    return CheckResult(done=True, text=text, stable_for=1.0)


@verification(NewClusterHealthy)
def _new_cluster(args: NewClusterHealthy, state: ClusterState) -> CheckResult:
    expected = args.members
    name = f"{args.cluster_id:x}"
    if args.cluster_id not in {status.cluster_id for status in state.answers}:
        return CheckResult(done=False, text=f"cluster {name} does not answer yet")

    figures = quorum_status(state)
    done = len(state.members) == figures.healthy == expected
    return CheckResult(done, f"the new cluster {name}: {figures.sentence()}")


@verification(ServesAlone)
def _alone(args: ServesAlone, state: ClusterState) -> CheckResult:
    row = state.row_of_node(args.node)
    node = row.node if row is not None and not row.reading.answered else None
    if node is not None and node.run_state.has_ended:
        text = f"{sanitize(node.name)} {node.run_state.phrase}: {sanitize(node.detail)}"
        return CheckResult(done=False, text=text, lost=True, stable_for=3.0)

    if row is None or not row.reading.answered:
        reason = f": {sanitize(row.reading.reason)}" if row is not None and row.reading.reason else ""
        return CheckResult(done=False, text=f"{sanitize(args.node)} does not answer yet{reason}")

    if len(state.members) != 1:
        return CheckResult(
            done=False, text=f"the member list still has {plural(len(state.members), 'member')}"
        )
    return CheckResult(
        is_healthy_voter(state, row), f"{sanitize(row.name)} is the only member and serves clients"
    )


def check_quorum_lost(facts: Facts) -> Answers:
    yield _quorum_lost(facts.arguments(QuorumLost), facts.state)


def _quorum_lost(args: QuorumLost, state: ClusterState) -> Answer:
    status = quorum_status(state)
    if state.data_loss is not None and state.data_loss.keeper:
        return Refusal("the recovery replaces the cluster that the other members have formed", Lift.WAIVER)

    if not state.members_known:
        text = "the member list is unknown, so a lost quorum cannot be confirmed"
        if state.members_error:
            text += f" ({sanitize(state.members_error, 200)})"
        return Refusal(f"{text}: first try to start the members", Lift.WAIVER)
    if status.has_quorum:
        return Refusal(
            f"the cluster has its quorum ({status.sentence()}): replace the failed members instead"
        )

    answering = sum(row.reading.answered for row in state.voters)
    if answering >= status.quorum:
        return Refusal(f"{answering} of {status.voters} voters answer: wait for their election", Lift.WAIVER)

    silent = [row for row in state.voters if not row.reading.answered and may_return(row)]
    silent = [row for row in silent if row.node is None or row.node.name not in args.old]
    startable = [row for row in silent if row.node and row.node.run_state is not RunState.UNKNOWN]
    if answering + len(startable) >= quorum_of(status.voters):
        names = ", ".join(sanitize(row.name) for row in startable)
        return Refusal(
            f"starting {names} may restore the quorum without data loss: try that first", Lift.WAIVER
        )

    if answering + len(silent) >= status.quorum:
        names = ", ".join(sanitize(row.name) for row in silent if row not in startable)
        text = f"the data of {names} could not be checked, and may restore the quorum without data loss"
        return Refusal(f"{text}: recover only if it is lost for good", Lift.WAIVER)

    return Pass(f"{status.sentence()}, and too few nodes are left to bring it back")

"""Drift findings: mismatches between replicas, pods, PVCs and members, each with a safe remedy."""

from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import replace
from functools import partial
from itertools import takewhile

from etcdtui.model.cluster import ClusterState, RunState, State
from etcdtui.model.findings import leftovers
from etcdtui.model.findings.base import critical, not_checked, observing, ok, problem, run, warning
from etcdtui.model.findings.codes import Code
from etcdtui.model.findings.lost_nodes import lost_nodes
from etcdtui.model.findings.pod_reasons import CONFIG_ERRORS, IMAGE_PULL_ERRORS
from etcdtui.model.health import Finding, Remedy, Step
from etcdtui.model.kubernetes.statefulset import (
    HALTED,
    KUBELET_WAIT,
    StatefulSet,
    unready_with_new_template,
)
from etcdtui.model.leftovers import VOLUME
from etcdtui.model.next_step import recovery_command
from etcdtui.model.state.comeback import Obstacle, Origin
from etcdtui.model.state.events import Severity
from etcdtui.model.state.quorum import is_healthy_voter, quorum_of, quorum_status
from etcdtui.model.text import duration, name_list, plural, sanitize
from etcdtui.model.unknown import ABSENT, PRESENT
from etcdtui.suggestions import Command

CHECK = "drift"
CRASH_LOOP_RESTARTS = 3
"""Restart count from which a failed container is treated as crash looping."""
DATA_LOST_MESSAGES = (
    "member/.touch: not a directory",
    "has already been bootstrapped",
    "Was the raft log corrupted, truncated, or lost?",
    "could not retrieve cluster information from the given URLs",
)
"""Fatal etcd log messages that indicate a lost data directory. The second appears if the member had joined an
existing cluster.
"""
MEMBER_REMOVED_MESSAGES = ("permanently removed from the cluster", "etcdserver: member not found")
"""Fatal messages of etcd and of start scripts when the data directory belongs to a removed member."""
_UNUSABLE_DATA = (*DATA_LOST_MESSAGES, *MEMBER_REMOVED_MESSAGES)
DISK_FULL_MESSAGE = "no space left on device"
NEW_PVC_MAX_AGE = 3600.0
"""Maximum age in seconds at which a recreated PVC is reported as the cause of its member's failure."""
INITIAL_PVC_WINDOW = 60.0
"""The initial PVCs of a cluster are assumed to be created within this many seconds of each other."""
_UNLESS_RETAINED = "unless the reclaim policy is Retain"


@observing
def drift(workloads: Sequence[StatefulSet], state: ClusterState, now: float) -> tuple[Finding, ...]:
    """Return the mismatches at a Unix time, most dangerous first, or one OK finding if there are none."""
    findings = list(_shared_budgets(workloads, len(state.voters))) if len(workloads) > 1 else []
    for workload in workloads:
        if workload.deletion_reason:
            text = f"{workload.deletion_reason}, with all pods and PVCs"
            text += f", and their data {_UNLESS_RETAINED}: save a snapshot while etcd runs"
            findings.append(critical(Code.STATEFULSET_DELETED, text, Remedy("snapshot-save")))
            continue
        findings += (
            *(not_checked(CHECK, reason) for reason in workload.unread),
            *lost_nodes(workload, state),
            *_scaled_down(workload, state),
            *(_membership(workload, state, now) if state.members_known else ()),
            *_crash_loops(workload, state),
            *_stuck_pods(workload, now),
            *_pvc_problems(workload, state),
            *_comebacks(workload),
            *_new_pvcs(workload, state, now),
            *_absent_pods(workload, state),
            *leftovers.in_statefulset(workload, state),
            *_autoscaler(workload),
            *_outdated_pods(workload),
            *(_budgets(workload) if len(workloads) == 1 else ()),
        )
    return tuple(dict.fromkeys(findings)) or (ok(CHECK, "replicas, pods, PVCs and members agree"),)


def _of_pod(code: Code, pod: str, message: str, action: str = "", manual: Step = "") -> Finding:
    return warning(code, message, *([Remedy(action, pod)] if action else []), about=[pod], manual=manual)


def _scale_to(voters: int) -> Remedy:
    return Remedy("scale", options=(("voters", str(voters)),))


def _scaled_down(workload: StatefulSet, state: ClusterState) -> Iterator[Finding]:
    """Report the members that another client has stopped by lowering the replicas."""
    away = workload.scaled_away
    replicas = len(workload.wanted)
    if not away or state.pending:
        return
    lost = [pod for pod, data in away.items() if data is ABSENT]
    # Pods start in order, and a pod that has lost its data must not start.
    startable = list(takewhile(lambda pod: away[pod] is PRESENT, away))
    remedies = [Remedy("start-node", pod) if lost else Remedy("start-all") for pod in startable[:1]]
    text = f"StatefulSet {workload.name} was scaled to {plural(replicas, 'replica')}"
    text += f", which stopped {name_list(away)}"
    text += f"; {name_list(lost)} would start without data" if lost else ""
    size = replicas + len(startable or away)
    scale = workload.command("scale", "sts", workload.name, f"--replicas={size}")
    manual: Step = scale if startable else f"if the PVCs of {name_list(away)} still exist: {scale}"
    voters = len(state.voters if state.members_known else state.nodes)
    if quorum_status(state).has_quorum:
        left = sum(workload.member_pods.get(row.member_id or 0) not in away for row in state.voters)
        shrink = run(
            "or remove their members with",
            Command.action("scale", voters=left),
            otherwise="or remove their members",
        )
        note = "Stopped members still count for the quorum until they are removed."
        remedies = [_scale_to(left)] if lost else remedies
        yield warning(
            Code.MEMBER_WITHOUT_NODE,
            text,
            *remedies,
            about=away,
            note=note,
            manual=() if lost else (manual, shrink),
        )
        return
    if lost and voters - len(away) + len(startable) < quorum_of(voters):
        remedies = [Remedy("recover-quorum", override=True)] if voters - len(lost) < quorum_of(voters) else []
        recover = recovery_command(state)
        manual = run(
            f"do not scale up: {lost[0]} would vote without its data. Bring its volume back, or run", recover
        )
    finding = critical(Code.SCALED_DOWN, text, *remedies, about=away, manual=manual)
    if state.members_known:
        yield replace(finding, proof=f"the member list still has {name_list(away)}")
    else:
        yield replace(finding, verify=f"make sure that the cluster had {plural(voters, 'member')}")


def _membership(workload: StatefulSet, state: ClusterState, now: float) -> Iterator[Finding]:
    """Report members without a replica, members that never started, and running pods without a member."""
    for member in state.members:
        pod = workload.member_pods[member.id]
        label = f"member {sanitize(member.label)} ({member.hex_id})"
        left = sum(not other.is_learner and other is not member for other in state.members)
        if pod and pod not in (*workload.wanted, *workload.stopped, *workload.pods):
            text = f"{label} has no pod and no StatefulSet replica"
            if member.started and state.answers and not quorum_status(state).has_quorum:
                manual = f"if its PVC still exists, raise the replicas until {pod} runs"
                yield warning(Code.MEMBER_WITHOUT_NODE, text, about=[member.label], manual=manual)
            else:
                text += ": remove the member"
                yield warning(Code.MEMBER_WITHOUT_NODE, text, _scale_to(left), about=[member.label])
        elif not member.started and pod in workload.pods:
            text = f"{label} was added and has not started in {pod}"
            yield _of_pod(Code.POD_NOT_JOINED, pod, text)
        elif not member.started and not pod:
            text = f"{label} was added and belongs to no pod: remove the member"
            yield warning(Code.MEMBER_WITHOUT_NODE, text, _scale_to(left), about=[member.label])

    rows = {name: state.row_of_node(name) for name in workload.pods}
    foreign = [name for name, row in rows.items() if row is not None and state.is_foreign(row)]
    for name, status in workload.pods.items():
        is_running = status.run_state is RunState.RUNNING and not (status.deleted_at or status.is_new(now))
        if is_running and name not in (*workload.member_pods.values(), *foreign):
            text = f"pod {name} is running but is not a member"
            yield _of_pod(Code.POD_WITHOUT_MEMBER, name, text, "replace-member")
    if foreign:
        yield _foreign_pods(workload, foreign)


def _foreign_pods(workload: StatefulSet, foreign: Sequence[str]) -> Finding:
    """Report the pods that run another cluster. No action changes such a pod while it runs."""
    names = name_list(foreign)
    text = f"{names} {'runs' if len(foreign) == 1 else 'run'} another cluster, which may have accepted writes"
    steps: list[Step] = ["save a snapshot from each cluster, and decide which one has the data to keep"]

    kept = workload.wanted[: -len(foreign)]
    claims = [claim.name for claim in workload.claims if claim.pod in foreign]
    if kept and claims and not set(kept) & set(foreign):
        scale = workload.command("scale", "sts", workload.name, f"--replicas={len(kept)}")
        delete = workload.command("delete", "pvc", *claims)
        steps += (
            f"to keep only the data of {name_list(kept)}, run `{scale}` and `{delete}`",
            run("then run", Command.action("scale", voters=len(workload.wanted))),
        )
    return warning(Code.POD_WITHOUT_MEMBER, text, about=foreign, manual=steps)


def _crash_loops(workload: StatefulSet, state: ClusterState) -> Iterator[Finding]:
    """Report pods that keep failing. The remedy depends on etcd's last log message."""
    for name, pod in workload.pods.items():
        why = workload.failures.get(name) or sanitize(pod.summary, 80)
        is_lost = any(phrase in why for phrase in _UNUSABLE_DATA)  # text of etcd
        if pod.waiting_reason == HALTED:
            text = f"{name} was halted by etcdtui, because its data belongs to no member of this cluster"
            yield _of_pod(Code.POD_FAILING, name, text, "replace-member")
            continue
        row = state.row_of_node(name)
        is_silent = name in workload.retrying and row is not None and row.state is State.DOWN
        is_failing = is_silent or pod.run_state is RunState.FAILED
        # The current run of a silent pod counts too, because it may hang until its liveness probe fails.
        if not is_failing or not (is_lost or pod.restarts + is_silent >= CRASH_LOOP_RESTARTS):
            continue
        text = f"{name} keeps failing ({pod.restarts} restarts, {why})"
        if is_lost or name in workload.self_joining:
            yield _of_pod(Code.POD_FAILING, name, text, "replace-member", "replace the member")
        elif is_silent and not workload.failures.get(name):
            text += ": its start script hides etcd's errors, so a setting may be wrong"
            yield _of_pod(Code.POD_FAILING, name, text, "replace-member")
        else:
            advice = "expand its PVC" if DISK_FULL_MESSAGE in why else ""  # text of etcd
            yield _of_pod(Code.POD_FAILING, name, text, manual=advice)


def _stuck_pods(workload: StatefulSet, now: float) -> Iterator[Finding]:
    """Report pods that Kubernetes cannot start or terminate."""
    for name, pod in workload.pods.items():
        summary = sanitize(pod.summary, 160)
        report = partial(_of_pod, Code.POD_NOT_STARTING, name)
        if pod.deleted_at is not None:
            if now - pod.deleted_at > KUBELET_WAIT and not pod.node_problem:
                machine = sanitize(pod.machine or "its machine", 80)
                text = f"{name} should have terminated {duration(now - pod.deleted_at)} ago on {machine}"
                yield _of_pod(Code.POD_NOT_TERMINATING, name, text)
        elif pod.waiting_reason == "Unschedulable":
            yield report(f"{name} is {summary}", manual="give it a node and a volume that meet its demands")
        elif pod.waiting_reason in IMAGE_PULL_ERRORS:
            yield report(f"{name} does not start, {summary}", manual="use an image that its node can pull")
        elif pod.waiting_reason in CONFIG_ERRORS:
            yield report(
                f"{name} does not start, {summary}", manual="correct that in the StatefulSet's template"
            )


def _pvc_problems(workload: StatefulSet, state: ClusterState) -> Iterator[Finding]:
    """Report unbound PVCs, and PVCs of removed members, which a new pod with the same name would reuse."""
    for pvc, pod, phase, _ in workload.claims:
        if pvc in workload.foreign_claims and not _is_healthy(state, pod):
            text = f"PVC {pvc} holds the data of another cluster, which may have accepted writes"
            copy_first = "copy the data that you need, then run"
            if pod in (*workload.wanted, *workload.stopped):
                replacement = Command("replace-member", (pod, "--accept-data-loss"), node=pod, options=())
                yield _of_pod(Code.PVC_FOREIGN, pod, text, manual=run(copy_first, replacement))
            else:
                yield warning(
                    Code.PVC_FOREIGN,
                    text,
                    manual=f"{copy_first} `{workload.command('delete', 'pvc', pvc)}`",
                )
        elif pod not in workload.pods:
            if state.members_known and pod not in (*workload.member_pods.values(), *workload.stopped):
                text = f"PVC {pvc} has no pod and no member: scaling up deletes it first"
                remove = Command("cleanup").with_option("remove", VOLUME.name)
                step = run("to compare its data with the cluster and delete it now, run", remove)
                yield warning(Code.PVC_LEFT_OVER, text, manual=step)
        elif phase == "Pending":
            yield warning(Code.PVC_UNBOUND, f"PVC {pvc} is not bound")


def _comebacks(workload: StatefulSet) -> Iterator[Finding]:
    """Report what a node drain or an update would do to the pods. A review refuses for the same reasons."""
    hindered: dict[Obstacle, list[str]] = {}
    for pod, comeback in workload.comebacks.items():
        for obstacle in comeback.obstacles:
            hindered.setdefault(obstacle, []).append(pod)

    for obstacle, pods in hindered.items():
        reason = sanitize(obstacle.reason, 400)
        # The reason why a pod already fails is a cause, and a failing rollout has its own finding.
        working = [pod for pod in pods if workload.pods[pod].ready]
        if obstacle.origin is Origin.CLAIM:
            yield _of_pod(Code.PVC_LOST, pods[0], reason, "replace-member")
        elif obstacle.origin is Origin.EPHEMERAL:
            text = f"{pods[0]}: {reason}; a node drain or an update would delete it"
            yield _of_pod(Code.EPHEMERAL_DATA, pods[0], text)
        elif working and obstacle.origin not in (Origin.ROLLOUT, Origin.COLD_START, Origin.UNREAD):
            is_service = obstacle.origin is Origin.SERVICE
            code = Code.POD_NAMES_UNRESOLVED if is_service else Code.POD_WOULD_NOT_RETURN
            text = f"{name_list(working)} would not come back after a node drain or an update: {reason}"
            yield warning(code, text, about=working, manual=sanitize(obstacle.remedy, 400))


def _is_healthy(state: ClusterState, pod: str) -> bool:
    row = state.row_of_node(pod)
    return row is not None and is_healthy_voter(state, row)


def _new_pvcs(workload: StatefulSet, state: ClusterState, now: float) -> Iterator[Finding]:
    """Report unhealthy voters whose PVC was recreated. They have lost their data but may still vote."""
    first = min((claim.created_at for claim in workload.claims if claim.created_at), default=0.0)
    unhealthy = {
        workload.member_pods[row.member.id]: row.key
        for row in state.voters
        if row.member is not None and row.member.started and not is_healthy_voter(state, row)
    }
    for pvc, pod, _, when in workload.claims:
        if pod in unhealthy and _is_between_runs(workload, pod, state.wall_time):
            continue
        if pod in unhealthy and when and when - first > INITIAL_PVC_WINDOW and now - when < NEW_PVC_MAX_AGE:
            text = f"PVC {pvc} was created {duration(max(0.0, now - when))} ago, and {pod} is not healthy"
            text += "; if it ran before that, it no longer has its data"
            remedy = Remedy("replace-member", unhealthy[pod])
            yield critical(Code.PVC_RECREATED, text, remedy, about=[pod])


def _is_between_runs(workload: StatefulSet, name: str, polled_at: float) -> bool:
    """Return whether a pod was stopped, terminating or starting. Its silence then says nothing about data."""
    pod = workload.pods.get(name)
    if pod is None or pod.run_state is RunState.STOPPED or pod.deleted_at:
        return True
    return pod.is_in_first_start(polled_at)


def _absent_pods(workload: StatefulSet, state: ClusterState) -> Iterator[Finding]:
    """Report replicas that have no pod, and stopped nodes."""
    for name in workload.wanted:
        if name not in workload.pods:
            why = f" ({workload.failures[name]})" if workload.failures.get(name) else ""
            text = f"{name} has no pod{why}: Kubernetes creates it once the cause is fixed"
            yield warning(Code.POD_NOT_STARTING, text, about=[name], terms=["no pod"])
        elif workload.pods[name].run_state is RunState.STOPPED:
            yield _of_pod(Code.POD_STOPPED, name, f"{name} is stopped: start it", "start-node")
    for left, name in enumerate(() if workload.scaled_away else workload.stopped, len(workload.wanted)):
        if state.members_known and name not in workload.member_pods.values():
            text = f"{name} is stopped and its member was removed: scale to {left} to decommission it"
            yield warning(Code.POD_WITHOUT_MEMBER, text, _scale_to(left), about=[name])
        elif not any(c.pod == name and c.name in workload.foreign_claims for c in workload.claims):
            yield warning(Code.POD_STOPPED, f"{name} is stopped: start it", Remedy("start-all"), about=[name])


def _autoscaler(workload: StatefulSet) -> Iterator[Finding]:
    if workload.autoscaler is not None:
        scaler, advice = workload.autoscaler
        text = f"{scaler}, but ignores etcd membership: it stops voters and adds idle pods: {advice}"
        yield warning(Code.AUTOSCALER, text)


def _outdated_pods(workload: StatefulSet) -> Iterator[Finding]:
    """Report pods with an outdated template that Kubernetes will not update automatically."""
    broken = unready_with_new_template(workload.pods, workload.outdated)
    broken += [name for name in workload.wanted if name not in workload.pods and workload.failures.get(name)]
    # Pods below the partition are recreated from the old template.
    kept = [name for name in workload.outdated if name in workload.wanted[: workload.partition]]
    for names in (kept, [name for name in workload.outdated if name not in kept]):
        if not names:
            continue
        verb = "has" if len(names) == 1 else "have"
        text = f"{name_list(names)} {verb} an older template of StatefulSet {workload.name}"
        if broken:
            text += f", and the new one has not made {name_list(broken)} ready"
            manual = f"keep {name_list(names)} running until a pod is ready with the current template"
            yield warning(Code.POD_OUTDATED, text, about=names, manual=manual)
        elif names is kept:
            # Lowering the partition would make Kubernetes replace the pods without checking etcd's health.
            patch = '{"spec":{"updateStrategy":{"type":"OnDelete","rollingUpdate":null}}}'
            command = workload.command("patch", "sts", workload.name, "-p", patch)
            text += f", and its updateStrategy has partition {workload.partition}"
            text += ": a restart keeps the old one"
            text += f"; to update them by a rolling restart, first {command}"
            yield warning(Code.POD_OUTDATED, text, about=names)
        else:
            yield warning(Code.POD_OUTDATED, text, Remedy("rolling-restart"), about=names)


def _shared_budgets(workloads: Sequence[StatefulSet], voters: int) -> Iterator[Finding]:
    """Report if a node drain could break the quorum of a cluster that spans several StatefulSets."""
    if voters < 3 or any(workload.budgets is None for workload in workloads):
        return
    sizes = Counter(w.budgets[0] if w.budgets else None for w in workloads for _ in (*w.wanted, *w.stopped))
    lost = sum(max(0, size - budget.kept_pods) if budget else size for budget, size in sizes.items())
    if voters - lost < (quorum := quorum_of(voters)):
        text = f"a drain may evict {lost} of {voters} voters in all StatefulSets, and quorum is {quorum}"
        advice = f"cover all of their pods with one PodDisruptionBudget with minAvailable {quorum}"
        yield warning(Code.BUDGET_UNSAFE, f"{text}: {advice}")


def _budgets(workload: StatefulSet) -> Iterator[Finding]:
    """Report PodDisruptionBudgets that allow a node drain to break quorum."""
    size = len(workload.wanted) + len(workload.stopped)
    if workload.budgets is None or size < 3:
        return
    if not workload.budgets:
        # Many charts create none by default, and the cluster is healthy without one.
        text = "no PodDisruptionBudget covers the pods: a drain may break quorum"
        yield problem(Severity.ADVICE, Code.BUDGET_MISSING, text)
    elif len(workload.budgets) > 1:
        names = ", ".join(sanitize(budget.name) for budget in workload.budgets)
        text = f"PodDisruptionBudgets {names} cover the same pods: Kubernetes then evicts none"
        yield warning(Code.BUDGETS_OVERLAP, text)
    for name, kept, covers_other_pods, is_ours in workload.budgets:
        if kept < (quorum := quorum_of(size)):
            text = f"PodDisruptionBudget {sanitize(name)} keeps {kept} of {size} pods, quorum is {quorum}"
            if covers_other_pods:
                text += ": it covers other pods too, so create a separate budget for etcd"
            else:
                text += f": set minAvailable to {quorum}"
            remedies = [_scale_to(size)] if is_ours and not covers_other_pods else []
            yield warning(Code.BUDGET_UNSAFE, text, *remedies)

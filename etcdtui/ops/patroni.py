"""Warns that Patroni demotes PostgreSQL while etcd has no quorum."""

from __future__ import annotations

import contextlib
import shlex
from collections.abc import Callable, Iterator, Sequence
from dataclasses import replace

from etcdtui.errors import EtcdtuiError
from etcdtui.etcd.api import EtcdReader
from etcdtui.etcd.patroni import PatroniCluster, find_clusters
from etcdtui.model.cluster import ClusterState
from etcdtui.model.quorum import is_healthy_voter, quorum_of, quorum_status
from etcdtui.model.text import sanitize
from etcdtui.model.versions import may_have_v2_api
from etcdtui.ops import reconfigure
from etcdtui.ops.engine.plan import AFTERWARDS, Plan, Step
from etcdtui.ops.engine.plan_migration import notes_of
from etcdtui.ops.reconfigure import Restart

SEARCH_TIMEOUT = 3.0
MAX_NAMES = 10
_SUBJECT = "Patroni ("
_STOP_ALL = ("nodes.stop", "node.restore", "data.copy", "data.unshelve", "node.force-new")
_STOP = ("node.stop", "node.kill")
_PAUSE = ("node.restart", "node.renew", "node.empty", "member.defrag")


def with_patroni(plan: Plan, state: ClusterState, reader: Callable[[str], EtcdReader]) -> Plan:
    """Return the plan with review lines for Patroni, if it interrupts quorum and a member has such keys."""
    answers = [(status, row.endpoint) for row in state.voters or state.rows if (status := row.reading.answer)]
    if not answers or not interrupts_quorum(plan.steps, state):
        return plan
    status, url = max(answers, key=lambda answer: answer[0].raft_index)
    clusters = []
    with contextlib.suppress(EtcdtuiError):
        timeout = state.scaled(SEARCH_TIMEOUT)
        clusters = find_clusters(reader(url), timeout, with_v2=may_have_v2_api(status.version))
    if not clusters:
        return plan
    alike: dict[PatroniCluster, list[PatroniCluster]] = {}
    for cluster in clusters:
        alike.setdefault(cluster._replace(scope="", group=""), []).append(cluster)
    has_quorum = quorum_status(state).has_quorum
    lines = [line for same in alike.values() for line in _sentences(same, plan, has_quorum=has_quorum)]
    warnings = [line for line in lines if line.startswith("warning: ")]
    # A resumed plan has the lines of an earlier state.
    kept = [line for line in plan.consequences if _SUBJECT not in line]
    return replace(
        plan, notes=notes_of((*warnings, *kept, *(line for line in lines if line not in warnings)))
    )


def interrupts_quorum(steps: Sequence[Step], state: ClusterState) -> bool:
    """Return whether a step takes a voter down, or adds one, and leaves too few healthy voters."""
    voters = {row.member_id: is_healthy_voter(state, row) for row in state.voters}
    members = {row.node.name: row.member_id for row in state.voters if row.node}
    for index, step in enumerate(steps):
        verb, member = step.verb, members.get(step.args.get("node", ""), step.args.get("member"))
        restarts = verb == reconfigure.VERB and step.args["restart"] in (Restart.ROLLING, Restart.OFFLINE)
        if verb in _STOP_ALL:
            return True
        if verb == "member.remove":
            was_healthy = voters.pop(member, False)
        elif verb == "member.promote" or (verb == "member.add" and not step.args["learner"]):
            # A new voter counts for the quorum before it has started. Its ID is not known yet.
            member = -1 - index
            was_healthy, voters[member] = True, verb == "member.promote"
        elif member in voters and (restarts or verb in (*_STOP, *_PAUSE, "node.start")):
            was_healthy, voters[member] = voters[member], verb == "node.start"
        else:
            continue
        if was_healthy and sum(voters.values()) < quorum_of(len(voters)):
            return True
        if member in voters:
            voters[member] = verb not in _STOP
    return False


def _sentences(clusters: Sequence[PatroniCluster], plan: Plan, *, has_quorum: bool) -> Iterator[str]:
    """Yield the lines for clusters that have the same configuration."""
    first = clusters[0]
    names = [shlex.quote(sanitize(c.scope, 80)) + (c.group and f" --group {c.group[:9]}") for c in clusters]
    more = f" and {len(names) - MAX_NAMES} more" if len(names) > MAX_NAMES else ""
    subject = f"{_SUBJECT}{', '.join(names[:MAX_NAMES])}{more})"
    others = ", and the same for each other scope" if names[1:] else ""
    pause, resume = (f"`patronictl {verb} --wait {names[0]}`" for verb in ("pause", "resume"))
    unless = ", unless the primary reaches every replica (failsafe_mode)" if first.has_failsafe else ""
    if first.is_paused:
        yield f"{subject} is paused, so the outage does not demote PostgreSQL"
    elif has_quorum:
        yield (
            f"warning: {subject}: PostgreSQL will be demoted to read-only if etcd is unavailable for about "
            f"{first.retry_timeout} s{unless}; run {pause} first{others}"
        )
    else:
        yield (
            f"warning: {subject}: PostgreSQL is demoted to read-only until etcd has quorum again{unless}; "
            f"{pause} cannot work without quorum"
        )
    if plan.action == "restore" and not plan.undoes and not first.is_v2:
        yield (
            f"warning: {subject} gets the pause setting and the leader of the snapshot. If the primary has "
            "changed since, it can be demoted despite a pause: pause and stop Patroni on all nodes, and "
            "start it on the primary first"
        )
    if first.is_paused or has_quorum:
        yield f"{AFTERWARDS}if {subject} is paused, run {resume} once etcd is healthy{others}"
    else:
        yield f"{AFTERWARDS}check with `patronictl list {names[0]}` that {subject} has a leader again"

"""Reads the plans that have run on a cluster from the audit log and the team's history."""

import heapq
from collections.abc import Iterable, Iterator, Mapping, Sequence
from datetime import UTC, datetime
from typing import Any

from etcdtui.debug_log import suppress
from etcdtui.model.cluster import ClusterState, State
from etcdtui.model.identity import Identity
from etcdtui.model.timeline.past import AuditedMember, Roll, Work
from etcdtui.model.timeline.team import FinishedPlan
from etcdtui.ops.arguments.purposes import Purpose, purpose_of
from etcdtui.ops.engine.plan import Outcome
from etcdtui.ops.engine.records.audit import Phase, Record

Line = Mapping[str, Any]

_MAINTENANCE = ("Compaction",)
"""The requests of `ctl` that are listed. They have no plan, and the others change keys or users."""


def audited_work(lines: Iterable[Line], profile: str, state: ClusterState) -> list[Work]:
    """Return the plans under the cluster's names, and those with its ID if no twin is likely to have it."""
    identity = Identity.of(state)
    own_id = identity.cluster_id if identity.has_distinct_peers else ""

    runs: list[list[Line]] = []
    latest: dict[str, list[Line]] = {}
    for line in lines:
        has_name = line.get("profile") == profile or line.get("cluster") in state.names
        has_id = bool(own_id) and line.get("cluster_id") == own_id
        plan = str(line.get("plan") or "")
        if (plan or line.get("action") in _MAINTENANCE) and (has_name or has_id):
            # A refused plan can run again under its ID.
            if line.get("phase") == (Phase.PLAN if plan else Phase.BEGIN) or plan not in latest:
                latest[plan] = []
                runs.append(latest[plan])
            latest[plan].append(line)

    works = []
    for run in runs:
        # The log is a text file, in which anything may have been edited.
        with suppress(KeyError, TypeError, ValueError, AttributeError):
            if any(line["phase"] in (Phase.BEGIN, Phase.END) for line in run):
                works.append(_work(run))
    return works


def with_team_plans(lines: Sequence[Line], plans: Iterable[FinishedPlan], cluster: str) -> list[Line]:
    """Add one record for each plan that the audit log lacks. The log keeps its own order."""
    summaries = [_summary(plan, cluster) for plan in _not_in(lines, plans)]
    return list(heapq.merge(lines, summaries, key=lambda line: str(line.get("time"))))


def _not_in(lines: Iterable[Line], plans: Iterable[FinishedPlan]) -> list[FinishedPlan]:
    own = {str(line.get("plan")) for line in lines}
    return [plan for plan in plans if plan.plan not in own]


def _summary(plan: FinishedPlan, cluster: str) -> Line:
    record = Record(
        Phase.END,
        profile=cluster,
        provider="",
        cluster=cluster,
        cluster_id=None,
        plan=plan.plan,
        action=plan.action,
        total=plan.steps,
        step=plan.steps_done,
        call=plan.title,
        outcome=plan.outcome,
        result=plan.progress,
        duration=plan.ended - plan.began,
        who={"user": plan.who, "sudo_user": None, "tty": None, "client": None},
    )
    ended = datetime.fromtimestamp(plan.ended, UTC).isoformat(timespec="milliseconds")
    return record.to_json() | {"phase": "summary", "time": ended, "cluster_id": plan.cluster_id or None}


def team_work(lines: Iterable[Line], plans: Iterable[FinishedPlan], now: float) -> Iterator[Work]:
    """Yield the plans that the audit log lacks. They belong to the cluster whose nodes have them."""
    for plan in _not_in(lines, plans):
        purpose = Purpose.NONE if plan.undoes else purpose_of(plan.action)
        # The other account's clock may be ahead. A bootstrap in the future would hide the whole timeline.
        yield Work(
            plan.title,
            plan.who,
            min(plan.began, now),
            min(plan.ended, now),
            plan.outcome,
            plan.progress,
            plan.is_done,
            creates_cluster=Purpose.CREATES_CLUSTER in purpose and plan.ended < now,
            rebuilds=Purpose.REBUILDS in purpose,
        )


def _work(run: Sequence[Line]) -> Work:
    first = run[0]
    purpose = purpose_of(first["action"])
    outcome, result = _outcome(run)
    who = first["who"]
    ids = (int(line["cluster_id"], 16) for line in run if line["cluster_id"])
    return Work(
        title=str(first["action"] if first["plan"] and first["step"] else first["call"]),
        who=str(who.get("sudo_user") or who["user"]),
        began=_time(first),
        ended=_time(run[-1]),
        outcome=outcome,
        result=result,
        is_done=outcome == Outcome.DONE,
        cluster_id=next(ids, None),
        rolls=() if Purpose.CREATES_CLUSTER in purpose else tuple(_rolls(run)),
        creates_cluster=Purpose.CREATES_CLUSTER in purpose,
        removes_cluster=Purpose.REMOVES_CLUSTER in purpose,
        rebuilds=Purpose.REBUILDS in purpose,
    )


def _outcome(run: Sequence[Line]) -> tuple[str, str]:
    """Return how a plan has ended, and its error."""
    done = set()
    for line in run:
        if line["phase"] in (Phase.REFUSED, Phase.CANCELLED):
            return "stopped", str(line["result"])
        if line["phase"] != Phase.END:
            continue
        if line["outcome"] != Outcome.DONE:
            return "failed" if line["outcome"] == Outcome.FAILED else "outcome unknown", str(line["result"])
        done.add(line["step"])

    total = run[-1]["total"]
    return (Outcome.DONE.value, "") if total in done else ("unfinished", f"{len(done)} of {total} steps done")


def _rolls(run: Sequence[Line]) -> Iterator[Roll]:
    may_list_members = any(line["members_after"] for line in run)
    for line in run:
        members = line["members_after" if line["phase"] == Phase.END else "members_before"]
        if members:
            yield Roll(_time(line), tuple(map(_member, members)))
        elif line["phase"] == Phase.PLAN and may_list_members:
            yield Roll(_time(line), None)


def _member(entry: Line) -> AuditedMember:
    state = State(entry["state"] or State.UNKNOWN)
    return AuditedMember(int(entry["id"], 16), str(entry["name"]), bool(entry["learner"]), state)


def _time(line: Line) -> float:
    return datetime.fromisoformat(line["time"]).timestamp()

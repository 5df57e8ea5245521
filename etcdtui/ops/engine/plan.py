"""Plans, their steps and checks, and their JSON form.

The pure ``plan_...`` functions make plans, the operator reviews them, `engine.guards` checks them again and
`engine.runner` executes them.

Stored plans and audit logs keep some words that the code and the documents no longer use:

- ``found.*``, ``founds``, ``founded``: to create a cluster; ``found.look`` is a step that changes nothing, a
  ``piece`` one of the provider's steps
- ``data.shelve``, ``data.unshelve``: to archive a node's data for a restore or recovery, and to move it back;
  a ``shelf`` is the ID of that archive
- ``node.set-aside``: to archive the data of a node whose member is removed or replaced
- ``node.discard``: to delete the data of a removed node
- ``node.empty``: to replace the volumes of a pod; ``marks`` are their UIDs
- ``node.renew``, ``renewed``: to restart a node with another release of etcd
- ``node-retired``: decommissioned, so that the provider no longer lists the node
- ``data.salvage``: to save the database of a stopped node as a snapshot
"""

from __future__ import annotations

import json
import time
from collections.abc import Mapping, Sequence
from dataclasses import asdict, dataclass, field, replace
from datetime import UTC, datetime
from enum import StrEnum
from pathlib import Path
from typing import Any

from etcdtui.errors import PlanStale, UsageError
from etcdtui.model.cluster import ClusterSnapshot
from etcdtui.model.text import sanitize
from etcdtui.ops.engine.older_plans import saved_plan
from etcdtui.paths import read_private

Args = Mapping[str, Any]
"""Arguments of a step or check; JSON values only."""


@dataclass(frozen=True, slots=True)
class Check:
    """A guard or verification by its name in `GUARDS` or `VERIFICATIONS`, with its arguments."""

    name: str
    args: Args = field(default_factory=dict)


@dataclass(frozen=True, slots=True)
class Step:
    """One call or command."""

    verb: str
    """Name of the executor that runs it, such as ``node.stop``."""
    args: Args
    title: str
    """What it does, in words."""
    call: str
    """The exact call or command, as it will be sent."""
    guards: tuple[Check, ...] = ()
    """Evaluated on a fresh snapshot right before the step."""
    verify: Check | None = None
    """Evaluated on fresh snapshots after the step, until it holds."""
    verify_timeout: float = 30.0
    """Seconds after which the step has failed if its verification does not hold."""
    undo: Step | None = None
    """The step that undoes it; None where nothing does."""
    final: bool = False
    """Whether it is irreversible: neither it nor the steps before it can be undone afterwards."""
    again: bool = False
    """Whether to repeat it after an interruption although its verification holds: it may hold without it."""

    @property
    def own_undo(self) -> Step | None:
        """The step that undoes it, unless others may have made the change; see `executors.Changed`."""
        return self.undo if self.args.get("own", True) else None


WAIT_CALL = "Maintenance.Status of every endpoint"
"""`Step.call` of a step that only waits until its verification holds."""


def wait_step(title: str, check: Check, timeout: float, guards: tuple[Check, ...] = ()) -> Step:
    """Return a step that only waits until its verification holds."""
    return Step("wait", {}, title, WAIT_CALL, guards, check, timeout)


@dataclass(frozen=True, slots=True)
class Plan:
    """What an action will do to one cluster."""

    id: str
    """Unique; part of each of its lines in the audit log."""
    action: str
    """ID of the action in the registry."""
    title: str
    cluster_name: str
    cluster_id: int | None
    """The plan stops if the endpoints belong to another cluster. None where it was unknown."""
    steps: tuple[Step, ...]
    consequences: tuple[str, ...] = ()
    """What the plan means for the cluster, in sentences, the most important first."""
    member_ids: tuple[int, ...] = ()
    """The affected members; each must still be in the member list."""
    dangerous: bool = False
    """Whether the review requires a second confirmation."""
    founds: int | None = None
    """ID of the new cluster that the plan creates in place of the old one."""
    origin: str = ""
    """ID of the plan that this one resumes or undoes; empty for none."""
    undoes: bool = False
    """Whether it undoes the steps of `origin`."""
    undone_before: int = 0
    """Number of first steps that are undone at once if one of them fails, so that no node stays stopped."""
    members: tuple[int, ...] | None = None
    """IDs of all members when the plan was made; None where the member list was unknown."""
    place: str = ""
    """`ClusterSnapshot.place`, which tells clusters of one name apart even while they are down."""
    clusters: tuple[int, ...] = ()
    """IDs of the clusters whose data the nodes held when the plan was made: it touches no data of others."""
    target: str = ""
    """`EndpointRow.key` of the row that the action applies to; empty for the cluster."""
    options: Args = field(default_factory=dict)
    """The options of the action, without secrets."""

    def to_json(self) -> dict[str, Any]:
        """Return the plan as JSON values."""
        return asdict(self)

    @classmethod
    def from_json(cls, data: Mapping[str, Any]) -> Plan:
        """Return a plan from its JSON values. Raises KeyError or TypeError for anything else."""
        fields = dict(data)
        fields["steps"] = tuple(_step(s) for s in data["steps"])
        fields["consequences"] = tuple(data.get("consequences", ()))
        fields["member_ids"] = tuple(data.get("member_ids", ()))
        fields["members"] = None if data.get("members") is None else tuple(data["members"])
        fields["clusters"] = tuple(data.get("clusters", ()))
        # In plans that were stored before this field existed only the title tells.
        fields.setdefault("undoes", str(data["title"]).startswith("undo: "))
        return cls(**fields)


def _check(data: Mapping[str, Any]) -> Check:
    return Check(data["name"], dict(data.get("args", {})))


def _step(data: Mapping[str, Any]) -> Step:
    fields = dict(data)
    fields["guards"] = tuple(_check(c) for c in data.get("guards", ()))
    fields["verify"] = _check(data["verify"]) if data.get("verify") else None
    fields["undo"] = _step(data["undo"]) if data.get("undo") else None
    return Step(**fields)


def bind_member(steps: Sequence[Step], peer_urls: Sequence[str], member: int) -> tuple[Step, ...]:
    """Return the steps with the ID of a member that they only knew by its peer URLs.

    The next member on the same node gets the same peer URLs and name, but never the same ID.
    """

    def bound(args: Args) -> Args:
        same = args.get("member", 0) is None and list(args.get("peer_urls", ())) == list(peer_urls)
        return {**args, "member": member} if same else args

    def check(each: Check) -> Check:
        return Check(each.name, bound(each.args))

    return tuple(
        replace(
            step,
            args=bound(step.args),
            guards=tuple(map(check, step.guards)),
            verify=check(step.verify) if step.verify else None,
            undo=bind_member((step.undo,), peer_urls, member)[0] if step.undo else None,
        )
        for step in steps
    )


class Outcome(StrEnum):
    """How a plan ended."""

    DONE = "done"
    FAILED = "failed"
    UNKNOWN = "unknown"
    """A change was sent, and its result is unknown."""
    REFUSED = "refused"
    """A guard refused it before anything was done."""
    CANCELLED = "cancelled"
    """The operator cancelled it between two steps."""


@dataclass(frozen=True, slots=True)
class Result:
    """The result of a plan."""

    plan: Plan
    outcome: Outcome
    message: str
    """One sentence: what happened, or why nothing did."""
    steps_done: int = 0
    overridable: bool = False
    """For REFUSED: whether the operator may override it by typing the cluster's name."""


FORMAT = 2
"""Raise it when the fields of a plan change, and read the old ones in `older_plans`."""
MAX_BYTES = 4_000_000
"""More than any plan needs; protects from reading a device or a log named by mistake."""


def plan_object(plan: Plan, profile: str) -> dict[str, Any]:
    """Return the content of a plan file, from which `read_file` reads the plan."""
    made = datetime.fromtimestamp(time.time(), UTC).isoformat(timespec="seconds")
    return {"format": FORMAT, "made": made, "profile": profile, "plan": plan.to_json()}


def read_file(path: Path) -> Plan:
    """Return the plan in a file. Its steps are never run, only compared with those of a new plan.

    Raises UsageError: the file is missing, damaged, no plan, or of another format.
    """
    try:
        raw = read_private(path, MAX_BYTES + 1)
    except OSError as error:
        raise UsageError(f"{path}: cannot be read: {error.strerror or error}") from None
    try:
        data = json.loads(raw) if len(raw) <= MAX_BYTES else None
    except (ValueError, RecursionError) as error:
        raise UsageError(f"{path}: {damaged(error)}") from None
    if not isinstance(data, dict) or "plan" not in data or not isinstance(data.get("format"), int):
        raise UsageError(f"{path}: not a plan of etcdtui", "`etcdtui stop NODE --save FILE` writes one")
    if data["format"] > FORMAT:
        text = f"written by a newer etcdtui (format {data['format']}, this one reads up to {FORMAT})"
        raise UsageError(f"{path}: {text}", "create the plan again")
    try:
        return read_plan(saved_plan(data))
    except (ValueError, KeyError, TypeError, AttributeError, RecursionError) as error:
        raise UsageError(f"{path}: {damaged(error)}", "create the plan again") from None


def check_plan(plan: Plan, snapshot: ClusterSnapshot) -> None:
    """Raise PlanStale if the plan was made for another cluster, or for other members."""
    if plan.cluster_name != snapshot.name:
        name = sanitize(plan.cluster_name)
        raise PlanStale(f"the plan is for cluster {name}, not {sanitize(snapshot.name)}")
    planned, seen = plan.cluster_id, snapshot.cluster_id
    if planned is not None and seen is not None and planned != seen:
        raise PlanStale(f"cluster ID mismatch: the plan is for {planned:x}, the endpoints belong to {seen:x}")
    if plan.place and snapshot.place and plan.place != snapshot.place:
        raise PlanStale(f"the plan is for another cluster named {sanitize(snapshot.name)}")
    if plan.members is None or not snapshot.members_known:
        return
    before, now = set(plan.members), {m.id for m in snapshot.members}
    came = ", ".join(f"{mid:x} is new" for mid in sorted(now - before))
    went = ", ".join(f"{mid:x} is gone" for mid in sorted(before - now))
    if before != now:
        raise PlanStale(
            f"the membership has changed since the plan was made: {', '.join(t for t in (came, went) if t)}",
            "make a new plan",
        )


def damaged(error: Exception) -> str:
    """Return what is wrong with the file of a plan, in a few words."""
    if isinstance(error, json.JSONDecodeError):
        return f"damaged: not valid JSON: {sanitize(error.msg)} in line {error.lineno}"
    what = f"{error.args[0]!r} is missing" if isinstance(error, KeyError) else str(error)
    what = what.rpartition("() got an ")[2]
    return f"damaged: {sanitize(what, 160) or 'nested too deeply'}"


def read_plan(data: Mapping[str, Any]) -> Plan:
    """Return a plan from untrusted JSON. Raises KeyError, TypeError, ValueError or AttributeError."""
    plan = Plan.from_json(data)
    for name in ("id", "action", "title", "cluster_name", "origin", "place", "target"):
        _expect(getattr(plan, name), str, name)
    if plan.cluster_id is not None:
        _expect(plan.cluster_id, int, "cluster_id")
    if plan.founds is not None:
        _expect(plan.founds, int, "founds")
    _expect(plan.dangerous, bool, "dangerous")
    _expect(plan.undoes, bool, "undoes")
    _expect(plan.undone_before, int, "undone_before")
    for number in (*plan.member_ids, *(plan.members or ()), *plan.clusters):
        _expect(number, int, "member_ids")
    _expect(plan.options, dict, "options")
    for value in plan.options.values():
        _expect(value, (str, int, float, bool), "options")
    for sentence in plan.consequences:
        _expect(sentence, str, "consequences")
    for step in plan.steps:
        _check_step(step)
    return plan


def read_steps(data: list[Mapping[str, Any]]) -> tuple[Step, ...]:
    """Return steps from untrusted JSON. Raises the same errors as `read_plan`."""
    empty = Plan("x", "", "", "", None, ()).to_json()
    return read_plan({**empty, "steps": data}).steps


def _check_step(step: Step) -> None:
    for name in ("verb", "title", "call"):
        _expect(getattr(step, name), str, f"steps.{name}")
    _expect(step.args, dict, "steps.args")
    _expect(step.final, bool, "steps.final")
    _expect(step.verify_timeout, (int, float), "steps.verify_timeout")
    for check in (*step.guards, *((step.verify,) if step.verify else ())):
        _check_check(check)
    if step.undo is not None:
        _check_step(step.undo)


def _check_check(check: Check) -> None:
    _expect(check.name, str, "the name of a check")
    _expect(check.args, dict, "the arguments of a check")


def _expect(value: object, kind: type | tuple[type, ...], name: str) -> None:
    wanted = kind if isinstance(kind, tuple) else (kind,)
    if not isinstance(value, kind) or (isinstance(value, bool) and bool not in wanted):
        raise TypeError(f"{name} has a wrong type")

"""JSON output for scripts. `print_outcome` uses the same keys for all commands."""

import json
from collections.abc import Collection, Sequence
from signal import SIGALRM, SIGHUP, SIGINT, SIGTERM
from typing import TYPE_CHECKING, Any

from etcdtui import exit_codes
from etcdtui.model.cluster import ClusterState

if TYPE_CHECKING:
    from etcdtui.ops.engine.plan import Plan

OUTCOMES = {
    exit_codes.DONE: "unchanged",
    exit_codes.INVALID: "invalid",
    exit_codes.REFUSED: "refused",
    exit_codes.UNKNOWN: "unknown",
    **dict.fromkeys(map(exit_codes.after_signal, (SIGINT, SIGTERM, SIGHUP, SIGALRM)), "cancelled"),
}
"""The outcome for each exit code, if a command exits before it has a plan. Other codes mean ``failed``."""


class Output:
    """The state of the running command, used for reporting if it exits early."""

    printed = False
    """Whether the command has already printed its JSON."""
    action = ""
    cluster: str | None = None
    shortens_cluster = False
    """Whether `cluster` has no profile, and is no single address that an error may be about."""
    as_etcdctl = False
    """Whether errors are printed in etcdctl's format."""
    announces_cluster = False
    """Whether the command still has to name its cluster, if the command line does not."""


def print_json(value: Any) -> None:
    """Print a value as ASCII-only JSON."""
    Output.printed = True
    print(json.dumps(value, indent=2))


_JSON = {"-ojson", "-wjson", "--outputjson", "--write-outjson"}


def wants_json(args: Sequence[str]) -> bool:
    """Return whether a command line requests JSON output, even if it is otherwise invalid."""
    pairs = zip(args, [*args[1:], ""], strict=True)
    return any(one.replace("=", "") in _JSON or one + two in _JSON for one, two in pairs)


def print_outcome(
    outcome: str,
    message: str,
    *,
    plan: Plan | None = None,
    state: ClusterState | None = None,
    steps_done: int = 0,
    overridable: bool = False,
    **more: Any,
) -> None:
    """Print a command's outcome as JSON, with the same keys for all commands.

    Args:
        more: additional keys, for example ``file``.
    """
    cluster = state.name if state is not None else Output.cluster
    ids = _ids_in(plan, state)
    value = {
        "plan": _ids_as_text(plan.to_json(), ids) if plan is not None else None,
        "action": plan.action if plan is not None else Output.action,
        "title": plan.title if plan is not None else "",
        "cluster": plan.cluster_name if plan is not None else cluster,
        "outcome": outcome,
        "message": message,
        "steps": len(plan.steps) if plan is not None else 0,
        "steps_done": steps_done,
        "overridable": overridable,
        "waivable": [],
        "waived": [],
        "next_steps": [],
        "summary": None,
        **_ids_as_text(more, ids),
    }
    print_json(value)


def _ids_in(plan: Plan | None, state: ClusterState | None) -> frozenset[int]:
    ids: list[int | None] = []
    if plan is not None:
        ids += [plan.cluster_id, plan.new_cluster_id, *plan.member_ids]
    if state is not None:
        ids += [state.cluster_id, *(member.id for member in state.members)]
    return frozenset(number for number in ids if number)


def _ids_as_text(value: Any, ids: Collection[int]) -> Any:
    """Convert these IDs to hexadecimal strings, because many JSON parsers round large numbers."""
    if isinstance(value, dict):
        return {key: _ids_as_text(item, ids) for key, item in value.items()}
    if isinstance(value, list | tuple):
        return [_ids_as_text(item, ids) for item in value]
    return f"{value:x}" if type(value) is int and value in ids else value

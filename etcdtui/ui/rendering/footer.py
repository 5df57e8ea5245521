"""The main screen's footer, which lists the keys that apply to the cluster and the selected member."""

from collections.abc import Mapping, Sequence
from typing import TYPE_CHECKING

from etcdtui.model.cluster import ClusterState, EndpointRow, RunState, State
from etcdtui.model.health import Remedy
from etcdtui.model.state.availability import Absence
from etcdtui.model.text import sanitize
from etcdtui.ops.shortcuts import Shortcut
from etcdtui.ui.keymap import KEYS, format_key
from etcdtui.ui.rendering.headline import Headline, shown_verdict
from etcdtui.ui.rendering.spans import Line, Span, width_of

if TYPE_CHECKING:
    from etcdtui.ops.engine.action import Action

PINNED_KEYS = ("help", "palette", "quit")
"""IDs of the keys that are always shown, at the right end."""


def useful_keys(state: ClusterState, row: EndpointRow | None) -> list[str]:
    """Return the IDs of the keys and actions that apply now, most important first.

    Rare and dangerous actions are omitted. Their keys still work and are in the help.
    """
    verdict = shown_verdict(state)
    has_quorum = verdict.serves
    stopped = [
        other
        for other in verdict.rows(Absence.STOPPED, Absence.BLOCKED)
        if state.data_loss is None and not any(record.replaces_data for record in state.unfinished)
        if other.node and other.node.run_state.has_ended and (other.member or not state.members_known)
    ]
    refused = state.refused_remedies
    startable = [other for other in stopped if Remedy("start-node", other.key).key not in refused]
    role = row.state if row else State.UNKNOWN
    node = row.node.run_state if row and row.node else RunState.UNKNOWN
    # A member that still runs may have the only copy of the data.
    is_in_danger = verdict.service.is_outage or state.data_loss is not None
    may_stop = node.has_process and not is_in_danger

    applies = {
        "health": True,
        "stop-node": may_stop and bool(row and row.node and row.node.can_stop),
        "start-node": bool(row and row.node and row.node.can_start) and row in startable,
        "promote": has_quorum and role is State.LEARNER,
        "free-space": state.has_nospace_alarm,
        "bootstrap": not (
            state.answers or state.members_known or state.pending or verdict.rows(Absence.UNREACHABLE)
        ),
        "start-all": len(stopped) > 1 and not verdict.rows(Absence.NO_DATA),
        "scale": has_quorum,
        "keys": bool(state.answers),
        "log": row is not None and row.node is not None,
        "clusters": True,
        "restart-node": may_stop,
        "details": row is not None,
        "snapshot-save": bool(state.answers),
        "move-leader": has_quorum and role is State.FOLLOWER,
        **dict.fromkeys(("add-member", "rolling-restart", "upgrade", "compact", "defrag"), has_quorum),
        "pause": True,
        "wide": True,
    }
    return [name for name, is_useful in applies.items() if is_useful]


def footer_line(
    keys: Mapping[str, str],
    actions: Sequence[Shortcut | Action],
    bound: Mapping[str, str],
    useful: Sequence[str],
    width: int,
    worst: Headline | None = None,
    labels: Mapping[str, str] | None = None,
) -> Line:
    """Return the footer: the key that fixes the worst problem, the useful ones that fit, then help and quit.

    Args:
        actions: the available actions. A remedy without a key is shown as it is typed at the prompt.
        labels: replacements for `Key.footer`, by ID.
    """

    def entry(key: str, text: str, action: str) -> Line:
        # The binding has no key if the user assigned its only key to something else.
        label = format_key(key)
        return (Span(f" {label}", "key", action), Span(f" {text} ", "", action)) if label else ()

    remedy, row = (worst.remedy, worst.row) if worst else ("", "")
    entries = {
        k.id: entry(keys[k.id], (labels or {}).get(k.id, k.footer), k.action) for k in KEYS if k.footer
    }
    for action in actions:
        call = f"app.perform('{action.id}','{row if action.id == remedy else ''}')"
        entries[action.id] = entry(bound.get(action.id, ""), sanitize(action.title).lower(), call)
        if action.id == remedy and not entries[remedy] and (prompt := format_key(keys["palette"])):
            space = "" if prompt == ":" else " "
            entries[remedy] = (Span(f" {prompt}{space}{remedy} ", "key", call),)

    right: Line = tuple(span for name in PINNED_KEYS for span in entries[name])
    left: Line = ()
    room = width - width_of(right)
    for name in (remedy, *useful):
        if width_of(part := entries.pop(name, ())) <= room:
            left = left + part
            room = room - width_of(part)
    return (*left, Span(" " * room), *right)

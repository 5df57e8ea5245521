"""The footer of the main screen, which lists key bindings."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import TYPE_CHECKING

from etcdtui.model.text import sanitize
from etcdtui.ui.keymap import KEYS, format_key
from etcdtui.ui.spans import Line, Span, width_of

if TYPE_CHECKING:
    from etcdtui.ops.engine.action import Action
    from etcdtui.ui.headline import Headline

PINNED_KEYS = ("help", "palette", "quit")
"""IDs of the keys that are always shown, at the right end."""
HIDDEN_ACTIONS = frozenset({
    "kill-node", "stop-all", "destroy", "remove-member", "replace-member", "downgrade", "update-peer-urls",
    "disarm-alarm", "auth-disable",
})  # fmt: skip
"""IDs of rare or dangerous actions that the footer omits. Their keys still work and are in the help."""
FOOTER_LABELS = {"help": "help", "palette": "commands", "quit": "quit", "health": "health", "wide": "columns",
         "details": "details", "pause": "pause"}  # fmt: skip


def footer_line(
    keys: Mapping[str, str],
    actions: Sequence[Action],
    bound: Mapping[str, str],
    width: int,
    worst: Headline | None = None,
) -> Line:
    """Return the footer: the key that fixes the worst problem, as many others as fit, then help and quit."""

    def entry(key: str, text: str, action: str) -> Line:
        # The binding has no key if the user assigned its only key to something else.
        label = format_key(key)
        return (Span(f" {label}", "key", action), Span(f" {text} ", "", action)) if label else ()

    own = {k.id: entry(keys[k.id], FOOTER_LABELS[k.id], k.action) for k in KEYS if k.footer}
    right: Line = tuple(span for name in PINNED_KEYS for span in own.pop(name))
    middle: dict[str, Line] = {}
    for action in actions:
        is_remedy = worst is not None and action.id == worst.remedy
        if bound.get(action.id) and (is_remedy or action.id not in HIDDEN_ACTIONS):
            row = worst.row if worst is not None and is_remedy else ""
            call = f"app.perform('{action.id}','{row}')" if row else f"app.perform('{action.id}')"
            middle[action.id] = entry(bound[action.id], sanitize(action.title).lower(), call)
    first = [middle.pop(worst.remedy)] if worst is not None and worst.remedy in middle else []
    left: list[Span] = []
    for part in [*first, own.pop("health"), *middle.values(), *own.values()]:
        if width_of(left) + width_of(part) + width_of(right) <= width:
            left += part
    gap = width - width_of(left) - width_of(right)
    return (*left, Span(" " * max(0, gap)), *right)

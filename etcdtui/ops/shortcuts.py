"""The actions that have a key."""

from collections.abc import Callable
from typing import TYPE_CHECKING, Any, NamedTuple

from etcdtui.providers.base import Provider, is_managed

if TYPE_CHECKING:
    from etcdtui.ops.engine.action import Action


class Shortcut(NamedTuple):
    """The fields of an `Action` that the main screen needs."""

    id: str
    title: str
    key: str
    offered: Callable[[Provider], bool] = lambda _provider: True
    mutating: bool = True


def can_start(provider: Provider) -> bool:
    return provider.lifecycle is not None and provider.observer.nodes is not None


def can_bootstrap(provider: Provider) -> bool:
    """Return whether the profile has a `bootstrap` section."""
    return provider.bootstrap is not None


def _can_kill(provider: Provider) -> bool:
    return (
        provider.lifecycle is not None and provider.lifecycle.can_kill and provider.observer.nodes is not None
    )


SHORTCUTS = (
    Shortcut("start-node", "Start", "s", can_start),
    Shortcut("stop-node", "Stop", "x", can_start),
    Shortcut("restart-node", "Restart", "r", can_start),
    Shortcut("kill-node", "Kill -9", "K", _can_kill),
    Shortcut("start-all", "Start all", "A", can_start),
    Shortcut("stop-all", "Stop all", "X", can_start),
    Shortcut("bootstrap", "Bootstrap", "B", can_bootstrap),
    Shortcut("move-leader", "Move leader here", "L"),
    Shortcut("add-member", "Add a member", "a"),
    Shortcut("promote", "Promote", "P"),
    Shortcut("remove-member", "Remove", "D"),
    Shortcut("replace-member", "Replace", "R", is_managed),
    Shortcut("update-peer-urls", "Peer URLs", "E"),
    Shortcut("scale", "Scale", "S", is_managed),
    Shortcut("rolling-restart", "Rolling restart", "O", can_start),
    Shortcut("upgrade", "Upgrade", "U", is_managed),
    Shortcut("downgrade", "Downgrade", "V", is_managed),
    Shortcut("snapshot-save", "Save a snapshot", "T", mutating=False),
    Shortcut("compact", "Compact", "C"),
    Shortcut("defrag", "Defragment all", "F"),
    Shortcut("defrag-member", "Defragment", "d"),
    Shortcut("free-space", "Free space (NOSPACE)", "N"),
    Shortcut("disarm-alarm", "Disarm alarms", "M"),
)


def shortcut(action_id: str) -> dict[str, Any]:
    """Return these fields of an action, as arguments for `Action`."""
    return next(entry._asdict() for entry in SHORTCUTS if entry.id == action_id)


def is_available(action: Shortcut | Action, provider: Provider, read_only: bool) -> bool:
    return action.offered(provider) and not (read_only and action.mutating)

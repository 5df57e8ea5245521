"""The console's key bindings. Does not import Textual, so that validating the configuration is fast."""

from collections.abc import Mapping
from typing import NamedTuple

from etcdtui.config.profiles import UNBOUND


class Key(NamedTuple):
    id: str
    """Stable name, used in the configuration's ``ui.keymap``."""
    keys: str
    """Default keys as Textual names them, separated by commas."""
    action: str
    """Textual action of the application or of the main screen."""
    title: str
    group: str
    footer: str = ""
    """The key's label in the footer; empty if the footer omits the key."""


GROUPS: tuple[str, ...] = ("Cluster", "Time", "View", "Move", "Console")

KEYS: tuple[Key, ...] = (
    Key("health", "c", "app.health", "health check", "Cluster", footer="health"),
    Key("details", "enter", "app.open", "member details", "Cluster", footer="details"),
    Key("log", "v", "app.log", "node log", "Cluster", footer="logs"),
    Key("merged-log", UNBOUND, "app.all_logs", "merged log of all members", "Cluster"),
    Key("refresh", "ctrl+r", "app.refresh_now", "refresh and connect now", "Cluster"),
    Key("pause", "p", "app.pause", "pause", "Cluster", footer="pause"),
    Key("faster", "plus", "app.faster", "refresh faster", "Cluster"),
    Key("slower", "minus", "app.slower", "refresh slower", "Cluster"),
    Key("audit", "e", "app.list('audit')", "audit log", "Cluster"),
    Key("keys", "b", "app.keys", "browse, edit or delete keys", "Cluster", footer="keys"),
    Key("snapshots", UNBOUND, "app.list('snapshots')", "snapshots", "Cluster"),
    Key("boot-snapshot", UNBOUND, "app.list('boot-snapshot')", "verify the last snapshot in etcd", "Cluster"),
    Key("alarms", UNBOUND, "app.list('alarms')", "alarms", "Cluster"),
    Key("leases", UNBOUND, "app.list('leases')", "leases and locks", "Cluster"),
    Key("requests", UNBOUND, "app.list('requests')", "requests by method", "Cluster"),
    Key("users", UNBOUND, "app.list('users')", "users", "Cluster"),
    Key("roles", UNBOUND, "app.list('roles')", "roles", "Cluster"),
    Key("undelete", UNBOUND, "app.undelete", "bring back deleted keys", "Cluster"),
    Key("settings", UNBOUND, "app.list('settings')", "settings", "Cluster"),
    Key("certificates", UNBOUND, "app.list('certificates')", "certificates", "Cluster"),
    Key("leftovers", UNBOUND, "app.list('leftovers')", "leftovers", "Cluster"),
    Key("metrics", "m", "app.metrics", "metrics", "Cluster"),
    Key("past.back", "left_square_bracket", "app.past(-60)", "back 1 minute", "Time"),
    Key("past.forward", "right_square_bracket", "app.past(60)", "forward 1 minute", "Time"),
    Key("past.before", "left_curly_bracket", "app.past_event(-1)", "previous failure or election", "Time"),
    Key("past.after", "right_curly_bracket", "app.past_event(1)", "next failure or election", "Time"),
    Key("now", "escape", "app.now", "back to now", "Time"),
    Key("unfinished", "u", "app.unfinished", "interrupted operations", "Cluster"),
    Key("wide", "w", "screen.wide", "all columns", "View", footer="columns"),
    Key("columns", "o", "app.columns", "choose and sort columns", "View"),
    Key("filter", "slash", "screen.filter", "filter", "View"),
    Key("copy", "y", "app.copy_value", "copy a value", "View"),
    Key("screenshot", "ctrl+s", "app.save_screen", "save a screenshot", "View"),
    Key("zoom", "z", "screen.zoom", "zoom", "View"),
    Key("theme", "t", "app.next_theme", "next theme", "View"),
    Key("pane.endpoints", "1", "screen.pane('endpoints')", "endpoints", "View"),
    Key("pane.members", "2", "screen.pane('members')", "members", "View"),
    Key("pane.timeline", "3", "screen.pane('timeline')", "timeline", "View"),
    Key("pane.next", "tab", "screen.next_pane", "next pane", "View"),
    Key("down", "j", "screen.go('down')", "down", "Move"),
    Key("up", "k", "screen.go('up')", "up", "Move"),
    Key("left", "h", "screen.go('left')", "left", "Move"),
    Key("right", "l", "screen.go('right')", "right", "Move"),
    Key("top", "g", "screen.go('top')", "first row", "Move"),
    Key("bottom", "G", "screen.go('bottom')", "last row", "Move"),
    Key("page_down", "ctrl+d", "screen.go('page_down')", "half a page down", "Move"),
    Key("page_up", "ctrl+u", "screen.go('page_up')", "half a page up", "Move"),
    Key("clusters", "f", "app.clusters", "all clusters", "Console", footer="clusters"),
    Key("adopt", UNBOUND, "app.adopt", "save as a profile", "Console"),
    Key("help", "question_mark", "app.help", "help", "Console", footer="help"),
    Key("palette", "colon,ctrl+p", "app.run_command", "run by name", "Console", footer="commands"),
    Key("quit", "q", "app.quit", "quit", "Console", footer="quit"),
)
"""Keys of the console. The keys of actions are defined with the actions."""

KEYMAP_IDS: frozenset[str] = frozenset(key.id for key in KEYS)
"""IDs that ``ui.keymap`` accepts, besides ``action.<id>`` for actions."""

NOT_IN_PALETTE = frozenset({"palette", *(key.id for key in KEYS if key.group == "Move")})
"""IDs of keys that are not listed as commands."""

_KEY_SYMBOLS = {
    "question_mark": "?", "plus": "+", "minus": "-", "enter": "⏎", "escape": "esc", "space": "space",
    "up": "↑", "down": "↓", "left": "←", "right": "→", "slash": "/", "colon": ":",
    "left_square_bracket": "[", "right_square_bracket": "]",
    "left_curly_bracket": "{", "right_curly_bracket": "}", "full_stop": ".", "comma": ",",
}  # fmt: skip


def format_key(keys: str) -> str:
    """Format the first key of a binding for display, for example ``^p``, ``?`` or ``G``."""
    first = keys.split(",")[0].strip()
    if first == UNBOUND:
        return ""
    *modifiers, key = first.split("+")
    name = _KEY_SYMBOLS.get(key, key)
    prefix = "".join("^" if m == "ctrl" else f"{m}+" for m in modifiers)
    return prefix + name


def effective_keys(keymap: Mapping[str, str]) -> dict[str, str]:
    """Return the keys by binding ID, with the keymap's overrides applied to the defaults."""
    return {key.id: keymap.get(key.id, key.keys) for key in KEYS}


def keymap_problems(keymap: Mapping[str, str]) -> list[str]:
    """Return the errors of a keymap, one sentence each. Any ``action.<id>`` is accepted."""
    problems = []
    for name, keys in keymap.items():
        if name not in KEYMAP_IDS and not name.startswith("action."):
            problems.append(f"{name}: unknown ID; expected one of {', '.join(sorted(KEYMAP_IDS))}")
        elif not keys.strip():
            problems.append(f"{name}: expected a key such as 'f5' or 'ctrl+k'")
    taken: dict[str, str] = {}
    for name, keys in {**effective_keys(keymap), **keymap}.items():
        for key in (k.strip() for k in keys.split(",") if k.strip() not in ("", UNBOUND)):
            if key in taken:
                problems.append(f"{name}: key '{key}' is already bound to {taken[key]}")
            taken.setdefault(key, name)
    return problems

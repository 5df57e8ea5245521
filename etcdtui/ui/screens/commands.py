"""The command palette. `:` runs an action or opens a view by its name or a synonym."""

import re
from collections.abc import Callable, Iterator, Mapping, Sequence
from functools import partial
from typing import NamedTuple

from textual.app import ComposeResult
from textual.binding import Binding

from etcdtui.model.text import sanitize, upper_first
from etcdtui.ops.engine.action import Action
from etcdtui.ui.keymap import KEYS, NOT_IN_PALETTE, format_key
from etcdtui.ui.rendering.spans import Span
from etcdtui.ui.screens.panel import Panel
from etcdtui.ui.widgets.filter import FilterField
from etcdtui.ui.widgets.listing import Entry

SYNONYMS: Mapping[str, str] = {
    "action.start-node": "up boot run",
    "action.stop-node": "halt shutdown down term",
    "action.restart-node": "bounce reload",
    "action.kill-node": "sigkill crash",
    "action.start-all": "up",
    "action.stop-all": "halt shutdown down",
    "action.bootstrap": "create new cluster install init",
    "action.destroy": "destroy delete uninstall remove cluster teardown",
    "action.auth-enable": "auth rbac-on login password",
    "action.auth-disable": "auth rbac-off login password",
    "action.move-leader": "failover transfer switchover election leadership",
    "action.add-member": "join new node learner",
    "action.promote": "voter learner",
    "action.remove-member": "delete member evict",
    "action.replace-member": "repair rebuild member",
    "action.update-peer-urls": "address ip",
    "action.scale": "resize grow shrink size replicas",
    "action.rolling-restart": "rollout bounce",
    "action.reboot": "kernel os packages maintenance",
    "action.upgrade": "update version release",
    "action.downgrade": "version release rollback",
    "action.snapshot-save": "backup dump snapshot",
    "action.compact": "compaction history revisions",
    "action.defrag": "vacuum disk size",
    "action.defrag-member": "vacuum disk size",
    "action.free-space": "nospace quota full disk",
    "action.disarm-alarm": "clear",
    "action.restore": "backup import",
    "action.recover-quorum": "disaster force-new-cluster",
    "action.salvage": "corrupt rescue repair wal",
    "action.settings-set": "set flags config quota edit",
    "action.settings-unset": "flags config default reset",
    "action.harden": "initial-cluster-state existing",
    "action.change-address": "address ip dns move",
    "action.certs-enable": "certs ssl https encrypt secure",
    "action.certs-renew": "certs tls ssl expired",
    "action.certs-renew-kubeadm": "certs tls expired kubernetes kubectl",
    "action.certs-rotate-ca": "certs tls ssl authority",
    "snapshots": "backups",
    "leases": "locks ttl expiry revoke",
    "leftovers": "cleanup archives fences",
    "users": "rbac accounts",
    "roles": "rbac permissions acl",
    "alarms": "nospace corrupt",
    "settings": "show flags config",
    "certificates": "show certs tls ssl",
    "health": "check status doctor diagnose pulse",
    "details": "describe show info",
    "log": "logs journal tail",
    "refresh": "reload reconnect connect",
    "audit": "history changes who",
    "metrics": "charts graphs top stats latency",
    "past.back": "time travel",
    "undelete": "undelete restore recover lost",
    "unfinished": "resume undo unfinished",
    "theme": "colors colours skin",
    "clusters": "ns namespaces context ctx profiles fleet",
    "adopt": "add new rename name bookmark connection",
    "help": "keys shortcuts",
    "copy": "clipboard yank",
    "screenshot": "svg picture",
    "columns": "sort order",
    "quit": "exit q q!",
    "pane.timeline": "events",
}
"""Additional search terms for actions and views, by keymap ID."""
_ON_ROW = frozenset({"details", "log", "metrics", "copy"})
"""IDs of keys that act on the selected member."""
_UNNAMED = frozenset({"columns", "wide", "now"})
"""IDs of keys that are not names in the palette, where these words find other entries."""
LISTS = frozenset({"snapshots", "leases", "users", "roles", "alarms"})
"""IDs of the lists that are also found first by the start of their name."""
MIN_PREFIX = 3
WIDE_PALETTE = 130
"""From this screen width, every entry shows its description. Below it, only the selected entry does."""


class Command(NamedTuple):
    """An entry of the command palette."""

    title: str
    run: Callable[[], object]
    help: str = ""
    key: str = ""
    synonyms: str = ""
    on_row: bool = False
    """Whether the command acts on the selected member."""
    id: str = ""
    """The ID of the action or key. The help shows it as the name of a command that has no key."""


def commands(
    actions: Sequence[Action],
    bound: Mapping[str, str],
    keys: Mapping[str, str],
    run: Callable[[str], object],
) -> Iterator[Command]:
    """Yield a command for every action and every key binding of the console.

    Args:
        bound: keys by action ID.
        keys: keys by keymap ID.
        run: runs a Textual action string.
    """
    for action in actions:
        key = format_key(bound[action.id]) if bound.get(action.id) else ""
        yield Command(
            sanitize(action.title),
            partial(run, f"perform('{action.id}')"),
            sanitize(action.help),
            key,
            SYNONYMS.get(f"action.{action.id}", ""),
            str(action.scope) != "cluster",
            action.id,
        )
    for item in KEYS:
        if item.id not in NOT_IN_PALETTE:
            yield Command(
                upper_first(item.title),
                partial(run, "details" if item.id == "details" else item.action),
                "",
                format_key(keys[item.id]),
                SYNONYMS.get(item.id, ""),
                item.id in _ON_ROW,
                item.id,
            )


def _name(command: Command) -> str:
    """Return the name to type. Suggestions use the names of actions and views that have a key too."""
    return "" if command.id in _UNNAMED else command.id.removesuffix("-node")


def _distance(word: str, command: Command, *, is_name: bool) -> float | None:
    """Score how well a typed word matches a command. 0 is an exact match, None is no match.

    Args:
        is_name: whether the word is the name of any command, and so no abbreviation.
    """
    title = command.title.lower()
    synonyms = command.synonyms.lower()
    names = re.findall(r"[\w-]+", title)  # text of the search
    others = [*synonyms.split(), "" if command.key else command.id]
    if word in names:
        return 0
    if word in others or word == _name(command):
        return 1
    if command.id in LISTS and len(word) >= MIN_PREFIX and command.id.startswith(word):
        return 1.5
    for distance, matched in enumerate(
        (
            title.startswith(word),  # text of the search
            any(name.startswith(word) for name in names),
            any(name.startswith(word) for name in others),
            word in title,  # text of the search
            word in command.help.lower(),
            not is_name and re.search(".*".join(map(re.escape, word)), title),  # text of the search
        ),
        2,
    ):
        if matched:
            return distance
    return None


def search(commands: Sequence[Command], typed: str) -> list[Command]:
    """Return the commands that match all typed words, best match first."""
    names = set(map(_name, commands))
    ranked = []
    for place, command in enumerate(commands):
        distances = [_distance(word, command, is_name=word in names) for word in typed.lower().split()]
        if None not in distances:
            is_exact = bool(distances) and typed.lower().strip() in (command.title.lower(), _name(command))
            ranked.append((-1 if is_exact else sum(d for d in distances if d is not None), place, command))
    return [command for _, _, command in sorted(ranked, key=lambda entry: entry[:2])]


def split_target(typed: str, rows: Mapping[str, str]) -> tuple[str, str]:
    """Split input like ``kill n2`` into the command and the member's row key (empty if there is none).

    Args:
        rows: row keys by member name.
    """
    words = typed.split()
    target = next((word for word in words if word in rows), "")
    if not target or len(words) == 1:
        return typed, ""
    words.remove(target)
    return " ".join(words), rows[target]


class CommandScreen(Panel[Command]):
    """Searches for a command by name and returns it. If a member was also typed, `row` holds its row key.

    Args:
        rows: row keys by member name.
        suggested: the next steps that messages have suggested. They are listed first until a name is typed.
        otherwise: returns more entries for an input: a command with its arguments, or unavailable actions.
    """

    BINDINGS = [  # noqa: RUF012
        Binding("tab", "line(1)", show=False),
        Binding("shift+tab", "line(-1)", show=False),
    ]

    def __init__(
        self,
        commands: Sequence[Command],
        rows: Mapping[str, str],
        suggested: Sequence[Command] = (),
        otherwise: Callable[[str], Sequence[Command]] = lambda _text: (),
    ) -> None:
        super().__init__("Run", "↑↓: select · Enter: run · with arguments: kill n2, scale 5 · Esc: close")
        # Use a fixed height so that the panel does not resize while the user types.
        self.add_class("-tall")
        self._found = tuple(commands)
        self._rows = rows
        self._suggested = suggested
        self._otherwise = otherwise
        self._shown: list[Command] = []
        self.row = ""

    def extra(self) -> ComposeResult:
        placeholder = "name of an action, a view, a theme or a cluster"
        yield FilterField(self._typed, self.action_take, placeholder=placeholder)

    def on_mount(self) -> None:
        self.query_one(FilterField).focus()
        self._typed("")

    def _typed(self, text: str) -> None:
        typed, self.row = split_target(text, self._rows)
        matching = [match for match in search(self._found, typed) if match.on_row or not self.row]
        matching = (matching or [*self._otherwise(text)]) if text.strip() else [*self._suggested, *matching]
        if not matching:
            self._shown = []
            problem = Span(f'Nothing matches "{sanitize(text.strip(), 40)}". ', "warn")
            self.show([(problem, Span("Type fewer letters, or clear the field to list everything.", "dim"))])
        elif matching != self._shown:
            self._shown, is_wide = matching, self.app.size.width >= WIDE_PALETTE
            self.offer([])
            self.offer([_entry(number, command, is_wide) for number, command in enumerate(matching)])

    def action_take(self) -> None:
        """Close with the selected command."""
        if self.selected:
            self.dismiss(self._shown[int(self.selected)])


def _entry(number: int, command: Command, is_wide: bool) -> Entry:
    title = (Span(f"{command.key:<5}", "key"), Span(f"{command.title:<34} ", "strong"))
    name = Span(f"{_name(command):<21}", "dim")
    if is_wide:
        return Entry(((*title, name, Span(command.help, "dim", hangs=True)),), str(number), whole=True)
    more = ((Span(f"     {command.help}"),),) if command.help else ()
    return Entry(((*title, name) if command.id else title,), str(number), more=more, whole=True)

"""Translates the commands and options that messages suggest into the console's keys, fields and actions."""

import shlex
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from typing import NamedTuple

from etcdtui.model.cluster import ClusterState
from etcdtui.model.health import Remedy
from etcdtui.model.text import sanitize
from etcdtui.ops.engine.action import Action, Field, Kind, Scope
from etcdtui.suggestions import Command, Option
from etcdtui.ui.keymap import format_key

VIEWS: Mapping[str, str] = {
    **dict.fromkeys(("diagnose", "health", "status"), "health"),
    **dict.fromkeys(("plans", "resume", "undo", "forget"), "unfinished"),
    "certs": "certificates",
    "snapshot list": "snapshots",
    "undelete": "undelete",
    "cleanup": "leftovers",
    "adopt": "adopt",
}
"""The ID of the key that opens a command's view, by the command's name."""
COMPARE_DATA = ("--data",)
"""The arguments with which the health check also compares the members' data."""
_PLAN_COMMANDS = ("resume", "undo", "forget")
_ASKED_IN_REVIEW = ("override", "waive", "accept-data-loss", "yes")
"""Flags that a suggestion does not pass on, because the operator must answer them in the review."""


class Offer(NamedTuple):
    """A command that the console can perform."""

    id: str
    """The ID of an action, or of the key that opens a view."""
    words: tuple[str, ...]
    """The words to type in the palette."""
    key: str = ""
    """The key, for display; empty if there is none, or if it would not pass the options."""
    action: Action | None = None
    member: str = ""
    """The name of the target of an action on a node."""
    options: tuple[tuple[str, str], ...] = ()

    def remedy(self, state: ClusterState) -> Remedy | None:
        """Return the action with its target. None if it needs a member, and no member has the name."""
        if self.action is None or self.action.scope is Scope.CLUSTER:
            return Remedy(self.id, "", self.options)
        row = state.find(self.member) if self.member else None
        return None if row is None else Remedy(self.id, row.key, self.options)


class Offers(NamedTuple):
    """What the console offers for a cluster.

    Args:
        actions: the available actions.
        bound: keys by action ID.
        keys: keys by keymap ID.
    """

    actions: Sequence[Action]
    bound: Mapping[str, str]
    keys: Mapping[str, str]

    def of(self, command: Command) -> Offer | None:
        """Return the console's equivalent of a command; None if only a shell can run it."""
        words = (*command.arguments, *command.flags)
        view = VIEWS.get(command.name, "")
        # With a selection, `cleanup` is an action.
        if view in self.keys and not (view == "leftovers" and words):
            if not words or command.name in _PLAN_COMMANDS:
                return Offer(view, (view,), format_key(self.keys[view]))
            if view == "adopt":
                return Offer(view, (view, *words)) if len(words) == 1 else None
            is_known = (
                undelete_options(words) if view == "undelete" else (view, words) == ("health", COMPARE_DATA)
            )
            return Offer(view, (view, *words)) if is_known else None
        name = command.name.replace(" ", "-")
        action = next((action for action in self.actions if name in (action.id, action.name)), None)
        if action is None:
            return None
        parsed = _parse_words(action, command) if command.options is None else command
        return None if parsed is None else self._action(action, parsed)

    def typed(self, text: str) -> Command | None:
        """Return the command for a palette input with arguments, such as ``scale 5``; None if it is none."""
        try:
            name, *arguments = shlex.split(text)
        except ValueError:
            return None
        command = Command(name, tuple(arguments))
        return command if arguments and self.of(command) else None

    def _action(self, action: Action, command: Command) -> Offer | None:
        fields = {field.name: field for field in action.fields}
        options = dict[str, str]()
        words = [action.name, *([command.node] if command.node else ())]
        for name, value in command.options or ():
            if (field := fields.get(name)) is None:
                return None
            separator = "," if field.is_filter else " " if field.required or field.is_argument else ""
            options[name] = options[name] + separator + value if separator and name in options else value
            if field.kind is not Kind.SECRET:
                flag = f"--{name.replace('_', '-')}"
                is_switch = field.kind is Kind.BOOL and value == "yes"
                is_word = field.required or field.is_argument
                words.append(value if is_word else flag if is_switch else f"{flag}={value}")
        key = "" if options else format_key(self.bound.get(action.id, ""))
        return Offer(action.id, tuple(words), key, action, command.node, tuple(options.items()))

    def in_palette(self, words: Sequence[str]) -> str:
        """Return what to type for a palette entry, such as ``:scale 5``. Empty if the palette has no key."""
        palette = format_key(self.keys["palette"])
        return palette and sanitize(f"{palette}{'' if palette == ':' else ' '}{shlex.join(words)}")

    def wording(self, command: Command, as_step: bool) -> str:
        """Return how to run a command in the console; empty if only a shell can run it.

        Args:
            as_step: whether to word it as an instruction, ``press s on n1``, if it has a key.
        """
        if (offer := self.of(command)) is None:
            return ""
        if as_step and offer.key:
            return sanitize(f"press {offer.key}" + (f" on {offer.member}" if offer.member else ""))
        return f"`{typed}`" if (typed := self.in_palette(offer.words)) else ""

    def owner_of(self, option: Option, current: Action | None) -> tuple[Action, Field] | None:
        """Return the action and the field that define an option. The current action goes first."""
        actions = (*([current] if current else ()), *self.actions)
        for action in (action for action in actions if option.command in ("", action.id, action.name)):
            for field in action.fields:
                if field.name == option.name:
                    return action, field
        return None

    def option_wording(self, option: Option, current: Action | None, member: str) -> str:
        """Return the control that sets an option: a field of a form, or else words for the palette.

        Args:
            current: the action that is being planned or run.
            member: the name of its target, if it has one.
        """
        if option.flag.removeprefix("--") in _ASKED_IN_REVIEW:
            return "the review's override"

        words = option.words
        if (owner := self.owner_of(option, current)) is None:
            # A number is a valid value for each option of the list.
            sample = [option.flag] if option.name in ("leased", "short_lived") else [option.flag, "1"]
            if option.command == "undelete" and undelete_options(sample) is not None:
                return f"`{self.in_palette(['undelete', *words])}`"
            return f"`{Command(option.command, flags=words).line()}` in a shell"

        action, field = owner
        if not field.in_form:
            target = [member or "NODE"] if action.scope is Scope.NODE else []
            return f"`{self.in_palette([action.name, *target, *words])}`"

        text = f'the option "{field.label}"' + (f" ({option.value})" if option.value != "" else "")
        return text if action is current else f"{text} of `{self.in_palette([action.name])}`"

    def startable(self, commands: Sequence[Command], state: ClusterState) -> Iterator[Command]:
        """Yield the commands that can be started as they are, each once."""
        for command in dict.fromkeys(commands):
            if (offer := self.of(command)) is not None and offer.remedy(state) is not None:
                yield command


def _parse_words(action: Action, command: Command) -> Command | None:
    """Add the target and options to a command from the palette or an older plan. None if it is invalid."""
    fields = {field.name: field for field in action.fields}
    node = ""
    options = list[tuple[str, str]]()
    positional = (f for f in action.fields if f.required or f.is_argument)
    required = next((f for f in positional if f.kind is not Kind.SECRET), None)
    remaining = iter((*command.arguments, *command.flags))
    for word in remaining:
        flag, has_value, value = word.removeprefix("--").partition("=")
        name = flag.replace("-", "_")
        if not word.startswith("--"):
            if action.scope is Scope.NODE and not node:
                node = word
            elif required:
                options.append((required.name, word))
            else:
                return None
        elif (field := fields.get(name.removesuffix("_file"))) and field.kind is Kind.SECRET:
            # The form asks for the secret, so its file is not needed.
            options.append((field.name, ""))
            if not has_value:
                next(remaining, "")
        elif field := fields.get(name):
            is_switch = field.kind is Kind.BOOL
            options.append((name, value if has_value else "yes" if is_switch else next(remaining, "")))
        elif flag not in _ASKED_IN_REVIEW:
            return None
    return replace(command, node=node, options=tuple(options))


class UndeleteOptions(NamedTuple):
    """The arguments of `undelete` that the list of deleted keys takes."""

    prefix: str = ""
    file: str = ""
    since: int = 0
    leased: bool = False
    short_lived: bool = False


def undelete_options(words: Sequence[str]) -> UndeleteOptions | None:
    """Parse the arguments of `undelete`; None if the console cannot honor all of them."""
    options = UndeleteOptions()
    remaining = iter(words)
    for number, word in enumerate(remaining):
        if word == "--from" and (file := next(remaining, "")):
            options = options._replace(file=file)
        elif word == "--since" and (since := next(remaining, "")).isdecimal():
            options = options._replace(since=int(since[:19]))
        elif word == "--leased":
            options = options._replace(leased=True)
        elif word == "--short-lived":
            options = options._replace(short_lived=True)
        elif number == 0 and not word.startswith("--"):
            options = options._replace(prefix=word)
        else:
            return None
    return options

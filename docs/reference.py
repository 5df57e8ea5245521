"""Writes the reference tables of the manual from the code: `make docs`.

A page marks the place of a table with the lines ``<!-- generated: NAME -->`` and ``<!-- end -->``.
"""

import argparse
import ast
import inspect
import re
from collections import Counter, defaultdict
from collections.abc import Callable, Iterable, Iterator
from itertools import pairwise
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import NamedTuple

from etcdtui import exit_codes
from etcdtui.cli.etcdctl.lines import LINES
from etcdtui.cli.parsing.help import SHARED_SECTIONS, argument_sections, leaf_commands, sections, usage
from etcdtui.cli.parsing.parser import build_parser
from etcdtui.config.profiles import EndpointsProfile
from etcdtui.config.remote import KubeProfile, SshProfile
from etcdtui.model.bootstrap.plan import HostsBootstrap, KubeBootstrap
from etcdtui.model.findings.codes import Code
from etcdtui.model.findings.rules import RULES, Rule
from etcdtui.model.leftovers import KINDS
from etcdtui.model.text import as_sentence, lower_first, upper_first
from etcdtui.ops.registry import ACTIONS
from etcdtui.providers.factory import open_provider
from etcdtui.providers.local.demo import open_demo
from etcdtui.runtime.monitoring.exporter import METRICS
from etcdtui.ui.keymap import KEYS, format_key

Rows = Iterator[tuple[str, ...]]
PAGES = sorted(Path(__file__).parent.glob("*.md"))
PLACE = re.compile(r"(?<=<!-- generated: )([\w-]+) -->\n.*?(?=<!-- end -->)", re.DOTALL)
_PROFILES = {
    "SSH": SshProfile(name="docs", hosts=("n1",), bootstrap=HostsBootstrap()),
    "Kubernetes": KubeProfile(name="docs", bootstrap=KubeBootstrap()),
    "endpoints": EndpointsProfile(name="docs", endpoints=("n1:2379",)),
}


def _key(keys: str) -> str:
    return f"`{shown}`" if (shown := format_key(keys)) else ""


def _findings() -> Rows:
    def codes(check: str) -> str:
        listed = (code for code in Code if code.check == check)
        return ", ".join(f"`{code}` ({code.note})" if code.note else f"`{code}`" for code in listed)

    yield "check", "reported when", "codes"
    for rule in (rule for rule in RULES if not isinstance(rule.name, Code)):
        yield f"[{rule.name}]({rule.link})" if rule.page else rule.name, rule.limit, codes(rule.name)
    yield "any", "a requested check could not run", codes("")


def _alert_durations() -> Rows:
    usual = Rule("").alert_after
    yield "alert after", "checks"
    for seconds in sorted({rule.alert_after for rule in RULES} - {usual}):
        checks = (f"`{rule.name}`" for rule in RULES if rule.limit and rule.alert_after == seconds)
        yield f"{seconds / 60:g} min" if seconds else "two polls", ", ".join(checks)
    yield f"{usual / 60:g} min", "all others"


def _metrics() -> Rows:
    yield "metric", "value"
    for name, text in METRICS.items():
        yield f"`etcdtui_{name}`", text


def _action_keys() -> Rows:
    yield "key", "action", "ID", "only on"
    # A provider has its parts before it connects.
    with TemporaryDirectory() as directory:
        local = open_demo(Path(directory), launch=False)
    providers = {"local": local} | {name: open_provider(profile) for name, profile in _PROFILES.items()}
    for action in ACTIONS:
        offered = [name for name, provider in providers.items() if action.offered(provider)]
        limited = ", ".join(offered) if len(offered) < len(providers) else ""
        if offered == [name for name in providers if name != "endpoints"]:
            limited = "nodes"
        yield _key(action.key), lower_first(action.title), f"`action.{action.id}`", limited


def _view_keys() -> Rows:
    yield "key", "action", "ID"
    moves = [key for key in KEYS if key.group == "Move"]
    for key in KEYS:
        if key not in moves:
            yield _key(key.keys) or f"`:{key.id}`", key.title, f"`{key.id}`"
    yield " ".join(_key(key.keys) for key in moves), "move", " ".join(f"`{key.id}`" for key in moves)


def _exit_codes() -> Rows:
    yield "code", "meaning"
    for statement, docstring in pairwise(ast.parse(inspect.getsource(exit_codes)).body):
        match statement, docstring:
            case ast.Assign(value=ast.Constant(code)), ast.Expr(ast.Constant(text)):
                yield str(code), " ".join(str(text).split())
            case ast.Assign(value=ast.Constant(code)), _:
                raise ValueError(f"exit code {code!r} has no docstring")


def _table(rows: Rows) -> Iterator[str]:
    titles, *others = rows
    head, *lines = (f"| {' | '.join(row)} |".replace("|  |", "| |") for row in (titles, *others))
    yield from (head, "|---" * len(titles) + "|", *lines, "")


class _Argument(NamedTuple):
    name: str
    """Its first flag, or the placeholder of a positional argument."""
    spelling: str
    meaning: str

    @classmethod
    def of(cls, action: argparse.Action) -> _Argument:
        choices = "|".join(action.choices or ())
        value = "" if action.nargs == 0 else str(action.metavar or choices or action.dest.upper())
        name = action.option_strings[0] if action.option_strings else value
        spelling = f"{', '.join(action.option_strings)} {value}".strip()
        return cls(name, spelling, as_sentence(action.help or "").replace("%%", "%"))

    @property
    def line(self) -> str:
        return f"- `{self.spelling}`: {self.meaning}"


def _own_arguments(command: argparse.ArgumentParser) -> list[_Argument]:
    return [
        _Argument.of(action)
        for title, actions in argument_sections(command).items()
        for action in actions
        if title not in SHARED_SECTIONS and action.dest != "profile"
    ]


def _common_arguments(commands: Iterable[argparse.ArgumentParser]) -> list[_Argument]:
    """Return the arguments that three or more commands have. A name gets only its most frequent meaning."""
    uses = Counter(argument for command in commands for argument in _own_arguments(command))
    by_name: dict[str, _Argument] = {}
    for argument, count in uses.most_common():
        if count >= 3:
            by_name.setdefault(argument.name, argument)
    return list(by_name.values())


def _command_section(
    name: str, command: argparse.ArgumentParser, common: list[_Argument], described_at: dict[_Argument, str]
) -> Iterator[str]:
    """Yield the lines of one command, and add the arguments that they describe to `described_at`."""
    lines = []
    common_flags = []
    repeated = defaultdict(list)
    for argument in _own_arguments(command):
        if argument in common:
            if argument.name.startswith("-"):  # a positional argument is in the heading
                common_flags.append(f"`{argument.name}`")
        elif argument in described_at:
            repeated[described_at[argument]].append(f"`{argument.name}`")
        else:
            described_at[argument] = name
            lines.append(argument.line)

    lines += [f"- {', '.join(names)}: As for `{other}`." for other, names in repeated.items()]
    if common_flags:
        lines.append(f"- [Common](#common-arguments): {', '.join(common_flags)}")

    heading = usage(command).removeprefix("etcdtui ").removesuffix(" [options]")
    yield from (f"### {heading}", "", command.description or "", "")
    yield from (*lines, "") if lines else ()


def _flags() -> Iterator[str]:
    leaves = {leaf.prog.removeprefix("etcdtui "): leaf for leaf in leaf_commands(build_parser())}
    commands = {name: leaf for name, leaf in leaves.items() if name.split()[0] not in LINES}
    for title in SHARED_SECTIONS:
        lines = (_Argument.of(action).line for action in argument_sections(commands["stop"])[title])
        yield from (f"## {upper_first(title)}", "", *lines, "")

    common = _common_arguments(commands.values())
    yield from ("## Common arguments", "", *(argument.line for argument in common), "")

    described_at: dict[_Argument, str] = {}
    for subject, names in sections().items():
        listed = [name for first in names for name in commands if name.split()[0] == first]
        yield from (f"## Commands: {subject}", "") if listed else ()
        for name in listed:
            yield from _command_section(name, commands[name], common, described_at)

    names_of_etcdctl = ", ".join(f"`{name}`" for name in sections()["commands of etcdctl"])
    yield from ("## Commands of etcdctl", "", f"{names_of_etcdctl} keep [etcdctl's flags](etcdctl.md).", "")


def _leftovers() -> Rows:
    yield "kind", "found as", "blocks", "needed", "removed by"
    for kind in KINDS.values():
        yield f"`{kind.name}`", kind.where, kind.blocks, kind.needed, kind.removed_by or kind.lifetime.value


TABLES: dict[str, Callable[[], Iterator[str]]] = {
    "findings": lambda: _table(_findings()),
    "alert-durations": lambda: _table(_alert_durations()),
    "metrics": lambda: _table(_metrics()),
    "leftovers": lambda: _table(_leftovers()),
    "flags": _flags,
    "action-keys": lambda: _table(_action_keys()),
    "view-keys": lambda: _table(_view_keys()),
    "exit-codes": lambda: _table(_exit_codes()),
}


def with_current_tables(page: str) -> str:
    """Return the text of a page with its tables generated from the code."""
    return PLACE.sub(lambda place: "\n".join((f"{place[1]} -->", *TABLES[place[1]](), "")), page)


if __name__ == "__main__":
    for file in PAGES:
        file.write_text(with_current_tables(file.read_text(encoding="utf-8")), encoding="utf-8")

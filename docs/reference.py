"""Writes the reference tables of the manual from the code: `make docs`.

A page marks the place of a table with the lines ``<!-- generated: NAME -->`` and ``<!-- end -->``.
"""

from __future__ import annotations

import ast
import inspect
import re
from collections.abc import Callable, Iterator
from itertools import pairwise
from pathlib import Path
from tempfile import TemporaryDirectory

from etcdtui import exit_codes
from etcdtui.cli.parsing.help import sections
from etcdtui.config.profiles import EndpointsProfile
from etcdtui.config.remote import KubeProfile, SshProfile
from etcdtui.model.bootstrap.plan import HostsBootstrap, KubeBootstrap
from etcdtui.model.text import lower_first
from etcdtui.ops.registry import ACTIONS
from etcdtui.providers.factory import open_provider
from etcdtui.providers.local.demo import open_demo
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


def _commands() -> Rows:
    yield "subject", "commands"
    for subject, names in sections().items():
        yield subject, ", ".join(f"`{name}`" for name in names)


def _action_keys() -> Rows:
    yield "key", "action", "ID", "only on"
    # A provider has its parts before it connects.
    with TemporaryDirectory() as directory:
        local = open_demo(Path(directory), launch=False)
    providers = {"local": local} | {name: open_provider(profile) for name, profile in _PROFILES.items()}
    for action in ACTIONS:
        offered = [name for name, provider in providers.items() if action.offered(provider)]
        limited = ", ".join(offered) if len(offered) < len(providers) else ""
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


TABLES: dict[str, Callable[[], Rows]] = {
    "commands": _commands,
    "action-keys": _action_keys,
    "view-keys": _view_keys,
    "exit-codes": _exit_codes,
}


def with_current_tables(page: str) -> str:
    """Return the text of a page with its tables generated from the code."""

    def table(place: re.Match[str]) -> str:
        titles, *rows = TABLES[place[1]]()
        head, *lines = (f"| {' | '.join(row)} |".replace("|  |", "| |") for row in (titles, *rows))
        return "\n".join((f"{place[1]} -->", head, "|---" * len(titles) + "|", *lines, "", ""))

    return PLACE.sub(table, page)


if __name__ == "__main__":
    for file in PAGES:
        file.write_text(with_current_tables(file.read_text(encoding="utf-8")), encoding="utf-8")

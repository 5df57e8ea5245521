"""Actions: their form fields, and the request from which they make a plan."""

from __future__ import annotations

import re
from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from enum import StrEnum
from pathlib import Path
from typing import Any

from etcdtui.config.profiles import Snapshots
from etcdtui.errors import UsageError
from etcdtui.etcd.api import EtcdReader
from etcdtui.model.cluster import ClusterSnapshot, EndpointRow, Node
from etcdtui.model.text import sanitize
from etcdtui.ops.engine.plan import Plan, Step
from etcdtui.providers.base import Provider


class Scope(StrEnum):
    """What an action applies to."""

    NODE = "node"
    """The selected row: found again by its member's ID and its node's name, never by its position."""
    CLUSTER = "cluster"


@dataclass(frozen=True, slots=True)
class Request:
    """The input from which an action makes a plan."""

    snapshot: ClusterSnapshot
    provider: Provider
    row: EndpointRow | None = None
    """The target, for `Scope.NODE`."""
    options: Mapping[str, Any] = field(default_factory=dict)
    plan_id: str = ""
    kept: Snapshots = field(default_factory=Snapshots)
    """What the profile says of snapshots."""
    reader: Callable[[str], EtcdReader] | None = None
    """Returns the API of an endpoint, for details of the review that are costly to read. None skips them."""


class Kind(StrEnum):
    """The type of a field's value."""

    INT = "int"
    TEXT = "text"
    CHOICE = "choice"
    BOOL = "bool"
    DURATION = "duration"
    """Seconds; typed as ``90``, ``5m`` or ``24h``."""
    PATH = "path"
    SECRET = "secret"  # noqa: S105  # the name of a kind
    """Text that is never shown, and never taken from a command line."""


@dataclass(frozen=True, slots=True)
class Field:
    """An option of an action: a line of its form in the console, a flag on the command line."""

    name: str
    """Key in `Request.options`. The flag has dashes for its underscores."""
    label: str
    kind: Kind
    help: str = ""
    required: bool = False
    default: Any = None
    """The proposed value, or a function that returns it for a request; None for no proposal."""
    choices: Callable[[Request], tuple[str, ...]] | tuple[str, ...] = ()
    """For `Kind.CHOICE`, or a function that returns them for a request."""
    beside: str = ""
    """Name of the field without which this one has no meaning."""
    offered: Callable[[Provider], bool] | None = None
    """Returns whether the option applies to a provider; None where it applies to all."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Action:
    """Something that an operator can do: a key in the console, a command on the command line."""

    id: str
    title: str
    key: str = ""
    help: str
    scope: Scope
    mutating: bool = True
    offered: Callable[[Provider], bool] = lambda _provider: True
    """Returns whether a provider has the capabilities that the action needs."""
    plan: Callable[[Request], Plan]
    """Returns the plan and changes nothing. Raises UsageError or GuardRefused if nothing can be planned."""
    fields: tuple[Field, ...] = ()
    """The form; its values are `Request.options`."""
    group: str = "node"
    """Heading in menus and help: ``node``, ``members``, ``maintenance``, ``rolling``, ``bootstrap``."""
    replanned: bool = False
    """Whether an interrupted plan of it is resumed by planning again, not by running its remaining steps."""
    resumable: bool = False
    """Whether running the action again takes the place of an interrupted plan of it."""


def target(request: Request, action: str) -> tuple[EndpointRow, Node]:
    """Return the row and node that an action applies to. Raises UsageError when there is none."""
    row = request.row
    if row is None:
        raise UsageError(f"{action} needs a node", "name one")
    if row.node is None:
        raise UsageError(f"cannot {action} {sanitize(row.name)}: no node is known to run it")
    return row, row.node


def without_secret_values(action: Action, options: Mapping[str, Any]) -> dict[str, Any]:
    """Return the options of a request that may be stored and logged."""
    secret = {each.name for each in action.fields if each.kind is Kind.SECRET}
    return {name: value for name, value in options.items() if name not in secret}


def make_plan(
    request: Request,
    action: str,
    title: str,
    steps: tuple[Step, ...],
    consequences: tuple[str, ...],
    rows: tuple[EndpointRow, ...],
    *,
    dangerous: bool = False,
) -> Plan:
    """Return a plan for the cluster of the request.

    Args:
        rows: of the affected members, which must still exist when the plan runs.
        dangerous: whether the review requires a second confirmation.
    """
    return Plan(
        id=request.plan_id,
        action=action,
        title=title,
        cluster_name=request.snapshot.name,
        cluster_id=request.snapshot.cluster_id,
        steps=steps,
        consequences=consequences,
        member_ids=tuple(row.member.id for row in rows if row.member is not None),
        dangerous=dangerous,
        members=member_ids(request.snapshot),
        place=request.snapshot.place,
    )


def member_ids(snapshot: ClusterSnapshot) -> tuple[int, ...] | None:
    """Return the sorted IDs of all members; None when the member list is unknown."""
    return tuple(sorted(m.id for m in snapshot.members)) if snapshot.members_known else None


_SPAN = re.compile(r"(\d+(?:\.\d+)?)\s*(ms|s|m|h|d|)")
_UNITS = {"ms": 0.001, "s": 1.0, "": 1.0, "m": 60.0, "h": 3600.0, "d": 86400.0}
_YES, _NO = ("yes", "true", "on", "1", "y"), ("no", "false", "off", "0", "n")


@dataclass(frozen=True, slots=True)
class Prompt:
    """One line of a form."""

    name: str
    label: str
    kind: Kind
    help: str
    required: bool
    proposal: str
    """Its initial text; ``yes`` or ``no`` for `Kind.BOOL`."""
    choices: tuple[str, ...] = ()


def prompts(action: Action, request: Request, typed: Mapping[str, str] | None = None) -> tuple[Prompt, ...]:
    """Return the form of an action; values in `typed` replace its proposals."""
    typed = typed or {}
    return tuple(
        Prompt(
            field.name,
            field.label,
            field.kind,
            field.help,
            field.required,
            typed.get(field.name, _text(field, _for(request, field.default))),
            _for(request, field.choices),
        )
        for field in action.fields
        if field.offered is None or field.offered(request.provider)
    )


def _for(request: Request, value: Any) -> Any:
    return value(request) if callable(value) else value


def _text(field: Field, value: Any) -> str:
    if field.kind is Kind.BOOL:
        return "yes" if value else "no"
    if value is None:
        return ""
    return f"{value:g}s" if field.kind is Kind.DURATION else str(value)


def values(action: Action, options: Mapping[str, Any]) -> dict[str, Any]:
    """Return the options of a request, with text parsed by the kind of its field; empty text means no value.

    Raises:
        UsageError: an unknown option, a missing one, or an invalid value; the message names the field.
    """
    known = {each.name: each for each in action.fields}
    for name in options:
        if name not in known:
            raise UsageError(
                f"{action.id} takes no {sanitize(name)!r}", f"it takes {', '.join(known) or 'none'}"
            )
    found: dict[str, Any] = {}
    for name, wanted in known.items():
        given = options.get(name)
        if isinstance(given, str) and wanted.kind is Kind.SECRET:
            # Its spaces may be part of it.
            given = given or None
        elif isinstance(given, str):
            given = _parsed(wanted, given.strip()) if given.strip() else None
        if given is None and wanted.required:
            raise UsageError(f"{wanted.label} required", wanted.help or f"use --{name}")
        if given is not None:
            found[name] = given
    return found


def _parsed(field: Field, text: str) -> Any:
    match field.kind:
        case Kind.INT:
            if not re.fullmatch(r"-?\d{1,19}", text):
                raise UsageError(f"{field.label}: expected a whole number, got {sanitize(text, 40)!r}")
            return int(text)
        case Kind.DURATION:
            span = _SPAN.fullmatch(text)
            if span is None:
                raise UsageError(
                    f"{field.label}: expected a time such as 90, 5m or 24h, got {sanitize(text, 40)!r}"
                )
            return float(span[1]) * _UNITS[span[2]]
        case Kind.BOOL:
            if text.lower() not in (*_YES, *_NO):
                raise UsageError(f"{field.label}: expected yes or no, got {sanitize(text, 40)!r}")
            return text.lower() in _YES
        case Kind.PATH:
            # An address in object storage is no path.
            return text if "://" in text else str(Path(text).expanduser())
        case _:
            return text

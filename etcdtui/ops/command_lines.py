"""The command lines that run actions. `diagnose` prints them, and the console copies them."""

import re
import shlex
from collections.abc import Sequence

from etcdtui.model.cluster import ClusterState
from etcdtui.model.health import Finding
from etcdtui.model.text import sanitize
from etcdtui.ops.engine.action import Field, Kind, Scope
from etcdtui.ops.registry import find_action
from etcdtui.suggestions import Invocation


def flag_of(field: Field) -> str:
    return f"--{field.name.replace('_', '-')}"


def remedy_line(finding: Finding, state: ClusterState, target: Sequence[str]) -> str:
    """Return the command that runs the planned remedy of a finding; empty if there is none.

    Args:
        target: the arguments that select the cluster; see `target_arguments`.
    """
    action = find_action(finding.remedy)
    if action is None:
        return ""

    remedy = finding.remedies[0]
    words = action.command.split()
    if action.scope is Scope.NODE and (row := state.row_by_key(remedy.row)) is not None:
        # A member's name is untrusted: it may be ambiguous, unprintable, or look like a flag.
        usable = state.find(row.name) == row and re.fullmatch(r"\w[\w.:/@-]*", row.name, re.ASCII)
        words.append(row.name if usable else row.key.removeprefix("node:"))

    given = dict(remedy.options)
    flags = []
    for field in (field for field in action.fields if field.name in given):
        if field.required:
            words.append(given[field.name])
        elif field.kind is Kind.BOOL:
            flags.append(flag_of(field) if given[field.name] == "yes" else f"--no-{flag_of(field)[2:]}")
        else:
            flags.append(f"{flag_of(field)}={given[field.name]}")
    if remedy.waived:
        flags.append(f"--waive={remedy.waived}")

    return sanitize(shlex.join([*Invocation.program, *words, *target, *flags]), 4000)

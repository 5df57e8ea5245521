"""The parts of a version change that depend on how etcd was installed on the hosts."""

import re
from collections.abc import Iterable, Iterator
from dataclasses import replace
from typing import NamedTuple

from etcdtui.errors import UsageError
from etcdtui.model.notes import Note, effect, routine, task, warning
from etcdtui.model.redaction import without_secrets
from etcdtui.model.releases.versions import Version, parse_version
from etcdtui.model.text import name_list, sanitize
from etcdtui.ops.arguments.rolling import VersionChange
from etcdtui.ops.engine.action import Request
from etcdtui.ops.engine.answers import Lift, Refusal
from etcdtui.ops.engine.plan import Plan, Step
from etcdtui.ops.engine.preconditions import Answers, Facts
from etcdtui.ops.shared.rolling.options import VersionOptions
from etcdtui.ops.shared.rolling.version_change import target_version
from etcdtui.providers.capabilities import on_hosts
from etcdtui.providers.parts.hosts import Installation
from etcdtui.suggestions import Option
from etcdtui.tasks import parallel

MAX_COMMAND_LENGTH = 700
"""The review must show the whole command, even if quoting makes it five times as long."""
_TOOL_SECRET = re.compile(
    r"\b(?:curl|wget)\b[^|;&]*\s(?:-[a-zA-Z]*[uU]\s*|--proxy-user[=\s]+)\S+:\S"
    r"|\bsshpass\s+-p|\blogin\b[^|;&]*\s-p\s*\S"
    r"|\b(?:echo|printf)\b[^|;&]*\|[^|;&]*(?:\bsudo\s+-S|--password-stdin)"
    r"|[?&](?i:[\w-]*signature|sig|key|auth)="
)
"""Secrets that only a tool's own syntax reveals, and signed URLs."""


class Commands(NamedTuple):
    """The operator's shell commands. Both are empty if etcdtui installs the version."""

    install: str = ""
    undo: str = ""


def given_commands(request: Request) -> Commands:
    """Return the validated commands. Raises UsageError or NotOffered."""
    options = VersionOptions.of(request)
    commands = Commands(options.install_command, options.undo_command)
    if not any(commands):
        return commands
    on_hosts(request.provider)
    if not commands.install:
        raise UsageError(f"{Option('undo_command')} needs {Option('install_command')}")
    if options.release or options.sha256:
        raise UsageError(
            f"{Option('install_command')} cannot be combined with {Option('release')} or {Option('sha256')}"
        )
    fields = (VersionOptions.declared[name] for name in ("install_command", "undo_command"))
    for field, command in zip(fields, commands, strict=True):
        require_storable(field.label, command)
    return commands


def require_storable(label: str, command: str) -> None:
    """Raise UsageError unless the review can show an operator's command, and the audit log may have it."""
    hint = "put it into a script on the hosts, and give the script's path"
    if not command.isprintable() or len(command) > MAX_COMMAND_LENGTH:
        raise UsageError(f"{label}: expected one line of up to {MAX_COMMAND_LENGTH} characters", hint)
    if without_secrets(command) != command or _TOOL_SECRET.search(command):
        raise UsageError(f"{label}: it seems to contain a password, which the plan would store", hint)


def failure_notes(commands: Commands) -> Iterator[Note]:
    """Describe when the plan stops, and how to go back."""
    if not commands.install:
        yield routine(
            "if a step fails, the plan stops; undoing it switches the node back to its previous version"
        )
        return
    yield effect(
        "the command runs as root and cannot prompt; if it fails or installs another version, the plan stops "
        "at that host"
    )
    yield effect(
        "the package may restart etcd before its version can be checked, so name the exact version in the "
        "command"
    )
    if commands.undo:
        yield effect(f"undoing the plan runs `{commands.undo}`")
    else:
        yield warning(
            f"without {Option('undo_command')} this plan cannot be undone; to go back, make a new plan "
            "with a command for the previous version"
        )


def with_installations(plan: Plan, request: Request, target: Version) -> Plan:
    """Add the tasks for the tool that has installed etcd."""
    hosts = _installations(request, plan.steps)
    tasks = parallel("installation", lambda host: host.task_after_change(str(target)), hosts.values())
    return replace(plan, notes=(*plan.notes, *(task(text) for text in dict.fromkeys(tasks) if text)))


def check_shared_binary(facts: Facts) -> Answers:
    """Refuse a binary on which another etcd would fail.

    It can be waived, because one of two clusters has to be downgraded first.
    """
    if (target := target_version(facts)) is None:
        return
    for (service, runs), names in _other_users(facts.request, facts.steps).items():
        if runs == target:
            continue
        text = f"{service} on {name_list(names)} uses the same binary"
        yield warning(f"{text}, and gets etcd {target} at its next start; it was not checked")
        setting = f"`unit: {service}`" if service.endswith(".service") else "its `pid_file`"
        yield task(f"run the same {facts.plan.action} for {service}, with a profile that has {setting}")

        if runs is not None and target[1] - runs[1] not in (0, 1):
            way = (
                "upgrade it first" if runs < target else "if you override this, downgrade it right afterwards"
            )
            reason = f"{text} and runs etcd {runs}, so it cannot restart with {target}; {way}"
            yield Refusal(reason, Lift.WAIVER)


def _other_users(request: Request, steps: Iterable[Step]) -> dict[tuple[str, Version | None], list[str]]:
    """Return the nodes on which each other service with its version uses the binary that changes."""
    hosts = _installations(request, steps)
    users = parallel("installation", lambda host: host.other_users(), hosts.values())
    names: dict[tuple[str, Version | None], list[str]] = {}
    for name, versions in zip(hosts, users, strict=True):
        for service, version in versions.items():
            names.setdefault((service, parse_version(version)), []).append(sanitize(name))
    return names


def _installations(request: Request, steps: Iterable[Step]) -> dict[str, Installation]:
    access = request.provider.host_access
    # A diagnosis has no reader. It only asks whether the action is possible.
    if access is None or request.reader is None:
        return {}
    changing = sorted(step.node for step in steps if isinstance(step.args, VersionChange))
    return {name: access.installation(name) for name in changing}

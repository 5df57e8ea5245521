"""`etcdtui settings`: prints the effective settings of all members, their sources and their differences."""

from __future__ import annotations

import argparse
from typing import Any

from etcdtui import exit_codes
from etcdtui.cli.printing import print_error, table
from etcdtui.cli.results import print_json
from etcdtui.cli.session import opened, wait_for_snapshot
from etcdtui.errors import EtcdtuiError
from etcdtui.model.cluster import EndpointRow
from etcdtui.model.setting_values import DEFAULT_QUOTA, QUOTA, TYPES, is_per_member, is_same
from etcdtui.model.text import sanitize
from etcdtui.ops.settings import read_settings, running_quota
from etcdtui.providers.node_config import HasNodeConfig
from etcdtui.runtime.session import Session

_DEFAULT = {"value": None, "source": "default"}


def show(args: argparse.Namespace) -> int:
    """Run `etcdtui settings`."""
    members: dict[str, dict[str, Any]] = {}
    errors: dict[str, str] = {}
    with opened(args) as (session, timeout):
        state = wait_for_snapshot(session, timeout)
        for row in state.rows:
            if row.member is not None or not state.members_known:
                try:
                    members[row.name] = _settings_of(session, row)
                except EtcdtuiError as error:
                    errors[row.name] = error.message
        has_sources = isinstance(session.provider, HasNodeConfig)
    names = sorted({name for own in members.values() for name in own})
    differing = [name for name in names if not is_per_member(name) and _differs(name, members)]
    if args.output == "json":
        print_json({"members": members, "differences": differing, "errors": errors})
    elif members:
        rows = [row for name in names for row in _rows(name, members, differs=name in differing)]
        print(table(("setting", "value", "members", "source"), rows))
        print(
            f"* differs between members: {sanitize(', '.join(differing))}" if differing else "no differences"
        )
    if not has_sources:
        print_error("etcd's API reports only the quota; use an ssh or kube profile for the other settings")
    for name, reason in errors.items():
        print_error(f"{name}: {reason}")
    return exit_codes.FAILED if errors or not members else 0


def _settings_of(session: Session, row: EndpointRow) -> dict[str, dict[str, Any]]:
    """Return value and source by name, with ``running`` where the process has another value."""
    provider, settings = session.provider, dict[str, dict[str, Any]]()
    quota = running_quota(row, session.reader)
    if row.node is None or not isinstance(provider, HasNodeConfig):
        if quota is None:
            raise EtcdtuiError(row.reading.reason or "it does not report its settings")
        return {QUOTA: {"value": str(quota), "source": "running process"}}
    own = read_settings(provider, row.node.name)
    for name, setting in own.values.items():
        settings[name] = {
            "value": "(hidden)" if "password" in name else setting.value,
            "source": setting.where,
        }
    # A read-only provider has this method, but not the rest of `CanChangeSettings`.
    running = getattr(provider, "running_settings", lambda _: None)(row.node.name) or {}
    for name in {*own.values, *running} if running and own.is_complete else ():
        if name in TYPES and not is_same(name, own.get(name) or None, running.get(name) or None):
            settings[name] = {**settings.get(name, _DEFAULT), "running": running.get(name) or "(default)"}
    configured = own.get(QUOTA, "0")
    if quota is not None and str(quota) != (str(DEFAULT_QUOTA) if configured == "0" else configured):
        settings[QUOTA] = {**settings.get(QUOTA, _DEFAULT), "running": str(quota)}
    return settings


def _differs(name: str, members: dict[str, dict[str, Any]]) -> bool:
    first, *others = (own.get(name, _DEFAULT) for own in members.values())
    return any(
        not is_same(name, first["value"], other["value"])
        or not is_same(name, first.get("running", first["value"]), other.get("running", other["value"]))
        for other in others
    )


def _rows(name: str, members: dict[str, dict[str, Any]], *, differs: bool) -> list[list[str]]:
    """Return a row for each combination of value and source."""
    groups: dict[tuple[str, str], list[str]] = {}
    for member, own in members.items():
        setting = own.get(name, _DEFAULT)
        value = sanitize("(default)" if setting["value"] is None else setting["value"], 60)
        if "running" in setting:
            value += f" (running: {sanitize(setting['running'], 40)})"
        groups.setdefault((value, setting["source"]), []).append(member)
    label = sanitize(name, 60) + (" *" if differs else "")
    return [
        [
            label,
            value,
            "all" if len(group) == len(members) > 1 else sanitize(", ".join(group)),
            sanitize(source),
        ]
        for (value, source), group in groups.items()
    ]

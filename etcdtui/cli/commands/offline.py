"""The `config`, `themes` and `audit` commands, which do not contact a cluster."""

import argparse
from collections import deque
from collections.abc import Mapping
from pathlib import Path
from typing import Any

from etcdtui import exit_codes, paths
from etcdtui.cli.output.printing import print_error
from etcdtui.cli.output.results import print_json
from etcdtui.cli.output.table import Heading, is_for_terminal, print_table
from etcdtui.cli.target import default_keys
from etcdtui.config.load import find_file, load
from etcdtui.config.yaml_tree import did_you_mean
from etcdtui.errors import ConfigError, UsageError
from etcdtui.model.cluster_names import shorten_stored
from etcdtui.model.text import plural, sanitize
from etcdtui.ops.engine.records.audit import AuditLog
from etcdtui.ui.themes import available_themes

_AUDIT_HEADINGS = (
    Heading("time"),
    Heading("user", 1),
    Heading("cluster"),
    Heading("action"),
    Heading("step", 1),
    Heading("phase"),
    Heading("what", 2, is_needed=True),
)
_MAX_CALL = 100
"""A call can be the whole command line of etcd. Its result is never cut."""


def config_check(args: argparse.Namespace) -> int:
    if args.file and args.config:
        raise UsageError("FILE and --config cannot be combined")
    file, named = find_file(args.file or args.config)
    config = load(file, required=named, actions=default_keys)
    if errors := config.errors:
        for error in errors.values():
            print_error(str(error))
        return exit_codes.INVALID
    _check_theme(file, config.ui.theme)
    for warning in config.warnings:
        print_error(f"warning: {warning}")
    if config.file is None:
        print(f"{file}: not found; using defaults")
        return 0
    count = len(config.profiles)
    names = ": " + ", ".join(f"{p.name} ({p.kind})" for p in config.profiles.values()) if count else ""
    print(f"{file}: valid, {plural(count, 'profile')}{names}")
    return 0


def _check_theme(file: Path, theme: str) -> None:
    """Raise ConfigError if the theme does not exist."""
    available, _ = available_themes()
    if theme and theme not in available:
        suggestion = did_you_mean(theme, available)
        raise ConfigError(str(file), None, "ui.theme", f"unknown theme {sanitize(theme)!r}{suggestion}")


def config_path(args: argparse.Namespace) -> int:
    print(find_file(args.config)[0])
    return 0


def config_example(_args: argparse.Namespace) -> int:
    print(paths.shipped("config.example.yaml").read_text(encoding="utf-8"), end="")
    return 0


def themes(_args: argparse.Namespace) -> int:
    """Run `etcdtui themes`; return 1 if a theme file is invalid."""
    available, broken = available_themes()
    for name in sorted(available):
        print(f"{name:<20} {available[name].file}")
    for error in broken:
        print_error(str(error))
    return 1 if broken else 0


def audit(args: argparse.Namespace) -> int:
    log = AuditLog(paths.audit_file())
    records = list(deque(log.read(), maxlen=args.last))
    if log.problem:
        print_error(f"warning: {log.path}: {log.problem}")
    if args.output == "json":
        print_json(records)
        return 0
    if not records:
        print(f"{log.path}: no records")
        return 0
    max_call = _MAX_CALL if is_for_terminal(args) and not args.wide else 0
    print_table(args, _AUDIT_HEADINGS, (_cells(record, max_call) for record in records))
    return 0


def _cells(record: Mapping[str, Any], max_call: int) -> list[str]:
    """Return a record as sanitized cells."""
    who = record.get("who")
    details = [sanitize(str(record.get("call") or ""), max_call), record.get("outcome"), record.get("result")]
    cells = [
        record.get("time"),
        who.get("user") if isinstance(who, dict) else "",
        shorten_stored(str(record.get("cluster") or "")),
        record.get("action"),
        f"{record.get('step')}/{record.get('total')}",
        record.get("phase"),
        ": ".join(str(part) for part in details if part),
    ]
    return [sanitize("" if cell is None else str(cell)) for cell in cells]

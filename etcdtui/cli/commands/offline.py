"""The `config` and `themes` commands, which do not contact a cluster."""

import argparse
from pathlib import Path

from etcdtui import exit_codes, paths
from etcdtui.cli.output.printing import print_error
from etcdtui.cli.target import default_keys
from etcdtui.config.load import find_file, load
from etcdtui.config.yaml_tree import did_you_mean
from etcdtui.errors import ConfigError, UsageError
from etcdtui.model.text import plural, sanitize
from etcdtui.ui.themes import available_themes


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

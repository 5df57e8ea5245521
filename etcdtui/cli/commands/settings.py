"""`etcdtui settings`: prints the effective settings of all members, their sources and their differences."""

from __future__ import annotations

import argparse

from etcdtui import exit_codes
from etcdtui.cli.output.printing import print_error, table
from etcdtui.cli.output.results import print_json
from etcdtui.cli.session import opened
from etcdtui.model.text import sanitize
from etcdtui.runtime.member_config import ONLY_QUOTA, settings_report


def show(args: argparse.Namespace) -> int:
    with opened(args) as session:
        report = settings_report(session, session.settled())
    differing = report.differences
    if args.output == "json":
        print_json({"members": report.members, "differences": differing, "errors": report.errors})
    elif report.members:
        rows = [
            (row.name + " *" * (row.name in differing), row.shown(60), row.label, row.source)
            for row in report.rows()
        ]
        print(table(("setting", "value", "members", "source"), rows))
        print(
            f"* differs between members: {sanitize(', '.join(differing))}" if differing else "no differences"
        )
    if not report.has_sources:
        print_error(ONLY_QUOTA)
    for name, reason in report.errors.items():
        print_error(f"{name}: {reason}")
    return exit_codes.FAILED if report.errors or not report.members else 0

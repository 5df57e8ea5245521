"""`etcdtui settings`: prints the effective settings of all members, their sources and their differences."""

import argparse

from etcdtui import exit_codes
from etcdtui.cli.output.printing import print_error
from etcdtui.cli.output.results import print_json
from etcdtui.cli.output.table import Heading, is_for_terminal, print_table, print_text
from etcdtui.cli.session import opened
from etcdtui.model.text import sanitize
from etcdtui.model.views.tables import Cell
from etcdtui.runtime.member_config import ONLY_QUOTA, settings_report

_HEADINGS = (Heading("setting"), Heading("value"), Heading("members"), Heading("source", 1))
_MAX_FRAMED_VALUE = 60


def show(args: argparse.Namespace) -> int:
    with opened(args) as session:
        report = settings_report(session, session.settled())
    differing = report.differences
    if args.output == "json":
        print_json({"members": report.members, "differences": differing, "errors": report.errors})
    elif report.members:
        limit = 0 if is_for_terminal(args) else _MAX_FRAMED_VALUE
        rows = []
        for row in report.rows():
            setting = Cell(f"{row.name} *", "warn") if row.name in differing else Cell(row.name)
            rows.append((setting, row.shown(limit), row.label, Cell(row.source, "dim")))

        print_table(args, _HEADINGS, rows)
        print_text(
            args,
            f"* differs between members: {sanitize(', '.join(differing))}" if differing else "no differences",
        )
    if not report.has_sources:
        print_error(ONLY_QUOTA)
    for name, reason in report.errors.items():
        print_error(f"{name}: {reason}")
    return exit_codes.FAILED if report.errors or not report.members else 0

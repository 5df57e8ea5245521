"""The `space` and `browse` commands."""

import argparse
import contextlib
from collections import deque

from etcdtui.cli.commands.undelete import opened_file
from etcdtui.cli.output.results import print_json
from etcdtui.cli.output.table import MAX_KEY_PADDING, Heading, print_table, print_text
from etcdtui.cli.session import readable
from etcdtui.config.profiles import UiSettings
from etcdtui.model.text import plural, sanitize, si_bytes
from etcdtui.ops.shared.keys.names import to_bytes, to_text
from etcdtui.providers.offline.snapshot_provider import SnapshotProvider
from etcdtui.runtime.keys.browser import KeyReader
from etcdtui.runtime.keys.space import SpaceReport, measure_space
from etcdtui.runtime.session import Session
lazy from etcdtui.cli.commands.launch import in_terminal
lazy from etcdtui.ui.app import BrowserApp, run_console


def browse(args: argparse.Namespace) -> int:
    """Open the key browser on a file."""

    def opened() -> int:
        with opened_file(args.file, args.identity) as file:
            provider = SnapshotProvider(file)
            with contextlib.closing(Session(provider, profile=provider.name, read_only=True)) as session:
                app = BrowserApp(session, UiSettings(read_only=True))
                app.warnings = file.warnings
                return run_console(app)

    return in_terminal(
        "`etcdtui undelete PREFIX --from SNAPSHOT --to-files DIR` writes keys to files", opened
    )


def space(args: argparse.Namespace) -> int:
    """Print the prefixes that use the most space, and explain the size of the database."""
    with contextlib.ExitStack() as stack:
        (report,) = deque(measure_space(KeyReader(readable(args, stack)), to_bytes(args.prefix)), maxlen=1)
    if args.output == "json":
        print_json(_space_json(args.prefix, report))
        return 0

    rows = (
        (
            sanitize(to_text(row.prefix)),
            si_bytes(row.live.bytes),
            "?" if row.history is None else si_bytes(row.history),
            f"{100 * report.share(row):.1f} %",
            str(row.live.keys),
        )
        for row in report.by_bytes
    )
    if report.by_bytes:
        figures = (Heading(title, right=True) for title in ("live", "history", "share", "keys"))
        print_table(args, (Heading("prefix"), *figures), rows, max_padding=MAX_KEY_PADDING)
    print(f"{si_bytes(report.read.bytes)} in {plural(report.read.keys, 'key')}")
    for note in report.notes:
        print_text(args, note.labelled())
    return 0


def _space_json(prefix: str, report: SpaceReport) -> dict[str, object]:
    prefixes = [
        {
            "prefix": to_text(row.prefix),
            "keys": row.live.keys,
            "bytes": row.live.bytes,
            "history": row.history,
        }
        for row in report.by_bytes
    ]
    database = None
    if (measured := report.database) is not None:
        database = {"member": measured.member, "size": measured.file.size, **measured.parts()._asdict()}
    total = report.read
    return {
        "prefix": prefix,
        "keys": total.keys,
        "bytes": total.bytes,
        "prefixes": prefixes,
        "database": database,
    }

"""The `space` and `browse` commands."""

import argparse
import contextlib
from collections import deque

from etcdtui.cli.commands.undelete import opened_file
from etcdtui.cli.output.results import print_json
from etcdtui.cli.output.table import MAX_KEY_PADDING, Heading, print_table
from etcdtui.cli.session import readable
from etcdtui.config.profiles import UiSettings
from etcdtui.model.text import plural, sanitize, si_bytes
from etcdtui.model.views.key_tree import Usage
from etcdtui.ops.shared.keys.names import to_bytes, to_text
from etcdtui.providers.offline.snapshot_provider import SnapshotProvider
from etcdtui.runtime.keys.browser import KeyReader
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
    """Read all values under a prefix and print the prefixes that use the most space."""
    with contextlib.ExitStack() as stack:
        results = deque(KeyReader(readable(args, stack)).space(to_bytes(args.prefix)), maxlen=1)
    total, largest = (results[0].read, results[0].by_bytes) if results else (Usage(0, 0), [])
    if args.output == "json":
        prefixes = [
            {"prefix": to_text(key), "keys": usage.keys, "bytes": usage.bytes} for key, usage in largest
        ]
        print_json({"prefix": args.prefix, "keys": total.keys, "bytes": total.bytes, "prefixes": prefixes})
        return 0
    rows = (
        (
            sanitize(to_text(key)),
            si_bytes(usage.bytes),
            f"{100 * usage.bytes / max(1, total.bytes):.1f} %",
            str(usage.keys),
        )
        for key, usage in largest
    )
    if largest:
        figures = (Heading(title, right=True) for title in ("size", "share", "keys"))
        print_table(args, (Heading("prefix"), *figures), rows, max_padding=MAX_KEY_PADDING)
    print(f"{si_bytes(total.bytes)} in {plural(total.keys, 'key')}")
    return 0

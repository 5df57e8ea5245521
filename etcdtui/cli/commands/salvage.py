"""The `salvage` command: rebuilds a cluster from damaged data, or with ``--to`` only writes a snapshot."""

import argparse
import contextlib
import io
import os
import sys
from dataclasses import asdict
from itertools import dropwhile

from etcdtui import exit_codes
from etcdtui.cli.commands import actions
from etcdtui.cli.output.results import Output, print_outcome
from etcdtui.cli.parsing.action_arguments import options
from etcdtui.cli.planning import prepared
from etcdtui.cli.session import opened
from etcdtui.errors import GuardRefused, UsageError
from etcdtui.model.notes import Note, NoteKind
from etcdtui.model.text import sanitize
from etcdtui.model.waivers import Risk
from etcdtui.ops.actions.recovery import salvage_file
from etcdtui.ops.shared.recovery.member_files import find_files, work_directory
from etcdtui.user_files import user_path


def salvage(args: argparse.Namespace) -> int:
    if args.to is not None:
        return _write_snapshot(args)
    if args.wal_dir or args.node.startswith(("/", ".", "~")):
        raise UsageError("a directory can only be salvaged to a file", "add --to FILE")
    given = options(args)
    with opened(args, read_only=False) as session:
        plan = prepared(session, args, given)
        if plan.new_cluster_id is None and not (args.dry_run or args.save):
            # This plan only stops the nodes. Scripts expect one JSON object, so its output is held back.
            with contextlib.redirect_stdout(io.StringIO() if args.output == "json" else sys.stdout) as output:
                code = actions.decide(args, session, plan)
            if code:
                print(output.getvalue() if isinstance(output, io.StringIO) else "", end="")
                return code
            Output.printed = False
            plan = prepared(session, args, given)
        if args.save:
            return actions.save(args, plan, session)
        if args.yes and not args.dry_run:
            # --yes skips the review, but a loss must not go unnoticed.
            rest = dropwhile(lambda note: note.kind is NoteKind.WARNING, plan.notes)
            print(sanitize(plan.title), *map(_line, rest), sep="\n  ", file=sys.stderr)
        return actions.decide(args, session, plan)


def _line(note: Note) -> str:
    return f"warning: {note.sentence()}" if note.kind is NoteKind.WARNING else note.sentence()


def _write_snapshot(args: argparse.Namespace) -> int:
    """Salvage a directory on this machine. The exit code is 1 if the result may be incomplete."""
    source = user_path(args.node)
    path = user_path(args.to)
    wal_dir = user_path(args.wal_dir) if args.wal_dir else None
    if args.profile or args.save:
        raise UsageError("--to salvages a directory on this machine", "leave out the profile and --save")
    if os.path.lexists(path):
        raise UsageError(f"{path}: already exists", "name a new file")
    files = find_files(source, wal_dir)
    folders = (source, wal_dir, *(file.parent for file in (*files.wal, *files.raft_snapshots)))
    if any(folder and path.resolve().is_relative_to(folder.resolve()) for folder in folders):
        raise UsageError(f"{path}: is inside the damaged directory", "name a file elsewhere")
    with work_directory(path.parent) as work:
        rescued = salvage_file.salvage_files(source, work / "rescued.db", wal_dir)
        if not args.dry_run:
            if rescued.lost_authentication and Risk.OPEN_ACCESS not in (args.waive or ()):
                hint = f"to write it anyway, add --waive {Risk.OPEN_ACCESS}"
                raise GuardRefused(salvage_file.opened(None), hint)
            salvage_file.save_snapshot(work / "rescued.db", path)
    lines = [
        _line(note) for note in (*salvage_file.describe(rescued), *salvage_file.compare_with_backup(rescued))
    ]
    message = "nothing was written" if args.dry_run else f"wrote {path}"
    if args.output == "json":
        details = {**asdict(rescued), "cluster_id": f"{rescued.cluster_id:x}", "report": lines}
        del details["position"], details["open_ends"], details["lost_authentication"]
        outcome = "planned" if args.dry_run else "done"
        print_outcome(outcome, f"{message} ({rescued.verdict})", file=str(path), **details)
    else:
        print(*lines, message, sep="\n")
    return exit_codes.FAILED if rescued.losses else 0

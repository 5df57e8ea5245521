"""The command `snapshot save`."""

from __future__ import annotations

import argparse
import re
import sys
import time
from collections.abc import Callable
from fnmatch import fnmatchcase
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING, Any, NamedTuple

from etcdtui.cli.etcdctl.cluster import select
from etcdtui.cli.results import Output, print_outcome
from etcdtui.cli.session import opened, wait_for_snapshot
from etcdtui.cli.target import choose_several, read_config
from etcdtui.config.profiles import Snapshots
from etcdtui.errors import GuardRefused, UsageError
from etcdtui.model.cluster import ClusterSnapshot, EndpointRow
from etcdtui.model.quorum import quorum_status
from etcdtui.model.text import sanitize, si_bytes
from etcdtui.model.versions import minor_version
from etcdtui.ops.engine.guards import is_temporary
from etcdtui.ops.engine.runner import GUARD_WAIT, PAUSE
from etcdtui.ops.maintenance import save_snapshot
from etcdtui.ops.maintenance.snapshots import directory_for
from etcdtui.runtime.session import Session

if TYPE_CHECKING:
    from etcdtui.cli.fleet import Reply
    from etcdtui.config.profiles import Config
    from etcdtui.ops.backups.kept import Kept


def save(args: argparse.Namespace) -> int:
    """Run `etcdtui snapshot save`."""
    config = read_config(args)
    # etcdctl takes a file where etcdtui takes a profile.
    as_etcdctl = Output.as_etcdctl
    if not as_etcdctl and _is_file(args.profile or "", config):
        as_etcdctl, args.file, args.profile = True, args.profile, None
    if as_etcdctl:
        select(args, config.default)
    elif profiles := choose_several(args, config):
        from etcdtui.cli.fleet import run_on_each

        if args.file:
            raise UsageError("--file names one file, and these are several clusters", "use --directory")
        return run_on_each(profiles, args, partial(_reply, args, config))
    with opened(args, config) as (session, timeout):
        saved = _save(args, config, session, timeout, _progress_printer)
    if as_etcdctl:
        print(f"Snapshot saved at {args.file}")
        if (version := minor_version(saved.version)) >= (3, 6):
            # Older servers do not report it to etcdctl.
            print(f"Server version {version[0]}.{version[1]}.0")
    elif args.output == "json":
        print_outcome("done", saved.text, snapshot=saved.snapshot, **saved.figures)
    else:
        print("\n".join(filter(None, (saved.text, saved.deleted))))
    return 0


def _is_file(word: str, config: Config) -> bool:
    """Return whether a word in the place of a profile is a path."""
    patterns = (profile.name for profile in config.profiles.values() if fnmatchcase(profile.name, word))
    return re.search(r"[./]", word) is not None and next(patterns, None) is None


class _Saved(NamedTuple):
    """A snapshot that was saved."""

    snapshot: ClusterSnapshot
    version: str
    """Of the member's etcd."""
    text: str
    deleted: str
    """Which older ones were deleted, in words."""
    figures: dict[str, Any]
    """For JSON."""


def _save(
    args: argparse.Namespace,
    config: Config,
    session: Session,
    timeout: float,
    progress: Callable[[int], Callable[[int], None]],
) -> _Saved:
    snapshot = _with_quorum(session, timeout, allow_stale=args.allow_stale)
    row = save_snapshot.source(snapshot)
    if kept := _kept(args, config, session.profile):
        return _save_there(args, kept, session, snapshot, row, progress)
    directory = args.directory or directory_for(session.profile)
    path = (
        Path(args.file).expanduser().absolute()
        if args.file
        else save_snapshot.path_for(snapshot, row, directory)
    )
    reader = session.reader(row.endpoint)
    found, origin = save_snapshot.save(
        reader,
        path,
        row,
        session.profile,
        progress(save_snapshot.status_of(row).db_size),
        count=quorum_status(snapshot).has_quorum,
        overwrite=bool(args.file),
    )
    behind = save_snapshot.revisions_behind(snapshot, row, found.revision)
    text = f"{save_snapshot.sentence(path, found, origin)}, {save_snapshot.behind_sentence(behind)}"
    figures = save_snapshot.figures(str(path), found, origin, behind)
    deleted = save_snapshot.pruned(reader, path, origin, args.keep, args.days)
    return _Saved(snapshot, origin.version, text, deleted, figures)


def _kept(args: argparse.Namespace, config: Config, profile: str) -> Kept | None:
    """Return where the snapshots are kept; None for a file or a directory without encryption.

    What the profile says of them holds unless the arguments say something else.
    """
    settings = config.profiles[profile].snapshots if profile in config.profiles else Snapshots()
    args.recipient = args.recipient or settings.recipient
    args.keep = args.keep or settings.keep
    to = args.to or ("" if args.directory or args.file else settings.to)
    if not to and not args.recipient:
        return None
    if args.file:
        raise UsageError("--file cannot be encrypted", "use --to or --directory")
    from etcdtui.ops.backups.kept import Kept

    return Kept.at(to or args.directory or str(directory_for(profile)))


def _save_there(
    args: argparse.Namespace,
    kept: Kept,
    session: Session,
    snapshot: ClusterSnapshot,
    row: EndpointRow,
    progress: Callable[[int], Callable[[int], None]],
) -> _Saved:
    """Save a snapshot where others of the cluster are kept."""
    reader = session.reader(row.endpoint)
    name, found, origin = kept.save(
        reader,
        snapshot,
        row,
        progress(save_snapshot.status_of(row).db_size),
        cluster=session.profile,
        count=quorum_status(snapshot).has_quorum,
        recipient=args.recipient,
    )
    behind, place = save_snapshot.revisions_behind(snapshot, row, found.revision), f"{kept.place}{name}"
    sentence = save_snapshot.sentence(place, found, origin)
    text = f"{sentence}, {save_snapshot.behind_sentence(behind)}"
    now = save_snapshot.now_of(reader) if args.days else 0.0
    gone = kept.prune(name, origin.cluster_id, args.keep, args.days, now)
    return _Saved(
        snapshot,
        origin.version,
        text,
        save_snapshot.pruned_sentence(gone, args.keep),
        save_snapshot.figures(place, found, origin, behind),
    )


def _reply(args: argparse.Namespace, config: Config, session: Session, timeout: float) -> Reply:
    """Save a snapshot of one of several clusters."""
    from etcdtui.cli.fleet import Reply

    saved = _save(args, config, session, timeout, lambda _expected: lambda _size: None)
    return Reply(0, "; ".join(filter(None, (saved.text, saved.deleted))), saved.figures)


def _with_quorum(session: Session, timeout: float, *, allow_stale: bool) -> ClusterSnapshot:
    """Return a snapshot of the cluster with quorum; wait for an election to end.

    Raises GuardRefused: there is no quorum, and stale data is not allowed.
    """
    deadline = time.monotonic() + GUARD_WAIT
    while True:
        snapshot = wait_for_snapshot(session, timeout)
        quorum = quorum_status(snapshot)
        if quorum.has_quorum or allow_stale or not snapshot.answers:
            return snapshot
        if not is_temporary(snapshot) or time.monotonic() >= deadline:
            raise GuardRefused(
                f"{sanitize(snapshot.name)}: {quorum.sentence()}; recent writes may be missing",
                "save it anyway with --allow-stale",
            )
        time.sleep(PAUSE)


def _progress_printer(expected: int) -> Callable[[int], None]:
    last = 0.0

    def progress(size: int) -> None:
        nonlocal last
        if sys.stderr.isatty() and time.monotonic() - last > 0.5:
            last = time.monotonic()
            print(f"\r{si_bytes(size)} of about {si_bytes(expected)} ", end="", file=sys.stderr, flush=True)

    return progress

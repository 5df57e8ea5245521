"""The commands `snapshot save`, `list`, `verify` and `delete`."""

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
from etcdtui.cli.printing import confirm, table
from etcdtui.cli.results import Output, print_json, print_outcome
from etcdtui.cli.session import opened, wait_for_snapshot
from etcdtui.cli.target import by_name, choose_several, read_config
from etcdtui.config.profiles import Snapshots
from etcdtui.errors import GuardRefused, UsageError
from etcdtui.model.cluster import ClusterSnapshot, EndpointRow
from etcdtui.model.quorum import quorum_status
from etcdtui.model.text import plural, sanitize, si_bytes
from etcdtui.model.versions import minor_version
from etcdtui.ops.backups import save_snapshot
from etcdtui.ops.backups.address import is_address
from etcdtui.ops.backups.files import located
from etcdtui.ops.backups.snapshots import directory_for, snapshot_status
from etcdtui.ops.backups.store import SnapshotStore
from etcdtui.ops.engine.guards import is_temporary
from etcdtui.ops.engine.runner import GUARD_WAIT, PAUSE
from etcdtui.runtime.session import Session

if TYPE_CHECKING:
    from etcdtui.cli.fleet import Reply
    from etcdtui.config.profiles import Config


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


def _kept(args: argparse.Namespace, config: Config, profile: str) -> SnapshotStore | None:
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

    return SnapshotStore.at(to or args.directory or str(directory_for(profile)))


def _save_there(
    args: argparse.Namespace,
    kept: SnapshotStore,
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


def list_snapshots(args: argparse.Namespace) -> int:
    """Run `etcdtui snapshot list`."""
    kept = SnapshotStore.at(_place(args))
    saved, damaged = kept.listed()
    if args.output == "json":
        names = ("cluster", "cluster_id", "member", "time", "revision", "keys", "size", "sha256")
        print_json([
            {"file": f"{kept.place}{each.path.name}", "encrypted": bool(each.origin.stored)}
            | {name: getattr(each.origin, name) for name in names}
            for each in saved
        ])  # fmt: skip
        return 0
    if saved:
        rows = (
            (
                sanitize(each.path.name),
                time.strftime("%Y-%m-%d %H:%M", time.localtime(each.origin.time)),
                str(each.origin.revision or ""),
                si_bytes(each.origin.size),
                sanitize(each.origin.cluster, 40),
                sanitize(each.origin.member, 40),
            )
            for each in saved
        )
        print(table(("snapshot", "saved at", "revision", "size", "cluster", "member"), rows))
    print(f"{kept.place}: {plural(len(saved), 'snapshot')}")
    print("".join(f"{line}\n" for line in damaged), end="")
    return 0


def _place(args: argparse.Namespace) -> str:
    """Return the place that was named, else that of a profile."""
    word, config = args.place or "", read_config(args)
    if is_address(word) or "/" in word or word in (".", ".."):
        return word
    profile = by_name(word, config) if (word := word or config.default) else None
    if profile is None:
        raise UsageError("no profile or place named", "etcdtui snapshot list PROFILE")
    return profile.snapshots.to or str(directory_for(profile.name))


def verify(args: argparse.Namespace) -> int:
    """Run `etcdtui snapshot verify`."""
    identity = Path(args.identity) if args.identity else None
    kept, name = located(args.file)
    if is_address(args.file) or name.endswith(".age"):
        print(f"{kept.place}{sanitize(name)}: {kept.verify(name, identity).sentence()}")
        return 0
    path = Path(args.file).expanduser()
    print(f"{path}: {snapshot_status(path).sentence()}")
    return 0


def delete(args: argparse.Namespace) -> int:
    """Run `etcdtui snapshot delete`."""
    found = [located(word) for word in args.files]
    for kept, name in found:
        if kept.record(name) is None:
            hint = "only what etcdtui has saved can be deleted so"
            raise UsageError(f"{kept.place}{sanitize(name)}: no snapshot with a record", hint)
    for kept, name in found:
        if not args.yes:
            confirm(f"Delete {kept.place}{sanitize(name)}", "--yes", "nothing was deleted")
        kept.delete(name)
        print(f"{kept.place}{sanitize(name)}: deleted")
    return 0

"""The commands `undelete` and `diff`: list deleted and changed keys, and restore them."""

import argparse
import contextlib
import re
import sys
from collections import Counter
from collections.abc import Callable, Iterator, Sequence
from dataclasses import replace
from functools import cache, partial
from typing import Any, NamedTuple

from etcdtui.cli.commands.actions import decide
from etcdtui.cli.output.results import print_json, print_outcome
from etcdtui.cli.output.table import MAX_KEY_PADDING, Heading, print_table, print_text
from etcdtui.cli.parsing import arguments
from etcdtui.cli.session import readable
from etcdtui.cli.target import choose, read_config
from etcdtui.config.record_names import is_shared
from etcdtui.debug_log import suppress
from etcdtui.errors import EtcdError, EtcdtuiError, UsageError
from etcdtui.etcd.storage.snapshot_file import SnapshotFile
from etcdtui.etcd.values import KeyValue
from etcdtui.model.kubernetes.keys import ROOTS, group_of
from etcdtui.model.text import plural, sanitize, si_bytes
from etcdtui.ops.actions.recovery.salvage_file import readable_keys
from etcdtui.ops.actions.undelete.deletions import Deletion, before_terminating, deletion_json, format_time
from etcdtui.ops.actions.undelete.export import write_files
from etcdtui.ops.actions.undelete.plan import discard, prepare
from etcdtui.ops.actions.undelete.review import UndeleteReview
from etcdtui.ops.actions.undelete.scope import UndeleteFilter, UndeleteScope
from etcdtui.ops.actions.undelete.selection import Selection
from etcdtui.ops.shared.backups.address import is_address
from etcdtui.ops.shared.backups.local_copies import readable as readable_file
from etcdtui.ops.shared.backups.local_copies import verified_keys
from etcdtui.ops.shared.backups.snapshots import newest_saved
from etcdtui.ops.shared.keys.compare import KeysAtTime, OldValueSource, TracksRecreation, differences
from etcdtui.ops.shared.keys.deleted_keys import DeletedKeysFile, is_deleted_keys_file
from etcdtui.ops.shared.keys.key_map import KeyMap
from etcdtui.ops.shared.keys.names import to_bytes, to_text
from etcdtui.runtime.keys import revisions
from etcdtui.runtime.keys.browser import was_compacted
from etcdtui.runtime.keys.revisions import MOMENT, ClusterMoment, find_revision, open_source
from etcdtui.runtime.session import Session
from etcdtui.user_files import user_path


def add_commands(commands: Any) -> None:
    command = arguments.add_command(commands, "undelete", "bring back keys that were deleted")
    command.examples = (
        "undelete /registry/ prod --only shop --dry-run",
        "undelete /registry/ prod --from snapshot.db --only shop",
    )
    _arguments(command)
    command.add_argument(
        "--changed", action="store_true", help="also reset keys that were changed or recreated since"
    )
    command.add_argument(
        "--leased", action="store_true", help="also restore keys whose lease has expired, without a lease"
    )
    command.add_argument(
        "--to-files",
        metavar="DIR",
        help="write all keys of that moment to files instead; with --from no cluster is needed",
    )
    arguments.add_decision(command)
    command = arguments.add_command(commands, "diff", "list the keys that were deleted, changed or created")
    command.examples = ("diff /registry/ prod --from snapshot.db", "diff /registry/ prod --by namespace")
    _arguments(command)
    command.add_argument(
        "--to", metavar="MOMENT|SNAPSHOT", help="compare with this moment or snapshot, not with now"
    )
    command.add_argument(
        "--by",
        choices=("prefix", "kind", "namespace"),
        help="print only counts, grouped by this",
    )
    command.add_argument(
        "--bytes",
        action="store_true",
        help="also list Kubernetes objects that changed only in their status",
    )
    arguments.add_table_output(command)


def _arguments(command: Any) -> None:
    command.add_argument(
        "prefix", metavar="PREFIX", help="select the keys that start with this, such as /registry/configmaps/"
    )
    arguments.add_target(command)
    command.add_argument(
        "--at",
        metavar="MOMENT",
        help=f"take the values of this moment: a {MOMENT}. With 'last', each key has its value from just "
        "before its deletion (default: last, or with --from the snapshot's revision)",
    )
    command.add_argument(
        "--from",
        dest="source",
        metavar="SNAPSHOT",
        help="read the old values from a snapshot, a stopped member's data directory, or a file that `del` "
        "saved (default: the cluster's history)",
    )
    command.add_argument(
        "--identity",
        metavar="FILE",
        help="decrypt the snapshot or the saved keys with the secret key in FILE",
    )
    text = "keys that match PATTERN, or have it between slashes; may be repeated"
    command.add_argument("--only", action="append", default=[], metavar="PATTERN", help=f"select only {text}")
    command.add_argument(
        "--except", dest="excluded", action="append", default=[], metavar="PATTERN", help=f"leave out {text}"
    )
    command.add_argument(
        "--short-lived",
        action="store_true",
        help="include what Kubernetes recreates: pods with an owner, events, leases and endpoints",
    )
    command.add_argument(
        "--in-namespace",
        action="append",
        default=[],
        metavar="NAME",
        help="select this Kubernetes namespace and its objects, without earlier deletions; may be repeated",
    )
    command.add_argument(
        "--since", metavar="MOMENT", help="select only deletions from this revision or time on"
    )
    command.add_argument(
        "--until", metavar="MOMENT", help="select only deletions up to this revision or time"
    )


def undelete(args: argparse.Namespace) -> int:
    """Restore deleted keys, or write them to files."""
    if args.to_files:
        return _to_files(args)
    options = _filter(args)
    with contextlib.ExitStack() as stack:
        file = _open_file(stack, args.source, args)
        session = _cluster(args, stack, read_only=False)
        now = ClusterMoment(session)
        changes = session.changes
        source = _source(args, file, lambda: session, now)
        source = source._replace(is_damaged=isinstance(file, SnapshotFile) and bool(file.warnings))
        plan, review = prepare(changes.request(), changes.store, source, now, _for_profile(options, session))
        try:
            if args.output == "json":
                return decide(args, session, plan, **review.to_json())
            if args.yes and not args.dry_run:
                deletions = (note.text for note in review.deletions(with_keys=False))
                print(*review.warnings(), *deletions, sep="\n", flush=True)
            return decide(args, session, plan)
        finally:
            discard(plan.id, changes.store)


def _filter(args: argparse.Namespace) -> UndeleteFilter:
    for name in args.in_namespace:
        if not re.fullmatch(r"[a-z0-9]([-a-z0-9]*[a-z0-9])?", name):
            raise UsageError(f"--in-namespace: {sanitize(name, 80)!r} is not the name of a namespace")
    # A time maps to the last revision before that time.
    since = _revision(args, args.since)[0] + (not args.since.isdecimal()) if args.since is not None else 0
    until = _revision(args, args.until)[0] if args.until is not None else 0
    if 0 < until < since:
        raise UsageError(f"--until (revision {until}) is before --since (revision {since})")
    return UndeleteFilter(
        to_bytes(args.prefix),
        only=tuple(args.only),
        excluded=tuple(args.excluded),
        changed=getattr(args, "changed", False),
        short_lived=args.short_lived,
        namespaces=tuple(args.in_namespace),
        since=since,
        until=until,
        leased=getattr(args, "leased", False),
        is_chosen=args.since is not None or args.at not in (None, revisions.LAST),
    )


def _for_profile(options: UndeleteFilter, session: Session | None) -> UndeleteFilter:
    return options if session is None else replace(options, lock_key=session.changes.lock_key.encode())


def _to_files(args: argparse.Namespace) -> int:
    """Write the selected keys to files. With ``--from``, no cluster is needed."""
    if args.yes or args.dry_run or args.changed:
        raise UsageError("--to-files changes no cluster", "leave out --yes, --dry-run and --changed")
    options = _filter(args)
    directory = user_path(args.to_files)
    selection = Selection()
    with contextlib.ExitStack() as stack:
        file = _open_file(stack, args.source, args)
        session = _cluster(args, stack) if file is None else None
        now = ClusterMoment(session) if session else None
        source = _source(args, file, (lambda: session) if session else None, now)
        scope = UndeleteScope(_for_profile(options, session), source, now)
        count, warnings = write_files(_exported(scope, selection.left_out), directory)
        selection.lost_history = scope.lost_history()
        warnings += UndeleteReview(selection, scope.catalog).warnings()
    text = f"{plural(count, 'key')} as of {source.name} written to {directory}"
    if args.output == "json":
        print_outcome("done", text, directory=str(directory), keys=count, warnings=warnings)
    else:
        print(text, *(f"warning: {warning}" for warning in warnings), sep="\n")
    return 0


def _exported(scope: UndeleteScope, left_out: KeyMap[tuple[str, Deletion]]) -> Iterator[KeyValue]:
    """Yield the keys for ``--to-files``, and add the others to `left_out`."""
    then = scope.source.then
    now = scope.catalog.now
    for kv in then.keys(scope.options.prefix):
        if not scope.includes(kv) or scope.is_short_lived(kv):
            continue
        if isinstance(then, TracksRecreation) and then.was_recreated(kv.key):
            reason = "they exist again (--at REVISION writes their old version)"
        else:
            still_exists = then.is_whole and now is not None and now.get(kv.key) is not None
            reason = "" if still_exists else scope.other_deletion(kv)
        if reason:
            left_out[kv.key] = reason, scope.deletions.of(kv.key)
        else:
            yield before_terminating(kv, then.get)[0] or kv


def _cluster(args: argparse.Namespace, stack: contextlib.ExitStack, *, read_only: bool = True) -> Session:
    """Return a session for the selected cluster, open until the stack is closed. Raises NothingAnswers."""
    session = readable(args, stack, read_only=read_only)
    stack.enter_context(_explaining_compaction(session))
    return session


class _Row(NamedTuple):
    """One line of `diff`."""

    change: str
    key: bytes
    size_before: int | None
    size: int | None
    deletion: Deletion


def diff(args: argparse.Namespace) -> int:
    """Print the keys that differ between two points in time."""
    if args.source is None and _is_file(args.prefix):
        args.source = args.prefix
        args.prefix = ""
    options = _filter(args)
    left_out = Counter[str]()
    with contextlib.ExitStack() as stack:
        file = _open_file(stack, args.source, args)
        now: KeysAtTime | None = _open_file(stack, args.to, args) if _is_file(args.to) else None
        cluster = cache(partial(_cluster, args, stack)) if file is None or now is None else None
        if now is None and cluster is not None:
            now = (
                open_source(cluster(), args.to, options.prefix).then if args.to else ClusterMoment(cluster())
            )
        assert now is not None  # noqa: S101  # from a file or from the cluster
        source = _source(args, file, cluster, now)
        scope = UndeleteScope(_for_profile(options, cluster() if cluster else None), source, now)
        rows = list(_rows(scope, now, left_out, with_status=args.bytes))
    if warning := scope.lost_history():
        print(f"warning: {warning}", file=sys.stderr)
    if args.by:
        _print_counts(args, rows, scope)
    elif args.output == "json":
        print_json([
            {"change": change, "key": to_text(key), "size_before": size_before, "size": size}
            | (deletion_json(deletion) if deletion.revision or change == "deleted" else {})
            for change, key, size_before, size, deletion in rows
        ])  # fmt: skip
    elif rows:
        _print_rows(args, rows, scope)
    if args.output != "json":
        counts = Counter(row.change for row in rows)
        text = ", ".join(f"{counts[change]} {change}" for change in _changes(rows))
        more = "".join(f"; left out: {count} {reason}" for reason, count in left_out.items())
        print_text(args, f"compared with {source.name}: {text}{more}")
    return 0


def _rows(
    scope: UndeleteScope, now: KeysAtTime, left_out: Counter[str], *, with_status: bool
) -> Iterator[_Row]:
    """Yield the differences in a scope, and count the others in `left_out`."""
    then = scope.source.then
    for difference in differences(then, now, scope.options.prefix):
        kv = difference.then or difference.now
        if kv is None or not scope.includes(kv):
            continue
        was_deleted = difference.now is None or difference.is_recreated
        if scope.is_short_lived(kv):
            left_out["short-lived Kubernetes objects (--short-lived)"] += 1
        elif was_deleted and (reason := scope.other_deletion(kv)):
            left_out[reason] += 1
        elif not with_status and difference.is_status_alone:
            left_out["objects that changed only in their status (--bytes)"] += 1
        else:
            change = "recreated" if difference.is_recreated and not then.is_whole else difference.kind
            before, after = (
                None if kv is None else len(kv.value) for kv in (difference.then, difference.now)
            )
            yield _Row(
                change, kv.key, before, after, scope.deletions.of(kv.key) if was_deleted else Deletion()
            )


def _changes(rows: Sequence[_Row]) -> list[str]:
    return ["deleted", "changed", "created", *{"recreated"} & {row.change for row in rows}]


def _print_counts(args: argparse.Namespace, rows: Sequence[_Row], scope: UndeleteScope) -> None:
    groups: dict[str, Counter[str]] = {}
    roots = (*scope.catalog.roots, *ROOTS)
    changes = _changes(rows)
    for row in rows:
        groups.setdefault(to_text(group_of(row.key, args.by, roots)), Counter())[row.change] += 1
    counts = {name: {change: counter[change] for change in changes} for name, counter in groups.items()}
    if args.output == "json":
        print_json([{args.by: name, **numbers} for name, numbers in counts.items()])
    else:
        cells = ((sanitize(name), *map(str, counts[name].values())) for name in sorted(counts))
        headings = (Heading(args.by), *(Heading(change, right=True) for change in changes))
        print_table(args, headings, cells, max_padding=MAX_KEY_PADDING)


def _print_rows(args: argparse.Namespace, rows: Sequence[_Row], scope: UndeleteScope) -> None:
    """Print the differences; deleted keys are sorted by deletion, the oldest first."""
    headings = (
        Heading("change"),
        Heading("key"),
        Heading("size before", 2, right=True),
        Heading("size", 2, right=True),
        Heading("revision", right=True),
        Heading("deleted at", 1),
        Heading("deleted with", 1),
    )
    cells = [
        (
            change, sanitize(to_text(key)), si_bytes(size_before), si_bytes(size),
            str(deletion.revision or ""), format_time(deletion.time), scope.catalog.describe(deletion.cause),
        )
        for change, key, size_before, size, deletion in sorted(rows, key=lambda row: row.deletion.group)
    ]  # fmt: skip
    used = [column for column in range(len(headings)) if column < 4 or any(row[column] for row in cells)]
    shown = ([row[column] for column in used] for row in cells)
    print_table(args, [headings[column] for column in used], shown, max_padding=MAX_KEY_PADDING)


# -- sources -------------------------------------------------------------------------------------


@contextlib.contextmanager
def opened_file(path: str, identity: str | None = None, prefix: bytes = b"") -> Iterator[SnapshotFile]:
    """Yield the keys in a snapshot, local or in object storage, or in a data directory.

    Args:
        identity: file with the secret key of an encrypted snapshot.
        prefix: the keys that will mainly be read.
    """
    with contextlib.ExitStack() as stack:
        file = stack.enter_context(readable_file(path, user_path(identity) if identity else None))
        keys = None
        if file.is_file():
            # `readable_keys` reports or salvages a damaged file.
            with suppress(EtcdtuiError):
                keys = stack.enter_context(contextlib.closing(verified_keys(file, prefix)))
        if keys is None:
            keys = stack.enter_context(readable_keys(file))
        for warning in keys.warnings:
            print(f"warning: {sanitize(warning)}", file=sys.stderr)
        yield keys


def _open_file(
    stack: contextlib.ExitStack, path: str | None, args: argparse.Namespace
) -> SnapshotFile | DeletedKeysFile | None:
    if path is None:
        return None
    if is_deleted_keys_file(user_path(path)):
        identity = user_path(args.identity) if args.identity else None
        return stack.enter_context(contextlib.closing(DeletedKeysFile(user_path(path), identity)))
    return stack.enter_context(opened_file(path, args.identity, to_bytes(args.prefix)))


def _is_file(word: str | None) -> bool:
    """Return whether an argument names a file or a data directory, and not a prefix or a point in time."""
    if not word:
        return False
    with suppress(OSError):
        path = user_path(word)
        return is_address(word) or path.is_file() or (path / "member/snap/db").is_file()
    return False


def _source(
    args: argparse.Namespace,
    file: SnapshotFile | DeletedKeysFile | None,
    cluster: Callable[[], Session] | None,
    now: KeysAtTime | None,
) -> OldValueSource:
    """Return the source that ``--from`` and ``--at`` select.

    Args:
        cluster: returns the open cluster; None if the command works on files only.
    """
    prefix = to_bytes(args.prefix)
    if file is None:
        assert cluster is not None  # noqa: S101  # there is no other source
        return revisions.open_source(cluster(), args.at or revisions.LAST, prefix)
    if isinstance(file, DeletedKeysFile):
        if args.at not in (None, revisions.LAST):
            raise UsageError(f"{file.path} holds the keys of one deletion only", "leave out --at")
        return revisions.saved_deletion(file)
    if args.at == revisions.LAST:
        history = revisions.SnapshotHistory(file, now)
        source = OldValueSource(history, f"{file.path.name}, {revisions.BEFORE}", history)
        return (
            source._replace(time_of=revisions.RevisionClock(revisions.history_name(cluster())))
            if cluster
            else source
        )
    revision, when = _revision(args, args.at) if args.at else (0, "")
    if revision and not file.compacted <= revision <= file.revision:
        hint = f"it has the revisions {file.compacted or 1} to {file.revision}"
        raise UsageError(f"{file.path}: revision {revision} is not in it", hint)
    file.at = revision or file.at
    source = OldValueSource(file, f"{file.path.name} (revision {file.at}{when})")
    return revisions.dated_by_cluster(source, cluster(), prefix) if cluster else source


def _revision(args: argparse.Namespace, word: str) -> tuple[int, str]:
    """Return the revision for a number or a time, and that time as text."""
    name = "" if word.isdecimal() else choose(args, read_config(args)).name
    if name and is_shared(name):
        with contextlib.ExitStack() as stack:
            name = revisions.history_name(_cluster(args, stack, read_only=True))
    return find_revision(name, word)


@contextlib.contextmanager
def _explaining_compaction(session: Session) -> Iterator[None]:
    """Replace the error about a compacted revision with an error that suggests using a snapshot."""
    try:
        yield
    except EtcdError as error:
        if not was_compacted(error):
            raise
        saved = newest_saved((session.profile, *session.state().former_names))
        hint = f"the newest snapshot here: --from {saved.path}" if saved else "use a snapshot: --from FILE"
        raise UsageError("the cluster has compacted its history of that moment", hint) from None

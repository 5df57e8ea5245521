"""The commands `undelete` and `diff`: what was deleted or changed since a moment, and how to get it back."""

from __future__ import annotations

import argparse
import contextlib
from collections import Counter
from collections.abc import Callable, Iterator, Sequence
from functools import cache, partial
from pathlib import Path
from typing import TYPE_CHECKING, Any

from etcdtui.errors import EtcdError, UsageError
from etcdtui.model.text import plural, sanitize, si_bytes

if TYPE_CHECKING:
    from etcdtui.ops.undelete.compare import Moment
    from etcdtui.ops.undelete.selection import Wanted
    from etcdtui.providers.snapshot_file import SnapshotFile
    from etcdtui.runtime.session import Session


def add_commands(commands: Any) -> None:
    """Add both commands to the parser."""
    from etcdtui.cli import arguments

    command = arguments.add_command(commands, "undelete", "bring back keys that were deleted")
    _arguments(command)
    command.add_argument("--changed", action="store_true", help="also reset keys that were changed since")
    command.add_argument(
        "--to-files",
        metavar="DIR",
        help="write all keys of that moment to files instead; with --from no cluster is needed",
    )
    arguments.add_decision(command)
    command = arguments.add_command(commands, "diff", "list the keys that were deleted, changed or created")
    _arguments(command)
    command.add_argument(
        "--to", metavar="MOMENT|SNAPSHOT", help="compare with this moment or snapshot, not with now"
    )
    command.add_argument(
        "--by",
        choices=("prefix", "kind", "namespace"),
        help="only count them, by what they are in",
    )
    command.add_argument(
        "--bytes",
        action="store_true",
        help="also list objects of Kubernetes that changed only in their status",
    )
    arguments.add_output(command, "table", "json")


def _arguments(command: Any) -> None:
    from etcdtui.cli import arguments
    from etcdtui.runtime.moments import MOMENT

    command.add_argument(
        "prefix", metavar="PREFIX", help="beginning of the keys, such as /registry/configmaps/"
    )
    arguments.add_target(command)
    command.add_argument(
        "--at",
        metavar="MOMENT",
        help=f"{MOMENT}: each key just before it was deleted, as far as the history reaches (default)",
    )
    command.add_argument(
        "--from",
        dest="source",
        metavar="SNAPSHOT",
        help="snapshot file, or data directory of a stopped member; with --at: as it was then",
    )
    command.add_argument("--identity", metavar="FILE", help="secret key of an encrypted snapshot")
    text = "keys that match PATTERN, or have it between slashes; may be repeated"
    command.add_argument("--only", action="append", default=[], metavar="PATTERN", help=f"only {text}")
    command.add_argument(
        "--except", dest="excluded", action="append", default=[], metavar="PATTERN", help=f"no {text}"
    )
    command.add_argument(
        "--short-lived",
        action="store_true",
        help="include pods, events, leases and endpoints of Kubernetes, which it makes anew",
    )


def undelete(args: argparse.Namespace) -> int:
    """Bring back what is gone since a moment, or write it to files."""
    if args.to_files:
        return _to_files(args)
    with contextlib.ExitStack() as stack:
        source = _source(stack, args.source, args.identity)
        return _bring_back(args, _cluster(args, stack, read_only=False), source)


def _bring_back(args: argparse.Namespace, session: Session, source: SnapshotFile | None) -> int:
    from etcdtui.cli.actions import decide
    from etcdtui.ops.undelete.plan import discard, prepare
    from etcdtui.runtime.moments import ClusterMoment, LastValues

    then, moment = _moment(args, source, lambda: session)
    beyond = ""
    if isinstance(then, LastValues):
        beyond = f"history begins at revision {then.first}; --from SNAPSHOT knows what was before"
    request, store = session.changes.request(), session.changes.store
    plan = prepare(request, store, then, ClusterMoment(session), _wanted(args), moment, beyond)
    try:
        return decide(args, session, plan)
    finally:
        discard(plan.id, store)


def _wanted(args: argparse.Namespace) -> Wanted:
    from etcdtui.ops.keys import to_bytes
    from etcdtui.ops.undelete.selection import Wanted

    return Wanted(
        to_bytes(args.prefix),
        tuple(args.only),
        tuple(args.excluded),
        getattr(args, "changed", True),
        args.short_lived,
    )


def _to_files(args: argparse.Namespace) -> int:
    """Write all keys of a moment to files; those of a snapshot without any cluster."""
    from etcdtui.cli.results import print_outcome
    from etcdtui.ops.undelete.files import write_files

    if args.yes or args.dry_run or args.changed:
        raise UsageError("--to-files changes no cluster", "leave out --yes, --dry-run and --changed")
    wanted, directory = _wanted(args), Path(args.to_files).expanduser()
    with contextlib.ExitStack() as stack:
        source = _source(stack, args.source, args.identity)
        then, moment = _moment(args, source, cache(partial(_cluster, args, stack)))
        found = (kv for kv in then.keys(wanted.prefix) if wanted.includes(kv.key))
        count, warnings = write_files((kv for kv in found if not wanted.is_left_out(kv.key)), directory)
    text = f"{plural(count, 'key')} as of {moment} written to {directory}"
    if args.output == "json":
        print_outcome("done", text, directory=str(directory), keys=count, warnings=warnings)
    else:
        print(text, *(f"warning: {warning}" for warning in warnings), sep="\n")
    return 0


def _cluster(args: argparse.Namespace, stack: contextlib.ExitStack, *, read_only: bool = True) -> Session:
    """Return a session for the selected cluster, open until the stack is closed. Raises NothingAnswers."""
    from etcdtui.cli.session import readable

    session = readable(args, stack, read_only=read_only)
    stack.enter_context(_explained(session))
    return session


def diff(args: argparse.Namespace) -> int:
    """Print which keys two moments do not have in common."""
    from etcdtui.cli.results import print_json
    from etcdtui.ops.keys import to_text
    from etcdtui.ops.undelete.compare import differences
    from etcdtui.runtime.moments import ClusterMoment, open_moment

    if args.source is None and _is_snapshot(args.prefix):
        args.source, args.prefix = args.prefix, ""
    wanted, rows, left_out = _wanted(args), list[tuple[str, str, int | None, int | None]](), Counter[str]()
    later = args.to if args.to and _is_snapshot(args.to) else None
    with contextlib.ExitStack() as stack:
        source, other = (_source(stack, each, args.identity) for each in (args.source, later))
        cluster = cache(partial(_cluster, args, stack))
        then, moment = _moment(args, source, cluster)
        now: Moment
        if other is not None:
            now = other
        else:
            now = open_moment(cluster(), args.to)[0] if args.to else ClusterMoment(cluster())
        for found in differences(then, now, wanted.prefix):
            if not wanted.includes(found.key):
                continue
            if wanted.is_left_out(found.key):
                left_out["short-lived objects of Kubernetes (--short-lived)"] += 1
            elif not args.bytes and found.is_status_alone:
                left_out["objects that changed only in their status (--bytes)"] += 1
            else:
                before, after = (None if kv is None else len(kv.value) for kv in (found.then, found.now))
                rows.append((found.kind, to_text(found.key), before, after))
    if args.by:
        _print_counts(args, rows)
    elif args.output == "json":
        names = ("change", "key", "size_before", "size")
        print_json([dict(zip(names, row, strict=True)) for row in rows])
    else:
        _print_differences(rows)
    if args.output != "json":
        _print_summary(rows, moment, left_out)
    return 0


def _print_counts(args: argparse.Namespace, rows: Sequence[tuple[str, str, int | None, int | None]]) -> None:
    from etcdtui.cli.printing import table
    from etcdtui.cli.results import print_json
    from etcdtui.model.kubernetes_keys import group_of
    from etcdtui.ops.keys import to_bytes, to_text

    groups: dict[str, Counter[str]] = {}
    for kind, key, *_ in rows:
        groups.setdefault(to_text(group_of(to_bytes(key), args.by)), Counter())[kind] += 1
    kinds, found = ("deleted", "changed", "created"), sorted(groups.items())
    if args.output == "json":
        print_json(
            [{args.by: name, **{kind: count[kind] for kind in kinds}} for name, count in groups.items()]
        )
    else:
        cells = ((sanitize(name), *(str(count[kind]) for kind in kinds)) for name, count in found)
        print(table((args.by, *kinds), cells))


def _print_differences(rows: Sequence[tuple[str, str, int | None, int | None]]) -> None:
    from etcdtui.cli.printing import table

    if rows:
        cells = (
            (kind, sanitize(key), si_bytes(before), si_bytes(after)) for kind, key, before, after in rows
        )
        print(table(("change", "key", "size before", "size"), cells))


def _print_summary(
    rows: Sequence[tuple[str, str, int | None, int | None]], moment: str, left_out: Counter[str]
) -> None:
    count = Counter(row[0] for row in rows)
    text = ", ".join(f"{count[kind]} {kind}" for kind in ("deleted", "changed", "created"))
    more = "".join(f"; left out: {number} {what}" for what, number in left_out.items())
    print(f"compared with {moment}: {text}{more}")


# -- moments -------------------------------------------------------------------------------------


@contextlib.contextmanager
def opened_file(path: str, identity: str | None = None) -> Iterator[SnapshotFile]:
    """Yield the keys in a snapshot, wherever it is kept, or in a data directory.

    Args:
        identity: file with the secret key of an encrypted one.
    """
    from etcdtui.ops.backups.files import readable as local
    from etcdtui.ops.maintenance.snapshots import check
    from etcdtui.providers.snapshot_file import SnapshotFile

    with local(path, Path(identity).expanduser() if identity else None) as file:
        if not file.is_dir():
            check(file)
        with contextlib.closing(SnapshotFile(file)) as found:
            yield found


def _source(stack: contextlib.ExitStack, path: str | None, identity: str | None) -> SnapshotFile | None:
    return stack.enter_context(opened_file(path, identity)) if path is not None else None


def _is_snapshot(word: str) -> bool:
    """Return whether a word names a snapshot or a data directory, and not a prefix or moment."""
    from etcdtui.ops.backups.address import is_address

    path = Path(word).expanduser()
    return is_address(word) or path.is_file() or (path / "member/snap/db").is_file()


def _moment(
    args: argparse.Namespace, source: SnapshotFile | None, cluster: Callable[[], Session]
) -> tuple[Moment, str]:
    """Return the moment that was asked for, and its name.

    Args:
        cluster: opens it; not called for a file.
    """
    from etcdtui.runtime.moments import BEFORE, LAST, open_moment

    if source is None:
        return open_moment(cluster(), args.at or LAST)
    if args.at == LAST:
        source.with_deleted = True
        return source, f"{source.path.name}, {BEFORE}"
    revision, when = _revision(args, args.at) if args.at else (0, "")
    if revision and not source.compacted <= revision <= source.revision:
        reach = f"from revision {source.compacted or 1} to {source.revision}"
        raise UsageError(f"{source.path}: revision {revision} is not in it", f"it reaches {reach}")
    source.at = revision or source.at
    return source, f"{source.path.name} (revision {source.at}{when})"


def _revision(args: argparse.Namespace, word: str) -> tuple[int, str]:
    """Return the revision that somebody means, and its time in words if they named one."""
    from etcdtui.cli.target import choose, read_config
    from etcdtui.runtime.moments import find_revision

    return find_revision("" if word.isdecimal() else choose(args, read_config(args)).name, word)


@contextlib.contextmanager
def _explained(session: Session) -> Iterator[None]:
    """Say where else deleted keys may be, if the revision was compacted away."""
    from etcdtui.ops.maintenance.snapshots import directory_for, list_snapshots
    from etcdtui.runtime.keys import was_compacted

    try:
        yield
    except EtcdError as error:
        if not was_compacted(error):
            raise
        saved = [str(each.path) for each in list_snapshots(directory_for(session.profile))]
        hint = f"the newest snapshot here: --from {saved[-1]}" if saved else "use a snapshot: --from FILE"
        raise UsageError("the cluster has compacted its history of that moment", hint) from None

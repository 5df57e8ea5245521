"""The commands `snapshot save`, `list`, `verify` and `delete`."""

import argparse
import os
import re
import sys
import time
from collections.abc import Callable, Iterator, Sequence
from contextlib import AbstractContextManager, contextmanager, nullcontext
from fnmatch import fnmatchcase
from functools import partial
from itertools import compress
from pathlib import Path
from typing import Any, NamedTuple

from etcdtui import exit_codes
from etcdtui.cli.etcdctl.cluster import select
from etcdtui.cli.fleet import Reply, run_on_each
from etcdtui.cli.output.live_output import transfer_bar
from etcdtui.cli.output.printing import can_redraw, confirm, print_error
from etcdtui.cli.output.results import Output, print_json, print_outcome
from etcdtui.cli.output.table import Heading, print_table
from etcdtui.cli.session import opened
from etcdtui.cli.target import (
    by_name,
    choose,
    choose_several,
    has_selector,
    profile_names,
    read_config,
)
from etcdtui.cli.variable_target import require_one_cluster
from etcdtui.config.profiles import Config, Snapshots
from etcdtui.errors import GuardRefused, UsageError
from etcdtui.model.cluster import ClusterState
from etcdtui.model.cluster_names import shorten_stored
from etcdtui.model.releases.versions import minor_version
from etcdtui.model.state.quorum import quorum_status
from etcdtui.model.text import plural, sanitize, si_bytes
from etcdtui.ops.engine.retry import retry_during_transition
from etcdtui.ops.shared.backups import retention, save_snapshot
from etcdtui.ops.shared.backups.address import is_address
from etcdtui.ops.shared.backups.boot import verify_by_boot
from etcdtui.ops.shared.backups.local_copies import locate
from etcdtui.ops.shared.backups.save_snapshot import Destination
from etcdtui.ops.shared.backups.snapshots import (
    Origin,
    Saved,
    default_location,
    listed_locations,
    origin_of,
    snapshot_status,
)
from etcdtui.ops.shared.backups.store import SnapshotStore
from etcdtui.ops.shared.saving.backup import back_up
from etcdtui.providers.base import Provider
from etcdtui.runtime.diagnosis import held_before
from etcdtui.runtime.identify import note_process
from etcdtui.runtime.session import Session
from etcdtui.suggestions import Command
from etcdtui.user_files import user_path

_HEADINGS = (
    Heading("snapshot"),
    Heading("saved at"),
    Heading("revision", 1, right=True),
    Heading("size", 1, right=True),
    Heading("cluster", 2),
    Heading("member", 3),
    Heading("v2 keys", 3, right=True),
    Heading("kept", 4, is_needed=True),
)


def save(args: argparse.Namespace) -> int:
    config = read_config(args)
    # etcdctl takes a file where etcdtui takes a profile.
    as_etcdctl = Output.as_etcdctl
    if not as_etcdctl and _is_file(args.profile or "", config):
        as_etcdctl = True
        args.file = args.profile
        args.profile = None
    if as_etcdctl:
        select(args, config)
    elif profiles := choose_several(args, config):
        if args.file:
            raise UsageError("--file cannot be used with several clusters", "use --directory")
        return run_on_each(profiles, args, partial(_reply, args, config))
    with opened(args, config) as session:
        if not as_etcdctl:
            require_one_cluster(args, config, session)
        saved = _save(args, config, session, has_bar=can_redraw(sys.stderr))
    if as_etcdctl:
        if saved.deleted:
            # Scripts expect only the lines of etcdctl on stdout.
            print_error(saved.deleted)
        print(f"Snapshot saved at {args.file}")
        if (version := minor_version(saved.version)) >= (3, 6):
            # Older servers do not report their version to etcdctl.
            print(f"Server version {version[0]}.{version[1]}.0")
    elif args.output == "json":
        print_outcome("done", saved.text, state=saved.state, **saved.figures)
    else:
        print("\n".join(filter(None, (saved.text, saved.deleted))))
    return saved.exit_code


def _is_file(word: str, config: Config) -> bool:
    """Return whether the profile argument is really a file path."""
    return bool(re.search(r"[./]", word)) and not any(fnmatchcase(name, word) for name in config.profiles)


class _Saved(NamedTuple):
    """The result of saving one cluster."""

    state: ClusterState
    version: str
    text: str
    deleted: str
    """The message about deleted older snapshots; empty if there are none."""
    figures: dict[str, Any]
    """The fields of the JSON output."""
    exit_code: int


def _save(args: argparse.Namespace, config: Config, session: Session, *, has_bar: bool = False) -> _Saved:
    """Save one cluster. Flags override the profile's ``snapshots`` settings."""
    profile = session.profile
    settings = config.profiles[profile].snapshots if profile in config.profiles else Snapshots()
    recipient = args.recipient or settings.recipient
    if args.file and recipient:
        raise UsageError("--file cannot be encrypted", "use --to or --directory")
    state = _wait_for_quorum(session, allow_stale=args.allow_stale)
    note_process(state, session.reader)
    if loss := session.check_data(state).data_loss:
        if not args.accept_data_loss:
            hint = f"see {Command('diagnose')}, or save it anyway with --accept-data-loss"
            raise GuardRefused(f"{sanitize(state.name)}: {loss.sentence()}", hint)
        if not loss.keeper:
            session.accept_data()
    row = save_snapshot.source(state, args.member)
    file = user_path(args.file).absolute() if args.file else None
    location = file.parent if file else args.to or args.directory or default_location(settings, profile)
    keep = settings.keep if args.keep is None else args.keep
    is_from_profile = args.keep is None and not args.days and keep > 0
    spares_named = is_from_profile and not save_snapshot.is_own_location(location, settings, profile)
    if file and spares_named:
        keep = 0

    store = SnapshotStore.at(location)
    to = Destination(store, profile, file.name if file else "", recipient, keep, args.days, spares_named)
    with _progress(save_snapshot.status_of(row).db_size, is_shown=has_bar) as progress:
        row, saved = back_up(
            session.reader,
            session.whole_provider,
            state,
            row,
            to,
            progress,
            may_switch=not args.member,
            accepts_suspect=args.accept_data_loss,
        )

    api = session.reader(row.endpoint)
    warnings = (saved.omission, saved.set_aside, saved.origin.suspicion, *held_before.unreadable(state))
    for warning in filter(None, warnings):
        print(f"{sanitize(profile)}: warning: {warning}", file=sys.stderr)
    behind = save_snapshot.revisions_behind(state, row, saved.status.revision)
    pruned = save_snapshot.apply_retention(api, saved, keep, args.days)
    if doubt := pruned.doubt():
        print(f"{sanitize(profile)}: warning: {doubt}", file=sys.stderr)
    text = f"{saved.sentence()}, {save_snapshot.describe_lag(behind)}"
    if saved.omission:
        text += "; v2 keys may be missing"
    figures = saved.to_json(behind)
    figures["deleted"] = [f"{saved.store.storage}{name}" for name in pruned.deleted]
    if needs := save_snapshot.restore_needs(api, state):
        text, figures["restore_needs"] = f"{text}; {needs}", needs
    code = exit_codes.WARNINGS if saved.omission else exit_codes.DONE
    return _Saved(state, saved.origin.version, text, pruned.deletions(keep, args.days), figures, code)


def _reply(args: argparse.Namespace, config: Config, session: Session) -> Reply:
    saved = _save(args, config, session)
    return Reply(saved.exit_code, "; ".join(filter(None, (saved.text, saved.deleted))), saved.figures)


def _wait_for_quorum(session: Session, *, allow_stale: bool) -> ClusterState:
    """Return the cluster's state once it has quorum, waiting for an election if necessary.

    Raises GuardRefused if there is no quorum and stale data is not allowed.
    """

    def require_quorum(state: ClusterState) -> ClusterState:
        quorum = quorum_status(state)
        if quorum.has_quorum or allow_stale or not state.answers:
            return state
        raise GuardRefused(
            f"{sanitize(state.name)}: {quorum.sentence()}; recent writes may be missing",
            "save it anyway with --allow-stale",
        )

    if quorum_status(state := session.settled()).has_quorum:
        return state
    return retry_during_transition(require_quorum, session)


def _progress(expected: int, *, is_shown: bool) -> AbstractContextManager[Callable[[int], None]]:
    if not is_shown:
        return nullcontext(lambda _size: None)
    return transfer_bar("saving the snapshot", expected)


def list_snapshots(args: argparse.Namespace) -> int:
    stores = [SnapshotStore.at(location) for location in _locations(args)]
    objects = []
    for store in stores:
        saved, damaged = store.listing()
        if args.output == "json":
            objects += _as_objects(store, saved)
            sys.stderr.writelines(f"etcdtui: warning: {line}\n" for line in damaged)
        elif saved or damaged or store is stores[-1]:
            _print_saved(args, saved)
            former = "" if store is stores[-1] else " from before this profile, which never deletes them"
            print(f"{store.storage}: {plural(len(saved), 'snapshot')}{former}")
            sys.stdout.writelines(f"{line}\n" for line in damaged)

    if args.output == "json":
        print_json(objects)
    return 0


def _as_objects(store: SnapshotStore, saved: Sequence[Saved]) -> list[dict[str, Any]]:
    kept = retention.reasons(saved)
    names = ("cluster", "cluster_id", "member", "time", "revision", "keys", "size", "sha256")
    return [
        {"file": f"{store.storage}{item.path.name}", "encrypted": bool(item.origin.stored)}
        | {name: getattr(item.origin, name) for name in names}
        | {"v2_keys": item.origin.v2.keys if item.origin.v2 else None}
        | {"kept": kept.get(item.path, "")}
        for item in saved
    ]


def _print_saved(args: argparse.Namespace, saved: Sequence[Saved]) -> None:
    if not saved:
        return

    kept = retention.reasons(saved)
    rows = (
        (
            sanitize(item.path.name),
            time.strftime("%Y-%m-%d %H:%M", time.localtime(item.origin.time)),
            str(item.origin.revision or ""),
            si_bytes(item.origin.size),
            sanitize(shorten_stored(item.origin.cluster), 40),
            sanitize(item.origin.member, 40),
            str(item.origin.v2.keys) if item.origin.v2 and item.origin.has_v2_file else "",
            kept.get(item.path, ""),
        )
        for item in saved
    )
    has_v2_keys = any(item.origin.has_v2_file for item in saved)
    is_shown = [*[True] * (len(_HEADINGS) - 2), has_v2_keys, bool(kept)]
    print_table(args, tuple(compress(_HEADINGS, is_shown)), (tuple(compress(row, is_shown)) for row in rows))


def _locations(args: argparse.Namespace) -> list[str]:
    """Return the given directory or address, or else the `listed_locations` of the cluster."""
    word = args.place or ""
    config = read_config(args)
    if word and has_selector(args):
        raise UsageError(f"{sanitize(word)} cannot be combined with flags that select a cluster")
    if is_address(word) or "/" in word or word in (".", ".."):
        return [word]
    if word and word not in profile_names(config) and os.path.isdir(word):  # noqa: PTH112  # never raises
        return [word]

    if word:
        return listed_locations(by_name(word, config))
    if not (config.default or has_selector(args) or os.environ.get("ETCDCTL_ENDPOINTS")):
        raise UsageError(
            "no profile, directory or address given", "name one, as in `etcdtui snapshot list prod`"
        )
    return listed_locations(choose(args, config))


def verify(args: argparse.Namespace) -> int:
    if has_selector(args) and not args.boot:
        raise UsageError("a cluster is needed only with --boot", "add --boot, or name only the file")
    store, name = locate(args.file)
    identity = Path(args.identity) if args.identity else None
    if is_address(args.file) or name.endswith(".age"):
        location = store.location(name)
        status = store.verify(name, identity)
        record = store.record(name)
    else:
        path = user_path(args.file)
        location = str(path)
        status = snapshot_status(path)
        record = origin_of(path)
        store.read_v2(name, record)

    message = f"{location}: {status.sentence()}"
    if record is not None and record.v2 and record.has_v2_file:
        message += f", and {plural(record.v2.keys, 'v2 key')}"
    proof = None
    if args.boot:
        proof = verify_by_boot(store, name, identity, record, partial(_open_nodes, args, record))
        message += f"; {proof.sentence()}"
    if args.output == "json":
        print_outcome(
            "done",
            message,
            boot=proof and proof._asdict(),
            file=location,
            revision=status.revision,
            size=status.size,
            sha256=status.sha256,
            hash=status.hash,
            entries=status.entries,
        )
    else:
        print(message)

    if record is None and (problem := store.record_problem(name)):
        print_error(f"warning: {problem}")
    revision = status.revision
    if record is not None and revision and (record.revision or 0) > revision:
        text = f"its record says revision {record.revision}, which is wrong; restore uses the file"
        print_error(f"note: the snapshot is valid, but {text}")
    if flaw := (record and _flaw(record)) or (proof and proof.warning):
        print_error(f"warning: {flaw}")
        return exit_codes.WARNINGS
    return 0


@contextmanager
def _open_nodes(args: argparse.Namespace, record: Origin | None) -> Iterator[tuple[Provider, ClusterState]]:
    """A snapshot has secrets, so it goes only to its own cluster or a named one, and never to the default."""
    config = read_config(args)
    if not has_selector(args):
        if record is None or record.cluster not in config.profiles:
            raise UsageError("add a PROFILE to use one of its hosts")
        args.profile = record.cluster
    with opened(args, config) as session:
        yield session.lend_nodes()


def _flaw(record: Origin) -> str:
    """Return the flaw that an intact snapshot had when it was saved."""
    if record.suspicion:
        return f"its data may be wrong: {sanitize(record.suspicion, 200)}"
    return "its v2 keys may be missing" if record.v2 and not record.v2.is_complete else ""


def delete(args: argparse.Namespace) -> int:
    targets = [locate(word) for word in args.files]
    for store, name in targets:
        if store.record(name) is None:
            hint = "this command deletes only snapshots that etcdtui has saved"
            raise UsageError(
                store.record_problem(name) or f"{store.location(name)}: no snapshot with a record", hint
            )
    for store, name in targets:
        if not args.yes:
            confirm(f"Delete {store.location(name)}", "--yes", "nothing was deleted")
        store.delete(name)
        print(f"{store.location(name)}: deleted")
    return 0

"""Safeguards for range deletions in `del` and `txn`: a refusal, a preview, a question and a saved copy."""

import argparse
import json
import shlex
import sys
import time
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from pathlib import Path
from typing import Any, NamedTuple

from etcdtui.cli.etcdctl.cluster import InDoubtError, SelectedCluster, explained, reason
from etcdtui.cli.etcdctl.consent import require_consent
from etcdtui.cli.output.printing import confirm
from etcdtui.debug_log import suppress
from etcdtui.errors import (
    EtcdError,
    EtcdtuiError,
    LoginRefused,
    ProviderError,
    StoreError,
    Unreachable,
    UsageError,
)
from etcdtui.etcd.errors import is_compacted, is_response_too_large
from etcdtui.etcd.values import KeyPage, KeyValue, prefix_end
from etcdtui.exit_codes import DONE, WARNINGS
from etcdtui.model.text import plural, sanitize
from etcdtui.ops.engine.answers import Lift, Refusal
from etcdtui.ops.shared.keys import deleted_keys
from etcdtui.runtime.keys.cursor import Cursor
from etcdtui.suggestions import Command, Invocation

KUBERNETES = b"/registry/"
MAX_UNCONFIRMED_KEYS = 5
"""Up to this many keys of one kind are deleted without a question."""
_MAX_GROUPS = 20
_FIRST_PAGE_KEYS = 16
_MAX_PAGE_KEYS = 4000
_PAGE_BYTES = 2 << 20
_SELECTORS = (
    "config", "local", "dir", "this_host", "ssh", "jump", "endpoints", "cacert", "cert", "key", "server_name",
    "insecure_skip_tls_verify", "user", "context", "namespace", "statefulset", "static_pods", "tls_secret",
    "selector",
    "password_secret", "ssh_transport", "container", "kubeconfig",
)  # fmt: skip
"""The flags that select a cluster."""


class KeyRange(NamedTuple):
    """The keys from `start` up to, but not including, `end`. An `end` of ``\\0`` means no upper bound."""

    start: bytes
    end: bytes

    def contains(self, key: bytes) -> bool:
        return self.start <= key and (self.end == b"\0" or key < self.end)


def ranges_of(requests: Iterable[Mapping[str, Any]]) -> list[KeyRange]:
    """Return the ranges of DeleteRange requests, without the requests for a single key."""
    return [KeyRange(fields["key"], fields["range_end"]) for fields in requests if fields.get("range_end")]


def holds_kubernetes(cluster: SelectedCluster, root: bytes = KUBERNETES) -> bool:
    where = {"key": root, "range_end": prefix_end(root), "limit": 1, "keys_only": True}
    return bool(cluster.ask("Range", **where).kvs)


def _deletes_everything(cluster: SelectedCluster, ranges: Sequence[KeyRange]) -> Iterator[Refusal]:
    """Refuse to delete all keys or all of Kubernetes. The usual cause is an empty variable in a script."""
    if any(span.contains(KUBERNETES) for span in ranges) and holds_kubernetes(cluster):
        yield Refusal("this deletes all Kubernetes objects", Lift.WAIVER)
    elif any(span.contains(b"\0") and span.end == b"\0" for span in ranges):
        yield Refusal("this deletes every key", Lift.WAIVER)


def preview(cluster: SelectedCluster, args: argparse.Namespace, requests: Sequence[Mapping[str, Any]]) -> int:
    """Print what DeleteRange requests would delete, for ``--dry-run``. Raises LineError on a refusal."""
    ranges = [
        KeyRange(fields["key"], fields.get("range_end") or fields["key"] + b"\0") for fields in requests
    ]
    with explained():
        groups = _count(cluster, ranges)
    if args.write_out == "json":
        print(json.dumps({"would_delete": sum(groups.values()), "groups": groups}))
    else:
        print(_summary("Would delete", groups))
    require_consent(cluster, args, _deletes_everything(cluster, ranges_of(requests)))
    return 0


def delete_ranges(
    cluster: SelectedCluster,
    args: argparse.Namespace,
    ranges: Sequence[KeyRange],
    send: Callable[[], Any],
    executed: Callable[[Any], Sequence[KeyRange]],
    command: str,
) -> tuple[Any, int]:
    """Send a request that may delete ranges, with all safeguards. Return etcd's response and the exit code.

    Args:
        ranges: every range that the request may delete.
        executed: returns the ranges that were deleted according to a response; none if they were empty.
        command: the request without its values, for the saved file.
    """
    if not ranges:
        return send(), DONE
    cluster.check_writable()
    require_consent(cluster, args, _deletes_everything(cluster, ranges))
    asks = not args.yes and sys.stdin.isatty() and sys.stderr.isatty()
    if asks:
        _confirm_size(cluster, ranges)
    if args.no_save:
        return send(), DONE
    copy = _SavedCopy(cluster, command)
    with explained():
        copy.save(ranges)
    is_unsaved = bool(copy.problem) and not _is_empty(cluster, ranges)
    if is_unsaved and asks:
        _ask(f"The keys cannot be saved first: {copy.problem}", "Delete them without a copy")
    elif is_unsaved:
        problem = f"nothing was deleted, because the keys cannot be saved first: {copy.problem}"
        require_consent(cluster, args, [Refusal(f"{problem}; to delete them without a copy, add --no-save")])
    try:
        response = send()
    except BaseException as error:
        if isinstance(error, EtcdtuiError) and not isinstance(error, InDoubtError):
            copy.discard()
        else:
            copy.report(args)
        raise
    if not (deleted := executed(response)):
        copy.discard()
        return response, DONE
    try:
        copy.catch_up(deleted, response.header.revision - 1)
    finally:
        copy.report(args)
    return response, WARNINGS if copy.problem and not is_unsaved else DONE


def _is_empty(cluster: SelectedCluster, ranges: Sequence[KeyRange]) -> bool:
    """Return whether the ranges are known to have no key."""
    with suppress(EtcdError, ProviderError):
        return next(_RangeReader(cluster, keys_only=True).keys(ranges), None) is None
    return False


def _confirm_size(cluster: SelectedCluster, ranges: Sequence[KeyRange]) -> None:
    """Show the keys by kind or prefix and ask, unless they are few and of one kind."""
    with explained():
        try:
            groups = _count(cluster, ranges)
        except EtcdError as error:
            if isinstance(error, Unreachable | LoginRefused):
                raise
            _ask(f"The keys cannot be counted: {sanitize(reason(error))}", "Delete the whole range")
            return
    if len(groups) > 1 or sum(groups.values()) > MAX_UNCONFIRMED_KEYS:
        _ask(_summary("This deletes", groups), f"Delete them from {sanitize(cluster.profile.short_name)}")


def _ask(facts: str, question: str) -> None:
    print(facts, file=sys.stderr)
    confirm(question, "--yes", "cancelled: nothing was deleted")


def _count(cluster: SelectedCluster, ranges: Sequence[KeyRange]) -> dict[str, int]:
    keys = _RangeReader(cluster, keys_only=True).keys(ranges)
    return deleted_keys.count_by_kind((kv.key for kv in keys), _MAX_GROUPS)


def _summary(verb: str, groups: Mapping[str, int]) -> str:
    lines = [f"{verb} {plural(sum(groups.values()), 'key')}{':' if groups else ''}"]
    return "\n".join(lines + [f"{count:>9}  {name}" for name, count in groups.items()])


class _RangeReader:
    """Reads ranges in pages at one revision.

    By default that is the revision of the first response. If it is compacted, the latest one takes its place.
    """

    def __init__(self, cluster: SelectedCluster, revision: int = 0, *, keys_only: bool = False) -> None:
        self._cluster = cluster
        self._keys_only = keys_only
        self.revision = revision
        self._is_pinned = bool(revision)
        self.cluster_id = 0

    def keys(self, ranges: Sequence[KeyRange]) -> Iterator[KeyValue]:
        """Yield each key of the ranges once, even if they overlap. Raises EtcdError or ProviderError."""
        for index, span in enumerate(ranges):
            yield from (kv for kv in self._scan(*span) if not any(r.contains(kv.key) for r in ranges[:index]))

    def _scan(self, start: bytes, end: bytes) -> Iterator[KeyValue]:
        while True:
            cursor = Cursor(self.read, start, end)
            limit = _FIRST_PAGE_KEYS
            try:
                while page := cursor.next(limit):
                    yield from page.keys
                    start = page.keys[-1].key + b"\0"
                    cursor.pass_keys(page, len(page.keys))
                    mean_size = sum(len(kv.key) + len(kv.value) for kv in page.keys) // len(page.keys)
                    limit = max(1, min(4 * limit, _PAGE_BYTES // mean_size, _MAX_PAGE_KEYS))
                return
            except EtcdError as error:
                if self._is_pinned or not is_compacted(error):
                    raise
                self.revision = 0

    def read(self, start: bytes, end: bytes, limit: int) -> KeyPage:
        """Return up to `limit` keys; fewer if the response would exceed gRPC's message size."""
        cluster = self._cluster
        fields = {"key": start, "range_end": end, "revision": self.revision, "keys_only": self._keys_only}
        try:
            response = cluster.first(lambda api: api.ask("Range", cluster.timeout, limit=limit, **fields))
        except EtcdError as error:
            if limit == 1 or not is_response_too_large(error):
                raise
            return self.read(start, end, max(1, limit // 8))
        self.revision, self.cluster_id = self.revision or response.header.revision, response.header.cluster_id
        keys = [
            KeyValue(kv.key, kv.value, kv.create_revision, kv.mod_revision, kv.version, kv.lease)
            for kv in response.kvs
        ]
        return KeyPage(keys, response.count, response.more, response.header.revision)


class _SavedCopy:
    """The file that holds the keys of one deletion."""

    def __init__(self, cluster: SelectedCluster, command: str) -> None:
        self._cluster = cluster
        self._command = command
        self._path = deleted_keys.new_path(cluster.profile.name)
        self._recipient = cluster.profile.snapshots.recipient
        self._saved: tuple[Sequence[KeyRange], int] | None = None
        """The ranges in the file, and the revision at which they were read."""
        self._count = 0
        self.problem = ""
        """The error of the last attempt to save; empty after a success."""

    def save(self, ranges: Sequence[KeyRange], revision: int = 0) -> None:
        """Write the file, or set `problem`. Raises only if the cluster cannot be reached at all."""
        reader = _RangeReader(self._cluster, revision)
        try:
            deleted_keys.check_recipient(self._recipient)
            # The first response fixes the revision. Reading a single key is cheap for any size of range.
            reader.read(ranges[0].start, b"", 1)
            origin = deleted_keys.DeletionOrigin(
                f"{reader.cluster_id:x}", reader.revision, time.time(), self._command
            )
            self._count = deleted_keys.save(self._path, origin, reader.keys(ranges))
        except EtcdError as error:
            if isinstance(error, Unreachable | LoginRefused):
                raise
            self.problem = sanitize(reason(error))
        except UsageError as error:
            self.problem = sanitize(str(error))
        except OSError as error:
            self.problem = f"cannot write to {self._path.parent}: {error.strerror}"
        else:
            self._saved = (ranges, origin.revision)
            self.problem = ""

    def catch_up(self, ranges: Sequence[KeyRange], revision: int) -> None:
        """Make the file match `revision`, the last one before the deletion, by reading etcd's history.

        Other clients may have written or deleted keys of the range after it was saved.
        """
        if self._saved != (ranges, revision):
            try:
                self.save(ranges, revision)
            except (EtcdError, ProviderError) as error:
                self.problem = sanitize(reason(error))

    def discard(self) -> None:
        with suppress(OSError):
            self._path.unlink()

    def report(self, args: argparse.Namespace) -> None:
        """Print the file and the command that restores it, or a warning. Encrypts the file."""
        lines = []
        if self._saved is not None and self._count:
            if self.problem:
                lines.append(f"Warning: writes after revision {self._saved[1]} are not saved: {self.problem}")
            try:
                self._path = deleted_keys.encrypt(self._path, self._recipient)
            except StoreError as error:
                self.problem = error.message
                lines.append(f"Warning: {self.problem}")
            lines[:0] = (
                f"Saved {plural(self._count, 'key')} to {self._path}",
                f"Restore with: {_undelete_command(args, self._path)}",
            )
        else:
            self.discard()
            if self.problem:
                lines.append(f"Warning: the keys were not saved: {self.problem}")
                lines.append(f"{Command('undelete')} can restore them only until the next compaction.")
        # The keys are already deleted, so a closed stderr must not turn the command into a failure.
        with suppress(OSError, ValueError):
            if sys.stderr is not None:
                for line in lines:
                    print(sanitize(line), file=sys.stderr, flush=True)


def _undelete_command(args: argparse.Namespace, path: Path) -> str:
    """Return the command that restores a file to the same cluster. Passwords are left out."""
    words = [
        *Invocation.program,
        "undelete",
        "",
        *([args.profile] if args.profile else []),
        *deleted_keys.source_flags(path),
    ]
    for name in _SELECTORS:
        value = getattr(args, name, None)
        if not value:
            continue
        words.append("-J" if name == "jump" else f"--{name.replace('_', '-')}")
        if name == "user":
            words.append(value.partition(":")[0])
        elif value is not True:
            words.append(value if isinstance(value, str) else ",".join(value))
    return shlex.join(words)

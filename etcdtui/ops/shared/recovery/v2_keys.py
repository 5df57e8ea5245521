"""Carries the keys of etcd's v2 API into a rebuilt cluster. Patroni's ``etcd:`` section uses them.

A database does not hold them. They are read from a stopped node and from the file beside the snapshot, and
written into the restored data of each node before it starts. A client must never see the store without them:
Patroni would promote a stale replica.
"""

import json
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from functools import partial
from pathlib import Path

from msgspec import structs

from etcdtui.debug_log import suppress
from etcdtui.errors import EtcdtuiError, NodeError, UsageError
from etcdtui.etcd.salvage.rescue import rescue_v2
from etcdtui.etcd.salvage.v2 import V2Data
from etcdtui.etcd.storage.database import BLOCK
from etcdtui.etcd.storage.raft_snapshot import parse_snapshot
from etcdtui.etcd.v2_store import V2Store, keys_in, with_missing
from etcdtui.model.cluster import RunState
from etcdtui.model.formats import newer
from etcdtui.model.notes import Note, Topic, effect, harm, unchecked
from etcdtui.model.releases.versions import may_have_v2_api
from etcdtui.model.settings.values import is_same
from etcdtui.model.text import describe_v2_keys, sanitize
from etcdtui.model.unknown import Unknown
from etcdtui.model.waivers import Risk
from etcdtui.ops.arguments.nodes import NodeStopped
from etcdtui.ops.arguments.recovery import SaveV2Keys
from etcdtui.ops.engine.action import Kind, Options, Request, option
from etcdtui.ops.engine.executors import CALL_TIMEOUT, Context, executor
from etcdtui.ops.engine.plan import Step
from etcdtui.ops.shared.backups import snapshots, v2_file
from etcdtui.ops.shared.backups.local_copies import note_carried_keys
from etcdtui.ops.shared.backups.snapshots import Origin, SnapshotError
from etcdtui.ops.shared.backups.store import SnapshotStore
from etcdtui.ops.shared.backups.v2_file import V2Keys
from etcdtui.ops.shared.recovery.member_files import copy_files, node_etcd, work_directory
from etcdtui.ops.shared.recovery.restore_source import RestoreSource
from etcdtui.providers.base import Provider
from etcdtui.providers.capabilities import data_of, lifecycle_of, offline_tools
from etcdtui.providers.offline.data_dir import DataFiles
from etcdtui.tasks import parallel

_PATRONI = "if Patroni uses them, stop its replicas first, or a stale one can promote itself"
_STALE = "if Patroni uses them, start the node with the newest PostgreSQL data first"
_RESTORED = f"snap/{1:016x}-"
"""The name prefix of the raft snapshot that a restore writes. The first election starts term 2."""


@dataclass(frozen=True, slots=True)
class V2Transfer:
    """The step and the notes that a plan needs for v2 keys."""

    save: SaveV2Keys | None = None
    loss: str = ""
    kept: Sequence[str] | Unknown = ()
    restored: Sequence[str] = ()
    """The keys that come from the snapshot's file."""

    @property
    def path(self) -> str:
        """The file from which the keys are added to the new data; empty if there is none."""
        return self.save.path if self.save else ""

    @property
    def steps(self) -> tuple[Step, ...]:
        """The steps to run between stopping the nodes and archiving their data."""
        if self.save is None:
            return ()
        call = f"let etcd replay member/snap/*.snap and the WAL, and write its v2 keys to {self.path}"
        call += "; they are added to member/snap/ of the new data"
        return (Step.of(self.save, "save the v2 keys", call, guards=(NodeStopped(self.save.nodes[0]),)),)

    def around(self, *notes: Note | str) -> Iterator[Note | str]:
        """Yield the notes of a review, with any loss first and the kept keys last."""
        if self.loss:
            yield harm(Risk.DATA_LOSS, f"{self.loss}; {_PATRONI}", topic=Topic.LOSS)
        yield from notes
        if self.restored:
            yield effect(f"brought back with the snapshot: {describe_v2_keys(self.restored)}; {_STALE}")
        if isinstance(self.kept, Unknown):
            yield unchecked("whether there are v2 keys, which this plan would keep", self.kept.reason)
        elif self.kept:
            yield effect(f"kept from the data directory, with current values: {describe_v2_keys(self.kept)}")


def directory_option(hint: str, **details: object) -> str:
    def default(request: Request) -> str:
        return str(snapshots.directory_for(request.state.name))

    return option(
        "Snapshot directory",
        Kind.PATH,
        hint,
        default=default,
        flag_help="save the recovered database as a snapshot in this directory (default: the cluster's "
        "folder in ~/.local/share/etcdtui/snapshots)",
        is_directory=True,
        **details,
    )


class DirectoryOption(Options):
    directory = directory_option("for the snapshot and temporary copies")


def plan_restore_transfer(request: Request, nodes: Sequence[str], source: RestoreSource) -> V2Transfer:
    """Like `plan_transfer`, and add the saved v2 keys of a snapshot that the nodes lack."""
    if request.reader is None:
        return V2Transfer()

    backup = _read_backup(source.given, source.status.sha256, source.origin)
    was_examined = source.origin is not None and source.origin.v2 is not None
    current = plan_transfer(request, nodes, had_none=was_examined and backup == V2Keys())
    kept = () if isinstance(current.kept, Unknown) else current.kept
    # Nodes that still have their keys make up for an incomplete backup.
    loss = current.loss or ("" if kept else backup.problem)
    if backup.store is None:
        return replace(current, loss=loss)

    if not _can_serve_v2(request, nodes):
        return replace(
            current, loss=f"{describe_v2_keys(backup.keys)} cannot be restored: etcd has no v2 API"
        )

    save = structs.replace(
        current.save or SaveV2Keys(tuple(nodes), _path(request), ""),
        snapshot=str(source.given),
        sha256=source.status.sha256,
        accept_damage=bool(current.loss),
    )
    restored = sorted(set(backup.keys) - set(kept))
    if current.loss and not backup.problem:
        # Like any other write since the snapshot, the newer values are given up on purpose.
        return V2Transfer(save, restored=backup.keys)
    return V2Transfer(save, loss, current.kept, restored)


def _read_backup(snapshot: Path, sha256: str, origin: Origin | None) -> V2Keys:
    """Return the v2 keys that were saved with a local snapshot."""
    store = SnapshotStore.at(snapshot.parent)
    try:
        content = store.read_v2(snapshot.name, origin)
        location = store.location(v2_file.name_for(snapshot.name))
        saved = v2_file.decode(content, sha256, location) if content else None
    except (SnapshotError, UsageError) as error:
        return V2Keys(problem=f"the saved v2 keys cannot be restored: {error.message}")

    is_incomplete = origin is not None and origin.v2 is not None and not origin.v2.is_complete
    return V2Keys(
        saved, "v2 keys may be missing, as the save could not read them all" if is_incomplete else ""
    )


def _versions(request: Request, nodes: Sequence[str]) -> list[str]:
    versions = [status.version for status in request.state.answers]
    if _has_pods(request) and not versions:
        return [lifecycle_of(request.provider).node_release(nodes[0])]
    return versions


def _can_serve_v2(request: Request, nodes: Sequence[str]) -> bool:
    """etcd 3.6 does not start on data with v2 keys, so stopped nodes are asked for their version."""
    versions = [status.version for status in request.state.answers]
    if not versions:
        with suppress(EtcdtuiError):
            versions = [lifecycle_of(request.provider).node_release(nodes[0])]
    return all(map(may_have_v2_api, versions))


def _path(request: Request) -> str:
    return str(Path(DirectoryOption.of(request).directory).absolute() / f"{request.plan_id}.v2")


def plan_transfer(
    request: Request, nodes: Sequence[str], *, is_recovery: bool = False, had_none: bool = False
) -> V2Transfer:
    """Plan to keep the v2 keys of the node with the newest data.

    Args:
        is_recovery: whether the new cluster is created from the data of the only given node.
        had_none: whether there were no v2 keys at the time of the snapshot that is restored.
    """
    provider = request.provider
    # A diagnosis has no reader. It only asks whether the action is possible.
    if request.reader is None:
        return V2Transfer()

    versions = _versions(request, nodes)
    if versions and not any(map(may_have_v2_api, versions)):
        return V2Transfer()

    save = SaveV2Keys(tuple(nodes), _path(request), request.plan_id if is_recovery else "")
    if _has_pods(request):
        return V2Transfer(save, kept=served_keys(request))

    try:
        data = read_newest(provider, nodes, Path(save.path).parent)
    except EtcdtuiError as error:
        if had_none or all(is_enabled(provider, node) is False for node in nodes):
            return V2Transfer()
        return V2Transfer(loss=f"v2 keys will be lost, if there are any: {sanitize(error.message, 200)}")

    if data is None:
        return _without_stored_keys(request, save, expects_none=is_recovery or had_none)
    if data.store is None:
        return V2Transfer(loss=f"{describe_v2_keys(data.keys)} will be lost: {data.problem}")

    loss = f"v2 keys may be missing or outdated: {data.problem}" if data.problem else ""
    return V2Transfer(structs.replace(save, accept_damage=bool(loss)), loss, data.keys)


def _without_stored_keys(request: Request, save: SaveV2Keys, *, expects_none: bool) -> V2Transfer:
    """If the API may be enabled, a client can still write the first v2 key before the stop."""
    answers = [is_enabled(request.provider, node) for node in save.nodes]
    is_unknown = any(isinstance(answer, Unknown) for answer in answers)
    if True not in answers:
        return V2Transfer(save) if is_unknown else V2Transfer()

    if expects_none:
        return V2Transfer(save)
    served = served_keys(request)
    if served == () or (isinstance(served, Unknown) and _has_any_wal(request.provider, save.nodes)):
        return V2Transfer(save)
    loss = "the new cluster will have no v2 keys: enable-v2 is set, but none are in the data directories"
    return V2Transfer(save, loss)


def _has_any_wal(provider: Provider, nodes: Sequence[str]) -> bool:
    """Return whether a node still has the files in which the keys would be."""
    for node in nodes:
        with suppress(EtcdtuiError):
            if any(name.endswith(".wal") for name in data_of(provider).data_files(node).list()):
                return True
    return False


def _has_pods(request: Request) -> bool:
    """Return whether pods use the volumes, so that they cannot be read yet."""
    states = {node.run_state for node in request.state.nodes}
    return request.provider.inspector.needs_helper_pod and states != {RunState.STOPPED}


def is_enabled(provider: Provider, node: str) -> bool | Unknown:
    if (read := provider.inspector.node_config) is None:
        return False
    try:
        return is_same("enable-v2", read(node).settings.get("enable-v2", "false"), "true")
    except EtcdtuiError as error:
        return Unknown(error.message)


def served_keys(request: Request) -> tuple[str, ...] | Unknown:
    """Return the v2 keys that the members serve. The API can be enabled on only some of them."""
    rows = [row for row in request.state.rows if row.reading.answered]
    if request.reader is None or not rows:
        return Unknown("no member responds")

    result: tuple[str, ...] | Unknown = ()
    for row in rows:
        try:
            if keys := request.reader(row.endpoint).v2_keys(CALL_TIMEOUT):
                return keys
        except EtcdtuiError as error:
            result = Unknown(error.message)
    return result


def existing_keys(request: Request) -> tuple[str, ...] | Unknown:
    """Return the v2 keys of a running cluster."""
    served = served_keys(request)
    has_keys = not isinstance(served, Unknown) and bool(served)
    if has_keys or request.reader is None or _has_pods(request):
        return served

    # The API hides keys that start with an underscore, and may need a password.
    nodes = [row.node.name for row in request.state.rows if row.node and row.member]
    try:
        data = read_newest(request.provider, nodes, snapshots.directory_for(request.state.name))
    except EtcdtuiError as error:
        return Unknown(error.message)
    if data is None:
        return ()
    if data.problem and not data.keys:
        return Unknown(data.problem)
    return data.keys


def read_newest(provider: Provider, nodes: Sequence[str], directory: Path) -> V2Data | None:
    """Return the newest readable v2 store of the nodes; None if it is unused. Works in `directory`."""
    source = data_of(provider)

    def search(node: str) -> DataFiles | None:
        files = source.data_files(node)
        return files if files.may_have_v2() else None

    # The cluster may be down, and each search may need a helper pod. The large copies take turns.
    stores = []
    for node, files in zip(nodes, parallel("v2 keys", search, nodes), strict=True):
        if files is None:
            continue
        with work_directory(directory) as work:
            copied = copy_files(files, work, "*.snap", "*.wal")
            data = rescue_v2(copied, partial(node_etcd, source, node), work)
        if data is not None:
            stores.append(data)

    positions = [data.position for data in stores]

    def rank(data: V2Data) -> tuple[int, ...]:
        # A node may have missed a restore, and still hold the data of the former cluster.
        peers = [other for other in positions if other.cluster_id == data.position.cluster_id]
        return data.store is not None, len(peers), *data.position.rank(peers), data.is_whole

    return max(stores, key=rank, default=None)


@executor(SaveV2Keys)
def _save(args: SaveV2Keys, context: Context) -> str:
    provider = context.provider
    nodes = args.nodes
    path = Path(args.path)

    store = None
    position = [0, 0]
    result = "there are no v2 keys"
    is_forced = args.recovery and data_of(provider).tools is not None
    if is_forced and not offline_tools(provider).check_force_new(nodes[0], args.recovery).tool:
        result = "the v2 keys stay in the WAL"
    elif data := _read_current(provider, args):
        is_acceptable = data.is_whole or args.accept_damage
        if data.store is None or not is_acceptable:
            hint = "stop all nodes and plan again: the review then shows the loss"
            raise NodeError(
                f"{describe_v2_keys(data.keys)} cannot be saved: {data.problem}", hint, final=True
            )
        store = data.store
        position = [data.position.term, data.position.last]
        result = f"{path}: {describe_v2_keys(data.keys)}"
        if data.problem:
            result += f"; {data.problem}"

    if args.snapshot:
        store = with_missing(store, _reviewed_backup(args))
        result = f"{path}: {describe_v2_keys(keys_in(store))}"

    with suppress(OSError, ValueError, KeyError, TypeError):
        # In a resumed plan, the node with the newest data may be archived already.
        if json.loads(path.read_bytes())["position"] > position:
            return f"{path} has newer v2 keys"

    content = json.dumps({"format": 1, "position": position, "store": store}).encode()
    note_carried_keys(path)
    with snapshots.atomic_writer(path, len(content)) as write:
        write(content)
    return result


def _read_current(provider: Provider, args: SaveV2Keys) -> V2Data | None:
    if args.snapshot and args.accept_damage:
        # A damaged store may be older than the snapshot's.
        return None
    return read_newest(provider, args.nodes, Path(args.path).parent)


def _reviewed_backup(args: SaveV2Keys) -> V2Store:
    snapshot = Path(args.snapshot)
    backup = _read_backup(snapshot, args.sha256, snapshots.origin_of(snapshot))
    if backup.store is None:
        problem = backup.problem or f"the v2 keys of {snapshot} are gone"
        raise SnapshotError(problem, "put their file back and resume the plan")
    return backup.store


def add_saved_keys(provider: Provider, node: str, path: str) -> None:
    """Write the saved v2 store into a node's restored data. Idempotent. Raises NodeError."""
    try:
        saved = json.loads(Path(path).read_bytes())
        if reason := newer(saved):
            raise ValueError(reason)
        if saved["store"] is None:
            return

        source = data_of(provider)
        files = source.data_files(node)
        listing = files.list()
        name = max(name for name in listing if name.endswith(".snap"))
        if not name.startswith(_RESTORED):
            raise ValueError("its data does not come from the restore")

        size, _ = listing[name]
        restored = parse_snapshot(files.read(name, [(0, size // BLOCK + 1)])[0])
        source.write_data_file(node, name, restored.with_keys_of(saved["store"]).to_bytes())
    except (OSError, ValueError, KeyError, TypeError) as error:
        raise NodeError(
            f"{sanitize(node)}: cannot add the v2 keys of {path}: {error}", "undo the plan"
        ) from None

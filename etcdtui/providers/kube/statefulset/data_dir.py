"""Archives, restores and reads the data directories of stopped pods."""

from __future__ import annotations

import hashlib
import shlex
from collections.abc import Iterator, Mapping, Sequence
from functools import partial
from pathlib import Path

from etcdtui.errors import NodeError, NotOffered, ProviderError, os_errors
from etcdtui.etcd.salvage.scratch import ScratchEtcd
from etcdtui.model.cluster import RunState
from etcdtui.model.events import Severity
from etcdtui.model.findings.environment import restorable
from etcdtui.model.health import Finding
from etcdtui.model.kubernetes.statefulset import IMAGE_PULL_ERRORS
from etcdtui.model.membership import initial_cluster_flag, member_id, restore_flags
from etcdtui.model.settings.temporary import Place
from etcdtui.model.text import sanitize, si_bytes
from etcdtui.providers.data_dir import Disk, ShellFiles, StoredData, download, inspect, measure
from etcdtui.providers.kube.connection.api import ApiError
from etcdtui.providers.kube.connection.websocket import execute
from etcdtui.providers.kube.statefulset.helper_pod import (
    HELPER_COMMAND_TIMEOUT,
    HELPER_DATABASE_TIMEOUT,
    PRIVATE_URLS,
    SCRATCH,
    Helper,
    HelperPods,
)
from etcdtui.providers.kube.statefulset.lifecycle import Lifecycle
from etcdtui.providers.kube.statefulset.provider_base import KubeProviderBase
from etcdtui.providers.kube.statefulset.scaling import Scaling, changed_file
from etcdtui.providers.kube.statefulset.scripts import MEMBER_ID, REMOVAL_LOG
from etcdtui.providers.kube.statefulset.state import StatefulSetState, pod_state, run_of
from etcdtui.providers.sole_member import COMMIT, commit_arguments

NOTE = "as-it-started"
"""File in the archive that holds a copy of the pod's configuration file. Empty if the pod has none."""
OTHER, NOTHING = 21, 22
"""Exit codes of the scripts below: the target already holds other data; there is no data."""
_STATE = "initial-cluster-state"
_SYNC = """
# Flushes a rename to disk. Syncs only this file system if possible, because others may be busy or hang.
synced() { sync -f -- "$1" 2>/dev/null || sync; }
"""
_FENCE = """
# Keeps an empty node from bootstrapping a new cluster: etcd does not start if `member` is a file.
fence() { mkdir -p -- "$1" && chmod 700 -- "$1" && [ -d "$1/member" ] || : >"$1/member"; }
"""
_SCRIPT_FILES = f"""
# Bitnami's scripts keep facts about the member in these files, so the files move with its data.
move() {{ [ ! -f "$1/$3" ] || mv -f -- "$1/$3" "$2/$3"; }}
move_script_files() {{
    move "$1" "$2" {MEMBER_ID}; move "$1" "$2" new_member_envs; move "$3" "$4" {REMOVAL_LOG}
}}
"""
_PREPARE_ARCHIVE = f"""
set -e; data=$1 archive=$2
if [ -d "$data/member" ] && [ -e "$archive/member" ]; then exit {OTHER}; fi
mkdir -p -- "$archive"
if [ -e "$archive/{NOTE}" ]; then echo noted; fi
"""
_ARCHIVE = f"""
set -e; data=$1 archive=$2
{_FENCE}{_SYNC}{_SCRIPT_FILES}
if [ -d "$data/member" ]; then mv -- "$data/member" "$archive/member"; fi
if [ "$3" = fence ]; then fence "$data"; fi
move_script_files "$data" "$archive" "$data/.." "$archive"
synced "$archive"
if [ ! -d "$archive/member" ]; then exit {NOTHING}; fi
"""
_READ_NOTE = f'[ -e "$1/{NOTE}" ] || exit {NOTHING}; cat -- "$1/{NOTE}"'
_UNARCHIVE = f"""
set -e; data=$1 archive=$2
{_SYNC}{_SCRIPT_FILES}
if [ -d "$archive/member" ]; then
    if [ -d "$data/member" ]; then exit {OTHER}; fi
    if [ ! -d "$data" ]; then
        mkdir -p -- "$data"; chmod 700 -- "$data"; chown "$(stat -c %u:%g "$archive/member")" "$data" || :
    fi
    rm -f -- "$data/member"; mv -- "$archive/member" "$data/member"
fi
move_script_files "$archive" "$data" "$archive" "$data/.."
synced "$archive"
# A node that had no data still must not bootstrap a cluster.
[ -d "$data/member" ] || exit {NOTHING}
"""
_DELETE_NOTE = f'rm -f -- "$1/{NOTE}"; rmdir -- "$1" 2>/dev/null || :'
FILE = f"{SCRATCH}/snapshot.db"
APPLIED = f"{SCRATCH}/applied"
"""Scratch copy of a member's data directory, in which the WAL is replayed."""
_COPY = 'set -e; rm -rf -- "$2"; mkdir -m 700 -- "$2"; cp -a -- "$1/member" "$2/member"'
TOKEN = "etcdtui-token"  # noqa: S105  # a file name, not a secret
"""Marker file that holds the cluster token and proves that the restore of a data directory finished."""
_BLOCK_SIZE = 1 << 16
_REQUIRED_COMMANDS = (
    "cat", "chmod", "chown", "cp", "dd", "head", "mkdir", "mv", "rm", "rmdir", "sha256sum", "stat", "sync",
    "wc",
)  # fmt: skip
_CHECK_COMMANDS = (
    'for each in "$@"; do command -v "$each" >/dev/null || { echo "there is no $each" >&2; exit 1; }; done'
)
_CHECK_TARGET = f"""
if [ -d "$1/member" ]; then cat -- "$1/member/{TOKEN}" 2>/dev/null; exit {OTHER}; fi
rm -rf -- "$2"
"""
_REPLACE = f"""
set -e
{_SYNC}
cp -p -- "$2" "$2.part"; cat -- "$1" >"$2.part"; synced "$2.part"; mv -- "$2.part" "$2"; synced "$2"
"""
_MOVE_RESTORED = f"""
set -e; data=$1 part=$2
{_SYNC}
printf %s "$3" >"$part/member/{TOKEN}"
synced "$part"
if [ -d "$data" ]; then
    chown "$(stat -c %u:%g "$part")" "$data" 2>/dev/null || :
    if [ -d "$data/member" ]; then exit {OTHER}; fi
    rm -f -- "$data/member"; mv -- "$part/member" "$data/member"; rm -rf -- "$part"
else
    mv -- "$part" "$data"
fi
[ -z "$4" ] || echo "$4" >"$data/{MEMBER_ID}"
synced "$data"
"""


class DataDir:
    """Archives, restores and reads the data directories of stopped pods through a helper pod."""

    def __init__(self, client: KubeProviderBase, lifecycle: Lifecycle, scaling: Scaling) -> None:
        self._client = client
        self._lifecycle = lifecycle
        self._scaling = scaling
        self._pods = HelperPods(client)
        self._crashed: dict[str, StoredData] = {}
        """The data of crashed pods, by `run_of`."""

    def describe_archive(self, node: str, archive_id: str) -> str:
        place = self._pods.place(node)
        moved = f"mv {place.data_dir}/member {place.beside(f'shelf-{archive_id}')}/"
        edit = f"; set {_STATE} to existing in its ConfigMap" if self._client.state().etcd.own_file else ""
        return f"{self._pods.describe(node)}; {moved}{edit}"

    def archive(self, node: str, archive_id: str) -> str:
        """Archive a stopped node's data on the same PVC and return a message with the archive path.

        Raises NodeError if the node is running or the archive already holds other data.
        """
        helper = self._pods.create(node)
        data, archive = helper.place.data_dir, helper.place.beside(f"shelf-{archive_id}")
        prepared = self._pods.script(helper, _PREPARE_ARCHIVE, data, archive, allow=(OTHER,))
        if prepared.code == OTHER:
            raise NodeError(f"{node}: {archive} holds data already, and {data} holds other data")
        text = self.file_of(node)
        if "noted" not in prepared.out:
            note = (text or "").encode()
            self._pods.put(helper, [note] if note else [], len(note), f"{archive}/{NOTE}")
        if text is not None:
            # Do this before moving the data, so that the empty node cannot bootstrap a new cluster.
            self.rewrite(node, text, {_STATE: "existing"})
        fence = "fence" if text is None else ""
        moved = self._pods.script(helper, _ARCHIVE, data, archive, fence, allow=(NOTHING,))
        return f"{node}: holds no data" if moved.code == NOTHING else f"{node}: data archived in {archive}"

    def describe_unarchive(self, node: str, archive_id: str) -> str:
        place, pod = self._pods.place(node), self._pods.describe(node)
        return f"in {pod}: mv {place.beside(f'shelf-{archive_id}')}/member {place.data_dir}/"

    def unarchive(self, node: str, archive_id: str) -> str:
        """Move the archived data back, restore the node's configuration file, and return a result message.

        Raises NodeError if the node is running or already holds other data.
        """
        helper = self._pods.create(node)
        data, archive = helper.place.data_dir, helper.place.beside(f"shelf-{archive_id}")
        note = self._pods.script(helper, _READ_NOTE, archive, allow=(NOTHING,))
        if note.code == NOTHING:
            return f"{node}: no archived data in {archive}"
        back = self._pods.script(helper, _UNARCHIVE, data, archive, allow=(OTHER, NOTHING))
        if back.code == OTHER:
            raise NodeError(f"{node}: {data} holds the data of a member", "archive it first")
        if note.out.strip():
            self._client.refresh_all()
            # A node that had no data to archive must still be prevented from bootstrapping a new cluster.
            lost = back.code == NOTHING
            self.write_file_of(node, changed_file(node, note.out, {_STATE: "existing"}) if lost else note.out)
        self._pods.script(helper, _DELETE_NOTE, archive)
        return f"{node}: held no data" if back.code == NOTHING else f"{node}: data restored to {data}"

    # -- the pod's configuration file ---------------------------------------------------

    def file_of(self, node: str) -> str | None:
        """Return a pod's configuration file from the ConfigMap, or None if there are no per-pod files.

        Raises ProviderError if the file cannot be read.
        """
        state = self._client.refresh_all()
        etcd = state.etcd
        if not etcd.own_file:
            return None
        text = state.config.get(etcd.config_file.format(pod=node))
        if text is None:
            raise NodeError(f"{node}: ConfigMap {etcd.config_map} has no file for it, or cannot be read")
        return text

    def rewrite(self, node: str, text: str, changes: dict[str, str]) -> None:
        """Change settings in a pod's configuration file, if they differ. Raises ProviderError on failure."""
        if (new := changed_file(node, text, changes)) != text:
            self.write_file_of(node, new)

    def write_file_of(self, node: str, text: str) -> None:
        """Write a pod's configuration file to the ConfigMap. Raises ProviderError on failure."""
        state = self._client.state()
        key = state.etcd.config_file.format(pod=node)
        if state.config.get(key) != text:
            self._scaling.write_file(key, text)

    # -- dry run ------------------------------------------------------------------------

    def describe_dry_run(self) -> str:
        """Describe `dry_run`. Raises ProviderError if a restore is known to be impossible."""
        etcd = self._client.state().etcd
        if etcd.scripted and etcd.initial_size is None:
            raise NotOffered(
                f"{etcd.name}: cannot determine how the pod scripts handle existing data",
                "restore manually, following the image's documentation",
            )
        self._scaling.require_changeable()
        self._lifecycle.describe_stop_all()
        call = self._pods.describe(etcd.pod(etcd.start))
        if not self._pods.has_shell():
            raise self._pods.no_shell_error()
        return f"{call}, with empty directories; etcdutl version"

    def restore_findings(self) -> tuple[Finding, ...]:
        """Return a finding on whether snapshots can be restored. Does not start a helper pod."""
        try:
            self.describe_dry_run()
        except ProviderError as error:
            return (restorable(str(error)),)
        return (restorable(),)

    def dry_run(self) -> str:
        """Start a helper pod without a PVC, check that it has the required commands, and delete it.

        Raises ProviderError if the pod cannot be created, does not start, or lacks a command.
        """
        helper = self._pods.create_trial()
        try:
            self._pods.script(helper, _CHECK_COMMANDS, *_REQUIRED_COMMANDS)
            tool = self._tool(helper)
        finally:
            self._client.delete_helpers(helper.pod, wait=False)
        return f"a helper pod starts, with {tool[1]}"

    def restore_disks(self, node: str) -> tuple[Disk, ...]:
        """Return the free space on a running pod's volume; see `ManagesNodes`.

        Queries the kubelet first, then a shell in the pod. Returns no disks if neither is available.
        """
        data, pod = self._pods.place(node).data_dir, self._client.state().pods.get(node)
        if pod is None:
            return ()
        if (free := self._free_by_kubelet(node, str(pod["spec"].get("nodeName")))) is not None:
            return (Disk(node, data, free),)

        def run(argv: Sequence[str]) -> bytes:
            return execute(self._client.container(node), argv, HELPER_COMMAND_TIMEOUT).out.encode()

        try:
            return measure(node, run, data)
        except ProviderError:
            return ()

    def _free_by_kubelet(self, node: str, machine: str) -> int | None:
        """Return the free bytes of a pod's PVC; None if they are unknown."""
        reader, pvcs = self._client.reader(), self._client.state().etcd.pvc_names(node)
        try:
            pods = reader.api.get(f"/api/v1/nodes/{machine}/proxy/stats/summary").get("pods") or ()
        except ApiError:
            return None
        volumes = (volume for pod in pods for volume in pod.get("volume") or ())
        pvc_refs = {(reader.namespace, pvc) for pvc in pvcs}
        free = [
            volume["availableBytes"]
            for volume in volumes
            if ((ref := volume.get("pvcRef") or {}).get("namespace"), ref.get("name")) in pvc_refs
            and "availableBytes" in volume
        ]
        return min(free, default=None)

    # -- restoring ----------------------------------------------------------------------

    def describe_restore(
        self, node: str, snapshot: str, initial_cluster: Mapping[str, str], token: str
    ) -> str:
        flags = [*restore_flags(node, initial_cluster, token), "--data-dir", self._pods.place(node).data_dir]
        command = f"etcdutl snapshot restore {FILE} {shlex.join(flags)}"
        edit = (
            "; set initial-cluster and its token in its ConfigMap"
            if self._client.state().etcd.own_file
            else ""
        )
        if member := self._stored_member_id(initial_cluster[node], token):
            edit += f"; echo {member} > {MEMBER_ID}"
        return f"in {self._pods.describe(node)}: {snapshot} > {FILE}; {command}{edit}"

    def restore_node(
        self, node: str, snapshot: str, initial_cluster: Mapping[str, str], token: str, *, bump: int = 0
    ) -> str:
        """Upload a snapshot, restore it next to the data directory, and move it into place.

        If the pod has a configuration file in the ConfigMap, its token and initial cluster are updated.
        Repeating the call with the same token leaves the data unchanged. Returns a result message.

        Raises NodeError if the node is running or holds member data, or if the restore fails.
        """
        helper = self._pods.create(node, initial_cluster[node])
        data, part = helper.place.data_dir, helper.place.beside("etcdtui-part")
        target = self._pods.script(helper, _CHECK_TARGET, data, part, allow=(OTHER,))
        if target.code == OTHER:
            if target.out.strip() != token:
                raise NodeError(f"{node}: {data} holds the data of a member", "archive it first")
            self._client.delete_helpers(helper.pod, wait=False)
            return f"{node}: already restored"
        text = self.file_of(node)
        if text is not None:
            # List only this member, so that the node cannot start if it loses its data.
            own = initial_cluster_flag({node: initial_cluster[node]})
            changes = {"name": node, "initial-cluster": own, "initial-cluster-token": token}
            self.rewrite(node, text, {**changes, "initial-cluster-state": "existing"})
        self._upload(helper, Path(snapshot))
        tool, version = self._tool(helper)
        argv = [
            tool, "snapshot", "restore", FILE, "--data-dir", part,
            *restore_flags(node, initial_cluster, token),
        ]  # fmt: skip
        if bump and self._supports_flag(helper, tool, "--bump-revision"):
            argv += ["--bump-revision", str(bump), "--mark-compacted"]
        self._pods.run(helper, argv, etcd=True, timeout=HELPER_DATABASE_TIMEOUT)
        member = self._stored_member_id(initial_cluster[node], token)
        if self._pods.script(helper, _MOVE_RESTORED, data, part, token, member, allow=(OTHER,)).code == OTHER:
            raise NodeError(f"{node}: {data} holds the data of a member", "archive it first")
        self._client.delete_helpers(helper.pod, wait=False)
        return f"{node}: restored from {snapshot} with {version}"

    def _stored_member_id(self, peer_urls: str, token: str) -> str:
        """Return the content of `MEMBER_ID` for a restored member; empty if the image has no use for it."""
        return f"{member_id(peer_urls.split(','), token):x}" if self._client.state().etcd.joins_itself else ""

    def _upload(self, helper: Helper, path: Path, target: str = FILE) -> None:
        """Upload a file unless the pod has a copy with the same SHA-256. Raises ProviderError."""
        with os_errors(ProviderError, path):
            size, expected = path.stat().st_size, _digest_of(path)
            if self._digest(helper, target) != expected:
                self._client.events.report(
                    Severity.OK, f"{helper.node}: copying {path.name}, {si_bytes(size)}"
                )
                self._pods.put(helper, _blocks(path), size, target)
        if self._digest(helper, target) != expected:
            raise NodeError(f"{helper.node}: {path.name} was corrupted during the upload", "try again")

    def _digest(self, helper: Helper, path: str) -> str:
        """Return the SHA-256 of a file in the pod, in hex; empty if it does not exist."""
        text = '[ ! -e "$1" ] || sha256sum -- "$1"'
        return self._pods.script(helper, text, path).out.partition(" ")[0].lstrip("\\")

    def _tool(self, helper: Helper) -> tuple[str, str]:
        """Return the tool to use (``etcdutl``, else ``etcdctl``) and its version. Raises ProviderError."""
        for tool in ("etcdutl", "etcdctl"):
            try:
                output = self._pods.run(helper, [tool, "version"], etcd=True).out
            except NodeError:
                continue
            version = output.partition("\n")[0].rpartition(" ")[2]
            return tool, f"{tool} {sanitize(version, 40)}"
        image = sanitize(self._client.state().etcd.image, 120)
        raise NodeError(f"{helper.node}: neither etcdutl nor etcdctl in {image}")

    def _supports_flag(self, helper: Helper, tool: str, flag: str) -> bool:
        result = self._pods.run(
            helper, [tool, "snapshot", "restore", "--help"], etcd=True, timeout=HELPER_COMMAND_TIMEOUT
        )
        return flag in result.out + result.err

    # -- data of a stopped node ---------------------------------------------------------

    def inspect_data(self, node: str) -> StoredData:
        """Inspect the data on a pod's volume, through a helper pod unless it runs; see `DataInspectable`."""
        place = self._pods.place(node)
        pvcs = self._client.state().etcd.pvc_names(node)
        if not set(pvcs) <= self._client.pvc_uids().keys():
            return StoredData(place.data_dir)
        if not self._pods.has_shell():
            raise self._pods.no_shell_error()
        state = self._client.refresh()
        # The scripts of such a pod can delete its data, so it must be known before the pod restarts.
        if state.etcd.joins_itself and node in state.etcd.wanted and node in state.pods:
            return self._inspect_in_use(node, state)
        return self._inspect(self._pods.create(node))

    def _inspect_in_use(self, node: str, state: StatefulSetState) -> StoredData:
        pod, container = state.pods[node], state.etcd.container
        status, run = pod_state(pod, container), run_of(pod, container)
        if status.run_state is RunState.RUNNING:
            return self._inspect(Helper(node, node, self._pods.place(node), container))
        if status.run_state is not RunState.FAILED or status.waiting_reason in IMAGE_PULL_ERRORS:
            raise NodeError(f"{node}: its data cannot be read before its pod has started")
        if run not in self._crashed:
            helper = self._pods.create_reader(node, status.machine)
            try:
                self._crashed[run] = self._inspect(helper)
            finally:
                self._client.delete_helpers(helper.pod, wait=False)
        return self._crashed[run]

    def data_files(self, node: str) -> ShellFiles:
        """Return the database and WAL files on a stopped pod's volume; see `ManagesNodes`."""
        return self._files(self._pods.create(node))

    def write_data_file(self, node: str, name: str, content: bytes) -> None:
        helper, upload = self._pods.create(node), f"{SCRATCH}/upload"
        self._pods.put(helper, [content], len(content), upload)
        self._pods.script(helper, _REPLACE, upload, f"{helper.place.data_dir}/member/{name}")
        self._client.delete_helpers(helper.pod, wait=False)

    def scratch_etcd(self, node: str) -> ScratchEtcd:
        helper = self._pods.create(node)
        run = partial(self._run_scratch, helper)
        return ScratchEtcd(self._pods.etcd_version(helper), run, Place(APPLIED, *PRIVATE_URLS))

    def _run_scratch(self, helper: Helper, directory: Path, flags: Sequence[str]) -> str:
        self._pods.script(helper, 'rm -rf -- "$1"; mkdir -p -- "$1/member/snap" "$1/member/wal"', APPLIED)
        for path in directory.glob("member/*/*"):
            self._upload(helper, path, f"{APPLIED}/{path.relative_to(directory)}")
        # The two containers can have different users. Only this pod sees the directory.
        self._pods.script(helper, 'chmod -R a+rwX -- "$1"', APPLIED)
        argv = ["etcd", *flags]
        result = self._pods.run(helper, argv, etcd=True, timeout=HELPER_DATABASE_TIMEOUT, allow=range(256))
        download(self._files(helper, APPLIED), directory / "member", "snap/*")
        self._pods.script(helper, 'rm -rf -- "$1"', APPLIED)
        return result.err

    def _files(self, helper: Helper, data_dir: str = "") -> ShellFiles:
        return ShellFiles(
            data_dir or helper.place.data_dir, lambda argv: b"".join(self._pods.stream(helper, argv))
        )

    def _inspect(self, helper: Helper) -> StoredData:
        return inspect(helper.node, self._files(helper))

    def describe_read_database(self, node: str) -> str:
        data = self._pods.place(node).data_dir
        return f"in {self._pods.describe(node)}: replay the WAL in a copy of {data}; cat member/snap/db"

    def read_database(self, node: str) -> tuple[int, Iterator[bytes]]:
        helper = self._pods.create(node)
        path = f"{helper.place.data_dir}/member/snap/db"
        if (data := self._inspect(helper)).replayed:
            # After a SIGKILL, the WAL can contain acknowledged writes that are not in the database yet.
            self._pods.script(helper, _COPY, helper.place.data_dir, APPLIED)
            self._pods.script(helper, COMMIT, APPLIED, *commit_arguments(data.commit))
            self._pods.apply_log(helper, APPLIED)
            path = f"{APPLIED}/member/snap/db"
        size = self._pods.script(helper, '[ ! -e "$1" ] || wc -c <"$1"', path).out.strip()
        if not size.isdecimal():
            raise NodeError(f"{node}: no database at {path}", "name another node")
        return int(size), self._read(helper, path, int(size))

    def _read(self, helper: Helper, path: str, size: int) -> Iterator[bytes]:
        digest, received = hashlib.sha256(), 0
        for piece in self._pods.stream(helper, ["cat", path]):
            digest.update(piece)
            received += len(piece)
            yield piece
        if received != size or digest.hexdigest() != self._digest(helper, path):
            raise NodeError(
                f"{helper.node}: {path} was corrupted in transfer ({si_bytes(received)} received)",
                "try again",
            )


def _blocks(path: Path) -> Iterator[bytes]:
    with path.open("rb") as stream:
        while block := stream.read(_BLOCK_SIZE):
            yield block


def _digest_of(path: Path) -> str:
    with path.open("rb") as stream:
        return hashlib.file_digest(stream, "sha256").hexdigest()

"""Archives, restores and reads the data directories of stopped pods."""

import contextlib
import hashlib
import shlex
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import replace
from functools import cached_property, partial
from pathlib import Path
from typing import Any

from etcdtui.errors import NodeError, NotOffered, NotReadable, OutcomeUnknown, ProviderError
from etcdtui.etcd.salvage.scratch import ScratchEtcd
from etcdtui.model.cluster import RunState
from etcdtui.model.findings.environment import restorable
from etcdtui.model.findings.pod_reasons import IMAGE_PULL_ERRORS
from etcdtui.model.health import Finding
from etcdtui.model.kubernetes.statefulset import PodState
from etcdtui.model.notes import StepResult, task
from etcdtui.model.releases.versions import parse_version
from etcdtui.model.settings.temporary import Place
from etcdtui.model.state.membership import member_id
from etcdtui.model.state.unfinished import OperationRecord
from etcdtui.model.text import name_list, sanitize, si_bytes
from etcdtui.model.unknown import Presence, Unknown
from etcdtui.providers.kube.connection.api import ApiError
from etcdtui.providers.kube.connection.websocket import execute
from etcdtui.providers.kube.siblings import concat_unique, on_all_sets
from etcdtui.providers.kube.statefulset.bitnami.scripts import MEMBER_ID, REMOVAL_LOG
from etcdtui.providers.kube.statefulset.data import archive_marks, volume_notes
from etcdtui.providers.kube.statefulset.data.etcdutl import read_status
from etcdtui.providers.kube.statefulset.data.fence import former_pods_could_bootstrap
from etcdtui.providers.kube.statefulset.data.helper_pod import (
    FENCE_VOLUME,
    HELPER_COMMAND_TIMEOUT,
    HELPER_DATABASE_TIMEOUT,
    PRIVATE_URLS,
    SCRATCH,
    Helper,
    HelperPods,
    ReadFailed,
    name_of,
)
from etcdtui.providers.kube.statefulset.observe.spec import OPERATIONS
from etcdtui.providers.kube.statefulset.observe.state import StatefulSetState, pod_state, run_of
from etcdtui.providers.kube.statefulset.pods.lifecycle import Lifecycle
from etcdtui.providers.kube.statefulset.pods.machines import Machines
from etcdtui.providers.kube.statefulset.pods.scaling import Scaling, changed_file
from etcdtui.providers.kube.statefulset.provider_base import KubeProviderBase
from etcdtui.providers.offline.archive import (
    DATA,
    Archive,
    CommandOutput,
    NodeData,
    Restore,
    RestoreTool,
    archiving,
    moving_in,
    unarchiving,
)
from etcdtui.providers.offline.data_dir import (
    DataDamaged,
    Disk,
    ShellFiles,
    StoredData,
    download,
    inspect,
    measure,
)
from etcdtui.providers.offline.sole_member import COMMIT, commit_arguments
from etcdtui.providers.offline.wal_dir import FIND_WAL, WAL_TOOLS
from etcdtui.providers.operation import Operation, joined
from etcdtui.providers.parts.orchestration import VolumeStatus
from etcdtui.providers.preludes import SYNCED
from etcdtui.providers.script import Script, tools_of

_STATE = "initial-cluster-state"
# Bitnami's scripts keep facts about the member in these files, so the files move with its data.
_SCRIPT_FILES = f"""
move_file() {{ [ ! -f "$1/$3" ] || mv -f -- "$1/$3" "$2/$3"; }}
move_files() {{
    move_file "$1" "$2" {MEMBER_ID}; move_file "$1" "$2" new_member_envs; move_file "$3" "$4" {REMOVAL_LOG}
    synced -f -- "$other"
}}
"""
FILE = f"{SCRATCH}/snapshot.db"
APPLIED = f"{SCRATCH}/applied"
"""Scratch copy of a member's data directory, in which the WAL is replayed."""
_REPLAY_ATTEMPTS = 3
_COPY = Script(
    FIND_WAL,
    """\
set -e; rm -rf -- "$2"; mkdir -m 700 -- "$2"; cp -a -- "$1/member" "$2/member"
[ -n "$3" ] || exit 0
find_wal "$1" "$3"
rm -rf -- "${2:?}/member/wal"; mkdir -- "$2/member/wal"; cp -a -- "$wal"/*.wal "$2/member/wal/"
""",
    needs="cp mkdir rm",
)
TOKEN = "etcdtui-token"  # noqa: S105  # a file name, not a secret
"""Marker file that holds the cluster token and proves that the restore of a data directory finished."""
_MOVE_FILES_OUT = _SCRIPT_FILES + 'move_files "$data" "$other" "$data/.." "$other"'
_ARCHIVE = archiving(_MOVE_FILES_OUT)
_ARCHIVE_AND_FENCE = archiving(Script(FENCE_VOLUME, 'fence_volume "$data" "$other" "$3"', _MOVE_FILES_OUT))
_ARCHIVE_AND_UNFENCE = archiving('unfence "$data"' + _MOVE_FILES_OUT)
_UNARCHIVE = unarchiving(_SCRIPT_FILES + 'move_files "$other" "$data" "$other" "$data/.."')
_MOVE_IN = moving_in(
    Script(
        f"""\
printf %s "$3" >"$other/member/{TOKEN}"
mkdir -p -m 700 -- "$data"; chown "$(stat -c %u:%g "$other")" "$data" 2>/dev/null || :
[ -z "$4" ] || echo "$4" >"$data/{MEMBER_ID}"
synced -f -- "$other\"""",
        needs="chown stat",
    )
)
_READ_TOKEN = Script(DATA, f'cat -- "$data/member/{TOKEN}" 2>/dev/null || :', needs="cat")
_MAKE_EMPTY = Script('rm -rf -- "$1"; mkdir -p -- "${1:?}/member/snap" "$1/member/wal"', needs="mkdir rm")
_SHARE = Script('chmod -R a+rwX -- "$1"', needs="chmod")
_DELETE = Script('rm -rf -- "$1"', needs="rm")
_SIZE = Script('[ ! -e "$1" ] || stat -L -c %s -- "$1"', needs="stat")
_CHECK_COMMANDS = Script(
    'for each in "$@"; do command -v "$each" >/dev/null || { echo "there is no $each" >&2; exit 1; }; done'
)
_REPLACE = Script(
    SYNCED,
    """\
set -e; cp -p -- "$2" "$2.part"; cat -- "$1" >"$2.part"; synced -f -- "$2.part"
mv -- "$2.part" "$2"; synced -f -- "$2"
""",
    needs="cat cp mv",
)


class PodData(NodeData):
    """The data of a stopped pod, reached through its helper pod.

    The note in an archive is a copy of the pod's configuration file. It is empty if the pod has none.
    """

    note_name = "as-it-started"
    knows_tool = False
    unarchive_script = _UNARCHIVE
    move_in_script = _MOVE_IN

    def __init__(
        self, client: KubeProviderBase, pods: HelperPods, scaling: Scaling, node: str, peer_urls: str = ""
    ) -> None:
        self._client = client
        self._pods = pods
        self._scaling = scaling
        self._peer_urls = peer_urls
        self.node = self.member_name = node
        place = pods.place(node)
        self.data_dir = place.data_dir
        self.wal_dir = place.wal_dir
        self.is_mount = place.data_dir == place.mount
        self.prefix = f"in {pods.describe(node)}: "
        etcd = client.state().etcd
        # An owner's sync reverts the file that forbids a bootstrap.
        self.archive_script = _ARCHIVE if etcd.own_file and not etcd.owners else _ARCHIVE_AND_FENCE

    @cached_property
    def _helper(self) -> Helper:
        """The helper pod. It can only be created for a stopped node."""
        return self._pods.create(self.node, self._peer_urls)

    def work_in(self, helper: Helper) -> PodData:
        """Use a helper pod beside the running pod. That is only for staging, which leaves the data alone."""
        self._helper = helper
        return self

    def call(
        self, argv: Sequence[str], timeout: float, stdin: bytes = b"", *, etcd: bool = False
    ) -> CommandOutput:
        timeout = max(timeout, HELPER_DATABASE_TIMEOUT)
        blocks = [stdin] if stdin else []
        result = self._pods.run(
            self._helper, argv, etcd=etcd, timeout=timeout, stdin=blocks, allow=range(256)
        )
        return CommandOutput(result.code, result.out, result.err)

    def call_tool(self, argv: Sequence[str], timeout: float) -> CommandOutput:
        return self.call(argv, timeout, etcd=True)

    def line(self, argv: Sequence[str]) -> str:
        return f"exec in pod {name_of(self.node)}: {shlex.join(argv)}"

    @contextlib.contextmanager
    def stopped(self, what: str) -> Iterator[None]:
        del what
        helper = self._helper
        yield
        # A restore is the last use of the helper pod.
        if self._peer_urls:
            self._client.delete_helpers(helper.pod, wait=False)

    def move_out(self, archive: Archive) -> StepResult | None:
        archive_marks.mark_all(self._client)
        return super().move_out(archive)

    def find_tool(self) -> RestoreTool:
        return self._pods.find_tool(self._helper)

    def snapshot_path(self, snapshot: str) -> str:
        del snapshot
        return FILE

    @contextlib.contextmanager
    def uploaded(self, snapshot: str) -> Iterator[None]:
        """The copy is deleted with the helper pod."""
        self._pods.upload(self._helper, Path(snapshot), FILE)
        yield

    def move_in_arguments(self, restore: Restore) -> tuple[str, ...]:
        member = member_id(restore.members[self.node].split(","), restore.token)
        return restore.token, f"{member:x}" if self._client.state().etcd.joins_itself else ""

    def stored_token(self) -> str:
        return self.run(self.script(_READ_TOKEN, self.part)).out.strip()

    # -- the pod's configuration file ---------------------------------------------------

    def make_note(self) -> bytes:
        return (self._read_file() or "").encode()

    def parse_note(self, note: str, path: str) -> Mapping[str, Any]:
        del path
        return {"file": note} if note.strip() else {}

    def block_bootstrap(self) -> None:
        self._change({_STATE: "existing"})

    def revert_settings(self, settings: Mapping[str, Any], *, has_data: bool) -> None:
        if text := settings.get("file"):
            self._client.refresh_all()
            # A node that had no data to archive must still be prevented from bootstrapping a new cluster.
            self._write_file(text if has_data else changed_file(self.node, text, {_STATE: "existing"}))

    def configure_restored(self, initial_cluster: str, token: str) -> None:
        cluster = {"initial-cluster": initial_cluster, "initial-cluster-token": token, _STATE: "existing"}
        self._change({"name": self.node, **cluster})

    def _read_file(self) -> str | None:
        """Return the pod's file from the ConfigMap; None if pods have no such files. Raises ProviderError."""
        state = self._client.refresh_all()
        etcd = state.etcd
        if not etcd.own_file:
            return None
        text = state.config.get(etcd.config_file.format(pod=self.node))
        if text is None:
            raise NodeError(f"{self.node}: ConfigMap {etcd.config_map} has no file for it, or cannot be read")
        return text

    def _change(self, changes: dict[str, str]) -> None:
        if (text := self._read_file()) is not None:
            self._write_file(changed_file(self.node, text, changes))

    def _write_file(self, text: str) -> None:
        state = self._client.state()
        key = state.etcd.config_file.format(pod=self.node)
        if state.config.get(key) != text:
            self._scaling.write_file(key, text)


class DataDir:
    """Archives, restores and reads the data directories of stopped pods through a helper pod."""

    tools = None

    def __init__(self, client: KubeProviderBase, lifecycle: Lifecycle, scaling: Scaling) -> None:
        self._client = client
        self._lifecycle = lifecycle
        self._scaling = scaling
        self._pods = HelperPods(client)
        self._exited: dict[str, StoredData] = {}
        """The data of pods whose etcd has exited, by `run_of`."""
        self._staged_beside: dict[str, Restore] = {}

    def _data(self, node: str, peer_urls: str = "") -> PodData:
        return PodData(self._client, self._pods, self._scaling, node, peer_urls)

    def plan_archive(self, node: str, archive_id: str) -> Operation:
        return self._data(node).plan_archive(archive_id)

    def plan_unarchive(self, node: str, archive_id: str) -> Operation:
        return self._data(node).plan_unarchive(archive_id)

    def plan_revert_start_settings(self, node: str, archive_id: str) -> Operation:
        del archive_id
        raise NotOffered(f"{node}: the saved settings are on its volume, which the running pod holds")

    def archive_path(self, node: str, archive_id: str) -> str:
        return self._data(node).archive_path(archive_id)

    def archive_files(self, node: str, archive_id: str) -> ShellFiles:
        return self._files(self._pods.create(node), self.archive_path(node, archive_id))

    @on_all_sets(concat_unique)
    def known_records(self) -> tuple[OperationRecord, ...]:
        return self._client.state().etcd.operations

    @on_all_sets(lambda _: None)
    def save_records(self, text: str) -> None:
        patch = {"metadata": {"annotations": {OPERATIONS: text or None}}}
        self._client.reader().api.patch(self._client.reader().set_path, patch)
        self._client.refresh_all()

    @on_all_sets(concat_unique)
    def former_nodes(self) -> tuple[str, ...]:
        state = self._client.state()
        return tuple(pod for pod in state.pods_with_pvcs() if pod not in state.node_names)

    def plan_archive_former(self, node: str, archive_id: str) -> Operation:
        """Archive the data, and leave the volume ready for a new member unless that is dangerous."""
        state = self._client.state()
        needs_fence = former_pods_could_bootstrap(state)
        data = self._data(node)
        data.archive_script = _ARCHIVE_AND_FENCE if needs_fence else _ARCHIVE_AND_UNFENCE
        archive = data.plan_archive_old_data(archive_id)

        def perform() -> StepResult:
            try:
                result = StepResult.of(archive.perform())
            finally:
                self._client.delete_helpers(name_of(node), wait=False)
            if not needs_fence:
                return result

            text = (
                f"{node} is fenced, so that empty pods cannot form a second cluster: scale up with etcdtui, "
                f"or first delete PVC {name_list(state.etcd.pvc_names(node))}"
            )
            return replace(result, notes=(*result.notes, task(text)))

        return replace(archive, perform=perform)

    def plan_stage_restore(
        self, node: str, snapshot: str, initial_cluster: Mapping[str, str], token: str, *, bump: int = 0
    ) -> Operation:
        restore = Restore(snapshot, initial_cluster, token, bump)
        staging = self._data(node, initial_cluster[node]).plan_stage_restore(restore)

        def perform() -> StepResult | str:
            if self._staged_beside.pop(node, None) != restore:
                return staging.perform()
            # If that data has been lost since, the restore stages it again.
            self._pods.create(node, initial_cluster[node])
            return f"{node}: the restored data is ready"

        return replace(staging, perform=perform)

    def plan_unstage_restore(self, node: str) -> Operation:
        return self._data(node).plan_unstage_restore()

    def stage_beside(self, node: str, restore: Restore) -> str:
        try:
            helper = self._pods.create_early(node, restore.members[node])
        except ProviderError as error:
            # A quota or the machine may have no room for it before the pod is gone.
            return f"{sanitize(error.message, 200)}; its data is prepared after the stop"

        self._data(node).work_in(helper).plan_stage_restore(restore).perform()
        self._staged_beside[node] = restore
        return f"{node}: the restored data is ready"

    def unstage_beside(self, node: str) -> StepResult | str:
        self._staged_beside.pop(node, None)
        if node not in self._client.refresh().etcd.wanted:
            helper = self._pods.create(node)
        elif self._pods.can_share(node):
            helper = self._pods.create_early(node, "")
        else:
            return f"{node}: nothing was prepared beside it"

        try:
            return self._data(node).work_in(helper).plan_unstage_restore().perform()
        finally:
            self._client.delete_helpers(helper.pod)

    def plan_restore(
        self, node: str, snapshot: str, initial_cluster: Mapping[str, str], token: str, *, bump: int = 0,
        staged: bool = False,
    ) -> Operation:  # fmt: skip
        restore = Restore(snapshot, initial_cluster, token, bump)
        return self._data(node, initial_cluster[node]).plan_restore(restore, staged=staged)

    # -- dry run ------------------------------------------------------------------------

    def _require_restorable(self) -> None:
        """Raise ProviderError if a restore is known to be impossible."""
        etcd = self._client.state().etcd
        if etcd.scripted and etcd.initial_size is None:
            raise NotOffered(
                f"{etcd.name}: cannot determine how the pod scripts handle existing data",
                "restore manually, following the image's documentation",
            )
        self._scaling.require_changeable()
        self._lifecycle.plan_stop_all().check()
        self._pods.place(etcd.pod(etcd.start))
        self._pods.require_shell()

    def restore_findings(self) -> tuple[Finding, ...]:
        """Return a finding on whether snapshots can be restored. Does not start a helper pod."""
        try:
            self._require_restorable()
        except ProviderError as error:
            return (restorable(str(error)),)
        return (restorable(),)

    @on_all_sets(joined)
    def plan_dry_run(self) -> Operation:
        """Start a helper pod without a PVC, check that it has the required commands, and delete it."""

        def perform() -> str:
            helper = self._pods.create_trial()
            tools = tools_of(__name__, HelperPods.__module__)
            if helper.place.wal_dir:
                tools.update(WAL_TOOLS)
            try:
                self._pods.script(helper, _CHECK_COMMANDS, *sorted(tools))
                tool = self._pods.find_tool(helper)
            finally:
                self._client.delete_helpers(helper.pod, wait=False)
            return f"a helper pod starts, with {tool.label}"

        summary = (
            f"start a helper pod without volumes ({self._pods.images()}), look for its tools, and delete it"
        )
        return Operation(summary, perform, check=self._require_restorable)

    def can_bump(self, node: str) -> bool:
        """Judge by the image's version, because asking the tool would need a helper pod."""
        version = parse_version(self._lifecycle.node_release(node))
        # A late 3.4 may have a backport.
        if version is None or (3, 4, 23) < version < (3, 5, 0):
            raise NotOffered(f"{node}: its image tag does not tell")
        return version >= (3, 5, 10)

    def restore_disks(self, node: str) -> tuple[Disk, ...]:
        """Return the free space on a running pod's volume; see `Data`.

        Queries the kubelet first, then a shell in the pod. Returns no disks if neither is available.
        """
        data = self._pods.place(node).data_dir
        pod = self._client.state().pods.get(node)
        if pod is None or self._client.node_problem(node):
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
        reader = self._client.reader()
        pvcs = self._client.state().etcd.pvc_names(node)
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

    # -- data of a stopped node ---------------------------------------------------------

    def inspect_data(self, node: str, *, may_create_pod: bool = True) -> StoredData:
        """Inspect the data on a pod's volume, through a helper pod unless it runs; see `Inspector`."""
        state = self._client.refresh()
        place = self._pods.place(node)
        pvcs = set(state.etcd.pvc_names(node))
        # The state notices a deleted PVC at once, but a new one may take some seconds.
        are_listed = not isinstance(state.pvcs, Unknown) and pvcs <= state.pvcs.keys()
        if not (are_listed or pvcs <= self._client.pvc_uids().keys()):
            return StoredData(place.data_dir)
        self._pods.require_shell()
        if problem := self._client.node_problem(node):
            raise NodeError(f"{node}: {problem}")
        # The scripts of such a pod can delete its data, so it must be known before the pod restarts.
        is_in_use = state.etcd.joins_itself and node in state.etcd.wanted and node in state.pods
        container = state.etcd.container
        if is_in_use and pod_state(state.pods[node], container).run_state is RunState.RUNNING:
            return inspect(node, self._files(Helper(node, node, place, container)))
        if not may_create_pod:
            raise NotOffered(f"{node}: reading its data needs a helper pod")
        if node in state.pods and pod_state(state.pods[node], container).run_state is RunState.STOPPED:
            return self._inspect_stopped_in_place(node, state)
        if node not in state.pods and (obstacle := Machines(self._client).obstacle(node, responds=False)):
            raise NodeError(obstacle.problem)
        return self._inspect_crashed(node, state) if is_in_use else self.data_files(node).describe(node)

    def _inspect_stopped_in_place(self, node: str, state: StatefulSetState) -> StoredData:
        try:
            return self._inspect_beside(node, state)
        except DataDamaged, ReadFailed:
            raise
        except ProviderError as error:
            # The stop needed no helper pod, so its start must not depend on one.
            raise NotOffered(error.message) from None

    def _inspect_crashed(self, node: str, state: StatefulSetState) -> StoredData:
        status = pod_state(state.pods[node], state.etcd.container)
        if status.run_state is not RunState.FAILED or status.waiting_reason in IMAGE_PULL_ERRORS:
            raise NodeError(f"{node}: its data cannot be read before its pod has started")
        return self._inspect_beside(node, state)

    def _inspect_beside(self, node: str, state: StatefulSetState) -> StoredData:
        pod = state.pods[node]
        run = run_of(pod, state.etcd.container)
        if run not in self._exited:
            with self._pods.beside(node, pod_state(pod, state.etcd.container).machine) as helper:
                self._exited[run] = self._files(helper).describe(node)
        return self._exited[run]

    def data_files(self, node: str) -> ShellFiles:
        return self._files(self._pods.create(node))

    @on_all_sets(all)
    def are_readable_in_place(self) -> bool:
        self._pods.require_shell()
        nodes = self._client.state().nodes(tls=False)
        all_run = all(node.run_state is RunState.RUNNING for node in nodes)
        return all_run and not self._client.profile.helper_image

    @contextlib.contextmanager
    def open_files(self, node: str, archive_id: str = "") -> Iterator[ShellFiles | None]:
        """See `Volumes`. Raises ProviderError."""
        state = self._client.refresh_all()
        claims = [state.known_pvcs().get(name) for name in state.etcd.pvc_names(node)]
        if not all(claim and (claim.get("spec") or {}).get("volumeName") for claim in claims):
            yield None
            return

        path = self.archive_path(node, archive_id) if archive_id else ""
        status = pod_state(state.pods[node], state.etcd.container) if node in state.pods else None
        with contextlib.ExitStack() as stack:
            helper = stack.enter_context(self._reader(node, state, status))

            def run(argv: Sequence[str]) -> bytes:
                nonlocal helper
                try:
                    return self._output(helper, argv)
                except ProviderError, OutcomeUnknown:
                    if helper.pod != node or status is None or status.ready:
                        raise
                # In a crash loop, the container can exit during any read, while its status says Running.
                helper = stack.enter_context(self._pods.beside(node, status.machine))
                return self._output(helper, argv)

            yield ShellFiles(path or helper.place.data_dir, run, "" if path else helper.place.wal_dir)

    def ask_etcdutl(self, node: str) -> VolumeStatus:
        state = self._client.refresh_all()
        status = pod_state(state.pods[node], state.etcd.container) if node in state.pods else None
        if status is not None and status.run_state.has_process:
            raise NotReadable(f"{node}: its etcd may hold the lock on its database")
        obstacle = Machines(self._client).obstacle(node, responds=False)
        if obstacle is not None and not obstacle.is_latent:
            raise NotReadable(obstacle.problem)

        try:
            with self._pods.beside(node, status.machine if status else "", needs_shell=False) as helper:
                return read_status(self._pods, helper)
        except NodeError as error:
            raise NotReadable(error.message, error.hint) from None

    def archive_mark(self, node: str) -> Presence:
        return archive_marks.read_mark(self._client, node)

    def read_note(self, node: str) -> str:
        return volume_notes.read_note(self._client, node)

    def save_note(self, node: str, text: str) -> None:
        volume_notes.write_note(self._client, node, text)

    def _reader(
        self, node: str, state: StatefulSetState, status: PodState | None
    ) -> contextlib.AbstractContextManager[Helper]:
        """Return a container with a shell that has a node's volume."""
        self._pods.require_shell()
        is_running = status is not None and status.run_state is RunState.RUNNING
        obstacle = Machines(self._client).obstacle(node, responds=is_running)
        if obstacle is not None and not obstacle.is_latent:
            raise NodeError(obstacle.problem)

        if node in state.node_names and node not in state.etcd.wanted:
            # The steps that move the data use the same pod.
            return contextlib.nullcontext(self._pods.create(node))
        if is_running and not self._client.profile.helper_image:
            return contextlib.nullcontext(Helper(node, node, self._pods.place(node), state.etcd.container))
        if status is not None and status.waiting_reason in IMAGE_PULL_ERRORS:
            raise NodeError(f"{node}: its image cannot be pulled")
        return self._pods.beside(node, status.machine if status else "")

    def write_data_file(self, node: str, name: str, content: bytes) -> None:
        helper = self._pods.create(node)
        upload = f"{SCRATCH}/upload"
        self._pods.put(helper, [content], len(content), upload)
        self._pods.script(helper, _REPLACE, upload, f"{helper.place.data_dir}/member/{name}")
        self._client.delete_helpers(helper.pod, wait=False)

    def scratch_etcd(self, node: str) -> ScratchEtcd:
        helper = self._pods.create(node)
        run = partial(self._run_scratch, helper)
        return ScratchEtcd(self._pods.etcd_version(helper), run, Place(APPLIED, *PRIVATE_URLS))

    def _run_scratch(self, helper: Helper, directory: Path, flags: Sequence[str]) -> str:
        self._pods.script(helper, _MAKE_EMPTY, APPLIED)
        for path in directory.glob("member/*/*"):
            self._pods.upload(helper, path, f"{APPLIED}/{path.relative_to(directory)}")
        # The two containers can have different users. Only this pod sees the directory.
        self._pods.script(helper, _SHARE, APPLIED)
        argv = ["etcd", *flags]
        result = self._pods.run(helper, argv, etcd=True, timeout=HELPER_DATABASE_TIMEOUT, allow=range(256))
        download(self._files(helper, APPLIED), directory / "member", "snap/*")
        self._pods.script(helper, _DELETE, APPLIED)
        return result.err

    def _files(self, helper: Helper, data_dir: str = "") -> ShellFiles:
        """Return the files of the pod's data, or of a directory with etcd's default layout."""
        wal_dir = "" if data_dir else helper.place.wal_dir
        return ShellFiles(data_dir or helper.place.data_dir, partial(self._output, helper), wal_dir)

    def _output(self, helper: Helper, argv: Sequence[str]) -> bytes:
        return b"".join(self._pods.stream(helper, argv))

    def plan_read_database(
        self, node: str, save: Callable[[int, Iterator[bytes]], StepResult | str]
    ) -> Operation:
        """Pass the size and the contents of a stopped node's database to `save`."""
        data = self._pods.place(node).data_dir
        summary = (
            f"in {self._pods.describe(node)}: replay the WAL in a copy of {data}, and download the database"
        )
        return Operation(summary, lambda: save(*self._read_database(node)))

    def _read_database(self, node: str) -> tuple[int, Iterator[bytes]]:
        helper = self._pods.create(node)
        path = f"{helper.place.data_dir}/member/snap/db"
        if (data := inspect(node, self._files(helper))).replayed:
            # After a SIGKILL, the WAL can contain acknowledged writes that are not in the database yet.
            self._replay(helper, data)
            path = f"{APPLIED}/member/snap/db"
        size = self._pods.script(helper, _SIZE, path).out.strip()
        if not size.isdecimal():
            raise NodeError(f"{node}: no database at {path}", "name another node")
        return int(size), self._read(helper, path, int(size))

    def _replay(self, helper: Helper, data: StoredData) -> None:
        """Apply the WAL in a copy of the data. Without a shell, etcd cannot ignore an early signal."""
        for _ in range(_REPLAY_ATTEMPTS):
            self._pods.script(helper, _COPY, helper.place.data_dir, APPLIED, helper.place.wal_dir)
            self._pods.script(helper, COMMIT, APPLIED, *commit_arguments(data.commit))
            if self._pods.apply_log(helper, APPLIED):
                return
        raise NodeError(f"{helper.node}: etcd exited before it had flushed its database", "try again")

    def _read(self, helper: Helper, path: str, size: int) -> Iterator[bytes]:
        digest = hashlib.sha256()
        received = 0
        for piece in self._pods.stream(helper, ["cat", path]):
            digest.update(piece)
            received += len(piece)
            yield piece
        if received != size or digest.hexdigest() != self._pods.digest(helper, path):
            raise NodeError(
                f"{helper.node}: {path} was corrupted in transfer ({si_bytes(received)} received)",
                "try again",
            )

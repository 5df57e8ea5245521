"""Archives, unarchives and restores the data of a node, for all providers.

Only ``member`` is moved. The data directory and its owner stay, because it may be a mount point or a symlink
to another disk. Every operation can be interrupted and repeated, and none overwrites a member's data.
A WAL in a directory of its own moves with ``member``; see `wal_dir`. The scripts run in any POSIX shell.
"""

import posixpath
import shlex
from abc import ABC, abstractmethod
from collections.abc import Callable, Mapping, Sequence
from contextlib import AbstractContextManager, nullcontext
from dataclasses import dataclass, replace
from datetime import UTC, datetime
from typing import Any, NamedTuple

from etcdtui.errors import NodeError
from etcdtui.etcd.storage.database import BLOCK, DAMAGED, File, Parts, read_database
from etcdtui.etcd.storage.revision_bump import bump_writes
from etcdtui.model.leftovers import NOTE_FILE
from etcdtui.model.notes import StepResult, warning
from etcdtui.model.state.membership import initial_cluster_flag, restore_flags
from etcdtui.model.text import sanitize
from etcdtui.providers.offline.data_dir import restore_timeout
from etcdtui.providers.offline.fence import UNFENCE, operator
from etcdtui.providers.offline.wal_dir import SET_LATCH, WAL_TIMEOUT, Direction, with_wal
from etcdtui.providers.operation import Operation
from etcdtui.providers.preludes import EXISTS, IN_USE, LIKE, SYNCED
from etcdtui.providers.script import Script, script, script_file

UNDOABLE_ARCHIVE, FORMER_MEMBER_ARCHIVE = "shelf", "aside"
"""The kinds of archives: one that its plan can move back, and one for the data of a former member."""
PART = "etcdtui-part"
"""The name of the directory that a snapshot is restored to, and the prefix of other work directories."""
OCCUPIED, NOTHING, USED = 21, 22, 23
"""Exit codes of the scripts: the target already holds other data; there is no data; it is in use."""
COMMAND_TIMEOUT = 60.0
_MAX_SUMMARY = 2000

# The target of `mv` is the parent, so that it fails instead of moving the data into a `member` that has
# appeared since the check.
# An etcd that starts on an emptied node, as after a reboot, creates only `member/snap/db` before it exits.
MOVE = Script(
    EXISTS,
    SYNCED,
    SET_LATCH,
    UNFENCE,
    f"occupied={OCCUPIED}",
    script_file(__name__, "archive_move.sh"),
    needs="mkdir mv rm rmdir",
)
"""Shell functions. ``move FROM TO`` moves ``member`` between two directories, durably."""
DATA = Script(
    """\
set -e; data=$1 other=$2
case $data:$other in /?*:/?*) ;; *) echo "not an absolute path: $data, $other" >&2; exit 1;; esac""",
    MOVE,
)
"""The start of every script for `NodeData.script`."""
_SAVE_NOTE = Script(
    DATA,
    """\
! holds "$other" || require_empty "$data"
! exists "$3" || exit 0
mkdir -p -m 700 -- "${3%/*}"; head -c "$4" >"$3.part"
[ "$(wc -c <"$3.part")" -eq "$4" ] || { rm -f -- "$3.part"; echo "only a part of $3 arrived" >&2; exit 1; }
synced -- "$3.part"; mv -- "$3.part" "$3"; synced -- "${3%/*}"
""",
    needs="head wc",
)
_READ_NOTE = Script(DATA, f'exists "$3" || exit {NOTHING}; cat -- "$3"', needs="cat")
_DELETE_NOTE = Script(
    DATA,
    f"""\
rm -f -- "$other/{NOTE_FILE}" "$other/{NOTE_FILE}.{PART}" "$3"
rmdir -- "$other" "${{3%/*}}" 2>/dev/null || :
""",
)
_REQUIRE_EMPTY = Script(DATA, 'require_empty "$data"')
_DELETE = f'case $other in *{PART}) rm -rf -- "$other";; *) exit 1;; esac'
_DELETE_PART = Script(
    DATA,
    IN_USE,
    f"part={PART} in_use={USED}",
    script_file(__name__, "delete_part.sh"),
    needs="readlink sleep",
)
# A file that is named after the token marks a complete restore. It contains the name of the tool.
_MARK = Script(DATA, 'synced -f -- "$other"; echo "$4" >"$other/$3"')
_SIZE = Script('stat -c %s -- "$1"', needs="stat")
_READ_AS_HEX = Script(
    f'dd if="$1" bs={BLOCK} skip="$2" count="$3" 2>/dev/null | od -An -v -tx1', needs="dd", optional="od"
)
WRITE_PAGES = Script(
    """
# shellcheck disable=SC2086
head -c "$4" | ${as:-} dd of="$1" bs="$2" seek="$3" conv=notrunc""",
    needs="dd head",
)
"""Writes its input into a file. Arguments: the file, the page size, the first page, the input's length."""


def archiving(after: str = "") -> Script:
    """Return the script that moves ``$data/member`` to the archive ``$other``, and then runs `after`.

    ``$3`` names the operator, for a fence.
    """
    move = '! holds "$other" || require_empty "$data"\n! holds "$data" || move "$data" "$other"\n'
    return Script(DATA, move, after, f'\nholds "$other" || exit {NOTHING}\n')


def unarchiving(after: str = "") -> Script:
    """Return the script that moves the archive ``$other`` back, and then runs `after`."""
    move = """\
if holds "$other"; then
    if [ ! -d "$data" ]; then
        mkdir -p -m 700 -- "$data"; label_like "$other/member" "$data"
        own_like "$other/member" "$data" 2>/dev/null || :
    fi
    move "$other" "$data"
fi
"""
    return Script(DATA, LIKE, move, after, f'\nholds "$data" || exit {NOTHING}\n')


def moving_in(before: str = "") -> Script:
    """Return the script that runs `before`, and then moves the restored data in ``$other`` into place."""
    check = f"""\
[ -s "$other/$3" ] && [ -d "$other/member" ] && [ ! -L "$other" ] || exit {NOTHING}
require_empty "$data"
"""
    return Script(
        DATA, check, before, f'\nmove "$other" "$data"; cat -- "$other/$3"; {_DELETE}\n', needs="cat"
    )


class CommandOutput(NamedTuple):
    """The result of a command at a node. Its texts are untrusted."""

    code: int
    out: str
    err: str


class Archive(NamedTuple):
    path: str
    """The directory that the operator is shown. It contains the note with the node's start settings."""
    data: str
    """The directory that contains ``member``."""


class RestoreTool(NamedTuple):
    path: str
    label: str
    """Its name in results."""


@dataclass(frozen=True, slots=True)
class Restore:
    """The arguments of one node's restore; see `Data`."""

    snapshot: str
    members: Mapping[str, str]
    """Comma-separated peer URLs by member name."""
    token: str
    bump: int = 0


class _Staging(NamedTuple):
    """The parts of `NodeData.plan_stage_restore`."""

    summary: str
    perform: Callable[[], str]
    commands: tuple[list[str], ...]


def beside(data_dir: str, name: str, *, is_mount: bool) -> str:
    """Return a path on the disk of a data directory: next to it, or inside it if it is a mount point."""
    return f"{data_dir}/{name}" if is_mount else f"{data_dir}.{name}"


class NodeData(ABC):
    """The data directory of one node, for one operation. A provider implements the abstract methods.

    The operations raise NodeError if etcd is running, or if they would overwrite data.
    """

    node: str
    member_name: str
    data_dir: str
    """The absolute path, without symlinks."""
    is_mount: bool
    wal_dir = ""
    """Likewise for the WAL; empty if it is in ``member/wal``."""
    note_name = "node.json"
    stamp_format = "%Y%m%dT%H%M%SZ"
    prefix = ""
    """Says at the start of a summary where the commands run."""
    knows_tool = True
    """Whether `find_tool` works while etcd is running, and so for a review."""
    archive_script = archiving()
    unarchive_script = unarchiving()
    move_in_script = moving_in()

    # -- commands ----------------------------------------------------------------------------------

    @abstractmethod
    def call(self, argv: Sequence[str], timeout: float, stdin: bytes = b"") -> CommandOutput:
        """Run a command at the node. Raises ProviderError if it has no exit code."""

    def line(self, argv: Sequence[str]) -> str:
        """Format a command for a review."""
        return shlex.join(argv)

    @abstractmethod
    def stopped(self, what: str) -> AbstractContextManager[None]:
        """Return the context for a change. Raises NodeError if etcd is running, so it cannot be `what`."""

    @abstractmethod
    def find_tool(self) -> RestoreTool:
        """Return the binary that restores snapshots. Raises ProviderError if there is none."""

    def tool_command(self, tool: str, *args: str) -> list[str]:
        return [tool, "snapshot", "restore", *args]

    def call_tool(self, argv: Sequence[str], timeout: float) -> CommandOutput:
        """Like `call`, for a `tool_command`."""
        return self.call(argv, timeout)

    # -- start settings, inside `stopped` ------------------------------------------------------------

    @abstractmethod
    def make_note(self) -> bytes:
        """Return the start settings, to be stored in an archive."""

    @abstractmethod
    def parse_note(self, note: str, path: str) -> Mapping[str, Any]:
        """Return the settings in a note. Raises ProviderError if it is damaged or too new."""

    @abstractmethod
    def block_bootstrap(self) -> None:
        """Change the settings so that the node cannot bootstrap a cluster once it is empty."""

    @abstractmethod
    def revert_settings(self, settings: Mapping[str, Any], *, has_data: bool) -> None:
        """Apply the result of `parse_note`."""

    @abstractmethod
    def configure_restored(self, initial_cluster: str, token: str) -> None:
        """Set ``--initial-cluster`` and its token, with the state ``existing``."""

    @abstractmethod
    def stored_token(self) -> str:
        """Return the ``--initial-cluster-token`` that belongs to the node's data."""

    def bootstraps_alone(self) -> bool:
        """Return whether a reboot would make the emptied node serve as a new cluster of one member."""
        return False

    # -- optional parts of a restore -----------------------------------------------------------------

    def snapshot_path(self, snapshot: str) -> str:
        """Return the path at which the node reads a local snapshot."""
        return snapshot

    def uploaded(self, snapshot: str) -> AbstractContextManager[None]:
        """Keep a local snapshot at its `snapshot_path` within the block."""
        del snapshot
        return nullcontext()

    def run_staging(self, snapshot: str, restore: Callable[[], None]) -> None:
        """Prepare the node, and call `restore`, which fills `part`."""
        del snapshot
        restore()

    def named_dirs(self) -> list[str]:
        """Return the directories besides `data_dir` that etcd uses now, or at its next start."""
        return []

    def check_archive(self) -> None:
        """Raise ProviderError if the data could not be archived. Only for planning."""
        return

    def is_restored(self, restore: Restore) -> bool:
        """Return whether the node's data is the result of this restore."""
        return self.stored_token() == restore.token

    def move_in_arguments(self, restore: Restore) -> tuple[str, ...]:
        """Return the arguments of `move_in_script`. The first one, ``$3``, is the token."""
        return (restore.token,)

    # -- archives ------------------------------------------------------------------------------------

    def archive_of(self, kind: str, archive_id: str) -> Archive:
        path = beside(self.data_dir, f"{kind}-{archive_id}", is_mount=self.is_mount)
        return Archive(path, path)

    def archive_path(self, archive_id: str) -> str:
        return self.archive_of(UNDOABLE_ARCHIVE, archive_id).data

    def plan_archive(self, archive_id: str) -> Operation:
        """Move the data to an archive, together with the node's start settings."""
        archive = self.archive_of(UNDOABLE_ARCHIVE, archive_id)
        conflict = f"{archive.data} holds data already, and {self.data_dir} holds other data"

        def perform() -> StepResult:
            with self.stopped("archived"):
                note = self.make_note()
                save = self.script(_SAVE_NOTE, archive.data, self.note_of(archive), str(len(note)))
                if self.run(self.with_wal(save), OCCUPIED, stdin=note).code:
                    raise self._error(conflict)

                self.block_bootstrap()
                if (result := self.move_out(archive)) is None:
                    raise self._error(conflict)
            return result

        summary = f"move {self.contents} to {archive.data}/, and keep the node from bootstrapping"
        return self._archiving(summary, perform, self.move_out_command(archive))

    def plan_archive_old_data(self, stamp: str = "") -> Operation:
        """Move the data to an archive that is named after a time stamp; by default the time of the move."""

        def perform() -> StepResult:
            with self.stopped("archived"):
                if self.bootstraps_alone():
                    self.block_bootstrap()
                return self.move_to_archive(stamp)

        if not stamp:
            return self._archiving(f"move {self.contents} to an archive named after the time", perform)

        archive = self.archive_of(FORMER_MEMBER_ARCHIVE, stamp)
        summary = f"move {self.contents} to {archive.data}/"
        return self._archiving(summary, perform, self.move_out_command(archive))

    def _archiving(self, summary: str, perform: Callable[[], StepResult], *argvs: list[str]) -> Operation:
        return replace(self.operation(summary, perform, *argvs), check=self.check_archive)

    def move_to_archive(self, stamp: str = "") -> StepResult:
        """Archive the data of a stopped node. If that archive holds other data, the name gets a number."""
        stamp = stamp or self.now()
        number = 1
        while True:
            name = stamp if number == 1 else f"{stamp}-{number}"
            if result := self.move_out(self.archive_of(FORMER_MEMBER_ARCHIVE, name)):
                return result
            number += 1

    def now(self) -> str:
        return datetime.now(UTC).strftime(self.stamp_format)

    def move_out_command(self, archive: Archive) -> list[str]:
        return self.with_wal(self.script(self.archive_script, archive.data, operator()), Direction.OUT)

    def move_out(self, archive: Archive) -> StepResult | None:
        """Move the data, if there is any. Returns None if the archive holds other data."""
        output = self.call(self.move_out_command(archive), self.timeout)
        if output.code == OCCUPIED:
            return None
        if output.code == NOTHING:
            return StepResult(f"{self.node} had no data to archive")
        if output.code:
            raise self._error(f"{self.data_dir} cannot be moved to {archive.data}: {_reason(output)}")
        return StepResult(f"{self.node}: its data is in {archive.path}", archive=archive.path)

    def plan_unarchive(self, archive_id: str) -> Operation:
        """Move archived data back, and revert the node's start settings. Does nothing without an archive."""
        archive = self.archive_of(UNDOABLE_ARCHIVE, archive_id)
        move = self.with_wal(self.script(self.unarchive_script, archive.data))
        delete = self.script(_DELETE_NOTE, archive.data, self.note_of(archive))

        def perform() -> str:
            if (settings := self.archived_settings(archive)) is None:
                return f"{self.node}: no archived data in {archive.path}"

            with self.stopped("unarchived"):
                code = self.run(move, OCCUPIED, NOTHING).code
                if code == OCCUPIED:
                    raise self._occupied_error()
                has_data = code == 0
                self.revert_settings(settings, has_data=has_data)
                # The note goes last, because a repeated call does nothing without it.
                self.run(delete)

            if has_data:
                return f"{self.node}: its data is back in {self.data_dir}"
            return f"{self.node}: held no data"

        summary = f"move {archive.data}/member back to {self.destination}, and revert the start settings"
        return self.operation(summary, perform, move, delete)

    def note_of(self, archive: Archive) -> str:
        return f"{archive.path}/{self.note_name}"

    def archived_settings(self, archive: Archive) -> Mapping[str, Any] | None:
        """Return the start settings in an archive; None if there is no such archive."""
        note = self.run(self.script(_READ_NOTE, archive.data, self.note_of(archive)), NOTHING)
        return None if note.code else self.parse_note(note.out, self.note_of(archive))

    # -- restores ------------------------------------------------------------------------------------

    @property
    def part(self) -> str:
        return beside(self.data_dir, PART, is_mount=self.is_mount)

    def delete_part_command(self, path: str) -> list[str]:
        return self.script(_DELETE_PART, path, *self.named_dirs())

    def delete_part(self, path: str) -> str:
        """Delete a work directory. If it is in use, it stays, and the result says why."""
        output = self.run(self.delete_part_command(path), USED)
        return f"{path} is kept: {sanitize(output.out.strip(), 200)}" if output.code else ""

    def bump_flags(self, tool: str, bump: int) -> list[str]:
        """Return the flags that skip `bump` revisions; empty if the tool is too old for that."""
        if not bump or "--bump-revision" not in self.usage_of(tool):  # text of etcdutl
            return []
        return ["--bump-revision", str(bump), "--mark-compacted"]

    def bump_database(self, directory: str, bump: int, write: Script = WRITE_PAGES) -> None:
        """Do the work of `bump_flags` for an older tool, in the data that it has restored to `directory`."""
        path = f"{directory}/member/snap/db"

        def read(parts: Parts) -> list[bytes]:
            commands = (script(_READ_AS_HEX, path, str(first), str(count)) for first, count in parts)
            return [bytes.fromhex(self.run(command).out) for command in commands]

        def database() -> File:
            return File(read, path, int(self.run(script(_SIZE, path)).out))

        try:
            for page, page_size, content in bump_writes(database(), bump):
                self.run(script(write, path, str(page_size), str(page), str(len(content))), stdin=content)
            if read_database(database()).compacted < bump:
                raise ValueError("the change was not written")
        except DAMAGED as error:
            raise self._error(f"the revision of {path} cannot be raised: {error}") from None

    def usage_of(self, tool: str) -> str:
        usage = self.call_tool(self.tool_command(tool, "--help"), COMMAND_TIMEOUT)
        return usage.out + usage.err

    def can_bump(self) -> bool:
        """Return whether the restore tool has ``--bump-revision``. Raises ProviderError."""
        return bool(self.bump_flags(self.find_tool().path, 1))

    def plan_stage_restore(self, restore: Restore) -> Operation:
        """Restore a snapshot into a temporary directory, which is the slow part. etcd may be running."""
        if not self.knows_tool:
            return self.operation(self._describe_staging(restore), lambda: self._staging(restore).perform())

        staging = self._staging(restore)
        return self.operation(staging.summary, staging.perform, *staging.commands)

    def _describe_staging(self, restore: Restore) -> str:
        """Return the summary of `plan_stage_restore` if the tool is not known yet."""
        bump = f", and raise the revision by {restore.bump}" if restore.bump else ""
        return f"restore {restore.snapshot} into {self.part} with etcdutl or etcdctl{bump}"

    def _staging(self, restore: Restore) -> _Staging:
        tool = self.find_tool()
        bump = self.bump_flags(tool.path, restore.bump)
        flags = [*restore_flags(self.member_name, restore.members, restore.token), *bump]
        argv = self.tool_command(
            tool.path, self.snapshot_path(restore.snapshot), "--data-dir", self.part, *flags
        )
        delete = self.delete_part_command(self.part)
        mark = self.script(_MARK, self.part, restore.token, tool.label)

        def run_tool() -> None:
            timeout = restore_timeout(restore.snapshot)
            with self.uploaded(restore.snapshot):
                # An interrupted restore may have left files, and its tool may have run during the upload.
                if kept := self.delete_part(self.part):
                    raise self._error(kept, "stop using it, or move it elsewhere")
                output = self.call_tool(argv, timeout)

            if output.code:
                self.delete_part(self.part)
                raise self._error(f"{posixpath.basename(tool.path)}: {_reason(output)}")

            if restore.bump and not bump:
                self.bump_database(self.part, restore.bump)

            # This flushes the whole file system, so the upload is deleted first.
            self.run(mark, timeout=timeout)

        def perform() -> str:
            self.run_staging(restore.snapshot, run_tool)
            return f"{self.node}: the restored data is ready"

        summary = f"restore {restore.snapshot} into {self.part} with {' '.join((tool.path, *bump))}"
        if restore.bump and not bump:
            summary += f", and raise the revision in its database by {restore.bump}"
        return _Staging(summary, perform, (delete, argv, mark))

    def plan_unstage_restore(self) -> Operation:
        delete = self.delete_part_command(self.part)

        def perform() -> StepResult | str:
            if kept := self.delete_part(self.part):
                return StepResult(f"{self.node}: nothing is deleted", (warning(f"{self.node}: {kept}"),))
            return f"{self.node}: the temporary directory is deleted"

        return self.operation(f"delete {self.part}", perform, delete)

    def plan_restore(self, restore: Restore, *, staged: bool = False) -> Operation:
        """Restore a snapshot into the empty data directory. Data that has the same token is kept.

        Args:
            staged: whether `plan_stage_restore` has run. If its result is gone, it is repeated.
        """
        move = self.with_wal(self.script(self.move_in_script, self.part, *self.move_in_arguments(restore)))
        staging = self._staging(restore) if self.knows_tool and not staged else None

        def perform() -> str:
            with self.stopped("restored"):
                if self.holds_member():
                    if not self.is_restored(restore):
                        raise self._occupied_error()
                    return f"{self.node}: was already restored"

                # List only this member, so that it cannot start without its data. Set the token before the
                # move: data together with this token then proves that the restore has completed.
                initial_cluster = initial_cluster_flag({self.member_name: restore.members[self.member_name]})
                self.configure_restored(initial_cluster, restore.token)

                moved = self.run(move, OCCUPIED, NOTHING)
                if moved.code == NOTHING:
                    stage = staging or self._staging(restore)
                    stage.perform()
                    moved = self.run(move, OCCUPIED, NOTHING)

            if moved.code == OCCUPIED:
                raise self._occupied_error()
            if moved.code:
                raise self._error("the restored data is missing, or belongs to another account")
            return f"{self.node}: restored from {restore.snapshot} with {sanitize(moved.out.strip(), 200)}"

        summary = (
            f"set the cluster token to {restore.token}, and move {self.part}/member to {self.destination}"
        )
        if staging is not None:
            return self.operation(f"{staging.summary}; {summary}", perform, *staging.commands, move)
        if not staged:
            summary = f"{self._describe_staging(restore)}; {summary}"
        return self.operation(summary, perform, move)

    # -- helpers -------------------------------------------------------------------------------------

    def holds_member(self) -> bool:
        """Return whether a stopped node has data. Clears away a ``member`` that a failed start left."""
        return bool(self.run(self.with_wal(self.script(_REQUIRE_EMPTY, self.part)), OCCUPIED).code)

    @property
    def contents(self) -> str:
        """Names the data in a summary."""
        member = f"{self.data_dir}/member"
        return f"{member} and the WAL in {self.wal_dir}" if self.wal_dir else member

    @property
    def destination(self) -> str:
        """Names the place to which ``member`` moves in a summary."""
        return f"{self.data_dir}/, its WAL to {self.wal_dir}/" if self.wal_dir else f"{self.data_dir}/"

    @property
    def timeout(self) -> float:
        return WAL_TIMEOUT if self.wal_dir else COMMAND_TIMEOUT

    def with_wal(self, argv: list[str], direction: Direction = Direction.IN) -> list[str]:
        """Return a command that moves ``member``, or requires an empty node, extended to a separate WAL."""
        return with_wal(argv, self.data_dir, self.wal_dir, direction) if self.wal_dir else argv

    def script(self, text: Script, other: str, *args: str) -> list[str]:
        """Return the command for a script that starts with `DATA`. It gets `args` from ``$3``."""
        return script(text, self.data_dir, other, *args)

    def run(
        self, argv: Sequence[str], *allow: int, stdin: bytes = b"", timeout: float | None = None
    ) -> CommandOutput:
        """Run a command. Raises NodeError unless its exit code is 0 or in `allow`."""
        output = self.call(argv, timeout or self.timeout, stdin)
        if output.code not in (0, *allow):
            raise self._error(_reason(output))
        return output

    def operation(
        self, summary: str, perform: Callable[[], StepResult | str], *argvs: list[str]
    ) -> Operation:
        return Operation(sanitize(self.prefix + summary, _MAX_SUMMARY), perform, tuple(map(self.line, argvs)))

    def _occupied_error(self) -> NodeError:
        place = f"{self.data_dir} or {self.wal_dir}" if self.wal_dir else self.data_dir
        return self._error(f"{place} holds the data of a member", "move it elsewhere first")

    def _error(self, text: str, hint: str = "") -> NodeError:
        return NodeError(f"{self.node}: {sanitize(text, _MAX_SUMMARY)}", hint)


def _reason(output: CommandOutput) -> str:
    """Return the last line of a failed command. Tools print their log before the error."""
    lines = (output.err.strip() or output.out.strip()).splitlines()
    return sanitize(lines[-1], 240) if lines else f"exit code {output.code}"

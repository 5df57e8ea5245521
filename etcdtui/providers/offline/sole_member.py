"""Turns one member's data into a single-member cluster without losing any of its writes.

``--force-new-cluster`` on the data alone is not enough; see `force_new_cluster_is_safe`. So etcd first
applies the remaining WAL entries to the database, unreachable for clients. The database is then restored like
a snapshot.
"""

import shlex
from abc import abstractmethod
from dataclasses import dataclass, replace

from etcdtui.errors import NodeError
from etcdtui.etcd.exit_reason import exit_reason
from etcdtui.etcd.salvage.scratch import absent_url, adopting_wal
from etcdtui.etcd.storage.wal import CommitRecord
from etcdtui.model.cluster import Member
from etcdtui.model.releases.versions import force_new_cluster_is_safe, parse_version
from etcdtui.model.settings.member import MemberSettings
from etcdtui.model.settings.temporary import Place, temporary_flags
from etcdtui.model.state.membership import cluster_id, member_id, restore_flags
from etcdtui.model.state.space import time_for
from etcdtui.model.text import sanitize
from etcdtui.providers.offline.archive import (
    DATA,
    MOVE,
    PART,
    UNDOABLE_ARCHIVE,
    WRITE_PAGES,
    Archive,
    NodeData,
)
from etcdtui.providers.offline.data_dir import DataFiles, StoredData, inspect_survivor
from etcdtui.providers.operation import Operation
from etcdtui.providers.preludes import BECOME, IN_USE, LIKE
from etcdtui.providers.script import NAMED_INPUTS, Script, named, script, script_file

READY = "ready to serve client requests"
"""The message that etcd logs once it has applied its own first entry, and so all earlier entries."""
SHUTTING_DOWN = "shutting down"
"""The message of etcd's signal handler, which flushes the database. It is installed only after `READY`."""


@dataclass(frozen=True, slots=True)
class RecoveryTools:
    """The binaries and disk space that a node has for the recovery."""

    etcd: str
    version: str
    tool: str = ""
    """The binary that restores snapshots; empty if there is none."""
    copies: int = 0
    """The number of copies of the data that fit on the disk."""
    why: str = ""
    """The reason an existing tool cannot be used; empty if none was found."""


@dataclass(frozen=True, slots=True)
class SoleMember:
    """The method for turning a member's data into a single-member cluster."""

    tool: str = ""
    """The binary that restores the database; empty if the WAL is kept, which rules out a revision bump."""
    flags: tuple[str, ...] = ()
    """The flags for ``snapshot restore``."""
    token: str = ""
    """The ``--initial-cluster-token`` to use from then on."""
    new_cluster_id: int | None = None
    """The new cluster ID; None if the ID is kept, in which case returning members are rejected as removed."""
    undoable: bool = True
    """Whether there is space to work on a copy."""
    applies: bool = True
    """Whether the WAL has entries that the database has not applied."""
    commit: CommitRecord | None = None
    """The record to append to the WAL, so that etcd also applies the entries after its commit index."""
    size: int = 0
    """The size of the database in bytes."""
    log: bytes = b""
    """A WAL that replaces the one from `tool`, so that the IDs are kept; see `adopting_wal`."""

    @property
    def timeout(self) -> float:
        """The timeout in seconds for `SCRIPT`, which reads or writes the database up to seven times."""
        return TIMEOUT + time_for(7 * self.size)


def choose(
    node: str, name: str, held: StoredData, token: str, new_token: str, means: RecoveryTools
) -> SoleMember:
    """Choose the method for turning a node's data into a single-member cluster.

    Args:
        name: the member's name.
        token: the token that the cluster was bootstrapped with, according to the node's settings.
        new_token: the token to use if the cluster needs a new ID.

    Raises NodeError if this etcd version would lose writes and there is no tool or space to avoid that.
    """
    release = parse_version(means.version)
    is_safe = release is not None and force_new_cluster_is_safe(release)

    # Only a restore can raise the revision: members that join would replay a kept WAL to other revisions.
    if means.tool and means.copies:
        peer_urls = dict(held.peers).get(held.member_id)
        if not peer_urls:
            raise NodeError(f"{node}: its peer URLs were not found in its data", "restore a snapshot instead")

        restored = SoleMember(
            tool=means.tool,
            token=token,
            undoable=means.copies > 1,
            applies=held.replayed > 0,
            commit=held.commit,
            size=held.size,
        )
        if founders := _original_members(name, held, token):
            return replace(restored, flags=tuple(restore_flags(name, founders, token)))

        if is_safe and _knows_all_members(held):
            url = absent_url("founder")
            others = sorted({*dict(held.peers), *held.removed} - {held.member_id})
            own = Member(held.member_id, name, peer_urls)
            log = adopting_wal(member_id([url], new_token), held.cluster_id, own, others)
            return replace(restored, flags=tuple(restore_flags(name, {name: url}, new_token)), log=log)

        flags = tuple(restore_flags(name, {name: ",".join(peer_urls)}, new_token))
        new_cluster_id = cluster_id([member_id(peer_urls, new_token)])
        return replace(restored, flags=flags, token=new_token, new_cluster_id=new_cluster_id)

    # Never keep a WAL that is behind the database: before 3.5.36, 3.6.17 and 3.7.4, the member would never
    # start again.
    if is_safe and not held.ahead:
        return SoleMember(token=token, undoable=means.copies > 0, commit=held.commit, size=held.size)

    if means.tool:
        lacks = "there is no space for a copy of its data"
        hint = "free space, or choose another node"
    else:
        lacks = sanitize(means.why, 200) or "there is no etcdutl or etcdctl that restores data"
        hint = "install etcdutl of the same version next to the etcd binary"
    version = sanitize(means.version, 40) or "of an unknown version"
    raise NodeError(f"{node}: {lacks}, and etcd {version} can lose writes when it forces a new cluster", hint)


def _knows_all_members(held: StoredData) -> bool:
    return len(held.peers) == held.members and held.member_id not in held.removed


def _original_members(name: str, held: StoredData, token: str) -> dict[str, str]:
    """Return all members' peer URLs by name, if a restore would reproduce the cluster and member IDs.

    A member that was added or removed since the bootstrap would be unknown to such a cluster but share its
    ID, and could overwrite its data.
    """
    derived_ids = {member: member_id(urls, token) for member, urls in held.peers}
    is_complete = len(held.peers) == held.members and held.member_id in derived_ids and not held.removed
    has_same_ids = all(stored == derived for stored, derived in derived_ids.items())
    if not is_complete or not has_same_ids or cluster_id(derived_ids) != held.cluster_id:
        return {}

    founders = {}
    for member, urls in held.peers:
        member_name = name if member == held.member_id else f"{member:x}"
        founders[member_name] = ",".join(urls)
    return founders


COMMIT = Script(
    """\
# shellcheck disable=SC2059
[ -z "$2" ] || printf "$4" | dd of="$1/member/$2" bs=1 seek="$3" conv=notrunc 2>/dev/null""",
    needs="dd",
)
"""Writes a `CommitRecord`. Arguments: the data directory, then `commit_arguments`."""


def commit_arguments(commit: CommitRecord | None) -> list[str]:
    """Return the file, the offset and the bytes as octal escapes; empty strings if there is no record."""
    if commit is None:
        return ["", "", ""]
    return [commit.file, str(commit.offset), "".join(f"\\{byte:03o}" for byte in commit.frame)]


AS_OWNER = Script(
    BECOME,
    LIKE,
    """
as_owner() {
    as=''
    owner=$(stat -c %u -- "$1") && group=$(stat -c %g -- "$1") && me=$(id -u) || return 1
    [ "$me" != 0 ] || [ "$owner" = 0 ] || become "$owner" "$group"
}
""",
    needs="setpriv",
)
"""``as_owner FILE`` sets ``as`` to a command prefix that switches from root to the owner of a file."""
# etcd listens on Unix sockets, named like addresses, in a directory that only its account can access. It runs
# through a symlink with another name, so that no console mistakes it for the host's member.
SCRIPT = Script(
    MOVE,
    AS_OWNER,
    IN_USE,
    f"part={PART} ready='{READY}' commit='{COMMIT.splitlines()[-1]}'",
    NAMED_INPUTS,
    script_file(__name__, "sole_member.sh"),
    needs="cp dd env grep head ln sleep tail",
)
"""Creates the data of a single-member cluster from archived data."""
_WRITE_AS_OWNER = Script(AS_OWNER, 'as_owner "${1%/snap/db}" || exit', WRITE_PAGES)
_MOVE_IN = Script(DATA, 'synced -f -- "$other"; move "$other" "$data"; rmdir -- "$other" || :')
TIMEOUT = 3600.0
"""Generous, because etcd may have to read a large database and replay a long WAL."""
_START_TIMEOUT = 600


class RecoverableData(NodeData):
    """The data directory of a node at which etcd itself can run; see `OfflineTools`."""

    @abstractmethod
    def files_in(self, path: str) -> DataFiles:
        """Return the files of the data directory or of an archive."""

    @abstractmethod
    def recovery_tools(self, path: str) -> RecoveryTools:
        """Return the binaries that can work on the data in `path`. Raises ProviderError without etcd."""

    @abstractmethod
    def member_settings(self) -> MemberSettings:
        """Return the node's settings, whose limits also apply to the temporary etcd."""

    @abstractmethod
    def set_token(self, token: str) -> None:
        """Change only ``--initial-cluster-token``. Other settings could let the empty node bootstrap."""

    def archive_files(self, archive_id: str) -> DataFiles:
        return self.files_in(self.archive_path(archive_id))

    def choose_method(self, path: str, archive_id: str) -> tuple[SoleMember, RecoveryTools]:
        """Return how to recover from the data in `path`. Raises NodeError if that could lose writes."""
        held = inspect_survivor(self.node, self.files_in(path))
        if held.empty:
            raise NodeError(f"{self.node}: {path} holds no data", "choose another node")

        means = self.recovery_tools(path)
        new_token = f"recovered-{archive_id}"
        sole = choose(self.node, self.member_name, held, self.stored_token(), new_token, means)
        return sole, means

    def plan_copy(
        self, archive_id: str, *, keep: bool = True, bump: int = 0, sole: SoleMember | None = None
    ) -> Operation:
        """Copy archived data back as the data of a single-member cluster.

        The review has no command, because the arguments depend on the WAL at the time etcd stops.

        Args:
            sole: the expected method, for the summary.
        """
        archive = self.archive_of(UNDOABLE_ARCHIVE, archive_id)

        def perform() -> str:
            with self.stopped("copied"):
                self.copy(archive, archive_id, keep=keep, bump=bump)
            return f"{self.node}: {self.data_dir} holds its data as the only member"

        source = f"a copy of {archive.data}" if keep else archive.data
        parts = [f"commit the last WAL entries and run etcd --force-new-cluster on {source}, without clients"]
        if sole is not None and sole.tool:
            bump_flags = self.bump_flags(sole.tool, bump)
            parts.append(f"restore its database with {shlex.join((sole.tool, *sole.flags, *bump_flags))}")
            if sole.log:
                parts.append("write a WAL with the old cluster and member IDs")
            if bump and not bump_flags:
                parts.append(f"raise the revision in its database by {bump}")
        parts.append(f"move the result to {self.destination}")
        return self.operation("; ".join(parts), perform)

    def copy(self, archive: Archive, archive_id: str, *, keep: bool, bump: int) -> None:
        if self.holds_member():
            return

        sole, means = self.choose_method(archive.data, archive_id)
        if sole.token != self.stored_token():
            self.set_token(sole.token)
        bump_flags = self.bump_flags(sole.tool, bump) if sole.tool else []
        # If the tool cannot raise the revision, the result must not be in place before that is done.
        parked = f"{self.data_dir}/{PART}.parked" if sole.tool and bump and not bump_flags else ""

        flags = temporary_flags(self.member_name, Place("data"), self.member_settings(), means.version)
        wal, offset, record = commit_arguments(sole.commit)
        inputs = named(
            data=self.data_dir,
            archive=archive.data,
            copied=str(int(keep)),
            applies=str(int(sole.applies)),
            etcd=means.etcd,
            flags=shlex.join(flags),
            seconds=str(_START_TIMEOUT + time_for(sole.size)),
            tool=sole.tool,
            wal=wal,
            offset=offset,
            record=record,
            log_size=str(len(sole.log)),
            parked=parked,
        )
        command = self.with_wal(script(SCRIPT, *inputs, *sole.flags, *bump_flags))
        output = self.call(command, sole.timeout, sole.log)
        if output.code:
            lines = output.err.splitlines()
            reason = sanitize(exit_reason(lines) or (lines[-1] if lines else "no reason given"), 240)
            raise NodeError(f"{self.node}: cannot create a new cluster from its data: {reason}")

        if parked:
            self.bump_database(parked, bump, _WRITE_AS_OWNER)
            self.run(self.with_wal(self.script(_MOVE_IN, parked)))

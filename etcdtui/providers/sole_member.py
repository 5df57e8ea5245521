"""Turns one member's data into a single-member cluster without losing any of its writes.

``--force-new-cluster`` on the data alone is not enough; see `force_new_cluster_is_safe`. So etcd first
applies the remaining WAL entries to the database, unreachable for clients. The database is then restored like
a snapshot.
"""

from __future__ import annotations

import shlex
from collections.abc import Iterable
from dataclasses import dataclass

from etcdtui.errors import NodeError
from etcdtui.etcd.errors import exit_reason
from etcdtui.etcd.storage.wal import CommitRecord
from etcdtui.model.facts import MemberSettings
from etcdtui.model.membership import cluster_id, member_id, restore_flags
from etcdtui.model.settings.temporary import UNKNOWN_SETTINGS, Place, temporary_flags
from etcdtui.model.space import time_for
from etcdtui.model.text import sanitize
from etcdtui.model.versions import force_new_cluster_is_safe, parse_version
from etcdtui.providers.data_dir import StoredData

PART = "etcdtui-part"
"""The name prefix of temporary work directories inside the data directory."""
READY = "ready to serve client requests"
"""The message that etcd logs once it has applied its own first entry, and so all earlier entries."""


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
    settings: MemberSettings = UNKNOWN_SETTINGS
    """The node's settings, whose limits also apply to the temporary etcd."""


@dataclass(frozen=True, slots=True)
class SoleMember:
    """The method for turning a member's data into a single-member cluster."""

    tool: str = ""
    """The binary that restores the database; empty if the WAL is kept instead."""
    flags: tuple[str, ...] = ()
    """The flags for ``snapshot restore``."""
    token: str = ""
    """The ``--initial-cluster-token`` to use from then on."""
    founds: int | None = None
    """The new cluster ID; None if the ID is kept, in which case returning members are rejected as removed."""
    undoable: bool = True
    """Whether there is space to work on a copy."""
    applies: bool = True
    """Whether the WAL has entries that the database has not applied."""
    commit: CommitRecord | None = None
    """The record to append to the WAL, so that etcd also applies the entries after its commit index."""
    size: int = 0
    """The size of the database in bytes."""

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
    # Never keep a WAL that is behind the database: before 3.5.36, 3.6.17 and 3.7.4, the member would never
    # start again.
    sound = release is not None and force_new_cluster_is_safe(release) and not held.ahead
    founders = _original_members(name, held, token)
    if means.tool and means.copies > (1 if sound else 0) and (founders or not sound):
        own = next((",".join(urls) for member, urls in held.peers if member == held.member_id), "")
        if not own:
            raise NodeError(f"{node}: its peer URLs were not found in its data", "restore a snapshot instead")
        kept, founds = token, None
        if not founders:
            kept, founds = new_token, cluster_id([member_id(own.split(","), new_token)])
        flags = restore_flags(name, founders or {name: own}, kept)
        undoable, applies = means.copies > 1, held.replayed > 0
        return SoleMember(means.tool, tuple(flags), kept, founds, undoable, applies, held.commit, held.size)
    if sound:
        return SoleMember(token=token, undoable=means.copies > 0, commit=held.commit, size=held.size)
    lacks = "there is no space for a copy of its data"
    if not means.tool:
        lacks = sanitize(means.why, 200) or "there is no etcdutl or etcdctl that restores data"
    text = f"{node}: {lacks}, and etcd {sanitize(means.version, 40) or 'of an unknown version'}"
    raise NodeError(
        f"{text} can lose writes when it forces a new cluster",
        "free space, or choose another node"
        if means.tool
        else "install etcdutl of the same version next to the etcd binary",
    )


def _original_members(name: str, held: StoredData, token: str) -> dict[str, str]:
    """Return all members' peer URLs by name, if a restore would reproduce the cluster and member IDs.

    Otherwise the cluster ID must change. A member that was added or removed since the bootstrap would be
    unknown to the new cluster but share its ID, and could overwrite its data.
    """
    same = {member: member_id(urls, token) for member, urls in held.peers}
    complete = len(held.peers) == held.members and held.member_id in same and not held.removed
    if not complete or any(old != new for old, new in same.items()) or cluster_id(same) != held.cluster_id:
        return {}
    return {
        name if member_key == held.member_id else f"{member_key:x}": ",".join(urls)
        for member_key, urls in held.peers
    }


COMMIT = '[ -z "$2" ] || printf "$4" | dd of="$1/member/$2" bs=1 seek="$3" conv=notrunc 2>/dev/null'
"""Writes a `CommitRecord`. Arguments: the data directory, then `commit_arguments`."""


def commit_arguments(commit: CommitRecord | None) -> list[str]:
    """Return the file, the offset and the bytes as octal escapes; empty strings if there is no record."""
    if commit is None:
        return ["", "", ""]
    return [commit.file, str(commit.offset), "".join(f"\\{byte:03o}" for byte in commit.frame)]


AS_OWNER = """
as='' owner=$(stat -c %u -- "$like")
if [ "$(id -u)" = 0 ] && [ "$owner" != 0 ]; then
    as="setpriv --reuid=$owner --regid=$(stat -c %g -- "$like") --clear-groups --"
fi
"""
"""Sets ``as`` to a command prefix that switches from root to the owner of the file ``$like``."""
# etcd listens on Unix sockets, named like addresses, in a directory that only its account can access. It runs
# through a symlink with another name, so that no console mistakes it for the host's member.
SCRIPT = (
    r"""
set -e
data=$1 archive=$2 copied=$3 applies=$4 etcd=$5 tool=$6 bump=$7 flags=$8; shift 8
seconds=$1 wal=$2 offset=$3 record=$4; shift 4
[ ! -e "$data/member" ] || exit 0
like=$archive/member # the account that etcd runs as
if [ ! -d "$data" ]; then mkdir -m 700 -- "$data"; chown --reference="$like" -- "$data"; fi
for left in "$data"/PART.*; do
    kill -0 "${left##*.}" 2>/dev/null || rm -rf -- "$left"
done
work=$data/PART.$$ pid=''
end() {
    [ -n "$pid" ] || return 0
    kill "$pid" 2>/dev/null || :
    wait "$pid" 2>/dev/null || :
    pid=''
}
trap 'end; rm -rf -- "$work"' EXIT
trap 'exit 1' HUP INT TERM
mkdir -m 700 -- "$work"
chown --reference="$like" -- "$work"
AS_OWNER
failed() { tail -n 40 -- "$work/log" >&2; exit 1; }
alone() {
    ln -sf -- "$etcd" "$work/alone"
    ln -sfn -- "$1" "$work/data"
    eval "set -- $flags"
    (cd -- "$work" && exec $as env -i "PATH=$PATH" ./alone "$@" --force-new-cluster) >"$work/log" 2>&1 &
    pid=$! n=0
    until grep -q 'READY' "$work/log"; do
        n=$((n + 1))
        kill -0 "$pid" 2>/dev/null && [ $n -lt $((seconds * 10)) ] || failed
        sleep 0.1
    done
    end
}
from=$archive
chown --reference="$like" -- "$archive"
if [ "$applies" = 1 ]; then
    if [ "$copied" = 1 ]; then
        from=$work/copy
        mkdir -m 700 -- "$from"
        cp -a --reflink=auto -- "$archive/member" "$from/member"
        chown --reference="$like" -- "$from"
    fi
    $as sh -c 'COMMIT' sh "$from" "$wal" "$offset" "$record"
    alone "$from"
fi
if [ -n "$tool" ]; then
    if [ "$bump" != 0 ] && "$tool" snapshot restore --help 2>&1 | grep -q -e --bump-revision; then
        set -- "$@" --bump-revision "$bump" --mark-compacted
    fi
    $as env -i "PATH=$PATH" ETCDCTL_API=3 "$tool" snapshot restore "$from/member/snap/db" \
        --skip-hash-check --data-dir "$work/new" "$@" >"$work/log" 2>&1 || failed
    from=$work/new
    alone "$from"
fi
sync
mv -nT -- "$from/member" "$data/member"
""".replace("PART", PART)
    .replace("AS_OWNER", AS_OWNER)
    .replace("READY", READY)
    .replace("COMMIT", COMMIT)
)
"""Creates the data of a single-member cluster from archived data.

Arguments: the empty data directory; the archive directory; 1 to leave the archive unchanged; 1 to apply the
WAL; the etcd binary; the restore tool, or an empty string to keep the WAL; the revision bump; etcd's
flags, quoted for the shell; the timeout in seconds for each start of etcd; `commit_arguments`; the restore
flags.
"""
TIMEOUT = 3600.0
"""Generous, because etcd may have to read a large database and replay a long WAL."""
_START_TIMEOUT = 600


def arguments(
    data_dir: str, archive: str, sole: SoleMember, means: RecoveryTools, name: str, bump: int
) -> list[str]:
    """Return the arguments of `SCRIPT`."""
    switches = str(int(sole.undoable)), str(int(sole.applies))
    commit = commit_arguments(sole.commit)
    flags = shlex.join(temporary_flags(name, Place("data"), means.settings, means.version))
    start = flags, str(_START_TIMEOUT + time_for(sole.size))
    return [data_dir, archive, *switches, means.etcd, sole.tool, str(bump), *start, *commit, *sole.flags]


def describe(data_dir: str, archive: str, sole: SoleMember) -> str:
    """Describe the actions of `SCRIPT` in one line."""
    source = f"a copy of {archive}" if sole.undoable else archive
    alone = f"commit the last WAL entries and run etcd --force-new-cluster on {source}, without clients"
    if not sole.tool:
        return f"{alone}; mv member {data_dir}/"
    restore = [sole.tool, "snapshot", "restore", "member/snap/db", "--skip-hash-check", *sole.flags]
    return f"{alone}; {shlex.join([*restore, '--data-dir', data_dir])}"


def failure(node: str, lines: Iterable[str]) -> NodeError:
    """Return the error for the output of a failed `SCRIPT`."""
    output = list(lines)
    reason = exit_reason(output) or (output[-1] if output else "no reason given")
    return NodeError(f"{node}: cannot create a new cluster from its data: {sanitize(reason, 240)}")

"""A WAL that etcd keeps outside of ``member``, with ``--wal-dir``. It moves together with ``member``.

Archives and restored data always have etcd's default layout. So the WAL is gathered into ``member/wal``
before ``member`` moves out, and is spread to its directory after ``member`` has moved in. Only its files
move: the directory may be a mount point. Nothing is archived in it, because etcd deletes all of it when it
creates a WAL.

etcd would start with either half of the data. So a latch keeps it from starting while the files move: the
directory ``.touch``, at the place of the file with which etcd tests that it can write to its data directory.
The fence cannot do that, because it cannot exist together with ``member``. Under the latch, ``member/wal``
is the whole WAL if it exists, and the WAL directory has only copies.
"""

import posixpath
from collections.abc import Sequence
from enum import StrEnum

from etcdtui.model.leftovers import LATCH_NAME
from etcdtui.providers.preludes import LIKE, LISTABLE, SYNCED
from etcdtui.providers.script import Script, script, script_file

WAL_TIMEOUT = 3600.0
"""Seconds for a command that may copy a WAL to another disk."""
WAL_TOOLS = ("cmp", "cp", "flock", "ln")
"""The commands that only a node with a separate WAL needs."""

FIND_WAL = Script(
    f"""
latch={LATCH_NAME}
find_wal() {{ if [ -d "$1/$latch" ] && [ -d "$1/member/wal" ]; then wal=$1/member/wal; else wal=$2; fi; }}
"""
)
"""``find_wal DATA_DIR WAL_DIR`` sets ``wal`` to the directory that has the whole WAL now."""
HAS_WAL = Script(LISTABLE, 'has_wal() { listable "$1"; set -- "$1"/*.wal; exists "$1"; }\n')
"""``has_wal DIRECTORY``."""
SET_LATCH = Script(
    SYNCED, f"\nlatch={LATCH_NAME}", script_file(__name__, "wal_dir_latch.sh"), needs="mkdir rm"
)
"""``set_latch DATA_DIR WAL_DIR``."""
_WITH_WAL = Script(
    HAS_WAL,
    LIKE,
    SYNCED,
    SET_LATCH,
    script_file(__name__, "wal_dir.sh"),
    needs="id mv rmdir",
    optional=" ".join(WAL_TOOLS),
)


class Direction(StrEnum):
    """The way in which a command may move ``member``, as seen from the data directory."""

    IN = "in"
    OUT = "out"


def with_wal(argv: Sequence[str], data_dir: str, wal_dir: str, direction: Direction) -> list[str]:
    """Return a command that runs `argv`, and moves the WAL with ``member``. It has the same exit code.

    It also completes a move that was interrupted.
    """
    return script(_WITH_WAL, data_dir, wal_dir, direction.value, *argv)


def is_separate(data_dir: str, wal_dir: str) -> bool:
    """Return whether a ``--wal-dir`` is set, and differs from etcd's default."""
    return bool(wal_dir) and posixpath.normpath(wal_dir) != posixpath.normpath(f"{data_dir}/member/wal")


def layout_problem(data_dir: str, wal_dir: str) -> str:
    """Return the obstacle to moving the WAL with the data, or an empty string. Both paths are real ones."""
    if posixpath.commonpath((data_dir, wal_dir)) == wal_dir:
        return f"its wal-dir {wal_dir} contains its data, and etcd deletes all of it when it creates a WAL"
    member = f"{data_dir}/member"
    if posixpath.commonpath((member, wal_dir)) == member:
        return f"its wal-dir {wal_dir} is inside {member}, but is not etcd's default"
    return ""

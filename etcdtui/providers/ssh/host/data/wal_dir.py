"""Checks a separate WAL directory on a host, before a start of etcd and for a new member."""

import posixpath
from collections.abc import Iterator

from etcdtui.debug_log import suppress
from etcdtui.errors import NodeError, ProviderError
from etcdtui.model.leftovers import LATCH_NAME
from etcdtui.model.text import sanitize, si_bytes
from etcdtui.providers.offline.wal_dir import WAL_TIMEOUT, WAL_TOOLS, Direction, is_separate, with_wal
from etcdtui.providers.preludes import BECOME, EXISTS, LISTABLE
from etcdtui.providers.script import Script, script, script_file
from etcdtui.providers.ssh.host.detect.detection import DetectedService
from etcdtui.providers.ssh.host.detect.mounts import require_mounted
from etcdtui.providers.ssh.host.files import Files

_IS_LATCHED = Script(f'[ -d "$1/{LATCH_NAME}" ]')
_OBSTACLES = Script(
    LISTABLE, BECOME, script_file(__name__, "wal_dir_obstacles.sh"), needs="cut dirname grep readlink sed"
)
# Prints the bytes that a copy of the WAL needs, and the bytes that are free for it. A link needs none.
_SPACE = Script(
    EXISTS,
    """
set -e; data=$1 wal=$2 size=0; shift 2
for tool; do command -v "$tool" >/dev/null || { echo "moving its WAL needs $tool" >&2; exit 1; }; done
exists "$data" && exists "$wal" || exit 0
[ "$(stat -L -c %d -- "$data")" != "$(stat -L -c %d -- "$wal")" ] || exit 0
for file in "$wal"/*.wal; do size=$((size + $(stat -c %s -- "$file" 2>/dev/null || echo 0))); done
echo "$size" $(($(stat -f -c '%a * %S' -- "$data")))
""",
)


def complete_move(files: Files) -> None:
    """Put the WAL into its directory, if an interrupted move keeps etcd from starting."""
    detected = files.host.etcd
    if not is_separate(detected.data_dir, detected.wal_dir):
        return

    is_latched = False
    # An account that may only start the service cannot look. etcd then reports the latch itself.
    with suppress(ProviderError):
        is_latched = files.call(script(_IS_LATCHED, detected.data_dir)).code == 0
    if is_latched:
        require_mounted(files.host, detected.data_dir, detected.wal_dir)
        files.run(with_wal(["true"], detected.data_dir, detected.wal_dir, Direction.IN), timeout=WAL_TIMEOUT)


def require_movable(files: Files, data_dir: str, wal_dir: str) -> None:
    """Raise NodeError if a tool is missing, or the disk of the data directory cannot take the WAL."""
    numbers = files.run(script(_SPACE, data_dir, wal_dir, *WAL_TOOLS)).text.split()
    if len(numbers) != 2 or not all(number.isdecimal() for number in numbers):
        return

    size, free = map(int, numbers)
    if size > free:
        need = f"the archive needs {si_bytes(size)} for the WAL in {sanitize(wal_dir)}"
        problem = f"{files.host.name}: {need}, but {sanitize(data_dir)} has {si_bytes(free)} free"
        raise NodeError(problem, "free some space there")


def join_obstacles(files: Files, wal_dir: str, account: str, model: DetectedService) -> Iterator[str]:
    """Yield the reasons why a new member could not create its WAL, or would delete other files.

    etcd writes a new WAL to ``WAL_DIR.tmp``, deletes ``WAL_DIR`` with all its content, and renames.

    Args:
        account: the account of etcd, as an argument of chown; empty for the account that runs the command.
        model: the etcd whose volumes the new member has.
    """
    wal_dir = posixpath.normpath(wal_dir)
    shown = sanitize(wal_dir)
    output = files.run(script(_OBSTACLES, wal_dir, account.partition(":")[0])).text
    facts = {word: rest for word, _, rest in (line.partition(" ") for line in output.splitlines())}
    volumes = model.container.mounts if model.container else model.mounts

    if "mount" in facts or "link" in facts or wal_dir in volumes.values():
        kind = "a symlink" if "link" in facts else "a mount point"
        yield (
            f"its wal-dir {shown} is {kind}, and etcd creates a WAL by replacing that directory: "
            f"stop etcd, move the WAL files into {shown}/wal, and set wal-dir to that"
        )
        return

    if "closed" in facts:
        parent = sanitize(facts["closed"])
        yield f"etcd creates a WAL as {shown}.tmp, but {sanitize(account) or 'it'} cannot write to {parent}"
    if "other" in facts:
        yield f"etcd would delete {sanitize(facts['other'], 200)} when it creates a WAL: move it elsewhere"
    if "wal" in facts and files.host.available:
        yield f"{shown} holds the WAL of another member: move it elsewhere"

"""Restores a snapshot into a temporary etcd, and reads its keys; see ``boot.sh``.

That etcd is the only member of a new cluster. It listens only on Unix sockets in a private directory. Its
client presents a throwaway certificate for the user root, so a snapshot with authentication needs no
password. The reads name the snapshot's revision, so leases that expire after the start change nothing.
"""

import os
import secrets
import shlex
import shutil
import subprocess
import time
from collections.abc import Callable, Iterable, Sequence
from functools import partial
from itertools import chain
from pathlib import Path
from typing import IO, NamedTuple, cast

from etcdtui import paths
from etcdtui.debug_log import suppress
from etcdtui.errors import NodeError, os_errors
from etcdtui.etcd.exit_reason import exit_reason
from etcdtui.etcd.salvage.scratch import absent_url
from etcdtui.model.leftovers import BACKUP_PERIOD
from etcdtui.model.releases.versions import minor_version
from etcdtui.model.settings.temporary import Place, temporary_flags
from etcdtui.model.state.membership import restore_flags
from etcdtui.model.state.space import WAL_SEGMENT_BYTES, time_for
from etcdtui.model.text import sanitize
from etcdtui.model.untrusted import read_json
from etcdtui.providers.certs.issue import YEAR, Names, issue, make_ca, utc_now
from etcdtui.providers.offline.sole_member import READY
from etcdtui.providers.script import NAMED_INPUTS, Script, named, script, script_file

SCRIPT = Script(
    f"ready='{READY}'",
    NAMED_INPUTS,
    script_file(__name__, "boot.sh"),
    needs="awk cat cut df grep head ln mkdir rm sed sleep tail wc",
    optional="ionice renice",
)
_NAME = "scratch"
_PREFIX = "etcdtui-replay-"
"""`cleanup` knows this name on a host."""
_TIMEOUT = 600
_COPIES = 3
"""The snapshot, the restored database, and room for a member on the same disk to defragment."""
_STAGES = {"restore": "its restore failed", "etcd": "etcd exits on it", "read": "etcd cannot read it"}


class BootSite(NamedTuple):
    """A machine with the binaries of one etcd version."""

    name: str
    version: str
    etcd: str
    tool: str
    """The binary that restores snapshots. etcdctl is next to it."""
    directory: str
    """The parent of the temporary directory."""
    run: Callable[[Sequence[str], Iterable[bytes], float], list[str]]
    """Runs a command with an empty environment, and returns its lines. It gets these bytes on stdin, which
    stays open until it exits. The last argument is a timeout. Raises ProviderError."""

    @property
    def etcdctl(self) -> str:
        return f"{self.tool.rpartition('/')[0]}/etcdctl"


class Booted(NamedTuple):
    """The answers of the restored etcd at the snapshot's revision."""

    keys: int
    hash: int | None
    """The result of HashKV; None if this etcd does not hash that revision."""
    compacted: int


class BootFailed(NodeError):
    """etcd or its restore tool has rejected the snapshot. Other errors say nothing about the snapshot."""


def boot(site: BootSite, snapshot: Iterable[bytes], size: int, revision: int) -> Booted:
    """Raises BootFailed, or another ProviderError."""
    flags = temporary_flags(_NAME, Place("data", "unixs://client:1"), version=site.version)
    flags += ("--cert-file=root.pem", "--key-file=root.pem", "--trusted-ca-file=ca.pem", "--client-cert-auth")
    if minor_version(site.version) >= (3, 4):
        flags.append("--enable-grpc-gateway=false")
    seconds = _TIMEOUT + time_for(5 * size)
    inputs = named(
        work=f"{site.directory}/{_PREFIX}{secrets.token_hex(8)}",
        needed=str((_COPIES * size + 4 * WAL_SEGMENT_BYTES) // 1024),
        etcd=site.etcd,
        tool=site.tool,
        ctl=site.etcdctl,
        flags=shlex.join(flags),
        restore=shlex.join(restore_flags(_NAME, {_NAME: absent_url(_NAME)}, secrets.token_hex(8))),
        size=str(size),
        revision=str(revision),
        seconds=str(seconds),
    )
    return _result(site, site.run(script(SCRIPT, *inputs), chain([_certificates()], snapshot), 2 * seconds))


def _certificates() -> bytes:
    # A node's clock may be behind.
    since = utc_now() - YEAR
    ca = make_ca(_NAME, since)
    root = issue(ca, Names("root", server=True), since)
    return b"".join(pem.replace(b"\n", b"\\n") + b"\n" for pem in (ca.cert, root.cert + root.key))


def _result(site: BootSite, lines: Sequence[str]) -> Booted:
    pairs = [line.partition(" ")[::2] for line in lines]
    words = dict(pairs)
    if stage := _STAGES.get(words.get("failed", "")):
        log = [text for word, text in pairs if word == "log"]
        reason = exit_reason(log, fatal_only=True) or "".join(log[-1:]) or "no reason given"
        raise BootFailed(f"{stage}: {sanitize(reason, 300)}")

    with suppress(ValueError, KeyError, TypeError, IndexError, AttributeError):
        keys = int(read_json(words["keys"]).get("count", 0))
        hashed = read_json(words.get("hash") or words["other-hash"])[0]["HashKV"]
        compacted = max(0, int(hashed.get("compact_revision", 0)))
        return Booted(keys, int(hashed.get("hash", 0)) if "hash" in words else None, compacted)
    raise NodeError(
        f"{site.name}: {sanitize(words.get('unable') or 'the temporary etcd was interrupted', 200)}"
    )


def on_this_machine(etcd: Path, version: str) -> BootSite | None:
    """Return None unless the tools of the same release are next to this etcd."""
    folder = etcd.resolve().parent
    tool = folder / ("etcdutl" if (folder / "etcdutl").exists() else "etcdctl")
    can_restore = tool.name == "etcdutl" or minor_version(version) < (3, 6)
    if not (can_restore and (folder / "etcdctl").exists()):
        return None
    # /tmp is often small and in memory.
    directory = paths.cache_dir()
    return BootSite("this machine", version, str(etcd), str(tool), str(directory), partial(_run, directory))


def _run(directory: Path, argv: Sequence[str], stdin: Iterable[bytes], _timeout: float) -> list[str]:
    """In a session of its own, the script outlives a kill of etcdtui, and cleans up."""
    output = b""
    with os_errors(NodeError, directory), suppress(BrokenPipeError):
        directory.mkdir(parents=True, exist_ok=True, mode=0o700)
        _remove_abandoned(directory)
        with subprocess.Popen(
            argv, stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL,
            env={"PATH": os.environ.get("PATH", os.defpath)}, start_new_session=True,
        ) as child:  # fmt: skip
            pipe, answers = cast("tuple[IO[bytes], IO[bytes]]", (child.stdin, child.stdout))
            # If the script refuses, it reads nothing.
            with suppress(BrokenPipeError):
                pipe.writelines(stdin)
                pipe.flush()
            output = answers.read()
    return output.decode(errors="replace").splitlines()


def _remove_abandoned(directory: Path) -> None:
    """A power failure leaves a temporary directory."""
    for work in directory.glob(f"{_PREFIX}*"):
        with suppress(OSError):
            if time.time() - work.stat().st_mtime > BACKUP_PERIOD:
                shutil.rmtree(work)

"""Keeps test processes apart, within one run and between runs: each has its own ports and processes."""

import contextlib
import functools
import os
import shlex
import shutil
import socket
import subprocess
from pathlib import Path

# Both are below the ephemeral range, where an outgoing connection could take a port before etcd binds it.
SERVER_PORTS = range(10000, 20000)
DEMO_PORTS = range(20000, 32000)
_BLOCK = 100
_STAT = """#!/bin/sh
PATH=DIRECTORY
[ "$2" = '%u %g %f' ] || exec stat "$@"
mode=$(stat "$@") || exit
case $mode in "65534 65534 "*) mode="0 0 ${mode##* }" ;; esac
echo "$mode"
"""
"""Takes every unknown owner for root, so only a run as root proves that a third account's binary is refused.

In a user namespace, root's directories belong to 65534, and etcdtui would trust no binary below them.
"""
_reservations = contextlib.ExitStack()


@functools.cache
def reserve(ports: range) -> range:
    """Return a part of the ports that no other test process uses until this one exits.

    The port of a killed member looks free, so the first port of each block stays bound.
    """
    workers = max(8, int(os.environ.get("PYTEST_XDIST_WORKER_COUNT", "1")))
    # Leave as much again for a second run.
    for blocks in range(max(1, len(ports) // _BLOCK // (2 * workers)), 0, -1):
        size = blocks * _BLOCK
        for first in range(ports.start, ports.stop - size + 1, size):
            with contextlib.suppress(OSError), contextlib.ExitStack() as stack:
                for port in range(first, first + size, _BLOCK):
                    stack.enter_context(socket.socket()).bind(("127.0.0.1", port))
                _reservations.push(stack.pop_all())
                return range(first, first + size)
    raise RuntimeError(f"other test runs have reserved all ports from {ports.start} to {ports.stop - 1}")


def _as_ordinary_user(directory: Path) -> list[str]:
    """Return the arguments of unshare that replace stat in a user namespace, and drop its capabilities."""
    shutil.copy("/usr/bin/stat", directory)
    wrapper = directory / "wrapper"
    wrapper.write_text(_STAT.replace("DIRECTORY", shlex.quote(str(directory))))
    wrapper.chmod(0o700)
    script = 'mount --bind "$0" /usr/bin/stat && stat / >/dev/null && exec setpriv --inh-caps=-all "$@"'
    return ["--map-current-user", "--keep-caps", "sh", "-c", script, str(wrapper)]


def pid_namespace(directory: Path) -> list[str]:
    """Return a command prefix that hides all other processes, or none if this system does not allow it.

    The probe of an SSH host inspects every etcd that it sees, and these tests' hosts are this machine.
    """
    # In a user namespace, root's files have an unknown owner, and ssh refuses to include such a file.
    trial = ["ssh", "-G", "localhost"] if shutil.which("ssh") else ["true"]
    with contextlib.suppress(OSError, subprocess.CalledProcessError):
        user = _as_ordinary_user(directory) if os.geteuid() else []
        # The shell stays as process 1, to reap orphans.
        prefix = ["unshare", "--pid", "--kill-child", "--mount-proc", *user, "sh", "-c", '"$@"; exit', "sh"]
        subprocess.run([*prefix, *trial], capture_output=True, check=True)
        return prefix
    return []

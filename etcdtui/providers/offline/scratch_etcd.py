"""Runs etcd on a scratch data directory until it exits; see `etcdtui.etcd.salvage.scratch`."""

import subprocess
from collections.abc import Sequence
from functools import partial
from pathlib import Path

from etcdtui.errors import NodeError
from etcdtui.etcd.salvage.scratch import ScratchEtcd
from etcdtui.providers.offline.sole_member import TIMEOUT

_LOG_BYTES = 1 << 16


def on_this_machine(binary: str, version: str) -> ScratchEtcd:
    return ScratchEtcd(version, partial(_run, binary))


def _run(binary: str, directory: Path, flags: Sequence[str]) -> str:
    try:
        # With another name, no console mistakes the process for a member.
        (directory / "alone").symlink_to(binary)
        with (directory / "log").open("w+b") as log:
            subprocess.run(
                ["./alone", *flags],
                cwd=directory, env={}, stdin=subprocess.DEVNULL, stdout=log, stderr=log, timeout=TIMEOUT,
                check=False, start_new_session=True,
            )  # fmt: skip
            log.seek(max(0, log.tell() - _LOG_BYTES))
            return log.read().decode(errors="replace")
    except OSError as error:
        raise NodeError(f"{binary}: cannot run: {error.strerror}") from None
    except subprocess.TimeoutExpired:
        raise NodeError(f"{binary} did not replay the WAL within {TIMEOUT:g} s") from None

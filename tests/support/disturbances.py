"""A pytest plugin for ``make test-disturbed``: etcd flushes its database late, and is paused at random.

Clusters from `make_cluster` and `open_demo` flush late. Every etcd whose command line names this worker's
temporary directory is paused. The labs are not disturbed.
"""

import contextlib
import os
import threading
import uuid
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from random import Random

import pytest

from etcdtui.providers.local import demo
from tests.support import etcd

LATE_FLUSH = "--backend-batch-interval=1s"
"""Ten times etcd's default. A test's own flags come later, so they override it."""
MAX_PAUSE = 0.4
"""Seconds. It is shorter than the tests' election timeout."""
MAX_INTERVAL = 2.0


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addoption("--pause-seed", type=int, default=1, help="seed for the pauses of etcd")


def pytest_configure() -> None:
    _own_cgroup()


def _own_cgroup() -> Path:
    own = Path("/proc/self/cgroup").read_text().rpartition("0::/")[2].strip()
    for root in map(Path, ("/sys/fs/cgroup/unified", "/sys/fs/cgroup")):
        if os.access(root / own / "cgroup.procs", os.W_OK):
            return root / own
    raise pytest.UsageError("pausing etcd needs a writable cgroup v2: run as root")


@pytest.fixture(scope="session", autouse=True)
def late_flush() -> Iterator[None]:
    member_argv, bootstrap_spec = etcd.member_argv, demo.bootstrap_spec

    def late_spec(name, token, ports, options):
        return bootstrap_spec(name, token, ports, (LATE_FLUSH, *options))

    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(etcd, "member_argv", lambda *args: [*member_argv(*args), LATE_FLUSH])
        patch.setattr(demo, "bootstrap_spec", late_spec)
        yield


@pytest.fixture(scope="session", autouse=True)
def pauses(pytestconfig: pytest.Config, tmp_path_factory: pytest.TempPathFactory) -> Iterator[None]:
    """Pause with the cgroup freezer. SIGSTOP would show as frozen, and SIGCONT would undo a test's freeze."""
    frozen = _own_cgroup() / f"etcdtui-paused-{uuid.uuid4().hex}"
    random, stop = Random(pytestconfig.getoption("--pause-seed")), threading.Event()
    directory = tmp_path_factory.getbasetemp()

    def disturb() -> None:
        while not stop.wait(random.uniform(0, MAX_INTERVAL)):
            if pids := list(_etcd_pids(directory)):
                pid = random.choice(pids)
                with contextlib.suppress(ProcessLookupError):
                    (frozen / "cgroup.procs").write_text(pid)
                    stop.wait(random.uniform(0, MAX_PAUSE))
                    (frozen.parent / "cgroup.procs").write_text(pid)

    frozen.mkdir()
    (frozen / "cgroup.freeze").write_text("1")
    with ThreadPoolExecutor(1) as pool:
        disturbing = pool.submit(disturb)
        yield
        stop.set()
    frozen.rmdir()
    disturbing.result()


def _etcd_pids(directory: Path) -> Iterator[str]:
    for pid in filter(str.isdecimal, (entry.name for entry in Path("/proc").iterdir())):
        with contextlib.suppress(OSError):
            command, _, arguments = Path(f"/proc/{pid}/cmdline").read_bytes().partition(b"\0")
            if command.endswith(b"/etcd") and bytes(directory) + b"/" in arguments:
                yield pid

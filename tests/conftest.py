"""Options and fixtures shared by several test folders."""

import argparse
import gc
import importlib
import itertools
import os
import pkgutil
import shlex
import shutil
import signal
import sys
import sysconfig
import tempfile
import zlib
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
import pytest_timeout  # type: ignore[import-untyped]
from hypothesis import HealthCheck, settings

import etcdtui
from etcdtui.imports import ON_REQUEST, resolve_lazy_imports
from etcdtui.suggestions import Invocation
from tests.support import import_guard
from tests.support.isolation import DEMO_PORTS, SERVER_PORTS, pid_namespace, reserve
from tests.support.kube import kube, place
from tests.support.object_storage import NOWHERE
from tests.support.skip_summary import pytest_terminal_summary
from tests.support.sparse import reserve_nothing
from tests.support.timeouts import scaled_timeout
from tests.support.tools import CURRENT, FAULTY, binaries, missing

__all__ = ["kube", "place", "pytest_terminal_summary"]

# Show the values of failed assertions in these helpers too.
pytest.register_assert_rewrite(
    "tests.examples.shell",
    "tests.labs.hosts.scenes",
    "tests.labs.kube.scenes",
    "tests.labs.kubeadm.working",
    "tests.verdict.staged",
)

# Use the same examples in every run and no deadline, so that a slow machine causes no random failures.
settings.register_profile(
    "steady", deadline=None, derandomize=True, suppress_health_check=[HealthCheck.too_slow]
)
settings.load_profile("steady")
# By default, the GC runs so often that it slows down test collection.
gc.set_threshold(50_000)


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addoption(
        "--kube-context",
        default="",
        metavar="CTX",
        help="run the tests marked kube on this context of the kubeconfig instead of the lab",
    )
    parser.addoption("--matrix", action="store_true", help="run all combinations of a bootstrap")
    parser.addoption(
        "--part", type=_part, default=(1, 1), metavar="N/M", help="run the Nth of M parts of the tests"
    )


def pytest_timeout_set_timer(item: pytest.Item, settings: Any) -> object:
    """Scale a test's timeout with the machine's load."""
    longer = settings._replace(timeout=round(scaled_timeout(settings.timeout)))
    return pytest_timeout.pytest_timeout_set_timer(item, longer)


def _part(text: str) -> tuple[int, int]:
    part, _, parts = text.partition("/")
    if not (part.isdecimal() and parts.isdecimal() and 1 <= int(part) <= int(parts)):
        raise argparse.ArgumentTypeError(f"expected such as 2/8, not {text!r}")
    return int(part), int(parts)


def pytest_collection_modifyitems(config: pytest.Config, items: list[pytest.Item]) -> None:
    """Deselect the matrix tests unless ``--matrix`` is given, and the tests outside ``--part``."""
    every = config.getoption("--matrix")
    part, parts = config.getoption("--part")
    # With a hash, a new test moves no other test to another part.
    in_part = (item for item in items if zlib.crc32(item.nodeid.encode()) % parts == part - 1)
    wanted = [item for item in in_part if every or not item.get_closest_marker("matrix")]
    kept = set(wanted)
    if left := [item for item in items if item not in kept]:
        config.hook.pytest_deselected(items=left)
        items[:] = wanted


def pytest_collection_finish() -> None:
    """Import all code, because the tests call it without a command that would do so first."""
    for module in pkgutil.walk_packages(etcdtui.__path__, "etcdtui."):
        if module.name != "etcdtui.__main__":
            importlib.import_module(module.name)
    resolve_lazy_imports("etcdtui", *ON_REQUEST)
    # Keep the garbage collector from scanning all modules and tests again and again.
    gc.freeze()


@pytest.fixture(autouse=True)
def no_import_in_workers() -> Iterator[None]:
    """Fail a test if the guard has reported a thread, in this process or in a child process."""
    report = Path(os.environ[import_guard.VARIABLE])
    yield
    with report.open("r+") as file:
        text = file.read()
        file.truncate(0)
    if text:
        pytest.fail(text, pytrace=False)


def _start_import_guard(config: pytest.Config) -> None:
    """Give this process its own report. Some tests start commands as another user, who must write to it."""
    directory = tempfile.TemporaryDirectory(prefix="import-guard-")
    config.add_cleanup(directory.cleanup)
    report = Path(directory.name, "report")
    report.touch()
    report.chmod(0o666)
    report.parent.chmod(0o711)

    import_guard.set_up(sysconfig.get_path("purelib"))
    os.environ[import_guard.VARIABLE] = str(report)
    import_guard.start()


@pytest.fixture
def patched_etcd() -> None:
    """Skip a test that expects no warnings if the only available etcd has known issues."""
    if FAULTY:
        missing("an etcd without known faults", "make tools says why")


_states = itertools.count()


@pytest.fixture(autouse=True)
def own_state(monkeypatch: pytest.MonkeyPatch, tmp_path_factory: pytest.TempPathFactory) -> None:
    """Give each test its own state and data, because clusters at the same addresses have the same IDs."""
    state = f"{tmp_path_factory.getbasetemp()}/state-{next(_states)}"
    monkeypatch.setenv("XDG_STATE_HOME", state)
    monkeypatch.setenv("XDG_DATA_HOME", f"{state}-data")


@pytest.fixture(autouse=True)
def own_invocation(monkeypatch: pytest.MonkeyPatch) -> None:
    """Forget the cluster that a test selects without `main`. Later tests' suggestions would name it."""
    monkeypatch.setattr(Invocation, "program", ("etcdtui",))
    monkeypatch.setattr(Invocation, "target", ())


MEMORY = Path("/dev/shm")
ROOM = 4 << 30
"""The free space needed in /dev/shm. The largest test has seven members with 128 MB each."""


def _prepare_servers(config: pytest.Config) -> None:
    if not any(version.startswith(f"{CURRENT}.") for version in binaries()):
        there = ", ".join(binaries())
        raise pytest.UsageError(f"ETCD={CURRENT}: the releases here are {there}; make tools says why")
    if not config.getoption("numprocesses", None):
        # Reserve them now, because a test would take the new sockets for a leak.
        reserve(SERVER_PORTS)
        ports = reserve(DEMO_PORTS)
        os.environ["ETCDTUI_PORTS"] = f"{ports[0]}-{ports[-1]}"


@pytest.hookimpl(optionalhook=True)
def pytest_xdist_setupnodes(config: pytest.Config, specs: list[Any]) -> None:
    """Hide the workers' processes from each other. The workers of a lab share its processes."""
    if "not hosts and not kube" in config.option.markexpr:
        directory = tempfile.TemporaryDirectory()
        config.add_cleanup(directory.cleanup)
        python = shlex.join([*pid_namespace(Path(directory.name)), sys.executable])
        for spec in specs:
            spec.python = python


def pytest_configure(config: pytest.Config) -> None:
    """Set up ports, the environment and signal handlers, and keep etcd data in memory if there is room.

    Under nohup or in a script's background, children ignore SIGHUP or SIGINT, but the tests send both. With
    the data in memory, elections do not wait for a slow disk.
    """
    if not config.pluginmanager.has_plugin("tests.support.python_only"):
        _prepare_servers(config)
    _start_import_guard(config)
    # Never offer an etcd that is installed on the machine that runs the tests.
    os.environ["ETCDTUI_HOST_ROOT"] = os.devnull
    # The console uses colors only if its terminal supports them.
    os.environ["TERM"] = "xterm-256color"
    os.environ.pop("NO_COLOR", None)
    for name in [name for name in os.environ if name.startswith(("AWS_", "GOOGLE_", "AZURE_"))]:
        del os.environ[name]
    os.environ.update(NOWHERE)
    # Distribute files in collection order, which tests/labs/kube sorts by duration.
    config.option.loadscopereorder = False
    for number, usual in ((signal.SIGHUP, signal.SIG_DFL), (signal.SIGINT, signal.default_int_handler)):
        if signal.getsignal(number) is signal.SIG_IGN:
            signal.signal(number, usual)
    is_configured = "PYTEST_DEBUG_TEMPROOT" in os.environ or "TMPDIR" in os.environ
    if not is_configured and os.access(MEMORY, os.W_OK) and shutil.disk_usage(MEMORY).free >= ROOM:
        os.environ["PYTEST_DEBUG_TEMPROOT"] = str(MEMORY)
        # The labs need sudo.
        if "not hosts" in config.option.markexpr:
            reserve_nothing()

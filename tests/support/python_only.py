"""The pytest plugin of ``make test-quick``. It fails each test that starts a process or uses the network."""

import sys

import pytest

_FORBIDDEN = frozenset({
    "subprocess.Popen", "os.fork", "os.forkpty", "os.posix_spawn", "os.system", "os.exec",
    "socket.bind", "socket.connect", "socket.sendto", "socket.getaddrinfo",
})  # fmt: skip
_attempts: list[str] = []


def _refuse(event, args):
    if event in _FORBIDDEN:
        _attempts.append(f"{event}{args[:2]}")
        pytest.fail(f"a test in tests/quick.txt may need only Python: {_attempts[-1]}")


@pytest.fixture(scope="session", autouse=True)
def refuse_processes_and_network():
    sys.addaudithook(_refuse)


@pytest.fixture(autouse=True)
def report_hidden_attempts():
    """The refusal alone is lost if it is raised in a thread."""
    _attempts.clear()
    yield
    assert not _attempts

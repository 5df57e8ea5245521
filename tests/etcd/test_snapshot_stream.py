"""A snapshot transfer from a real member while its connection is shut down or cut."""

import hashlib
import signal
import threading

import pytest

from etcdtui.errors import Unreachable
from etcdtui.etcd.access import Target
from etcdtui.etcd.rpc import dial
from etcdtui.providers.local.ports import port_of
from tests.support.etcd import running
from tests.support.gate import Gate
from tests.support.timeouts import scaled_timeout


@pytest.fixture
def member(tmp_path, connect):
    """A member whose database is larger than the buffers between it and the client."""
    # On shutdown etcd waits for open streams for 5 s plus two election timeouts.
    with running(tmp_path, 1, election_ms=5000) as cluster:
        etcd = connect(cluster.procs[0])
        for number in range(32):
            etcd.put(b"large/%d" % number, b"x" * 1_400_000, 30)
        yield cluster.procs[0]


@pytest.mark.slow
@pytest.mark.usefixtures("patched_etcd")
def test_snapshot_survives_a_graceful_goaway(member, connect):
    etcd, stopping = connect(member), threading.Event()
    etcd.on_disconnect(stopping.set)
    etcd.status(20)
    chunks = etcd.snapshot(60)
    first = next(chunks)
    member.process.send_signal(signal.SIGTERM)
    assert stopping.wait(scaled_timeout(20))
    data = first + b"".join(chunks)
    assert len(data) > 40_000_000
    assert hashlib.sha256(data[:-32]).digest() == data[-32:]


@pytest.mark.slow
def test_snapshot_over_a_cut_connection_is_an_error(member):
    gate = Gate(("127.0.0.1", port_of(member.client_url)))
    etcd = dial(Target(f"http://127.0.0.1:{gate.port}", f"127.0.0.1:{gate.port}"))
    try:
        chunks = etcd.snapshot(60)
        assert next(chunks)
        gate.cut()
        with pytest.raises(Unreachable, match=r"connection closed|connection reset"):
            b"".join(chunks)
    finally:
        etcd.close()
        gate.close()

"""The status of real clusters in trouble: telling dead members, live members and elections apart."""

import contextlib
import signal
import subprocess
import time
from collections.abc import Callable, Iterator, Sequence
from dataclasses import replace
from pathlib import Path

import pytest

from etcdtui.errors import NoToken, NotPermitted, Unreachable
from etcdtui.etcd.access import ClientTls, Credentials, Target
from etcdtui.etcd.api import EtcdWriter
from etcdtui.etcd.etcdctl import CtlEndpoint, EtcdctlResult
from etcdtui.etcd.rpc.metrics import status_without_leader
from etcdtui.model.cluster import ClusterState, EndpointStatus, State
from etcdtui.model.state.quorum import quorum_status
from etcdtui.providers.base import Provider
from etcdtui.providers.endpoints import EndpointsProvider, target
from etcdtui.runtime.session import Session
from tests.runtime.watch import Watch, settled
from tests.support.etcd import make_cluster, running
from tests.support.pki import make_pki
from tests.support.releases import BUILT
from tests.support.timeouts import scaled_timeout
from tests.support.tools import GUARDED, etcd
from tests.support.waiting import wait_until


@contextlib.contextmanager
def watching(provider: Provider, timeout: float = 15) -> Iterator[tuple[Session, Watch]]:
    """Yield a session with a long timeout, so that a busy machine is not mistaken for an outage."""
    session, watch = Session(provider, profile="test", read_only=True, refresh=0.3, timeout=timeout), Watch()
    session.subscribe(watch)
    session.start()
    try:
        yield session, watch
    finally:
        session.close()


@pytest.mark.slow
@pytest.mark.parametrize("version", [pytest.param(BUILT["3.5"], marks=pytest.mark.long), BUILT["3.7"]])
def test_member_without_quorum_is_alive_although_login_fails(tmp_path: Path, version: str) -> None:
    """Status needs an auth token, and issuing a token needs a quorum."""
    with running(tmp_path / "c", 3, version) as cluster:
        for words in ("user add root:pw", "user grant-role root root", "auth enable"):
            cluster.etcdctl(*words.split())
        for proc in cluster.procs[1:]:
            proc.kill()
        provider = EndpointsProvider("test", cluster.urls, credentials=Credentials("root", "pw"))
        with watching(provider, 2) as (_, watch):
            _, shot = watch.until(lambda s: s.members_error.startswith("no token for the user"))
            assert [row.state for row in shot.rows] == [State.NO_LEADER, State.DOWN, State.DOWN]
            (status,) = shot.answers
            assert status.version.startswith(version) and status.db_size and status.raft_index
            # Values that the member cannot report stay unknown.
            assert (shot.cluster_id, shot.alarms) == (None, None)
        alive, dead = (CtlEndpoint(Target(url, url), as_root) for url in cluster.urls[:2])
        with pytest.raises(NoToken):
            alive.status(2)
        with pytest.raises(Unreachable):
            dead.status(2)


def as_root(argv: Sequence[str], _stdin: str, timeout: float) -> EtcdctlResult:
    """Run the real etcdctl as root, which has to log in first."""
    command = [str(etcd("3.5", "etcdctl")), "--user=root", *argv]
    done = subprocess.run(
        command, input="pw\n", capture_output=True, text=True, timeout=10 * timeout, check=False
    )
    return EtcdctlResult(done.returncode, done.stdout, done.stderr)


@pytest.mark.slow
def test_status_from_metrics_needs_a_leaderless_member_with_a_trusted_certificate(tmp_path: Path) -> None:
    ours, theirs = make_pki(tmp_path / "ours"), make_pki(tmp_path / "theirs")
    with running(tmp_path / "c", 3, tls=ours) as cluster:
        cert, key = ours.client_cert.read_bytes(), ours.client_key.read_bytes()
        member = target(cluster.urls[0], ClientTls(ours.ca.read_bytes(), cert, key))
        assert status_without_leader(member, 15) is None, "it knows a leader"
        for proc in cluster.procs[1:]:
            proc.kill()
        wait_until(lambda: status_without_leader(member, 15) is not None, "it knows none")
        other = ClientTls(theirs.ca.read_bytes(), cert, key)
        assert status_without_leader(target(cluster.urls[0], other), 15) is None
        unverified = replace(other, verify=False)
        assert status_without_leader(target(cluster.urls[0], unverified), 15) is not None


class StatusRefused(EndpointsProvider):
    """Real members whose Status is denied locally, as 3.5.28 to 3.5.31 do for non-root users.

    This does not show which other requests those versions deny.
    """

    def dial(self, url: str) -> EtcdWriter:
        api = super().dial(url)

        def status(timeout: float) -> EndpointStatus:
            raise NotPermitted(f"permission denied, asked for {timeout:g} s")

        api.status = status  # type: ignore[method-assign]
        return api


def test_voters_are_counted_even_if_status_is_denied(tmp_path: Path) -> None:
    with running(tmp_path / "c", 3) as cluster:
        provider = StatusRefused("test", cluster.urls[:1])
        with watching(provider) as (_, watch):
            _, shot = watch.until(
                lambda s: len(s.voters) == 3 and all(r.state is State.NOT_PERMITTED for r in s.rows)
            )
            message = "0 of 3 voters healthy, quorum 2, status of 3 unknown"
            assert quorum_status(shot).sentence() == message


def test_voters_are_unknown_with_a_wrong_password(tmp_path: Path) -> None:
    with running(tmp_path / "c", 3, GUARDED) as cluster:
        for words in ("user add root:pw", "user grant-role root root", "auth enable"):
            cluster.etcdctl(*words.split())
        provider = EndpointsProvider("test", cluster.urls[:1], credentials=Credentials("root", "no"))
        with watching(provider) as (_, watch):
            _, shot = watch.until(lambda s: s.members_denied and s.rows[0].state is State.NOT_PERMITTED)
            assert quorum_status(shot).sentence() == "voters unknown"


def another_leads(name: str) -> Callable[[ClusterState], bool]:
    return lambda shot: bool(shot.leader_id) and shot.label(shot.leader_id) != name


@pytest.mark.slow
def test_election_is_not_reported_as_leader_or_quorum_loss(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("etcdtui.runtime.polling.pending.ELECTION_TIMEOUT", 60)
    monkeypatch.setattr("etcdtui.runtime.polling.pending.FOLLOW_TIMEOUT", 60)
    cluster = make_cluster(tmp_path, 3)
    with contextlib.closing(cluster), watching(EndpointsProvider("test", cluster.urls)) as (session, watch):
        # The console is open while the members elect their first leader.
        cluster.start()
        watch.until(settled(3))
        for _ in range(5):
            leader, began = cluster.leader(), time.monotonic()
            leader.signal(signal.SIGTERM)
            watch.until(another_leads(leader.name), since=began)
            assert leader.process is not None
            leader.process.wait(scaled_timeout(30))
            leader.start()
            cluster.wait_healthy()
            watch.until(settled(3), since=time.monotonic())
        wait_until(lambda: sum(" leads in term " in e.text for e in session.events()) > 5, "all are told")
        messages = [event.text for event in session.events()]
        assert not [t for t in messages[1:] if "no leader" in t or "lost" in t or "cut off" in t], messages

"""The status and alerts of a cluster while its hosts are still being probed, as on a busy jump host."""

import contextlib
import time
from collections.abc import Iterator
from pathlib import Path

import pytest

from etcdtui.config.profiles import EndpointsProfile, UiSettings
from etcdtui.errors import NotYet
from etcdtui.etcd.api import EtcdWriter
from etcdtui.model.state.events import Severity
from etcdtui.model.views.fleet import FleetCondition
from etcdtui.ops.engine.records.store import PlanStore
from etcdtui.runtime.fleet import Fleet
from etcdtui.runtime.monitoring.alerts import Alerts
from etcdtui.runtime.session import Session
from tests.runtime.monitoring.receivers import keeping, told
from tests.runtime.watch import Watch
from tests.support.etcd import EtcdCluster, running
from tests.support.provider import EndpointProvider
from tests.support.waiting import wait_until


class Examining(EndpointProvider):
    """A provider for real members. The first `late` members are unreachable until the test releases them."""

    def __init__(self, cluster: EtcdCluster, late: int) -> None:
        super().__init__(cluster)
        self.late = set(cluster.urls[:late])

    def dial(self, url: str) -> EtcdWriter:
        if url in self.late:
            raise NotYet("detecting how etcd is run")
        return super().dial(url)


@pytest.fixture(scope="module")
def cluster(tmp_path_factory: pytest.TempPathFactory) -> Iterator[EtcdCluster]:
    with running(tmp_path_factory.mktemp("opening"), 3) as made:
        yield made


@contextlib.contextmanager
def opening(provider: Examining, root: Path) -> Iterator[tuple[Session, Fleet]]:
    """Yield a session that has polled long enough to alert, and its fleet. Alerts go to the file ``told``."""
    session = Session(provider, profile="test", refresh=0.05, timeout=10, store=PlanStore(root / "plans"))
    watch = Watch()
    fleet = Fleet([EndpointsProfile(name="test", endpoints=provider.seeds())], lambda _: UiSettings())
    fleet.adopt(session)
    with contextlib.closing(session), contextlib.closing(Alerts(session, keeping(root / "told"))):
        session.subscribe(watch)
        session.start()
        watch.until(lambda shot: all(row.reading.read_at for row in shot.rows))
        for _ in range(5):
            watch.until(lambda _: True, since=time.monotonic())
        yield session, fleet


@pytest.mark.parametrize("late", [1, 2, 3])
def test_healthy_cluster_opens_without_a_warning(
    cluster: EtcdCluster, tmp_path: Path, monkeypatch: pytest.MonkeyPatch, late: int
) -> None:
    monkeypatch.setattr("etcdtui.runtime.session.FIRST_ANSWER_WAIT", 0)
    monkeypatch.setattr("etcdtui.runtime.polling.pending.DISCOVERY_TIMEOUT", 600)
    provider = Examining(cluster, late)
    with opening(provider, tmp_path) as (session, fleet):
        assert fleet.summaries()[0].condition is FleetCondition.CONNECTING
        provider.late.clear()
        wait_until(lambda: bool(session.events()), "the first line")
        first = session.events()[0]
    assert not told(tmp_path / "told")
    assert first.severity is Severity.OK and "3 of 3 voters healthy" in first.text, first


def test_hosts_that_stay_unknown_are_eventually_reported(
    cluster: EtcdCluster, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("etcdtui.runtime.session.FIRST_ANSWER_WAIT", 0)
    monkeypatch.setattr("etcdtui.runtime.polling.pending.DISCOVERY_TIMEOUT", 0)
    monkeypatch.setattr("etcdtui.runtime.monitoring.alerts.SILENCE_TIMEOUT", 0)
    with opening(Examining(cluster, 3), tmp_path) as (session, fleet):
        assert fleet.summaries()[0].condition is FleetCondition.UNREACHABLE
        assert session.events()[0].text.startswith("no endpoint answers")
    assert [state for state, _ in told(tmp_path / "told")] == ["appeared"]

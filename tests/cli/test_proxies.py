"""Commands on a cluster behind a load balancer or gRPC proxy: unreachable members are not down."""

import json

import pytest

from etcdtui.config.profiles import EndpointsProfile
from etcdtui.exit_codes import NO_QUORUM
from etcdtui.model.findings import metrics
from etcdtui.model.state.events import Severity
from etcdtui.model.views.fleet import FleetCondition, summarize
from etcdtui.providers.factory import open_provider
from etcdtui.runtime.session import Session
from etcdtui.ui.rendering.cluster import header_lines
from tests.cli.incidents import problems
from tests.support.balancer import behind
from tests.support.etcd import running
from tests.support.waiting import wait_until

pytestmark = [pytest.mark.usefixtures("patched_etcd"), pytest.mark.slow]


@pytest.mark.parametrize("kind", ["gateway", "grpc-proxy"])
def test_quorum_is_confirmed_until_it_is_really_lost(cli, tmp_path, kind):
    with behind(kind, tmp_path / "c") as (cluster, url):
        target = "--endpoints", url
        saved = str(tmp_path / "saved.db")
        for command in (["status"], ["health"], ["wait"], ["ctl", "snapshot", "save", saved], ["report"]):
            done = cli(*command, *target)
            assert done.returncode == 0 and "quorum lost" not in done.stdout, done
        done = cli("diagnose", "--watch", "0.6s", *target)
        assert done.returncode == 0 and "\nnot checked: members: " in done.stdout, done
        assert "ok: members" not in cli("health", *target).stdout
        # The failure tolerance is unknown, so nothing may block a member.
        assert cli("defrag", "--min-free-bytes=0", "--min-free-percent=0", "--yes", *target).returncode

        for proc in cluster.procs[1:]:
            proc.kill()
        wait_until(lambda: cli("status", *target).returncode == NO_QUORUM, "the quorum is lost")
        assert cli("snapshot", "save", *target).returncode


def test_dead_member_behind_a_load_balancer_is_found_through_its_peers(cli, tmp_path, monkeypatch):
    monkeypatch.setattr(metrics, "PEER_CONNECT_GRACE", 0.0)
    with behind("gateway", tmp_path / "c") as (cluster, url):
        cluster.procs[2].kill()
        expected = ["n3 is down: its peers are not connected to it"]
        wait_until(
            lambda: [f["message"] for f in problems(cli, "--endpoints", url)] == expected, "n3 is down"
        )


def test_missing_metrics_are_not_checked(cli, tmp_path, monkeypatch):
    def refuse(*_):
        raise ValueError("404 Not Found")

    monkeypatch.setattr("etcdtui.runtime.monitoring.metrics.parse", refuse)
    with running(tmp_path / "c", 1) as cluster:
        done = cli("diagnose", "--watch", "0.6s", "--endpoints", cluster.urls[0], "-o", "json")
    (finding,) = (finding for finding in json.loads(done.stdout) if finding["check"] == "performance")
    assert (done.returncode, finding["severity"]) == (0, "not checked")
    assert finding["message"] == "no metrics from n1: 404 Not Found"


@pytest.mark.parametrize("kind", ["gateway", "grpc-proxy"])
def test_open_console_never_shows_a_lost_quorum(tmp_path, kind):
    with behind(kind, tmp_path / "c") as (_, url):
        provider = open_provider(EndpointsProfile(name="lb", endpoints=(url,)))
        session, states = Session(provider, profile="lb", refresh=0.1), []
        session.subscribe(states.append)
        session.start()
        try:
            wait_until(lambda: sum(state.quorum_confirmed for state in states) >= 15, "15 polls")
        finally:
            session.close()
    assert [event.text for event in session.events() if event.severity is not Severity.OK] == []
    assert {summarize("lb", state).condition for state in states[-10:]} == {FleetCondition.HEALTHY}
    assert "Quorum confirmed" in "".join(span.text for span in header_lines(states[-1], False, 80)[1])

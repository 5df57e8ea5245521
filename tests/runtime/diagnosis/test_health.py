"""Compares the health check with `etcdctl endpoint health` of the same version in various cluster states."""

import json
import subprocess
import time
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

import pytest

from etcdtui.errors import EtcdError, EtcdtuiError, ProviderError
from etcdtui.etcd.access import Credentials, Login, Target
from etcdtui.etcd.api import EtcdReader, EtcdWriter
from etcdtui.etcd.rpc import dial
from etcdtui.model.cluster import ClusterState, Member, Reading, State
from etcdtui.model.health import HealthReport
from etcdtui.model.state.topology import join_rows
from etcdtui.runtime.diagnosis.health import LEARNER_NOTE, check
from tests.support.etcd import EtcdCluster, joining, running
from tests.support.timeouts import scaled_timeout
from tests.support.tools import OLD_TOO
from tests.support.tools import etcd as etcd_binary
from tests.support.waiting import wait_until

pytestmark = pytest.mark.parametrize("version", OLD_TOO)


class Console:
    """Connects to every member of a cluster, as a session would."""

    def __init__(self, cluster: EtcdCluster, user: Credentials | None = None) -> None:
        self.ends: dict[str, EtcdWriter] = {
            url: dial(Target(url, url.split("://")[1], None, Login(user))) for url in cluster.urls
        }

    def state(self) -> ClusterState:
        readings: dict[str, Reading] = {}
        members: tuple[Member, ...] = ()
        for url, end in self.ends.items():
            try:
                readings[url] = Reading(None, end.status(20), "", 0.001, 1.0, 1.0)
                members = members or end.member_list(20)
            except EtcdError as exc:
                if url not in readings:
                    readings[url] = Reading(State.DOWN, None, str(exc))
        return ClusterState("test", join_rows(members, (), readings), members, bool(members))

    def check(self, dial_timeout: float = 0.2) -> HealthReport:
        return check(self.state(), self.ends.__getitem__, dial_timeout=dial_timeout, wall_time=12.0)


@contextmanager
def console(cluster: EtcdCluster, user: Credentials | None = None) -> Iterator[Console]:
    opened = Console(cluster, user)
    try:
        yield opened
    finally:
        for end in opened.ends.values():
            end.close()


def etcdctl_health(
    cluster: EtcdCluster, version: str, user: str = "", *more: str
) -> dict[str, tuple[bool, str]]:
    """Return the verdict and error of the real `etcdctl endpoint health`, by endpoint."""
    argv = [str(etcd_binary(version, "etcdctl")), "--endpoints", ",".join(cluster.urls)]
    argv += ["--user", user] if user else []
    done = subprocess.run(
        [*argv, "endpoint", "health", "-w", "json", *more],
        capture_output=True, text=True, timeout=30, env={"ETCDCTL_API": "3"}, check=False,
    )  # fmt: skip
    return {e["endpoint"]: (e["health"], e.get("error", "")) for e in json.loads(done.stdout)}


def verdicts(report: HealthReport) -> dict[str, bool | None]:
    return {e.endpoint: e.health for e in report.endpoints}


@pytest.mark.slow
def test_verdicts_match_etcdctl_as_members_fail(tmp_path: Path, version: str) -> None:
    with running(tmp_path, 3, version) as cluster, console(cluster) as ours:
        report = ours.check()
        reference = etcdctl_health(cluster, version)
        assert (
            verdicts(report)
            == {url: ok for url, (ok, _) in reference.items()}
            == dict.fromkeys(cluster.urls, True)
        )
        assert report.healthy
        assert report.wall_time == 12.0
        assert all(e.took is not None and 0 < e.took < 5 and not e.error for e in report.endpoints)

        cluster.procs[0].kill()
        cluster.wait_healthy(2)
        report = ours.check()
        reference = etcdctl_health(cluster, version)
        assert verdicts(report) == {url: ok for url, (ok, _) in reference.items()}
        assert sorted(verdicts(report).values(), key=str) == [False, True, True]
        dead = next(e for e in report.endpoints if not e.health)
        assert "connection refused: nothing listens" in dead.error
        assert not report.healthy

        cluster.procs[1].kill()
        began = time.monotonic()
        report = ours.check()
        # The endpoints are checked in parallel, so their timeouts do not add up.
        assert time.monotonic() - began < scaled_timeout(12)
        reference = etcdctl_health(cluster, version)
        assert verdicts(report) == {url: ok for url, (ok, _) in reference.items()}
        assert set(verdicts(report).values()) == {False}
        cut_off = next(e for e in report.endpoints if e.endpoint == cluster.urls[2])
        # etcdctl sometimes prefixes the message with "rpc error: code = Unknown desc = ".
        assert cut_off.error == "context deadline exceeded"
        assert reference[cluster.urls[2]][1].endswith(cut_off.error)


def test_alarm_makes_all_endpoints_unhealthy_since_35(tmp_path: Path, version: str) -> None:
    extra = ["--quota-backend-bytes", "200000"]
    with running(tmp_path, 3, version, extra=extra) as cluster, console(cluster) as ours:
        with pytest.raises(EtcdError, match="reached its quota"):
            # The quota only sees the size after a backend commit (every 100 ms), so a fast machine needs many
            # writes.
            for _ in range(5000):
                ours.ends[cluster.urls[0]].put(b"fill", b"x" * 20_000, 8)
        # Members raise their alarms independently. Repeat until both checks saw the same set of alarms.
        asked = ours.ends[cluster.urls[0]]
        before = asked.alarms(20)
        while True:
            report = ours.check()
            reference = etcdctl_health(cluster, version)
            if (after := asked.alarms(20)) == before and before:
                break
            before = after
        assert verdicts(report) == {url: ok for url, (ok, _) in reference.items()}
        assert set(verdicts(report).values()) == {version == "3.4"}
        for endpoint in report.endpoints:
            assert endpoint.error == reference[endpoint.endpoint][1]
        if version == "3.5":
            assert "Active Alarm(s): NOSPACE " in report.endpoints[0].error


def test_learner_is_not_reported_as_unhealthy(tmp_path: Path, version: str) -> None:
    with running(tmp_path, 1, version) as cluster:
        proc = joining(cluster, "n2")
        with console(cluster) as ours:
            ours.ends[cluster.urls[0]].member_add([proc.peer_url], 3, learner=True)
            proc.start()
            wait_until(lambda: ours.ends[proc.client_url].status(1), "etcd answers", ignore=EtcdError)
            report = ours.check()
            learner = next(e for e in report.endpoints if e.endpoint == proc.client_url)
            assert (learner.health, learner.note, learner.error) == (None, LEARNER_NOTE, "")
            # etcdctl retries the learner a hundred times, for about 3 s, before it reports the error.
            reference = etcdctl_health(cluster, version, "", "--command-timeout=20s")
            # etcdctl reports the learner as unhealthy. The verdicts for all other endpoints match.
            assert reference[proc.client_url][0] is False
            assert "rpc not supported for learner" in reference[proc.client_url][1]
            assert verdicts(report)[cluster.urls[0]] is reference[cluster.urls[0]][0] is True
            assert report.healthy
            proc.kill()
            assert verdicts(ours.check())[proc.client_url] is False


def test_user_without_read_permission_gets_the_same_verdict_as_etcdctl(tmp_path: Path, version: str) -> None:
    """ "Permission denied" proves a quorum.

    Since 3.5 alarms are checked too, and only later versions require root for that.
    """
    with running(tmp_path, 1, version) as cluster:
        for args in (
            ("user", "add", "root:r"),
            ("user", "add", "plain:p"),
            ("user", "grant-role", "root", "root"),
            ("auth", "enable"),
        ):
            cluster.etcdctl(*args, version=version)
        for user, expected in ((Credentials("plain", "p"), True), (Credentials("root", "r"), True)):
            with console(cluster, user) as ours:
                report = ours.check()
            reference = etcdctl_health(cluster, version, f"{user.user}:{user.password}")
            assert (
                verdicts(report)
                == {url: ok for url, (ok, _) in reference.items()}
                == {cluster.urls[0]: expected}
            )
        with console(cluster) as ours:
            report = ours.check()
        reference = etcdctl_health(cluster, version)
        assert verdicts(report) == {url: ok for url, (ok, _) in reference.items()} == {cluster.urls[0]: False}
        assert report.endpoints[0].error == reference[cluster.urls[0]][1] == "etcdserver: user name is empty"


def test_refused_connection_is_retried_until_the_dial_timeout(tmp_path: Path, version: str) -> None:
    with running(tmp_path, 1, version) as cluster, console(cluster) as ours:
        cluster.procs[0].kill()
        state = ours.state()
        cluster.procs[0].start()
        report = check(state, ours.ends.__getitem__, dial_timeout=20, timeout=20, wall_time=0)
        assert verdicts(report) == {cluster.urls[0]: True}


def test_provider_error_makes_the_endpoint_unhealthy(tmp_path: Path, version: str) -> None:
    def no_way(_url: str) -> EtcdReader:
        raise ProviderError("the jump host is gone")

    rows = join_rows((), (), {"http://a:2379": Reading(State.DOWN, None, "x")})
    report = check(ClusterState("test", rows), no_way, wall_time=0)
    assert issubclass(ProviderError, EtcdtuiError)
    assert [(e.health, e.error) for e in report.endpoints] == [(False, "the jump host is gone")]
    assert not report.healthy

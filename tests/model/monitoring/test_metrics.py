"""Tests parsing the metrics of real members, and the values derived from two scrapes."""

import time
import urllib.request
from dataclasses import replace
from pathlib import Path

import pytest

from etcdtui.model.findings.metrics import performance
from etcdtui.model.monitoring import metrics
from etcdtui.model.monitoring.measures import RATE_WINDOW, TREND_WINDOW, Measures
from etcdtui.model.monitoring.metrics import Period, Scrape, Series, keep, measure, parse
from etcdtui.model.state.events import Severity
from tests.support.etcd import FLUSH_EVERY_WRITE, running
from tests.support.tools import binaries, release
from tests.support.writer import Writer
from tests.ui.scripted import healthy


@pytest.mark.slow
@pytest.mark.parametrize("minor", sorted({".".join(v.split(".")[:2]) for v in binaries()}))
def test_metrics_of_a_real_member_are_measured(minor: str, tmp_path: Path) -> None:
    with running(tmp_path / "c", 3, version=release(minor), extra=[FLUSH_EVERY_WRITE]) as cluster:
        cluster.wait_healthy()
        url = cluster.urls[0]

        def scrape() -> Scrape:
            return parse(urllib.request.urlopen(f"{url}/metrics", timeout=30).read(), time.monotonic())

        with Writer(cluster.urls) as writer:
            before = scrape()
            writer.wait_for(60)  # a follower may be some entries behind
            its = measure((before, scrape()))
    assert its.proposals is not None
    assert its.proposals * its.seconds > 49
    assert its.fsync is not None
    assert its.slow_fsyncs[1] >= 50
    assert its.commit is not None
    assert its.calls > 0
    assert its.traffic[0].methods and not any(map(its.traffic[0].errors, its.traffic[0].methods))
    assert (its.failed_calls, its.lost_messages) == (0, {})
    assert its.quota == 2 << 30
    assert 0 < (its.in_use or 0) <= (its.size or 0)
    assert 0 < (its.files or 0) < (its.max_files or 0)
    assert abs((its.started or 0) - time.time()) < 300


def histogram(*counts: int) -> dict[tuple[str, ...], float]:
    return {("_bucket", bound): n for bound, n in zip(("0.1", "0.5", "1", "+Inf"), counts, strict=True)}


def test_period_is_the_difference_between_two_scrapes() -> None:
    before = Scrape(0, {metrics.FSYNC: histogram(50, 50, 50, 50)})
    after = Scrape(10, {metrics.FSYNC: histogram(145, 147, 150, 150)})
    period = Period(before, after)
    assert period.quantile(0.95, metrics.FSYNC) == 0.1
    assert period.quantile(0.99, metrics.FSYNC) == 1
    assert period.slower(metrics.FSYNC, 0.5) == (3, 100)
    assert Period(after, after).quantile(0.99, metrics.FSYNC) is None


def test_malformed_metrics_are_ignored_or_rejected() -> None:
    text = b"""
# HELP etcd_disk_wal_fsync_duration_seconds x
# TYPE etcd_disk_wal_fsync_duration_seconds histogram
etcd_disk_wal_fsync_duration_seconds_bucket{le="soon"} 9
etcd_disk_wal_fsync_duration_seconds_bucket{le="\xff\\""} NaN
etcd_disk_wal_fsync_duration_seconds_bucket 1e999
"""
    scrape = parse(text, 1)
    assert measure((parse(b"", 0), scrape)).fsync is None
    with pytest.raises(ValueError, match="could not convert"):
        parse(text.replace(b"NaN", b"many"), 1)


def test_rates_are_reset_after_a_restart() -> None:
    def scrape(at: float, started: float, committed: float) -> Scrape:
        series: dict[str, Series] = {
            metrics.STARTED: {("",): started},
            "etcd_server_proposals_committed_total": {("",): committed},
        }
        return Scrape(at, series)

    assert measure((scrape(0, 1, 90), scrape(10, 2, 5))).proposals is None
    assert measure((scrape(0, 1, 90), scrape(10, 2, 5), scrape(20, 2, 25))).proposals == 2


def test_number_of_retained_scrapes_is_bounded() -> None:
    kept: tuple[Scrape, ...] = ()
    for second in range(0, 3600, 5):
        kept = keep(kept, Scrape(second, {}))
    assert len(kept) < 40
    assert kept[-1].at - kept[0].at == pytest.approx(TREND_WINDOW, abs=RATE_WINDOW)


@pytest.mark.parametrize(("up_for", "found"), [(300, True), (10, False)])
def test_messages_lost_while_a_member_was_down_are_not_a_network_problem(up_for: float, found: bool) -> None:
    shot = healthy()
    first, second, *others = shot.rows
    lost = Measures(shot.taken_at, seconds=60, lost_messages={f"{second.member_id:x}": 9})
    back = replace(second, reading=replace(second.reading, answering_since=shot.taken_at - up_for))
    seen = replace(shot, rows=(first, back, *others), measures={first.endpoint: lost})
    messages = [finding.message for finding in performance(seen) if finding.check == "network"]
    assert messages == (["n1 cannot reach n2: 9 messages per second are lost"] if found else [])


def performing(*measures: Measures, **node: object) -> list[str]:
    """Return the performance findings for a healthy cluster with these measurements."""
    shot = healthy()
    rows = tuple(replace(row, node=replace(row.node, **node)) for row in shot.rows if row.node)  # type: ignore[arg-type]
    measured = {
        row.endpoint: replace(its, at=shot.taken_at) for row, its in zip(rows, measures, strict=False)
    }
    shot = replace(shot, rows=rows, measures=measured)
    return [f.message for f in performance(shot) if f.severity is not Severity.OK]


@pytest.mark.parametrize(("slow_before", "found"), [(0, False), (2, True)])
def test_one_stall_is_no_peer_latency(slow_before: int, found: bool) -> None:
    def scrape(at: float, slow: int) -> Scrape:
        lines = [f"# HELP {metrics.ROUND_TRIP} x", f"# TYPE {metrics.ROUND_TRIP} histogram"]
        for peer, count in (("a", slow), ("b", 9)):
            lines += (
                f'{metrics.ROUND_TRIP}_bucket{{To="{peer}",le="0.1024"}} 4',
                f'{metrics.ROUND_TRIP}_bucket{{To="{peer}",le="+Inf"}} {4 + count}',
                f'{metrics.ROUND_TRIP}_sum{{To="{peer}"}} {0.4 * count}',
                f'{metrics.ROUND_TRIP}_count{{To="{peer}"}} {4 + count}',
            )
        return parse("\n".join([*lines, ""]).encode(), at)

    measures = measure((scrape(0, slow_before), scrape(2, slow_before + 2)))
    assert performing(measures) == (["n1: a round trip to a takes 400 ms"] if found else [])


def test_only_certain_clock_skew_is_reported() -> None:
    one, near = Measures(0, clock=(-0.5, 0.4)), Measures(0, clock=(1.3, 2.0))
    assert performing(one, near) == []
    assert performing(one, Measures(0, clock=(3.5, 4.4)), near) == [
        "the clock of n2 is 3s ahead of the time on n1"
    ]


def test_member_near_its_memory_limit_is_reported() -> None:
    its = Measures(0, memory=3e9, own_memory=0.95e9)
    assert performing(its) == []
    assert performing(its, memory_limit=2_000_000_000) == []
    assert performing(its, memory_limit=1_000_000_000) == [
        "n1 uses 950 MB of its memory limit of 1.0 GB: it will be OOM-killed at the limit"
    ]


def test_oom_killed_member_is_reported() -> None:
    started = healthy().wall_time - 60
    (finding,) = performing(Measures(0, started=started), restarts=2, was_oom_killed=True)
    assert finding == "n1 ran out of memory and was killed 1m00s ago, 2 restarts in total"


def test_only_an_unplanned_restart_is_a_warning() -> None:
    measures = Measures(0, started=healthy().wall_time - 60)
    assert "was restarted" in "".join(performing(measures, restarts=1))
    assert "was restarted" not in "".join(performing(measures, restarts=1, is_restart_planned=True))

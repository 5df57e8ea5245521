"""Findings from constructed counters. They do not prove what etcd counts."""

from dataclasses import replace

import pytest

from etcdtui.model.findings.codes import Code
from etcdtui.model.findings.logs import Log, log_findings
from etcdtui.model.findings.metrics import performance
from etcdtui.model.monitoring.measures import Measures
from etcdtui.model.monitoring.traffic import Calls, Held, Traffic
from tests.model.findings.states import snapshot


def period(seconds, method="Put", waiting=0, **codes):
    return Traffic(seconds, {method: Calls(codes, waiting)})


def problems(*traffic, members=1):
    measures = {f"http://h{n + 1}:2379": Measures(0, traffic=traffic) for n in range(members)}
    return [finding for finding in performance(snapshot(measures=measures)) if finding.is_problem]


def test_refusals_of_all_members_are_one_finding_with_its_period():
    (finding,) = problems(period(2, NotFound=4), period(60, NotFound=46, OK=4), members=3)
    assert (
        finding.message
        == "n1 refused 46 of 50 Put calls since its start 1m00s ago (NotFound); likewise n2, n3"
    )


@pytest.mark.parametrize(
    ("recent", "certainties"), [(period(2), ["likely"]), (period(2, OK=20), []), (period(900), [])]
)
def test_refusals_are_over_once_more_were_to_be_expected(recent, certainties):
    assert [own.certainty for own in problems(recent, period(9000, NotFound=46, OK=4))] == certainties


@pytest.mark.parametrize(
    ("method", "code"),
    [("Watch", "Unavailable"), ("Authenticate", "FailedPrecondition"), ("Status", "PermissionDenied")],
)
def test_normal_errors_are_quiet(method, code):
    assert not problems(period(2, method, **{code: 50}), period(60, method, **{code: 900}))


@pytest.mark.parametrize("code", ["Unknown", "Canceled", "DeadlineExceeded"])
def test_standby_that_gives_up_on_a_lock_is_quiet(code):
    assert not problems(*(replace(period(n, "Lock", **{code: 4 * n}), deleted=4 * n) for n in (2, 60)))


def test_unsupported_range_stream_is_explained_among_many_successes():
    traffic = (period(n, "RangeStream", Unimplemented=2 * n, OK=100 * n) for n in (2, 60))
    (finding,) = problems(*traffic)
    assert finding.code is Code.REQUESTS_REFUSED
    assert "sort order" in finding.cause and "use Range" in finding.manual[0]


def test_single_unsupported_range_stream_is_quiet():
    assert not problems(*(period(n, "RangeStream", Unimplemented=1, OK=n) for n in (2, 60)))


def test_refused_lock_blames_no_user_without_authentication():
    (finding,) = problems(period(2, "Lock", Unknown=8), period(60, "Lock", Unknown=240))
    assert "lease" in finding.cause and "user" not in finding.cause and finding.certainty == "likely"


@pytest.mark.parametrize(("other", "codes"), [("Put", [Code.LARGE_READS]), ("RangeStream", [])])
def test_streamed_bytes_are_not_counted_as_range(other, codes):
    methods = {"Range": Calls({"OK": 5}), other: Calls({"OK": 5})}
    traffic = (Traffic(seconds, methods, sent=1e9) for seconds in (2, 60))
    assert [finding.code for finding in problems(*traffic)] == codes


def test_failures_of_a_past_outage_are_quiet():
    assert not problems(period(2, Unavailable=1), period(60, Unavailable=500, OK=10))


@pytest.mark.parametrize(("waiting", "codes"), [(12, [Code.FREQUENT_LOGINS]), (0, [])])
def test_logins_are_reported_while_they_go_on(waiting, codes):
    traffic = period(2, "Authenticate", waiting, OK=1), period(20, "Authenticate", waiting, OK=100)
    assert [own.code for own in problems(*traffic)] == codes


@pytest.mark.parametrize(("growth", "codes"), [(40, [Code.HELD_GROWING]), (0, [])])
def test_watchers_are_a_leak_only_while_they_grow(growth, codes):
    total = Traffic(600, held={Held.WATCHERS: 3000})
    assert [
        own.code for own in problems(replace(total, seconds=2, held={Held.WATCHERS: growth}), total)
    ] == codes


@pytest.mark.parametrize(("method", "codes"), [("Txn", [Code.REQUESTS_REFUSED]), ("Range", [])])
def test_few_refusals_are_enough_for_writes(method, codes):
    traffic = period(2, method, InvalidArgument=1), period(20, method, InvalidArgument=8)
    assert [own.code for own in problems(*traffic)] == codes


@pytest.mark.parametrize(
    ("interval", "ago", "counted", "is_reported"),
    [(0.01, 1, 0, True), (0.01, 60, 0, False), (8, 1, 0, False), (0.01, 1, 100, False)],
)
def test_expired_token_is_reported_from_the_log_unless_it_is_rare_over_or_counted(
    interval, ago, counted, is_reported
):
    traffic = (period(60, Unauthenticated=counted),)
    state = snapshot(measures={"http://h1:2379": Measures(0, traffic=traffic)})
    line = '{"level":"warn","msg":"invalid auth token"}'
    lines = [(state.wall_time - ago - n * interval, line) for n in reversed(range(100))]
    found = log_findings(state, state.rows[0], Log(lines, "", ()))
    assert [own.code for own in found] == [Code.REQUESTS_REFUSED] * is_reported


def test_counted_errors_of_the_past_do_not_hide_an_expired_token():
    traffic = period(60, Unauthenticated=0), period(9000, Unauthenticated=5000)
    state = snapshot(measures={"http://h1:2379": Measures(0, traffic=traffic)})
    lines = [(state.wall_time - n / 10, '{"msg":"invalid auth token"}') for n in reversed(range(100))]
    found = log_findings(state, state.rows[0], Log(lines, "", ()))
    assert [own.code for own in found] == [Code.REQUESTS_REFUSED]

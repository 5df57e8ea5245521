"""Few and slow refusals, from constructed counters."""

import pytest

from etcdtui.model.clues.answers import request_clues
from etcdtui.model.findings.metrics import performance
from etcdtui.model.findings.requests import needs_longer_watch
from etcdtui.model.monitoring.measures import Measures
from etcdtui.model.monitoring.traffic import Calls, Traffic
from tests.model.findings.states import snapshot

MONTH = 30 * 86400


def state_of(method, code, counts, ours=0, **others):
    """`counts` maps the length of each period to its errors. `others` are successes for each error."""

    def period(seconds, count):
        methods = {name: Calls({"OK": factor * count}) for name, factor in others.items()}
        codes = {**methods.get(method, Calls()).codes, code: count}
        return Traffic(seconds, methods | {method: Calls(codes, ours={code: ours})})

    traffic = tuple(period(*item) for item in counts.items())
    return snapshot(measures={"http://h1:2379": Measures(0, traffic=traffic, has_users=True)})


def problems(state):
    return [finding for finding in performance(state) if finding.is_problem]


def evidence(state):
    return [clue.text for clue in request_clues(state, ())]


@pytest.mark.parametrize(
    ("counts", "period"),
    [
        ({2: 1, MONTH: 1}, "since etcd started, 30d00h ago"),
        ({2: 0, 45: 1}, "since etcd started, 45s ago (none in the last 2s)"),
        ({2: 0, 60: 0, 900: 1, MONTH: 9}, "in the last 15m00s (none in the last 1m00s)"),
    ],
)
def test_one_refusal_is_evidence_with_its_period(counts, period):
    state = state_of("MemberList", "InvalidArgument", counts)
    assert evidence(state) == [f'gRPC errors {period}: 1 MemberList InvalidArgument ("user name is empty")']
    assert not problems(state) and not needs_longer_watch(state)


@pytest.mark.parametrize(
    "state",
    [
        state_of("Put", "PermissionDenied", {2: 0, 900: 0, MONTH: 9}),
        state_of("Put", "PermissionDenied", {2: 9, 60: 90}, ours=90),
        state_of("MemberPromote", "FailedPrecondition", {2: 4, 60: 90}),
        state_of("Watch", "Canceled", {2: 4, 60: 90}),
        state_of("Range", "Canceled", {2: 1, 60: 2}),
        state_of("Txn", "Unavailable", {2: 0, MONTH: 7}, Txn=1000),
        state_of("Range", "Unauthenticated", {12: 2, 600: 50}, Range=1, Authenticate=1),
    ],
    ids=["over", "ours", "promotion", "closed watch", "canceled read", "old election", "renewed token"],
)
def test_healthy_traffic_is_quiet(state):
    assert not evidence(state) and not problems(state) and not needs_longer_watch(state)


@pytest.mark.parametrize(
    "state",
    [
        state_of("Range", "PermissionDenied", {12: 2, 600: 100}, Alarm=1),
        state_of("UserAdd", "FailedPrecondition", {12: 2, 600: 100}),
        state_of("Range", "OutOfRange", {12: 2, 600: 100}, Range=1000),
        state_of("MemberList", "InvalidArgument", {6: 0, 45: 8}),
        state_of("MemberList", "InvalidArgument", {12: 1, MONTH: 8}),
        state_of("MemberList", "InvalidArgument", {2: 4, MONTH: 4}),
    ],
    ids=["health check", "provisioning", "paged list", "stopped", "one more", "one burst"],
)
def test_refusals_without_a_failing_client_are_only_evidence(state):
    assert evidence(state) and not problems(state) and not needs_longer_watch(state)


@pytest.mark.parametrize(
    ("method", "code", "others", "cause"),
    [
        ("MemberList", "InvalidArgument", {"MemberList": 1000}, "without a login"),
        ("Range", "PermissionDenied", {"Authenticate": 1}, "lack the permission"),
        ("Range", "Unauthenticated", {"Authenticate": 1}, "auth token"),
        ("Defragment", "PermissionDenied", {}, "lacks the role root"),
        ("OfALaterVersion", "Aborted", {}, ""),
    ],
)
def test_client_that_is_refused_every_five_seconds_is_watched_and_reported(method, code, others, cause):
    for early in ({2: 0, MONTH: 8}, {8: 1, MONTH: 9}):
        state = state_of(method, code, early, **others)
        assert needs_longer_watch(state) and not problems(state)

    state = state_of(method, code, {10: 2, MONTH: 10}, **others)
    (finding,) = problems(state)
    assert cause in finding.cause and "in the last 10s" in finding.message and not needs_longer_watch(state)

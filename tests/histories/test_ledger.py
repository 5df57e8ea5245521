"""The ledger's answers and the judge, on scripted histories."""

import pytest

from etcdtui.model.copies import Comparison, OwnWrites, Proof
from etcdtui.model.unknown import Unknown
from tests.histories.judge import wrong_answers
from tests.histories.ledger import Ledger, truth_of
from tests.support.requests import Delete, Put, Txn

HEALTH = Put(b"/health", b"ok")
OTHER = Put(b"/other", b"x")


def truths(copy_requests, kept_requests, *, compact=False):
    copy = Ledger()
    copy.record(Put(b"/common", b"x"))
    kept = copy.fork()

    for ledger, requests in ((copy, copy_requests), (kept, kept_requests)):
        for request in requests:
            ledger.record(request, is_client_request=not request.key.startswith(b"/etcdtui/"))
    if compact:
        copy.record(Put(b"/etcdtui/lock", b"x"), is_client_request=False)
        copy.compacted = copy.revision
    return truth_of(copy, kept), truth_of(kept, copy)


@pytest.mark.parametrize(
    ("copy", "kept", "compact", "expected"),
    [
        ([], [HEALTH], False, (0, 0, False)),
        ([Put(b"/etcdtui/lock", b"x")], [], False, (0, 0, False)),
        ([HEALTH], [HEALTH], False, (1, 0, False)),
        ([HEALTH], [OTHER, HEALTH], False, (1, 1, True)),
        ([Txn(b"/common", None, (HEALTH,))], [], False, (1, 0, False)),
        ([Put(b"/health", b"bad"), HEALTH], [OTHER, HEALTH], False, (2, 1, True)),
        ([Put(b"/health", b"bad"), HEALTH], [OTHER, HEALTH], True, (2, 1, False)),
        ([OTHER], [], True, (1, 1, True)),
        ([OTHER, Delete(b"/other")], [], False, (2, 2, True)),
        ([OTHER, Delete(b"/other")], [], True, (2, 2, False)),
        ([Delete(b"/common")], [], True, (1, 1, True)),
        ([Delete(b"/common")], [OTHER, Delete(b"/common")], True, (1, 1, False)),
    ],
)
def test_own_requests_own_revisions_and_loss(copy, kept, compact, expected):
    truth, _ = truths(copy, kept, compact=compact)
    assert (truth.own_requests, truth.own_revisions, truth.loses_data) == expected


@pytest.mark.parametrize(
    ("comparison", "is_wrong"),
    [
        (Comparison(Unknown("compacted")), False),
        (Comparison(OwnWrites(), Proof.ALL_KEYS), False),
        (Comparison(OwnWrites(2, "write")), False),
        (Comparison(OwnWrites(1, "revision")), False),
        (Comparison(Proof.ALL_KEYS), True),
        (Comparison(OwnWrites(1, "write")), True),
        (Comparison(OwnWrites(2, "revision")), True),
        (Comparison(OwnWrites(), OwnWrites()), True),
    ],
)
def test_judge_accepts_only_true_statements(comparison, is_wrong):
    copy, kept = truths([HEALTH, Delete(b"/absent")], [])
    assert bool(wrong_answers(comparison, copy, kept)) is is_wrong

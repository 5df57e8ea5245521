"""The losses that the judge excuses. The members are scripted, so this proves nothing about etcd."""

import pytest

from tests.chaos.sequences import review
from tests.chaos.sequences.judge import Judge, Serving, Violation


@pytest.fixture
def judge():
    judge = Judge(None)
    judge.saved = {"old"}
    judge.owed = {"old", "a", "b"}
    return judge


def accepts(judge, *keys):
    judge.serving = lambda: [Serving("url", 1, 1, [], set(keys))]
    try:
        judge.check()
    except Violation:
        return False
    return True


@pytest.mark.parametrize(
    ("loss", "is_accepted"),
    [
        ("none expected", False),
        ("possible: the current data is taken out of service", False),
        ("writes after revision 27 will be lost: 1 revision, the cluster is at 28", False),
        ("writes after revision 27 will be lost: up to 2\n  revisions", True),
    ],
)
def test_review_must_name_all_lost_writes(judge, loss, is_accepted):
    text = f"restore\nData loss: {loss}\nWrites:    stop\n  saved.db: 35 entries"
    judge.allow_loss(review.named_writes(review.data_loss(text)))
    assert accepts(judge, "old") is is_accepted


def test_review_covers_neither_later_writes_nor_the_snapshot(judge):
    judge.allow_loss(100)
    judge.owed.add("later")
    assert not accepts(judge, "old")
    assert not accepts(judge, "later")


def test_only_the_colleague_may_start_an_empty_cluster_and_its_writes_count(judge):
    assert not accepts(judge)

    judge.may_start_empty = True
    assert accepts(judge) and judge.is_empty

    judge.owed.add("later")
    assert not accepts(judge, "old")

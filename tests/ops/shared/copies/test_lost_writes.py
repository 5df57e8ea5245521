"""The summary's count of lost writes claims no more than the archives have shown."""

import pytest

from etcdtui.model.copies import OWN_ACCESS, OwnWrites, Proof
from etcdtui.model.notes import StepResult
from etcdtui.model.unknown import Unknown
from etcdtui.ops.arguments.recovery import ArchiveData
from etcdtui.ops.engine.plan import Outcome, Plan, Result, Step
from etcdtui.ops.shared.copies.lost_writes import GivenUp, describe_loss, final_loss
from tests.ops.stored_args import step_args

SAVED = 100
NONE = GivenUp(Proof.ALL_KEYS, SAVED, 200)
UNREAD = GivenUp(Unknown("no route"))


def ahead(revisions, count=None):
    return GivenUp(OwnWrites(count), SAVED + revisions, 200)


@pytest.mark.parametrize(
    ("n1", "n2", "expected"),
    [
        (NONE, NONE, "none; the snapshot has all writes of the old data"),
        (ahead(5, 5), ahead(8, 7), "7 writes until the members stopped; the archive of n2 has them"),
        (ahead(8), ahead(8, 7), "7 writes until the members stopped; the archive of n2 has them"),
        (
            ahead(9),
            ahead(8, 7),
            "about 9 revisions until the members stopped at revision 109; the archive of n1",
        ),
        (NONE, NONE._replace(writes=OWN_ACCESS), "changes of users or roles until"),
        (
            ahead(5, 5),
            UNREAD,
            "5 writes until the members stopped; the archive of n1 has them, and n2 may have",
        ),
        (NONE, ahead(10**9), "some, which could not be counted; the archive of n2 has them"),
        (NONE, UNREAD, "not counted for n2: no route"),
    ],
)
def test_newest_archive_is_counted_and_gaps_are_named(n1, n2, expected):
    assert describe_loss({"n1": n1, "n2": n2}, SAVED).startswith(expected)


def test_revisions_of_another_cluster_count_nothing():
    assert describe_loss({"n1": ahead(9)}, None).startswith("some, which could not be counted")


def test_archive_that_was_not_compared_is_a_gap_but_an_empty_node_is_not():
    steps = tuple(Step(step_args(ArchiveData.verb, node=node), "archive", "") for node in ("n1", "n2"))

    def loss(archive_of_n2, action="restore"):
        results = (StepResult("", archive="/old"), StepResult("", archive=archive_of_n2))
        result = Result(Plan("p", action, "", "lab", 1, steps), Outcome.DONE, "", step_results=results)
        return final_loss(result, (), {"n1": NONE})

    assert loss("/old") == ("lost writes: not counted for n2: the archived data was not compared",)
    assert loss("")[0].startswith("lost writes: none;")
    assert loss("/old", "recover-quorum") == ()

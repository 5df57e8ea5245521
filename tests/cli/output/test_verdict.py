"""The problems that make `status` and `wait` fail."""

from dataclasses import replace

import pytest

from etcdtui.cli.output.verdict import problems
from etcdtui.model.cluster import RevisionGap, Route
from tests.model.state.states import seen


def with_endpoint(route=Route.DIRECT, **status):
    """Return a healthy cluster with one more endpoint, which responds like the third member."""
    state = seen(3)
    reading = state.rows[2].reading
    reading = replace(reading, route=route, status=replace(reading.status, **status))
    extra = replace(state.rows[2], endpoint="http://other:2379", member=None, node=None, reading=reading)
    return replace(state, rows=(*state.rows, extra))


@pytest.mark.parametrize(
    ("state", "text"),
    [
        (with_endpoint(cluster_id=77), "belong to another cluster"),
        (with_endpoint(Route.CLONE), "with the same member ID"),
        (with_endpoint(member_id=77, leader=77), "split brain"),
        (replace(seen(3), revision_gaps=(RevisionGap(3, 1, 5, 9),)), "has lost writes"),
    ],
)
def test_inconsistent_members_are_a_problem(state, text):
    assert not problems(seen(3))
    assert text in "; ".join(problems(state))

"""When the removal marks are read. The provider is a mock, so this does not prove that they are found."""

from dataclasses import replace
from unittest.mock import Mock

import pytest

from etcdtui.model.releases.versions import parse_version
from etcdtui.model.unknown import Unknown
from etcdtui.ops.shared.rolling import removal_marks
from tests.ops.random_worlds import Seat, World
from tests.ops.worlds import silent


@pytest.mark.parametrize(
    ("running", "has_pods", "reads", "warns"),
    [
        ("3.5.36", False, True, False),
        ("3.5.36", True, False, True),
        ("3.6.4", False, False, False),
        ("3.6.4", True, False, False),
        ("3.7.0", False, False, False),
    ],
)
def test_only_the_step_from_an_older_minor_version_is_checked(monkeypatch, running, has_pods, reads, warns):
    read_data = Mock(return_value={})
    monkeypatch.setattr(removal_marks, "read_data", read_data)
    monkeypatch.setattr(removal_marks, "target_version", lambda facts: parse_version("3.6.17"))
    facts = Mock(state=World([Seat(1, 1)], running, leader=1).state(), steps=(), is_diagnosis=False)
    facts.provider.inspector.needs_helper_pod = has_pods

    answers = list(removal_marks.check_removal_marks(facts))

    assert read_data.called is reads
    assert [type(answer) for answer in answers] == ([Unknown] if warns else [])


def test_member_that_does_not_respond_may_have_an_older_version(monkeypatch):
    monkeypatch.setattr(removal_marks, "target_version", lambda facts: parse_version("3.6.17"))
    state = World([Seat(n, n) for n in (1, 2, 3)], "3.6.17", leader=1).state()
    state = replace(state, rows=(*state.rows[:2], replace(state.rows[2], reading=silent())))
    facts = Mock(state=state, is_diagnosis=False)
    facts.provider.inspector.needs_helper_pod = True

    assert [type(answer) for answer in removal_marks.check_removal_marks(facts)] == [Unknown]

"""When the removal marks are read. The provider is a mock, so this does not prove that they are found."""

from unittest.mock import Mock

import pytest

from etcdtui.model.releases.versions import parse_version
from etcdtui.model.unknown import Unknown
from etcdtui.ops.rolling import removal_marks
from tests.ops.random_worlds import Seat, World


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

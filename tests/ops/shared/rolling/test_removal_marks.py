"""When the removal marks are read. The provider is a mock, so this does not prove that they are found."""

from unittest.mock import Mock

import pytest

from etcdtui.errors import NotPermitted
from etcdtui.model.unknown import Unknown
from etcdtui.ops.arguments.rolling import RestartWithVersion
from etcdtui.ops.engine.plan import Step
from etcdtui.ops.shared.rolling import removal_marks
from tests.ops.actions.rolling.planning import lost, versions


def waivers(state, *, has_pods):
    """Return the names of the refusals, if no database can be read."""
    steps = (Step.of(RestartWithVersion("n3", "3.6.17"), "", ""),)
    facts = Mock(state=state, steps=steps, is_diagnosis=False, plan=Mock(undoes=False))
    facts.provider.inspector.needs_helper_pod = has_pods
    facts.request.reader.return_value.snapshot.side_effect = NotPermitted("denied")
    return [answer.check for answer in removal_marks.check_removal_marks(facts)]


@pytest.mark.parametrize("has_pods", [False, True])
@pytest.mark.parametrize(("running", "is_checked"), [("3.5.36", True), ("3.6.4", False), ("3.7.0", False)])
def test_only_the_step_from_an_older_minor_version_is_checked(monkeypatch, running, has_pods, is_checked):
    read_data = Mock(return_value={"n3": Unknown("denied")})
    monkeypatch.setattr(removal_marks, "read_data", read_data)

    names = waivers(versions(running, running, running), has_pods=has_pods)

    assert names == (["version-is-sound"] if is_checked else [])
    assert read_data.called is (is_checked and not has_pods)


def test_member_that_does_not_respond_may_have_an_older_version():
    assert waivers(lost(versions("3.6.17", "3.6.17", "3.5.36")), has_pods=True) == ["version-is-sound"]
    assert waivers(lost(versions("3.6.4", "3.6.4", "3.6.4")), has_pods=True) == []

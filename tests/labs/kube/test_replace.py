"""A pod that has lost its data is replaced by a new member on a new volume."""

from pathlib import Path

import pytest

from etcdtui.model.cluster import RunState
from tests.labs.kube.support import console_on, names
from tests.support.kube import Place, image
from tests.support.notes import note_lines
from tests.support.waiting import wait_until

pytestmark = [
    pytest.mark.kube,
    pytest.mark.long,
    pytest.mark.timeout(400),
    pytest.mark.usefixtures("in_the_lab"),
]


def test_member_with_lost_data_is_replaced_on_a_new_pvc(place: Place, tmp_path: Path) -> None:
    place.config_files(3, image=image())
    place.wait_ready(3)
    pvc = place.get("pvc", "data-etcd-1")["metadata"]["uid"]
    member = next(m["ID"] for m in place.members() if m["name"] == "etcd-1")
    with console_on(place, tmp_path) as console:
        console.ready(3)
        place.end_container("etcd-1", "rm -rf /var/lib/etcd/data/member")

        def broken() -> bool:
            row = console.session.state().find("etcd-1")
            return row is not None and row.node is not None and row.node.run_state is RunState.FAILED

        wait_until(broken, "it fails", 90, 0.3)
        plan = console.prepare("replace-member", "etcd-1")
        assert any("will be deleted" in sentence for sentence in note_lines(plan))
        (shown,) = (" ".join((s.call, *s.commands)) for s in plan.steps if s.verb == "node.empty")
        assert "DELETE" in shown and "persistentvolumeclaims/data-etcd-1" in shown
        assert [step.args.halt for step in plan.steps if step.verb == "member.remove"] == [True]
        result = console.session.execute(plan)
        assert result.outcome.value == "done", result.message
        assert names(place) == ["etcd-0", "etcd-1", "etcd-2"] and len(place.ready()) >= 2
        assert place.get("pvc", "data-etcd-1")["metadata"]["uid"] != pvc
        assert member not in {m["ID"] for m in place.members()}
        console.from_now()
        console.ready(3)

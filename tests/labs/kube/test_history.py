"""The team's history of a StatefulSet."""

import pytest

from tests.labs.kube.support import console_on

pytestmark = [pytest.mark.kube, pytest.mark.long, pytest.mark.timeout(300)]


def test_plans_are_shared_in_a_lease_and_leave_the_statefulset_alone(place, tmp_path):
    place.config_files(1)
    place.wait_ready(1)
    before = place.get("statefulset", "etcd")["metadata"]

    with console_on(place, tmp_path) as console:
        (member,) = console.ready(1).members
        for key in (b"a", b"b"):
            console.session.writer(member.id).put(key, b"value", 20)
            console.session.fresh(5)
            console.do("compact", keep=0)
    with console_on(place, tmp_path / "colleague") as console:
        console.ready(1)
        team = console.session.team.read()

    assert ([plan.action for plan in team.plans], team.problems) == (["compact"] * 2, ())
    lease = place.get("lease", "etcdtui-etcd.history")["metadata"]
    assert [owner["uid"] for owner in lease["ownerReferences"]] == [before["uid"]]
    after = place.get("statefulset", "etcd")["metadata"]
    assert after["generation"] == before["generation"]
    assert after.get("annotations") == before.get("annotations")

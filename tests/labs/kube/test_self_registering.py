"""Scaling and repairing a real StatefulSet whose pods register their own members."""

from pathlib import Path

import pytest

from etcdtui.errors import EtcdtuiError
from etcdtui.model.cluster import RunState
from tests.labs.kube.support import console_on, names
from tests.support.kube import Place
from tests.support.waiting import wait_until

pytestmark = [pytest.mark.kube, pytest.mark.timeout(500)]


@pytest.mark.long
def test_self_registering_set_is_scaled_and_repaired(place: Place, tmp_path: Path) -> None:
    place.self_managed(3)
    place.wait_ready(3)
    with console_on(place, tmp_path) as console:
        console.ready(3)
        console.do("scale", voters=4)
        assert names(place) == ["etcd-0", "etcd-1", "etcd-2", "etcd-3"]
        with pytest.raises(EtcdtuiError, match="preStop script removes its member"):
            console.prepare("restart-node", "etcd-3")
        # After a container restart, the script tries to add the member again and crash-loops.
        place.end_container("etcd-3")

        def loops() -> bool:
            row = console.session.state().find("etcd-3")
            node = row.node if row is not None else None
            return node is not None and bool(node.restarts) and node.run_state is RunState.FAILED

        wait_until(loops, "it crash-loops", 90, 0.5)
        console.do("scale", voters=3)
        assert names(place) == ["etcd-0", "etcd-1", "etcd-2"]
        console.do("scale", voters=4)
        assert names(place) == ["etcd-0", "etcd-1", "etcd-2", "etcd-3"]
        place.wait_ready(4)
        console.do("scale", voters=2)
        assert names(place) == ["etcd-0", "etcd-1"]


@pytest.mark.long
@pytest.mark.timeout(900)
def test_initial_and_self_registering_members_are_replaced(place: Place, tmp_path: Path) -> None:
    place.self_managed(3)
    place.wait_ready(3)
    with console_on(place, tmp_path) as console:
        console.ready(3)
        console.do("scale", voters=2)
        console.do("scale", voters=4)
        before = {member["ID"] for member in place.members()}
        place.end_container("etcd-3")
        wait_until(lambda: not console.row("etcd-3").reading.answered, "it is down", 90, 0.5)
        console.do("replace-member", "etcd-3")
        console.do("replace-member", "etcd-0")
        console.do("restart-node", "etcd-0")
        assert sorted(m["name"] for m in place.members() if m["ID"] not in before) == ["etcd-0", "etcd-3"]

"""The data operations on real pods whose WAL is on a second PVC.

The lab's BusyBox has no flock, so this proves nothing about the locks.
"""

from pathlib import Path

import pytest

from etcdtui.model.cluster import RunState
from etcdtui.providers.kube.statefulset.data import data_dir
from etcdtui.providers.offline import wal_dir
from etcdtui.providers.script import Script
from tests.labs.kube.scenes import carried_out, no_helper_is_left, saved
from tests.labs.kube.support import console_on
from tests.support.kube import Place, image
from tests.support.waiting import wait_until

pytestmark = [
    pytest.mark.kube,
    pytest.mark.long,
    pytest.mark.timeout(600),
    pytest.mark.usefixtures("in_the_lab"),
]
NAMES = ["etcd-0", "etcd-1", "etcd-2"]


@pytest.fixture(autouse=True)
def without_flock(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(wal_dir, "_WITH_WAL", Script("flock() { :; }\n", wal_dir._WITH_WAL))
    monkeypatch.setattr(data_dir, "WAL_TOOLS", set(wal_dir.WAL_TOOLS) - {"flock"})


def deploy(place: Place) -> None:
    objects = place.manifests("config-files")
    by_kind = {item["kind"]: item for item in objects}
    by_kind["ConfigMap"]["data"] = {
        f"{name}.yaml": f"{place.etcd_file(name, NAMES)}\nwal-dir: /wal-disk/wal\n" for name in NAMES
    }

    spec = by_kind["StatefulSet"]["spec"]
    claims = spec["volumeClaimTemplates"]
    claims.append({**claims[0], "metadata": {"name": "wal"}})
    container = spec["template"]["spec"]["containers"][0]
    container["image"] = image()
    container["volumeMounts"].append({"name": "wal", "mountPath": "/wal-disk"})
    place.apply(objects)
    place.wait_ready(3)


def color(place: Place) -> str:
    return place.etcdctl("get", "color", "--print-value-only").strip()


def test_restore_and_recovery(place: Place, tmp_path: Path) -> None:
    deploy(place)
    with console_on(place, tmp_path) as console:
        console.ready(3)
        place.etcdctl("put", "color", "blue")
        file = saved(console, tmp_path / "saved")
        place.etcdctl("put", "color", "red")
        carried_out(console.session, console.prepare("restore", snapshot=file))
        no_helper_is_left(place)
        assert color(place) == "blue"
        place.run(
            "exec", "etcd-1", "--", "sh", "-c", "grep -q red /var/lib/etcd/data.shelf-*/member/wal/*.wal"
        )

        console.from_now()
        console.ready(3)
        place.etcdctl("put", "color", "green")
        for pod in NAMES[1:]:
            place.end_container(pod, "rm -rf /var/lib/etcd/data/member /wal-disk/wal")

        def has_lost_two() -> bool:
            state = console.session.fresh(5)
            failed = [node.name for node in state.nodes if node.run_state is RunState.FAILED]
            return len(state.answers) == 1 and failed == NAMES[1:]

        wait_until(has_lost_two, "two members are lost", 90, 0.5)
        plan = console.prepare("recover-quorum", directory=str(tmp_path / "saved"))
        carried_out(console.session, plan)
        assert color(place) == "green"

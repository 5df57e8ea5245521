"""Volumes that were rolled back or emptied while all pods were stopped must not outvote the newest volume."""

import shutil
from pathlib import Path

import pytest

from etcdtui.model.findings.rules import ranked
from etcdtui.ops.engine.plan import Outcome
from tests.labs.kube.support import Console, console_on
from tests.support.kube import Place, image

pytestmark = [
    pytest.mark.kube,
    pytest.mark.long,
    pytest.mark.timeout(500),
    pytest.mark.usefixtures("in_the_lab"),
]


def stop(console: Console, place: Place) -> None:
    result = console.session.execute(console.prepare("stop-all"), override="test")
    assert result.outcome is Outcome.DONE and not place.pods(), result.message


def test_start_all_is_refused_if_a_majority_of_volumes_was_rolled_back(place: Place, tmp_path: Path) -> None:
    place.config_files(3, image=image())
    place.wait_ready(3)
    old = [place.volume(f"data-etcd-{n}") / "data" for n in (0, 1)]
    with console_on(place, tmp_path) as console:
        console.ready(3)
        place.etcdctl("put", "color", "red")
        stop(console, place)
        for number, folder in enumerate(old):
            shutil.copytree(folder, tmp_path / str(number))
        console.do("start-all")
        for number in range(5):
            place.etcdctl("put", "color", f"blue-{number}")
        stop(console, place)
        for number, folder in enumerate(old):
            shutil.rmtree(folder)
            shutil.copytree(tmp_path / str(number), folder)
        refused = console.session.execute(console.prepare("start-all"), override="test")
        assert (refused.outcome, refused.loses_data) == (Outcome.REFUSED, True), refused.message
        assert "etcd-0 lacks" in refused.message and "recover the quorum from etcd-2" in refused.message
        # Only the helper pods that inspected the volumes may exist.
        assert all(name.endswith("-etcdtui") for name in place.pods())


def test_start_all_is_refused_if_all_volumes_were_rolled_back(place: Place, tmp_path: Path) -> None:
    place.config_files(3, image=image())
    place.wait_ready(3)
    folders = [place.volume(f"data-etcd-{n}") / "data" for n in range(3)]
    with console_on(place, tmp_path) as console:
        console.ready(3)
        stop(console, place)
        for number, folder in enumerate(folders):
            shutil.copytree(folder, tmp_path / str(number))
        assert [isinstance(given.basis, str) for given in console.prepare("start-all").assurances] == [
            True
        ] * 3
        console.do("start-all")

        place.etcdctl("put", "color", "blue")
        stop(console, place)
        for number, folder in enumerate(folders):
            shutil.rmtree(folder)
            shutil.copytree(tmp_path / str(number), folder)
        refused = console.session.execute(console.prepare("start-all"), override="test")
        assert (refused.outcome, refused.loses_data) == (Outcome.REFUSED, True), refused.message
        assert "has gone back" in refused.message


def test_cluster_is_recovered_from_the_only_volume_with_data(place: Place, tmp_path: Path) -> None:
    place.config_files(3, image=image())
    place.wait_ready(3)
    for number in range(5):
        place.etcdctl("put", "color", f"blue-{number}")
    assert "blue-4" in place.etcdctl("get", "color", pod="etcd-2")
    with console_on(place, tmp_path) as console:
        console.ready(3)
        stop(console, place)
    place.run("delete", "pvc", "data-etcd-0", "data-etcd-1")
    place.run("scale", "statefulset/etcd", "--replicas=2")
    place.wait_ready(2)
    with console_on(place, tmp_path) as console:
        console.until(lambda state: state.members_known and state.leader_id and len(state.answers) == 2)
        first = ranked(console.session.diagnosis.run().findings)[0]
        assert "etcd-2 may have the only copy" in first.message and first.remedy == "recover-quorum", first
        refused = console.session.execute(console.prepare("start-all"), override="test")
        assert refused.loses_data and "etcd-2 has the only copy" in refused.message, refused.message
        options = dict(first.remedies[0].options, directory=str(tmp_path / "saved"))
        result = console.session.execute(console.prepare(first.remedy, **options), override="test")
        assert result.outcome is Outcome.DONE, result.message
        assert "blue-4" in place.etcdctl("get", "color")
        assert console.session.check_data(console.session.fresh(5)).data_loss is None

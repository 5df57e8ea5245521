"""Today's code reads all of the data that `stored.py` made a release write, and refuses newer formats."""

import json
import shutil
import zlib
from base64 import b64decode
from contextlib import closing
from dataclasses import asdict, replace
from pathlib import Path
from types import SimpleNamespace
from unittest.mock import MagicMock

import pytest

from etcdtui import paths
from etcdtui.errors import ProviderError
from etcdtui.model.cluster import ClusterState
from etcdtui.model.location import Location
from etcdtui.ops.actions.certs.inventory import store_directory
from etcdtui.ops.actions.certs.issuing import Rotation
from etcdtui.ops.shared.copies.successors import record_successor, was_replaced_by
from etcdtui.ops.shared.keys.deleted_keys import DeletedKeysFile, is_deleted_keys_file
from etcdtui.providers.kube.bootstrap.steps import _is_marked, _with_mark
from etcdtui.providers.kube.connection.api import ApiRequest
from etcdtui.providers.kube.statefulset.observe.spec import read_set
from etcdtui.providers.kube.statefulset.pods.lifecycle import Lifecycle
from etcdtui.providers.kube.statefulset.settings.reconfigure import _backup, _body
from etcdtui.providers.ssh.connection.hints import HintFile
from etcdtui.providers.ssh.connection.hop import Hop
from etcdtui.runtime.diagnosis import held_before
from tests.ops.actions.recovery.stores import v2_cluster
from tests.released.records import RELEASES, read
from tests.support.consoles import done, prepare
from tests.support.etcd import etcdctl

with_annotations = pytest.mark.parametrize(
    "release", [own for own in RELEASES if (own / "kubernetes.json").exists()], ids=lambda path: path.name
)


@pytest.fixture(params=RELEASES[3:], ids=lambda path: path.name)
def release(request):
    """The first three releases have no such recordings."""
    return request.param


@pytest.mark.parametrize("command", ["del", "purge"])
def test_saved_keys_equal_what_etcdctl_read_before_the_deletion(release, command):
    before, file = read(release / "etcdctl.json")[command], release / f"{command}.keys"
    numbers = ("create_revision", "mod_revision", "version", "lease")
    expected = [
        (b64decode(kv["key"]), b64decode(kv.get("value", "")), *(kv.get(name, 0) for name in numbers))
        for kv in before["kvs"]
    ]
    assert is_deleted_keys_file(file)
    with closing(DeletedKeysFile(file)) as saved:
        assert list(saved.keys(b"")) == expected
        assert int(saved.origin.cluster_id, 16) == before["header"]["cluster_id"]
        assert command in saved.origin.command


@pytest.mark.slow
@pytest.mark.timeout(240)
@pytest.mark.parametrize("release", RELEASES[4:], ids=lambda path: path.name)
def test_saved_v2_keys_are_restored_with_their_values_and_indexes(release, tmp_path, monkeypatch):
    monkeypatch.setenv("XDG_DATA_HOME", str(tmp_path))
    served = read(release / "v2-served.json")
    with v2_cluster(tmp_path, 1) as (provider, session, gateway):
        etcdctl(provider.seeds(), "snapshot", "save", saved := str(tmp_path / "saved.db"))
        plan = prepare(session, "restore", options={"snapshot": saved})
        # As in a resumed plan, the file exists already and has newer keys than the node.
        (file,) = (Path(step.args.path) for step in plan.steps if step.verb == "v2.save")
        file.parent.mkdir(parents=True, exist_ok=True)
        shutil.copy(release / "saved.v2", file)
        done(session.execute(plan, override="demo"))
        assert {key: gateway.v2("GET", key) for key in served} == served


@pytest.mark.parametrize("release", RELEASES[4:], ids=lambda path: path.name)
def test_record_of_held_data_equals_what_etcd_reported(release):
    headers = read(release / "held-served.json")
    state = ClusterState("demo", location=Location(uid="a boot"))
    file = paths.of_profile("held", state.name, ".json")
    file.parent.mkdir(parents=True)
    revisions = {header["member_id"]: header["revision"] for header in headers}
    intact = held_before.HeldBefore(
        headers[0]["cluster_id"], revisions, zlib.crc32(b"a"), 0, (), {}, "a boot"
    )
    shutil.copy(release / "held-intact.json", file)
    assert held_before.load(state) == intact
    lost = read(shutil.copy(release / "held-lost.json", file))
    assert lost["lost_at"] and lost["leadership"]
    assert held_before.load(state) == replace(
        intact,
        lost_at=lost["lost_at"],
        leadership=tuple(lost["leadership"]),
        keepers={"n3": headers[2]["revision"]},
    )
    file.write_text(json.dumps({**lost, "format": 2}))
    assert held_before.load(state) == held_before.NOTHING_HELD


@pytest.mark.parametrize("release", RELEASES[5:], ids=lambda path: path.name)
def test_ssh_hints_are_found_for_their_host(release):
    stored = json.loads((release / "hosts.jsonl").read_text().splitlines()[-1])["hints"]
    paths.save_record(paths.of_profile("hints", "prod", ".json"), json.dumps(stored))
    hints = HintFile("prod").of(Hop("etcd-a", "192.0.2.1", 2222, "root"))
    assert hints.keys
    assert json.loads(json.dumps(asdict(hints))).items() >= stored["root@etcd-a:2222 192.0.2.1"].items()


def test_rotation_keeps_its_progress_and_cas(release, tmp_path, monkeypatch):
    monkeypatch.setenv("XDG_DATA_HOME", str(tmp_path))
    provider, stored = SimpleNamespace(name="p", former_names=()), read(release / "rotation.json")
    store_directory(provider).mkdir(parents=True)
    shutil.copy(release / "rotation.json", store_directory(provider))
    rotation = Rotation.load(provider)
    assert (rotation.rounds, rotation.cas, rotation.needs_restart) == (1, stored["cas"], False)


def test_released_successor_links_to_a_new_one_unless_its_format_is_newer(release):
    old, new = (read(release / "etcdctl.json")[name]["header"]["cluster_id"] for name in ("del", "restored"))
    assert not was_replaced_by(old, new)
    folder = shutil.copytree(release / "successors", paths.state_dir() / "successors")
    record_successor([new], 7)
    assert was_replaced_by(old, 7)
    assert read(folder / f"{new:x}")["format"] == 1
    (folder / f"{new:x}").write_text('{"format": 2}')
    with pytest.raises(ProviderError, match=f"successors/{new:x}: written by a newer etcdtui"):
        was_replaced_by(old, 7)


@with_annotations
def test_annotations_keep_their_meaning(release):
    stages = read(release / "kubernetes.json")
    assert all(map(_is_marked, stages["unfinished"].values()))
    assert not any(map(_is_marked, stages["running"].values()))
    assert read_set(stages["stopped"]["StatefulSet"]).stopped == ("etcd-0",)
    changed = stages["stopped"]["ConfigMap"]
    (name,) = (name for name in changed["metadata"]["annotations"] if name.startswith("etcdtui/before-"))
    backup = _backup("configmap", changed, name.removeprefix("etcdtui/before-"))
    assert changed["data"] | backup == stages["running"]["ConfigMap"]["data"] != changed["data"]


@with_annotations
@pytest.mark.parametrize("reader", [read_set, _is_marked, lambda data: _backup("statefulset", data, "1")])
def test_annotations_in_a_newer_format_are_refused(release, reader):
    data = read(release / "kubernetes.json")["stopped"]["StatefulSet"]
    unnumbered = reader(data)
    data["metadata"]["annotations"]["etcdtui/format"] = "1"
    assert reader(data) == unnumbered
    data["metadata"]["annotations"]["etcdtui/format"] = "2"
    with pytest.raises(ProviderError, match="annotations of StatefulSet etcd: written by a newer etcdtui"):
        reader(data)


@with_annotations
def test_format_is_written_outside_the_pod_template(release):
    data = read(release / "kubernetes.json")["running"]["StatefulSet"]
    contents = {"container": "{}"}
    changed = _body("statefulset", data, contents, contents, "1")
    client, stop = MagicMock(), ApiRequest("PATCH", "/etcd", {"spec": {"replicas": 0}})
    client.state().etcd.known_data_dir = ""
    Lifecycle(client).scale(MagicMock(start=0), stop, stopped_from=1)
    for patch in (client.reader().api.patch.call_args.args[1], _with_mark(data, None), changed):
        assert patch["metadata"]["annotations"]["etcdtui/format"] == "1"
        assert "etcdtui/format" not in json.dumps(patch["spec"])

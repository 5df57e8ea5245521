"""Every key gets its own file below the directory, and Kubernetes objects are safe to apply."""

import json
import tempfile
from pathlib import Path

import yaml
from hypothesis import example, given
from hypothesis import strategies as st

from etcdtui.etcd.values import KeyValue
from etcdtui.ops.actions.undelete.export import write_files

PARTS = st.sampled_from(
    [b"", b".", b"..", b"a", b"a.value", b"a.yaml", b"%", b"\0", b"\xff", b"x" * 300, b"x" * 301]
)


@given(st.sets(st.lists(PARTS, min_size=1, max_size=4).map(b"/".join), max_size=8))
@example({b"a", b"/a", b"a/b", b"a.value/b", b"/../../etc/passwd"})
@example({b"/a" * 3000, b"/a" * 3001, b"/" * 5000})
def test_no_two_keys_share_a_file(keys: set[bytes]) -> None:
    with tempfile.TemporaryDirectory() as directory:
        where = Path(directory) / "new"
        write_files((KeyValue(key, key, 1, 1, 1, 0) for key in sorted(keys)), where)
        assert {file.read_bytes() for file in where.rglob("*") if file.is_file()} == keys
        assert [path.name for path in Path(directory).iterdir()] == ["new"]


def manifest(tmp_path, value):
    """Return the YAML file that is written for a value, and the warnings."""
    _, warnings = write_files([KeyValue(b"/registry/kind/name", value, 1, 1, 1, 0)], tmp_path / "out")
    (file,) = (tmp_path / "out").rglob("*.yaml")
    return file, warnings


def as_json(kind, api_version="v1", **fields):
    return json.dumps({"apiVersion": api_version, "kind": kind, "metadata": {"name": "a"}, **fields}).encode()


def test_namespaces_sort_first(tmp_path):
    file, _ = manifest(tmp_path, as_json("Namespace"))
    assert file == tmp_path / "out/%first/registry/kind/name.yaml"


def test_volume_cannot_be_reclaimed_when_applied(tmp_path):
    claim = {"namespace": "shop", "name": "data", "uid": "old", "resourceVersion": "7"}
    spec = {"claimRef": claim, "persistentVolumeReclaimPolicy": "Delete"}
    file, warnings = manifest(tmp_path, as_json("PersistentVolume", spec=spec))
    written = yaml.safe_load(file.read_text())
    assert written["spec"] == {
        "claimRef": {"namespace": "shop", "name": "data"},
        "persistentVolumeReclaimPolicy": "Retain",
    }
    assert written["metadata"]["annotations"] == {"etcdtui/reclaim-policy": "Delete"}
    assert "reclaim policy Retain" in warnings[0]


def test_job_loses_its_generated_selector(tmp_path):
    labels = {"batch.kubernetes.io/controller-uid": "old", "controller-uid": "old", "app": "a"}
    spec = {"selector": {"matchLabels": labels}, "template": {"metadata": {"labels": labels}}}
    file, warnings = manifest(tmp_path, as_json("Job", "batch/v1", spec=spec))
    assert yaml.safe_load(file.read_text())["spec"] == {"template": {"metadata": {"labels": {"app": "a"}}}}
    assert "runs again" in warnings[0]


def test_strings_that_kubectl_reads_as_other_types_are_quoted(tmp_path):
    texts = [".5e+3", "1e3", "0o17", "y", "N", "off", "~", "", "<<", "1_000"]
    data = {"words": texts, "text": "a\n b\n\n", "odd": "\x85\u2028é "}
    file, _ = manifest(tmp_path, as_json("ConfigMap", data=data))
    assert yaml.safe_load(file.read_text())["data"] == data
    items = [line.strip() for line in file.read_text().splitlines() if line.strip().startswith("- ")]
    assert [item[2] in "'\"" for item in items] == [True] * len(texts)


def test_deep_object_is_written_unchanged(tmp_path: Path) -> None:
    value = b'{"apiVersion":"x.io/v1","kind":"Widget","spec":' + b"[" * 600 + b"]" * 600 + b"}"
    _, warnings = write_files([KeyValue(b"/deep", value, 1, 1, 1, 0)], tmp_path / "out")
    assert (tmp_path / "out" / "deep.value").read_bytes() == value and "unchanged" in warnings[0]

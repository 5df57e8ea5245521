"""The stored state of a CA rotation: its format, its place, and its loss."""

import json
from types import SimpleNamespace

import pytest

from etcdtui.errors import NodeError, UsageError
from etcdtui.ops.actions.certs.inventory import HERE, store_directory
from etcdtui.ops.actions.certs.issuing import Rotation, new_files
from etcdtui.ops.arguments.certs import NewFiles
from tests.ops.actions.certs.support import Authority


def test_format_1_is_read_and_a_newer_format_is_refused(tmp_path, monkeypatch):
    monkeypatch.setenv("XDG_DATA_HOME", str(tmp_path))
    provider, rotation = (
        SimpleNamespace(name="p", former_names=()),
        Rotation(1, {Authority().cert: Authority().cert}),
    )
    rotation.save(provider)
    assert Rotation.load(provider) == rotation
    file = store_directory(provider) / "rotation.json"
    record = json.loads(file.read_text())
    assert record.pop("format") == 1
    file.write_text(json.dumps(record))
    assert Rotation.load(provider) == rotation
    file.write_text('{"format": 2, "rounds": []}')
    with pytest.raises(UsageError, match=r"rotation.json: written by a newer etcdtui \(format 2"):
        Rotation.load(provider)


def test_profile_uses_the_ca_of_a_former_name_unless_it_has_its_own(tmp_path, monkeypatch):
    monkeypatch.setenv("XDG_DATA_HOME", str(tmp_path))
    provider = SimpleNamespace(name="prod", former_names=("etcd-a",))
    assert store_directory(provider).name == "prod"

    for name in ("etcd-a", "prod"):
        directory = tmp_path / "etcdtui" / "pki" / name
        directory.mkdir(parents=True)
        (directory / "ca-key.pem").touch()
        assert store_directory(provider) == directory


def test_old_ca_is_dropped_only_while_the_state_names_its_successor(tmp_path, monkeypatch):
    """Without the state, no precondition can tell which clients the drop would lock out."""
    monkeypatch.setenv("XDG_DATA_HOME", str(tmp_path))
    context = SimpleNamespace(provider=SimpleNamespace(name="p", former_names=()))
    old, new = Authority("old"), Authority("new")
    bundle = tmp_path / "ca.crt"
    bundle.write_text(new.cert + old.cert)
    drop = NewFiles(bundles=(str(bundle),), drop=True)

    Rotation(2, {old.cert: new.cert}).save(context.provider)
    assert new_files(HERE, drop, context) == {str(bundle): new.cert.encode()}

    (store_directory(context.provider) / "rotation.json").unlink()
    with pytest.raises(NodeError, match="the state of the rotation is gone"):
        new_files(HERE, drop, context)

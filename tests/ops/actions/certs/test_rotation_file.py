"""The format number of rotation.json."""

import json
from types import SimpleNamespace

import pytest

from etcdtui.errors import UsageError
from etcdtui.ops.actions.certs.inventory import store_directory
from etcdtui.ops.actions.certs.issuing import Rotation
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

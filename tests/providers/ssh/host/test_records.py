"""The record's scripts in a real shell. The host is a stand-in, so SSH and sudo are not covered."""

import subprocess
from types import SimpleNamespace
from unittest.mock import Mock

import pytest

from etcdtui.errors import OutcomeUnknown
from etcdtui.model.state.unfinished import UNREADABLE, OperationRecord, encode_records
from etcdtui.providers.ssh.connection.commands.sudo import Root
from etcdtui.providers.ssh.host.data.records import HostRecords

RECORD = OperationRecord("a1", "a1", "restore", "o'neil %s \\n", "")


def run(argv, timeout):
    done = subprocess.run(argv, timeout=timeout, capture_output=True, check=False)
    return SimpleNamespace(code=done.returncode, out=done.stdout, last_error=done.stderr.decode())


def records_of(data, container=None):
    host = Mock(available=False, etcd=Mock(data_dir=str(data), container=container))
    host.detection.full_probe_at = 0.0
    host.usual_files.are_missing.return_value = False
    host.shell.run_privileged = run
    return HostRecords(host, lambda: Mock(run=run))


@pytest.mark.parametrize(("container", "joint"), [(None, "."), ("etcd", "/")])
def test_another_session_sees_the_record_until_it_is_removed(tmp_path, container, joint):
    data = tmp_path / "it's data"
    data.mkdir()
    writer = records_of(data, container)
    writer.save(encode_records([RECORD]))
    assert (tmp_path / f"it's data{joint}etcdtui-operations").stat().st_mode & 0o777 == 0o644
    assert records_of(data).poll() == writer.poll() == (RECORD,)
    writer.save("")
    assert records_of(data).poll() == writer.poll() == ()
    assert list(tmp_path.rglob("*")) == [data]


def test_symlinks_are_not_followed(tmp_path):
    other = tmp_path / "other"
    other.write_text("kept")
    for ending in ("", ".part"):
        (tmp_path / f"data.etcdtui-operations{ending}").symlink_to(other)
    assert records_of(tmp_path / "data").poll() == ()
    records_of(tmp_path / "data").save(encode_records([RECORD]))
    assert (other.read_text(), records_of(tmp_path / "data").poll()) == ("kept", (RECORD,))


def test_damaged_record_is_not_taken_for_none(tmp_path):
    (tmp_path / "data.etcdtui-operations").write_text("{")
    assert records_of(tmp_path / "data").poll() == (UNREADABLE,)


def test_directory_that_cannot_be_searched_is_unknown(tmp_path):
    (tmp_path / "loop").symlink_to("loop")
    records = records_of(tmp_path / "loop/data")
    assert records.poll() == () and "symbolic links" in records.unread.reason


def test_failed_read_is_unknown_until_the_next_poll(tmp_path):
    records = records_of(tmp_path / "data")
    records._host.shell.run_privileged = Mock(side_effect=OutcomeUnknown("no answer"))
    assert records.poll() == () and records.unread.reason == "no answer"

    records._host.shell.run_privileged = run
    assert records.poll() == () and records.unread is None


@pytest.mark.parametrize("is_entered", [True, False])
def test_record_is_read_again_with_the_sudo_password(tmp_path, is_entered):
    records_of(tmp_path / "data").save(encode_records([RECORD]))
    records = records_of(tmp_path / "data")
    shell = records._host.shell
    shell.root = Root.PASSWORD
    shell.run_privileged = Mock(return_value=SimpleNamespace(code=1, last_error="denied"))
    assert records.poll() == ()

    shell.run_privileged = run
    shell.unlock.return_value = is_entered
    assert records.unlock(changes_files=False) is is_entered
    assert records.poll() == ((RECORD,) if is_entered else ())
    assert (records.unread is None) is is_entered


@pytest.mark.parametrize(
    ("engine_needs_root", "changes_files", "asks"),
    [(False, False, False), (False, True, True), (True, False, True)],
)
def test_container_asks_for_the_password_only_if_it_needs_root(
    tmp_path, engine_needs_root, changes_files, asks
):
    records = records_of(tmp_path / "data", Mock(needs_root=engine_needs_root))
    shell = records._host.shell
    shell.root = Root.PASSWORD
    assert records.unlock(changes_files=changes_files) is asks
    assert shell.unlock.called is asks


def test_record_is_removed_although_the_data_directory_has_changed(tmp_path):
    records = records_of(tmp_path / "data")
    records.save(encode_records([RECORD]))
    records._host.etcd.data_dir = str(tmp_path / "default")
    records.save("")
    assert list(tmp_path.iterdir()) == []

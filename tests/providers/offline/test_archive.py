"""The shared archive and restore operations, with each provider's layout, in real shells."""

import shlex
from collections.abc import Callable, Sequence
from contextlib import contextmanager
from pathlib import Path
from types import SimpleNamespace
from unittest.mock import Mock

import pytest

from etcdtui.errors import NodeError
from etcdtui.etcd.storage.database import read_file
from etcdtui.providers.kube.statefulset.data.data_dir import PodData
from etcdtui.providers.kube.statefulset.observe.volumes import DataPlace
from etcdtui.providers.local.demo import open_demo
from etcdtui.providers.offline.archive import DATA, OCCUPIED, CommandOutput, NodeData, Restore, RestoreTool
from etcdtui.providers.offline.data_dir import ShellFiles
from etcdtui.providers.script import Script
from etcdtui.providers.ssh.connection.commands.result import CommandResult
from etcdtui.providers.ssh.host.data.data_dir import DataDir
from tests.providers.offline.plain_node import Plain, call

RESTORE = Restore("/dev/null", {"n1": "http://n1:2380"}, "token-1", 7)


def a_member(data: Path, text: str) -> None:
    (data / "member").mkdir(parents=True)
    (data / "member" / "db").write_text(text)


def held(data: Path) -> str:
    return (data / "member" / "db").read_text()


@pytest.mark.usefixtures("tools")
@pytest.mark.parametrize("is_mount", [False, True])
def test_archive_and_unarchive_can_be_repeated(tmp_path: Path, is_mount: bool) -> None:
    data = tmp_path / "it's data"
    a_member(data, "old")
    node, archive = Plain(data, is_mount=is_mount), Path(f"{data}{'/' if is_mount else '.'}shelf-x")
    operations = node.plan_archive("x"), node.plan_unarchive("x")
    assert all(str(archive) in operation.summary for operation in operations)
    for _ in range(2):
        assert node.plan_archive("x").run().archive == str(archive)
        assert (held(archive), node.token) == ("old", "blocked") and not (data / "member").exists()
    for _ in range(2):
        node.plan_unarchive("x").run()
        assert (held(data), node.token) == ("old", "first") and not archive.exists()
    assert {command for operation in operations for command in operation.commands} <= set(node.sent)


@pytest.mark.usefixtures("tools")
@pytest.mark.parametrize("has_wal", [False, True])
def test_only_the_database_of_a_failed_start_makes_way(tmp_path: Path, has_wal: bool) -> None:
    data = tmp_path / "it's data"
    a_member(data, "old")
    node = Plain(data)
    node.plan_archive("x").run()
    (data / "member/snap").mkdir(parents=True)
    (data / "member/snap/db").write_text("stub")
    if has_wal:
        (data / "member/wal").mkdir()
        with pytest.raises(NodeError, match="holds"):
            node.plan_unarchive("x").run()
    else:
        node.plan_unarchive("x").run()
        assert (held(data), (data / "member.no-wal-1/snap/db").read_text()) == ("old", "stub")


@pytest.mark.usefixtures("tools")
def test_database_that_has_lost_its_wal_is_archived_and_comes_back(tmp_path: Path) -> None:
    database = tmp_path / "data/member/snap/db"
    database.parent.mkdir(parents=True)
    database.write_text("old")
    node = Plain(tmp_path / "data")
    for operation in (node.plan_archive, node.plan_archive, node.plan_unarchive, node.plan_unarchive):
        operation("x").run()
    assert database.read_text() == "old"


@pytest.mark.parametrize(("is_alone", "token"), [(True, "blocked"), (False, "first")])
def test_replaced_node_cannot_bootstrap_alone(tmp_path: Path, is_alone: bool, token: str) -> None:
    a_member(tmp_path / "data", "old")
    node = Plain(tmp_path / "data")
    node.bootstraps_alone = lambda: is_alone
    node.plan_archive_old_data().run()
    assert node.token == token


@pytest.mark.slow
@pytest.mark.usefixtures("tools")
@pytest.mark.parametrize("is_mount", [False, True])
def test_emptied_node_names_the_archive_of_its_old_data(tmp_path: Path, is_mount: bool) -> None:
    data = tmp_path / "data"
    node = Plain(data, is_mount=is_mount)
    files = ShellFiles(str(data), lambda argv: call(argv).out.encode())
    assert not files.describe("n1").archived
    for archive_id in ("x", "x-restored"):
        a_member(data, archive_id)
        node.plan_archive(archive_id).run()
    assert files.describe("n1").archived == node.archive_path("x")


@pytest.mark.usefixtures("tools")
def test_existing_data_is_never_overwritten(tmp_path: Path) -> None:
    data, archive = tmp_path / "data", tmp_path / "data.shelf-x"
    a_member(data, "old")
    node = Plain(data)
    node.plan_archive("x").run()
    a_member(data, "new")
    node.token = "second"
    node.plan_stage_restore(RESTORE).run()
    for operation in (node.plan_archive("x"), node.plan_unarchive("x"), node.plan_restore(RESTORE)):
        with pytest.raises(NodeError, match="holds"):
            operation.run()
    # The scripts check again, in case the data has appeared in the meantime.
    for operation in (node.plan_archive("x"), node.plan_restore(RESTORE, staged=True)):
        assert call(shlex.split(*operation.commands)).code == OCCUPIED
    assert (held(data), held(archive), node.token) == ("new", "old", "second")


@pytest.mark.usefixtures("tools")
def test_new_data_is_archived_separately_under_the_same_stamp(tmp_path: Path) -> None:
    data = tmp_path / "data"
    for text in ("one", "two"):
        a_member(data, text)
        assert held(Path(Plain(data).plan_archive_old_data("now").run().archive)) == text
    assert held(tmp_path / "data.aside-now") == "one"
    assert not Plain(data).plan_archive_old_data().run().archive


@pytest.mark.usefixtures("tools")
@pytest.mark.parametrize("usage", ["--data-dir", "--bump-revision"])
def test_restore_runs_the_reviewed_commands(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, usage: str
) -> None:
    monkeypatch.setenv("USAGE", usage)
    data, part = tmp_path / "data", tmp_path / "data.etcdtui-part"
    a_member(part, "half")
    node = Plain(data)
    operation = node.plan_restore(RESTORE)
    for shown in (operation.summary, operation.commands[1]):
        assert ("--bump-revision 7" in shown) == (usage == "--bump-revision")
    assert operation.run().text == "n1: restored from /dev/null with etcdutl 9"
    assert held(data) == "" and not part.exists()
    # The fake tool ignores its flags, so a change of the database is ours.
    assert read_file(data / "member/snap/db").compacted == (0 if usage == "--bump-revision" else 5 + 7)
    assert set(operation.commands) <= set(node.sent)
    assert node.plan_restore(RESTORE).run().text == "n1: was already restored"


@pytest.mark.usefixtures("tools")
def test_upload_is_deleted_before_the_restored_data_is_flushed(tmp_path: Path, monkeypatch) -> None:
    monkeypatch.setenv("USAGE", "--bump-revision")
    node = Plain(tmp_path / "data")

    @contextmanager
    def uploaded(_snapshot):
        node.sent.append("upload")
        yield
        node.sent.append("delete the upload")

    node.uploaded = uploaded
    operation = node.plan_stage_restore(RESTORE)
    operation.run()
    clear, restore, flush = operation.commands
    assert node.sent[-5:] == ["upload", clear, restore, "delete the upload", flush]


@pytest.mark.usefixtures("tools")
@pytest.mark.parametrize(("token", "expected"), [("token-1", "staged"), ("other", "")])
def test_staged_data_is_used_only_with_its_token(tmp_path: Path, token: str, expected: str) -> None:
    data, part = tmp_path / "data", tmp_path / "data.etcdtui-part"
    a_member(part, "staged")
    (part / token).write_text("/usr/bin/etcdutl\n")
    Plain(data).plan_restore(RESTORE, staged=True).run()
    assert held(data) == expected and not part.exists()


@pytest.mark.parametrize("path", ["", "/", "data"])
def test_scripts_refuse_an_unusable_path(tmp_path: Path, monkeypatch: pytest.MonkeyPatch, path: str) -> None:
    monkeypatch.chdir(tmp_path)
    node = Plain(tmp_path)
    node.data_dir = path
    assert call(node.script(Script(DATA, "echo ran"), str(tmp_path)))[:2] == (1, "")


# -- Kubernetes ------------------------------------------------------------------------------------


def pod(data: Path) -> PodData:
    """Return a pod with Bitnami's scripts and no configuration file."""

    def run(_helper: object, argv: Sequence[str], stdin: Sequence[bytes], **_: object) -> CommandOutput:
        return call(argv, b"".join(stdin))

    pods, client = Mock(run=run), Mock()
    pods.place.return_value = DataPlace(str(data), str(data.parent), ())
    pods.find_tool.return_value = RestoreTool("etcdutl", "etcdutl 9")
    state = SimpleNamespace(etcd=SimpleNamespace(own_file=False, joins_itself=True))
    client.state.return_value = client.refresh_all.return_value = state
    client.pvc_uids.return_value = {}
    client.statefulset.return_value = {"metadata": {}}
    node = PodData(client, pods, Mock(), "n1")
    node.snapshot_path = Mock(return_value="/dev/null")  # type: ignore[method-assign]
    return node


@pytest.mark.usefixtures("tools")
def test_pod_is_fenced_restored_and_unarchived_with_its_script_files(tmp_path: Path) -> None:
    data = tmp_path / "data"
    a_member(data, "old")
    (data / "member_id").write_text("old id")
    for _ in range(2):
        assert pod(data).plan_archive("x").run().archive == f"{data}.shelf-x"
        assert (data / "member").is_file() and not (data / "member_id").exists()
    assert "restored from" in pod(data).plan_restore(RESTORE).run().text
    assert pod(data).plan_restore(RESTORE).run().text == "n1: was already restored"
    assert int((data / "member_id").read_text(), 16)
    pod(data).plan_archive("x-restored").run()
    for _ in range(2):
        pod(data).plan_unarchive("x").run()
        assert (held(data), (data / "member_id").read_text()) == ("old", "old id")
    assert not (tmp_path / "data.shelf-x").exists()


def test_pod_without_data_stays_fenced_after_an_undo(tmp_path: Path) -> None:
    data = tmp_path / "data"
    assert not pod(data).plan_archive("x").run().archive
    assert pod(data).plan_unarchive("x").run().text == "n1: held no data"
    assert (data / "member").is_file()


# -- hosts -----------------------------------------------------------------------------------------


def on_host(path: Path) -> NodeData:
    def send(argv: Sequence[str], stdin: bytes = b"", **_: object) -> CommandResult:
        code, out, err = call(argv, stdin)
        return CommandResult(code, out.encode(), err)

    files = Mock(run=send, call=send)
    files.host.etcd = SimpleNamespace(data_dir=str(path), wal_dir="", settings={}, container=None)
    data = DataDir(files).locate()
    data._source = Mock(settings={}, manifest_text="")
    data.block_bootstrap = Mock()  # type: ignore[method-assign]
    return data


@pytest.mark.parametrize("relative", [False, True])
def test_symlinked_data_of_a_host_is_archived_on_its_own_disk(tmp_path: Path, relative: bool) -> None:
    real, link = tmp_path / "disk" / "etcd", tmp_path / "lib" / "etcd"
    a_member(real, "old")
    link.parent.mkdir()
    link.symlink_to("../disk/etcd" if relative else real)
    assert on_host(link).plan_archive("1").run().archive == f"{real}.shelf-1"
    assert f"Its data is in {real}.shelf-1/member" in (real / "member").read_text()
    on_host(link).plan_unarchive("1").run()
    assert held(link) == "old"


def test_commands_stay_the_same_below_a_symlinked_parent(tmp_path: Path) -> None:
    a_member(tmp_path / "disk/etcd", "old")
    (tmp_path / "lib").symlink_to("disk")
    reviewed = on_host(tmp_path / "lib/etcd").archive_of("shelf", "1")
    on_host(tmp_path / "lib/etcd").plan_archive("1").run()
    assert on_host(tmp_path / "lib/etcd").archive_of("shelf", "1") == reviewed


def test_archive_left_next_to_the_link_by_an_older_version_is_found(tmp_path: Path) -> None:
    real, link, archive = tmp_path / "disk", tmp_path / "etcd", tmp_path / "etcd.shelf-1"
    real.mkdir()
    link.symlink_to(real)
    a_member(archive, "old")
    (archive / "node.json").write_bytes(on_host(link).make_note())
    on_host(link).plan_unarchive("1").run()
    assert held(real) == "old" and not archive.exists()


# -- local clusters --------------------------------------------------------------------------------


def move_like_older_versions(data: Path, archived: Path) -> None:
    """They moved the whole directory, or renamed the target of a symlink."""
    if not data.is_symlink():
        data.rename(archived)
        return
    real = data.resolve()
    archived.symlink_to(real.rename(f"{real}.{archived.parent.name}"))
    real.mkdir()


@pytest.mark.parametrize("is_linked", [False, True])
@pytest.mark.parametrize("older", [None, move_like_older_versions])
def test_local_archives_keep_their_layout(
    tmp_path: Path, is_linked: bool, older: Callable[[Path, Path], None] | None
) -> None:
    provider = open_demo(tmp_path / "c", nodes=1, launch=False)
    data, archive = tmp_path / "c/n1", tmp_path / "c/aside/n1-x"
    if is_linked:
        data.symlink_to(tmp_path / "disk")
    before, reviewed = (
        provider.lifecycle.plan_start("n1").summary,
        provider.data.plan_unarchive("n1", "x").commands,
    )
    if older:
        provider.data.plan_archive("n1", "x").run()
    a_member(data.resolve(), "old")
    if older:
        older(data, archive / "n1")
    for _ in range(2):
        assert provider.data.plan_archive("n1", "x").run().archive == str(archive)
        assert held(archive / "n1") == "old" and not (data / "member").exists()
        assert (tmp_path / "disk.n1-x").exists() == is_linked
    assert provider.data.plan_unarchive("n1", "x").commands == reviewed
    for _ in range(2):
        provider.data.plan_unarchive("n1", "x").run()
        assert held(data) == "old" and not archive.exists()
    assert (data.is_symlink(), provider.lifecycle.plan_start("n1").summary) == (is_linked, before)


def test_local_cluster_with_a_wal_directory_is_not_archived(tmp_path: Path) -> None:
    provider = open_demo(tmp_path / "c", nodes=1, launch=False, options=[f"--wal-dir={tmp_path}/wal"])
    with pytest.raises(NodeError, match="share their flags"):
        provider.data.plan_archive("n1", "x").check()

"""Local nodes restored from a snapshot file and started as a new cluster, on real etcd."""

import json
import shlex
import shutil
import subprocess
from pathlib import Path

import pytest

from etcdtui.errors import EtcdError, NodeError, ProviderError
from etcdtui.etcd.api import EtcdReader
from etcdtui.etcd.storage.database import read_file
from etcdtui.providers.base import is_managed
from etcdtui.providers.local.binaries import version_of
from etcdtui.providers.local.demo import open_demo
from etcdtui.providers.local.provider import LocalProvider
from tests.providers.local.support import demo, etcdctl, node, wait_healthy
from tests.support.consoles import cluster
from tests.support.tools import OLD_TOO, etcd, release
from tests.support.waiting import wait_until


def snapshot_of(provider: LocalProvider, path: Path) -> str:
    api = provider.dial(provider.seeds()[0])
    try:
        # A linearizable read ensures that this member has applied writes made through other members.
        assert api.get(b"color", 20) is not None
        path.write_bytes(b"".join(api.snapshot(10)))
    finally:
        api.close()
    return str(path)


@pytest.mark.parametrize("version", OLD_TOO)
def test_three_nodes_are_restored_into_a_new_cluster(tmp_path: Path, version: str) -> None:
    with demo(tmp_path / "c", 3, version=version) as provider:
        assert is_managed(provider)
        wait_healthy(provider)
        etcdctl(provider, "put", "color", "blue")
        file = snapshot_of(provider, tmp_path / "saved.db")
        etcdctl(provider, "put", "color", "red")
        members = {n.name: n.peer_urls[0] for n in provider.nodes()}
        with pytest.raises(NodeError, match=r"n1: etcd is running \(pid \d+\)"):
            provider.data.plan_restore("n1", file, members, "anew-1").run()
        for name in members:
            provider.lifecycle.plan_stop(name, 10).run()
        with pytest.raises(NodeError, match=r"n1: .* holds the data of a member \(move it elsewhere first"):
            provider.data.plan_restore("n1", file, members, "anew-1").run()
        for name in members:
            provider.provisioning.plan_archive_old_data(name).run()
            tool = "etcdctl" if version == "3.4" else "etcdutl"
            reviewed = provider.data.plan_restore(name, file, members, "anew-1", bump=1000)
            assert shlex.split(reviewed.commands[1])[0].endswith(f"/{tool}")
            for command in reviewed.commands:
                subprocess.run(["sh", "-c", command], check=True, capture_output=True)
            shutil.rmtree(tmp_path / "c" / name / "member")
            assert (
                f"with {tool} {version}"
                in provider.data.plan_restore(name, file, members, "anew-1", bump=1000).run().text
            )
            assert (
                provider.data.plan_restore(name, file, members, "anew-1").run().text
                == f"{name}: was already restored"
            )
        assert "--initial-cluster-token anew-1" in provider.lifecycle.plan_start("n1").summary
        for name in members:
            provider.lifecycle.plan_start(name).run()
        wait_healthy(provider)
        assert etcdctl(provider, "get", "color", "--print-value-only").strip() == "blue"
        assert len(list((tmp_path / "c" / "aside").iterdir())) == 3
        assert not list((tmp_path / "c").glob("*etcdtui-part"))


@pytest.mark.parametrize("version", OLD_TOO)
def test_one_node_becomes_a_new_cluster_with_the_old_data(tmp_path: Path, version: str) -> None:
    with demo(tmp_path, 3, version=version) as provider:
        wait_healthy(provider)
        etcdctl(provider, "put", "color", "blue")
        _read_from(provider, "n1")
        for name in ("n3", "n2", "n1"):
            provider.lifecycle.plan_kill(name).run()
        result = provider.data.tools.check_force_new("n1", "a")
        assert result.undoable and result.new_cluster_id is None
        provider.data.plan_archive("n1", "a").run()
        archived = tmp_path / "aside/n1-a/n1"
        before = _content(archived)
        assert (
            provider.data.tools.plan_copy("n1", "a").run().text.endswith("holds its data as the only member")
        )
        assert _content(archived) == before
        assert (
            provider.data.tools.plan_copy("n1", "a").run().text.endswith("holds its data as the only member")
        )
        assert not list((tmp_path / "n1").glob("etcdtui-*"))
        provider.lifecycle.plan_start("n1").run()
        url = node(provider, "n1").client_urls[0]
        api = provider.dial(url)
        try:
            _until_alone(api)
            found_key = api.get(b"color", 20)
            assert found_key is not None
            assert found_key.value == b"blue"
        finally:
            api.close()
        provider.provisioning.plan_archive_old_data("n2").run()
        with pytest.raises(NodeError, match=r"n2: .*/n2 holds no data"):
            provider.data.tools.check_force_new("n2", "a")


@pytest.mark.parametrize("version", OLD_TOO)
@pytest.mark.parametrize("added", [False, True])
def test_recovery_knows_members_that_are_only_in_the_wal(tmp_path: Path, version: str, added: bool) -> None:
    """A member that is killed before it flushes its database has the last changes only in its WAL."""
    with cluster(tmp_path, 1, version, ("--backend-batch-interval=1h",)) as provider:
        wait_healthy(provider)
        if added:
            # Flush the first member to the database, but not the second.
            provider.lifecycle.plan_stop("n1", 10).run()
            provider.lifecycle.plan_start("n1").run()
            wait_healthy(provider)
        etcdctl(provider, "put", "color", "blue")
        if added:
            command = ("member", "add", "late", "--learner", "--peer-urls=http://127.0.0.1:1", "-w", "json")
            late = json.loads(etcdctl(provider, *command))["member"]["ID"]
        provider.lifecycle.plan_kill("n1").run()
        assert read_file(tmp_path / "n1/member/snap/db").members == int(added)
        result = provider.data.tools.check_force_new("n1", "a")
        assert result.tool and (added or result.new_cluster_id is None)
        provider.data.plan_archive("n1", "a").run()
        provider.data.tools.plan_copy("n1", "a").run()
        provider.lifecycle.plan_start("n1").run()
        wait_healthy(provider)
        assert etcdctl(provider, "get", "color", "--print-value-only").strip() == "blue"
        assert len(etcdctl(provider, "member", "list").splitlines()) == 1

        # With the old cluster ID, the added member could overwrite the data unless it is rejected.
        if added and result.new_cluster_id is None:
            provider.lifecycle.plan_stop("n1", 10).run()
            assert late in provider.inspector.inspect_data("n1").removed


def _content(directory: Path) -> dict[str, bytes]:
    return {str(path): path.read_bytes() for path in directory.rglob("*") if path.is_file()}


def _read_from(provider: LocalProvider, name: str) -> None:
    """Do a linearizable read, which ensures that the member has applied all earlier writes."""
    api = provider.dial(node(provider, name).client_urls[0])
    try:
        assert api.get(b"color", 20) is not None
    finally:
        api.close()


def _until_alone(api: EtcdReader) -> None:
    def alone() -> bool:
        try:
            return len(api.member_list(20)) == 1 and api.get(b"color", 20) is not None
        except EtcdError:
            return False

    wait_until(alone, "a cluster of one")


def test_damaged_snapshot_is_reported_and_leaves_no_data(tmp_path: Path) -> None:
    file = tmp_path / "bad.db"
    file.write_bytes(b"no snapshot at all" * 100)
    with demo(tmp_path / "c", 1, launch=False) as provider:
        with pytest.raises(NodeError, match=r"n1: etcd(ut|ct)l: .*"):
            provider.data.plan_restore(
                "n1", str(file), {"n1": node(provider, "n1").peer_urls[0]}, "anew-1"
            ).run()
        assert not (tmp_path / "c" / "n1").exists()
        with pytest.raises(NodeError, match=r"n1: etcd(ut|ct)l: .*no such file"):
            provider.data.plan_restore(
                "n1", str(tmp_path / "none.db"), {"n1": node(provider, "n1").peer_urls[0]}, "anew-1"
            ).run()
        assert not list((tmp_path / "c").glob("*etcdtui-part"))


def test_missing_restore_tool_is_reported(tmp_path: Path) -> None:
    alone = tmp_path / "etcd"
    alone.symlink_to(etcd())
    open_demo(tmp_path / "c", nodes=1, launch=False)
    provider = LocalProvider(tmp_path / "c", binary=alone)
    with pytest.raises(ProviderError, match=rf"there is no etcd\w+ beside etcd {release()}"):
        provider.data.plan_restore("n1", "x.db", {"n1": "http://127.0.0.1:1"}, "t").run()


def test_installed_versions_are_listed_oldest_first(tmp_path: Path) -> None:
    old, new = etcd("3.4"), etcd("3.6")
    open_demo(tmp_path, nodes=1, launch=False)
    provider = LocalProvider(tmp_path, binary=old, offered=(str(tmp_path / "gone"),))
    versions = [release.version for release in provider.lifecycle.releases()]
    assert versions.index(version_of(old)) < versions.index(version_of(new))
    assert provider.lifecycle.node_release("n1") == version_of(old)
    with pytest.raises(ProviderError, match=r"no etcd 9\.9\.9 on this machine \(put it on PATH; found: "):
        provider.lifecycle.plan_switch("n1", "9.9.9").run()
    provider.lifecycle.plan_switch("n1", version_of(new)).run()
    assert json.loads((tmp_path / "cluster.json").read_text())["nodes"][0]["etcd_path"]
    assert provider.nodes()[0].etcd_version == version_of(new)
    assert (
        provider.lifecycle.plan_switch("n1", version_of(old))
        .run()
        .text.startswith("n1: starts with etcd 3.4")
    )


def test_restart_from_another_console_keeps_the_version(tmp_path: Path) -> None:
    """A newer etcd is installed, but a console opened later must not upgrade the node by accident."""
    etcd()
    with demo(tmp_path, 3, version="3.4") as provider:
        wait_healthy(provider)
        other = LocalProvider(tmp_path)
        assert other.lifecycle.node_release("n3").startswith("3.4")
        other.lifecycle.plan_stop("n3", 10).run()
        other.lifecycle.plan_start("n3").run()
        assert node(other, "n3").etcd_version.startswith("3.4")

"""A restart does not stop a real member whose start would be refused."""

import contextlib
import json
import shutil

import pytest

from etcdtui import exit_codes
from etcdtui.providers.local.demo import open_demo
from tests.providers.local.support import QUICK, wait_healthy
from tests.support.etcd import EtcdCluster, Proc, free_ports
from tests.support.tools import etcd


@pytest.mark.slow
def test_member_whose_files_are_gone_keeps_serving_until_it_is_stopped_on_purpose(demo):
    shutil.rmtree(demo.demo / "n2" / "member")
    shutil.rmtree(demo.demo / "n3" / "member" / "wal")
    for words in (("restart", "n2"), ("restart", "n3"), ("rolling-restart",)):
        done = demo(*words, "demo", "--yes")
        assert done.returncode == exit_codes.REFUSED and "would not start again" in done.stderr, done.stderr
    assert demo("stop", "n2", "demo", "--dry-run", "--waive", "keeps-data").returncode == 0


def test_members_whose_files_were_replaced_by_copies_are_stopped_only_for_a_repair(demo):
    """etcd exits within half a minute if its directories are gone, but it does not notice a copy."""
    snapshot = str(demo.root / "saved.db")
    assert demo("snapshot", "save", "demo", "--file", snapshot).returncode == 0
    for name in ("n2", "n3"):
        member = demo.demo / name / "member"
        shutil.copytree(member.rename(demo.root / name), member, ignore=shutil.ignore_patterns("*.tmp"))

    assert "none expected: the data stays on disk" in demo("stop", "n1", "demo", "--dry-run").stdout
    done = demo("stop", "n2", "demo", "--dry-run")
    assert done.returncode == exit_codes.REFUSED and "would be lost" in done.stdout + done.stderr
    # n1 alone is no quorum, so it may lack acknowledged writes.
    assert demo("stop-all", "demo", "--yes", "--override", "demo").returncode == exit_codes.REFUSED
    assert "data-lost-at-stop" in demo("diagnose", "demo", "-o", "json").stdout

    for repair in (
        ("replace-member", "n2", "--diverged"),
        ("restore", snapshot, "--waive", "quorum-after-loss"),
    ):
        done = demo(*repair, "demo", "--dry-run")
        assert done.returncode == 0, done.stdout + done.stderr


def test_local_member_whose_binary_is_gone_is_not_restarted(cli, tmp_path):
    """No installed etcd can take the place of this version."""
    binary = tmp_path / "etcd"
    binary.write_text(
        f'#!/bin/sh\n[ "$1" = --version ] && exec echo etcd Version: 3.6.999\nexec {etcd("3.6")} "$@"\n'
    )
    binary.chmod(0o700)
    provider = open_demo(tmp_path / "c", nodes=1, options=QUICK, binary=binary)
    try:
        wait_healthy(provider)
        pid = provider.nodes()[0].pid
        binary.unlink()
        target = ("--local", "--dir", str(tmp_path / "c"), "--override", provider.name)
        done = cli("restart", "n1", *target, "--yes")
        assert done.returncode and "3.6.999, which ran last, is no longer installed" in done.stderr, (
            done.stderr
        )
        assert provider.nodes()[0].pid == pid
        done = cli("stop", "n1", *target, "--yes")
        assert done.returncode == 0, done.stderr
    finally:
        provider.shutdown(everything=True)


def test_process_whose_log_directory_is_gone_is_not_restarted(cli, tmp_path):
    client, peer = (f"http://127.0.0.1:{port}" for port in free_ports(2))
    proc = Proc("n1", etcd(), tmp_path / "n1", client, peer)
    proc.argv = [
        str(etcd()), "--name=n1", f"--data-dir={proc.data_dir}", f"--listen-peer-urls={peer}",
        f"--listen-client-urls={client}", f"--advertise-client-urls={client}",
    ]  # fmt: skip
    with contextlib.closing(EtcdCluster(tmp_path, [proc])) as cluster:
        proc.start()
        cluster.wait_healthy()
        (tmp_path / "pid").write_text(f"{proc.pid}\n")
        files = {"pid_file": str(tmp_path / "pid"), "log_file": str(tmp_path / "gone" / "etcd.log")}
        cli.config(
            json.dumps({"profiles": {"db": {"kind": "ssh", "this_host": True, "sudo": False, **files}}})
        )
        done = cli("restart", "n1", "db", "--yes", "--override", "db", HOME=str(tmp_path))
        assert done.returncode == exit_codes.REFUSED, done.stderr
        assert f"needs the missing directory {tmp_path / 'gone'}" in done.stderr
        done = cli("stop", "n1", "db", "--dry-run", "--override", "db", HOME=str(tmp_path))
        assert "needs the missing directory" in done.stdout, done.stdout
        assert "none expected: the data stays on disk" in done.stdout
        cluster.etcdctl("put", "still", "serving")

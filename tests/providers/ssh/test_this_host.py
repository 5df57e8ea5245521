"""Manages a real etcd process without SSH. A PID file selects it, because other tests run etcd too."""

import contextlib
import json
import os
import shutil
import time
from contextlib import closing
from dataclasses import replace
from types import SimpleNamespace
from unittest import mock

import psutil
import pytest

from etcdtui.cli.parsing.parser import build_parser
from etcdtui.cli.target import remember_invocation
from etcdtui.config.profiles import LocalProfile
from etcdtui.config.remote import SshProfile, this_host_name
from etcdtui.errors import GuardRefused, NodesLocked, UsageError
from etcdtui.exit_codes import REFUSED
from etcdtui.ops.engine.plan import Step
from etcdtui.ops.reach import require_nodes
from etcdtui.providers.discovery import with_this_host
from etcdtui.providers.ssh.provider import SshProvider
from etcdtui.suggestions import Command
from tests.cli.command import Cli, one_line
from tests.ops.stored_args import step_args
from tests.support.etcd import running
from tests.support.pki import make_pki
from tests.support.sshd import profile_of, sshds

FORCED = ("here", "--yes", "--override", "here")


@contextlib.contextmanager
def on_host_of(member, root, **more):
    """Yield the command with the profile `here`, and kill the etcd that it has started."""
    pid_file = root / "etcd.pid"
    pid_file.write_text(f"{member.pid}\n")
    cli = Cli(root / "cli", {"HOME": str(root)})
    service = {"pid_file": str(pid_file), "log_file": str(member.log), **more}
    cli.config(
        json.dumps(
            {
                "default": "here",
                "profiles": {"here": {"kind": "ssh", "this_host": True, "sudo": False, **service}},
            }
        )
    )
    try:
        yield cli
    finally:
        with contextlib.suppress(psutil.Error, OSError):
            process = psutil.Process(int(pid_file.read_text()))
            if str(member.data_dir) in process.cmdline():
                process.kill()


def succeed(done):
    assert done.returncode == 0, done.stdout + done.stderr
    return done.stdout


@pytest.mark.slow
def test_restarted_etcd_has_neither_our_terminal_nor_our_environment(tmp_path):
    with running(tmp_path / "etcd", 1) as cluster, on_host_of(cluster.procs[0], tmp_path) as cli:
        succeed(cli("restart", "n1", *FORCED, SSL_CERT_FILE="/leaked"))
        pid = int((tmp_path / "etcd.pid").read_text())
        assert pid != cluster.procs[0].pid and os.getsid(pid) != os.getsid(0)
        assert "SSL_CERT_FILE" not in psutil.Process(pid).environ()


def test_plan_is_not_resumed_without_its_other_hosts():
    steps = [Step(step_args("node.start", node=node), "", "") for node in (this_host_name(), "second")]
    with (
        closing(SshProvider(SshProfile(name="here", this_host=True))) as provider,
        pytest.raises(GuardRefused, match=r"needs second \(use the same --ssh"),
    ):
        require_nodes(SimpleNamespace(steps=steps), provider, SimpleNamespace(name="here"))


@pytest.mark.slow
def test_stopped_tls_member_is_restored(tmp_path):
    with (
        running(tmp_path / "etcd", 1, tls=make_pki(tmp_path / "pki")) as cluster,
        on_host_of(cluster.procs[0], tmp_path) as cli,
    ):
        snapshot = str(tmp_path / "saved.db")
        succeed(cli("put", "key", "saved"))
        succeed(cli("snapshot", "save", snapshot))
        succeed(cli("put", "key", "later"))
        succeed(cli("kill", "n1", *FORCED))
        assert "the snapshot lists none" in cli("restore", snapshot, "here", "--dry-run").stdout
        # etcd refuses to start if a variable repeats one of its flags.
        succeed(cli("restore", snapshot, *FORCED, ETCD_NAME="leaked"))
        assert succeed(cli("get", "key")) == "key\nsaved\n"
        access = json.loads(succeed(cli("doctor", "here", "-o", "json")))[0]
        assert (access["check"], access["severity"], access["manual"]) == (this_host_name(), "ok", "")
        assert succeed(cli("doctor", "here")).startswith(f"ok: {this_host_name()}")


@pytest.mark.slow
def test_cluster_is_never_split_whatever_is_left_of_the_local_member(tmp_path):
    with running(tmp_path / "etcd", 2) as cluster:
        own, other = cluster.procs
        # As on kubeadm's first control plane.
        own.argv[own.argv.index("--initial-cluster") + 1] = f"{own.name}={own.peer_url}"
        with on_host_of(own, tmp_path, command=own.argv) as cli:

            def assert_refused(*command):
                done = cli.here(*command, *FORCED)
                assert done.returncode == REFUSED and "--ssh" in one_line(done), done.stdout + done.stderr

            snapshot = str(tmp_path / "saved.db")
            assert "2 of 2 voters healthy" in succeed(cli("status", "here"))
            succeed(cli("snapshot", "save", snapshot))
            assert_refused("restart", other.name)
            assert_refused("rolling-restart")
            assert_refused("restore", snapshot)
            own.kill()
            assert_refused("recover-quorum")
            (own.data_dir / "member/snap/db").write_bytes(b"damaged")
            assert_refused("salvage", this_host_name())
            shutil.rmtree(own.data_dir)
            assert_refused("restore", snapshot)
            own.start()
            (tmp_path / "etcd.pid").write_text(f"{own.pid}\n")
            replace(cluster, procs=[own]).wait_healthy()
            assert_refused("restore", snapshot)

            # The other host may only be off.
            other.kill()
            done = cli.here("restore", snapshot, "here", "--yes", "--waive", "quorum-after-loss")
            assert done.returncode == REFUSED and "the snapshot lists 2" in done.stdout + done.stderr


@pytest.mark.slow
def test_same_host_over_ssh_shares_the_lock_and_is_listed_once(tmp_path, monkeypatch):
    monkeypatch.setenv("HOME", str(tmp_path))
    with running(tmp_path / "etcd", 1) as cluster, sshds(tmp_path, home=tmp_path) as (server,):
        (tmp_path / "pid").write_text(f"{cluster.procs[0].pid}\n")
        profile = profile_of(server, tmp_path, pid_file=str(tmp_path / "pid"))
        with (
            closing(SshProvider(profile)) as remote,
            closing(SshProvider(replace(profile, this_host=True))) as local,
        ):
            for host in (*remote.hosts().values(), *local.hosts().values()):
                assert host.wait(30, time.monotonic())
            assert [node.name for node in local.nodes()] == [this_host_name()]
            local.locking.lock_nodes("on the node")
            with pytest.raises(NodesLocked):
                remote.locking.lock_nodes("over SSH")
            with mock.patch("etcdtui.providers.ssh.host.node_lock.SILENCE_LIMIT", 0):
                remote.locking.lock_nodes("over SSH", force=True)
            with pytest.raises(NodesLocked):
                local.locking.lock_nodes("on the node")


@pytest.mark.slow
@pytest.mark.parametrize(
    ("path", "is_offered"),
    [
        ("etc/kubernetes/manifests/etcd.yaml", True),
        ("etc/systemd/system/multi-user.target.wants/etcd.service", True),
        ("etc/systemd/system/multi-user.target.wants/etcdtui-record.service", False),
        ("lib/systemd/system/etcd.service", False),
    ],
)
def test_installed_etcd_is_offered_first(tmp_path, monkeypatch, path, is_offered):
    monkeypatch.setenv("ETCDTUI_HOST_ROOT", str(tmp_path))
    (tmp_path / path).parent.mkdir(parents=True)
    (tmp_path / path).touch()
    first = with_this_host([LocalProfile(name="demo")], is_first=True)[0]
    assert (first == SshProfile(name=this_host_name(), this_host=True)) == is_offered
    assert ("--this-host" in one_line(Cli(tmp_path / "cli")("status"))) == is_offered


@pytest.mark.slow
@pytest.mark.parametrize("other", [("demo",), ("--local",), ("--context", "c"), ("-J", "jump")])
def test_flag_cannot_be_combined_with_another_cluster(tmp_path, other):
    done = Cli(tmp_path)("rights", "--this-host", *other)
    assert done.returncode == 2 and other[0] in one_line(done)


def test_suggested_commands_select_this_host_again(monkeypatch):
    monkeypatch.setattr(os, "getuid", lambda: 0)
    monkeypatch.setenv("SUDO_USER", "ops")
    remember_invocation(build_parser("plans").parse_args(["plans", "--this-host", "--ssh", "b,c"]))
    error = UsageError("interrupted", "finish it", command=Command("resume", ("0123",)))
    assert str(error) == "interrupted (finish it: `sudo etcdtui resume 0123 --this-host --ssh b,c`)"

"""Members lose their disks and found an empty cluster with the same IDs. Uses real etcd processes."""

import contextlib
import json
import os
import shlex
import shutil
import signal
from dataclasses import replace
from pathlib import Path

import pytest

from etcdtui.errors import EtcdtuiError, NodeError
from etcdtui.etcd.values import prefix_range
from etcdtui.providers.local.demo import open_demo
from tests.cli.incidents import problems, resolve_incident
from tests.providers.local.support import node
from tests.support.consoles import cluster
from tests.support.tools import CURRENT, OLD_TOO
from tests.support.waiting import wait_until

pytestmark = pytest.mark.timeout(240)
KEYS = 30
NEVER_FLUSH = ("--backend-batch-interval=1h",)


class Stage:
    """A local cluster that is handled behind etcdtui's back."""

    def __init__(self, cli, provider):
        self.cli, self.provider = cli, provider

    def call(self, name, request):
        results = []

        def succeeds():
            url = node(self.provider, name).client_urls[0]
            with contextlib.suppress(EtcdtuiError), contextlib.closing(self.provider.dial(url)) as api:
                results.append(request(api))
            return bool(results)

        wait_until(succeeds, f"{name} serves", 60)
        return results[0]

    def put(self, name, prefix, count):
        self.call(name, lambda api: [api.put(b"%s%d" % (prefix, n), b"x", timeout=5) for n in range(count)])

    def keys(self, name):
        return self.call(name, lambda api: api.read_range(*prefix_range(b"old"), 5).count)

    def kill(self, *names):
        for name in names:
            if node(self.provider, name).pid:
                self.provider.lifecycle.plan_kill(name).run()
        wait_until(lambda: not any(node(self.provider, name).pid for name in names), "they have exited")

    def start(self, *names):
        for name in names:
            self.provider.lifecycle.plan_start(name).run()

    def wipe(self, *names):
        self.kill(*names)
        for name in names:
            shutil.rmtree(Path(node(self.provider, name).data_dir))

    def empty_majority(self):
        self.kill("n1")
        self.wipe("n2", "n3")
        self.start("n2", "n3")
        assert self.keys("n2") == self.keys("n3") == 0

    def run(self, line, code=0):
        done = self.cli(*shlex.split(line))
        assert done.returncode == code, (line, done.stdout, done.stderr)
        return done.stdout + done.stderr

    def fix(self, message):
        """Run the first finding's fix, and assert that the old keys are served without any alarm."""
        first, *others = problems(self.cli, "demo")
        assert (first["severity"], first["check"]) == ("critical", "data loss"), first
        assert message in first["message"] and first["fix"], first
        assert not any(f["remedy"] in ("start-node", "start-all", "replace-member") for f in others)
        self.run(f"{first['fix'].removeprefix('etcdtui ')} --yes")
        assert self.keys("n1") == KEYS
        self.assert_no_alarm()

    def assert_no_alarm(self):
        assert not [f for f in problems(self.cli, "demo") if f["severity"] == "critical"]
        self.run("snapshot save demo")


@contextlib.contextmanager
def staged(cli, version=CURRENT, options=(), seen=False):
    with cluster(cli.demo, version=version, options=options) as provider:
        stage = Stage(cli, provider)
        stage.put("n1", b"old", KEYS)
        assert [stage.keys(name) for name in ("n1", "n2", "n3")] == [KEYS] * 3
        if seen:
            stage.run("wait demo")
        yield stage


@pytest.mark.slow
@pytest.mark.parametrize("is_running", [True, False])
def test_only_copy_with_other_ids_is_protected_and_recovered(cli, is_running):
    """After a restore, the token in the nodes' settings may not be the token of their data."""
    with staged(cli) as stage:
        stage.wipe("n2", "n3")
        nodes = stage.provider._cluster
        for name in ("n2", "n3"):
            nodes.save(nodes.spec.changed(replace(nodes.node(name).spec, token="original")))
        stage.start("n2", "n3")
        assert stage.keys("n2") == stage.keys("n3") == 0
        if not is_running:
            stage.kill("n1")
        assert "n1 has the only copy" in stage.run("replace-member n1 demo --yes --override demo", 3)
        stage.fix("n1 has the only copy")


def test_only_copy_is_named_protected_and_recovered(cli):
    with staged(cli, seen=True) as stage:
        stage.empty_majority()
        for line in ("status demo", "health demo"):
            assert "n1 has the only copy" in stage.run(line, 1)
        assert "--accept-data-loss" in stage.run("snapshot save demo --allow-stale", 3)
        for line in (
            "start n1", "start-all", "restart n2", "replace-member n1", "remove-member n1", "scale 1",
            "recover-quorum --node n2",
        ):  # fmt: skip
            output = stage.run(f"{line} demo --yes --override demo", 3)
            assert "n1 has the only copy" in output and "--accept-data-loss" in output, line
        assert "recover demo from n1" in stage.run("recover-quorum demo --dry-run --override demo")
        resolve_incident(
            "Two members lose their disks and form an empty cluster.", cli, "demo",
            message="n1 has the only copy", remaining=("nodes", "known issues"),
        )  # fmt: skip
        assert stage.keys("n1") == KEYS


@pytest.mark.slow
@pytest.mark.parametrize("version", OLD_TOO)
@pytest.mark.parametrize("then", ["nothing", "overtaken", "overtaken, all stopped", "overtaken, n1 started"])
def test_copy_in_the_wal_of_an_unknown_cluster_is_recovered(cli, version, then):
    with staged(cli, version, NEVER_FLUSH) as stage:
        stage.empty_majority()
        assert stage.provider.inspector.inspect_data("n1").revision < KEYS
        if "overtaken" in then:
            while stage.call("n2", lambda api: api.status(5)).raft_term < 6:
                stage.kill("n2", "n3")
                stage.start("n2", "n3")
                stage.keys("n2")
            stage.put("n2", b"new", 3 * KEYS)
        if "all stopped" in then:
            stage.kill("n2", "n3")
            with contextlib.closing(open_demo(cli.demo)) as again:
                assert not any(member.pid for member in again.nodes())
        if "n1 started" in then:
            with contextlib.suppress(NodeError):
                stage.start("n1")
        stage.fix("n1 has the only copy")


@pytest.mark.slow
def test_copy_with_a_long_log_is_found_in_a_stopped_cluster(cli):
    with staged(cli) as stage:
        stage.call("n1", lambda api: [api.put(b"large", b"x" * 500_000, timeout=20) for _ in range(4)])
        stage.empty_majority()
        stage.put("n2", b"new", 3 * KEYS)
        stage.provider.shutdown(everything=True)
        stage.fix("n1 has the only copy")


@pytest.mark.slow
def test_copy_on_a_running_member_is_recovered(cli):
    with staged(cli) as stage:
        os.kill(pid := node(stage.provider, "n1").pid, signal.SIGSTOP)
        try:
            stage.wipe("n2", "n3")
            stage.start("n2", "n3")
            stage.put("n2", b"new", 10)
        finally:
            os.kill(pid, signal.SIGCONT)
        stage.fix("n1 has the only copy")


@pytest.mark.slow
@pytest.mark.parametrize("writes", [None, 0, 3 * KEYS], ids=["stopped", "empty", "overtaken"])
def test_emptied_cluster_is_restored_from_its_last_good_snapshot(cli, writes):
    with staged(cli) as stage:
        stage.run("snapshot save demo")
        stage.wipe("n1", "n2", "n3")
        assert "has lost its data" in stage.run("start-all demo --yes --override demo", 3)
        if writes is not None:
            stage.start("n1", "n2", "n3")
            stage.put("n1", b"new", writes)
            assert stage.keys("n1") == stage.keys("n2") == stage.keys("n3") == 0
            assert "has lost its data" in stage.run("status demo", 1)
        stage.fix("no node has a copy")


@pytest.mark.slow
def test_accepted_loss_ends_the_alarm_and_keeps_the_good_snapshots(cli):
    with staged(cli) as stage:
        good = [json.loads(stage.run("snapshot save demo -o json"))["file"] for _ in range(2)]
        stage.empty_majority()
        stage.run("replace-member n1 demo --yes --accept-data-loss")
        assert "data loss was accepted" in cli.audit.read_text()
        stage.assert_no_alarm()
        for _ in range(3):
            stage.put("n1", b"new", KEYS)
            stage.run("snapshot save demo --keep 1")
        assert all(Path(file).exists() for file in good)
        assert len(json.loads(stage.run("snapshot list demo -o json"))) == 4


@pytest.mark.slow
def test_alarm_ends_when_the_old_disks_are_back(cli):
    with staged(cli, seen=True) as stage:
        disks = {member.name: Path(member.data_dir) for member in stage.provider.nodes()}
        stage.kill(*disks)
        for name, disk in disks.items():
            disk.rename(cli.root / name)
        stage.start(*disks)
        assert not any(map(stage.keys, disks))
        assert "has lost its data" in stage.run("status demo", 1)
        stage.wipe(*disks)
        for name, disk in disks.items():
            (cli.root / name).rename(disk)
        stage.run("start-all demo --yes")
        stage.assert_no_alarm()


@pytest.mark.slow
def test_last_seen_state_names_the_copy_without_access_to_disks(cli):
    with staged(cli) as stage:
        target = "--endpoints " + ",".join(member.client_urls[0] for member in stage.provider.nodes())
        stage.run(f"status {target}")
        stage.empty_majority()
        stage.put("n2", b"old", 3 * KEYS)
        for _ in range(2):
            assert "n1 may have the only copy" in stage.run(f"status {target}", 1)


@pytest.mark.slow
@pytest.mark.parametrize("version", OLD_TOO)
def test_recovery_on_another_machine_raises_no_alarm(cli, version):
    with staged(cli, version) as stage:
        stage.kill("n1")
        stage.put("n2", b"new", 20)
        assert "only copy" not in stage.run("status demo", 1)
        stage.kill("n2", "n3")
        line = "recover-quorum demo --node n1 --yes --override demo --accept-data-loss"
        assert cli(*line.split(), XDG_STATE_HOME=str(cli.root / "other")).returncode == 0
        stage.assert_no_alarm()


def test_empty_nodes_do_not_start_beside_writes_that_are_only_in_the_wal(cli):
    with staged(cli, options=NEVER_FLUSH) as stage:
        stage.kill("n1")
        stage.wipe("n2", "n3")
        data = stage.provider.inspector.inspect_data("n1")
        assert data.revision == 1 and data.unapplied_writes >= KEYS
        assert "n2 holds no data, and n1 has some" in stage.run("start n2 demo --yes --override demo", 3)
        with contextlib.closing(open_demo(cli.demo)) as again:
            assert [member.name for member in again.nodes() if member.pid] == ["n1"]


@pytest.mark.slow
def test_recovery_does_not_advise_starting_empty_nodes(cli):
    with staged(cli) as stage:
        stage.wipe("n2", "n3")
        wait_until(lambda: not stage.call("n1", lambda api: api.status(5)).leader, "n1 has no leader")
        assert "starting" not in stage.run("recover-quorum demo --dry-run")


@pytest.mark.slow
def test_alarm_ends_when_the_disks_of_the_majority_are_back(cli, tmp_path):
    with staged(cli, seen=True) as stage:
        stage.kill("n1", "n2", "n3")
        directories = {name: Path(node(stage.provider, name).data_dir) for name in ("n2", "n3")}
        for name, directory in directories.items():
            shutil.copytree(directory, tmp_path / f"disk-{name}")
        stage.empty_majority()
        assert "n1 has the only copy" in stage.run("status demo", 1)
        stage.wipe("n2", "n3")
        for name, directory in directories.items():
            shutil.move(tmp_path / f"disk-{name}", directory)
        stage.run("start-all demo --yes")
        assert stage.keys("n2") == KEYS

"""Selected cases of ``python -m tests.leftovers hosts``, and the fence against Ansible."""

from random import Random

import pytest

from tests.chaos.hosts import HostStaging
from tests.chaos.operations import OPERATIONS
from tests.chaos.sequences.console import Kill
from tests.chaos.sequences.sites import HostSite
from tests.leftovers.trial import Account, play
from tests.support.tools import CURRENT
from tests.support.waiting import wait_until

pytestmark = pytest.mark.timeout(600)
BY_NAME = {operation.name: operation for operation in OPERATIONS}


@pytest.fixture
def stage(hosts, tmp_path):
    with HostStaging(hosts, Random(0), ("unit",) * 3)(tmp_path, 3, CURRENT) as stage:
        yield stage


@pytest.mark.long
def test_take_over_leaves_only_what_cleanup_lists(stage):
    play(stage, BY_NAME["restore a snapshot"], "take-over", Kill(1, verb="data.shelve"), [])


@pytest.mark.long
def test_fence_outlasts_the_old_configuration_and_leads_back(stage):
    site = HostSite(stage)
    restore = BY_NAME["restore a snapshot"]
    restore.prepare(stage)
    stage.etcdctl("put", "late", "yes")
    operator = Account(stage, "operator", [])
    operator.run(*restore.argv(stage), "--yes", kill=Kill(2, verb="data.shelve"))

    site.start(site.names, {})
    for name in site.names:
        wait_until(lambda n=name: "not a directory" in site.run(n, "journalctl", "-u", "kvstore"), "it fails")
    site.stop_all()
    for name in site.names:
        site.run(name, "sh", "-ec", f"grep '^    ' {site.data_dir(name)}/member | sh -e")

    site.start(site.names, {})
    stage.cluster.wait_healthy()
    assert stage.etcdctl("get", "late", "--print-value-only").strip() == "yes"

    def processes():
        return [site.run(name, "systemctl", "show", "-p", "MainPID", "kvstore") for name in site.names]

    before = processes()
    wait_until(lambda: not stage.etcdctl("get", "/etcdtui/lock").strip(), "the lock has expired", 120)
    undo = operator.run("undo", "--yes")
    assert (undo.code, processes()) == (0, before), undo.stderr
    assert "not reverted" not in undo.stdout + undo.stderr


@pytest.mark.long
def test_fenced_and_cleaned_hosts_can_join_again(stage):
    operator = Account(stage, "operator", [])
    recover = BY_NAME["recover from a lost quorum"]
    recover.prepare(stage)
    operator.do(*recover.argv(stage))
    assert operator.run("diagnose", "-o", "json").stdout.count('"fence-left"') == 2

    operator.do("scale", "3")
    assert "fence" not in {item["kind"] for item in operator.leftovers()}

    removed = stage.follower()
    operator.do("remove-member", removed)
    # Earlier releases left the record on a removed host.
    stage.lab[removed].run("touch", "/srv/kv.etcdtui-operations")
    operator.do("cleanup", "--remove", "retired,unneeded")
    assert "etcdtui" not in stage.lab[removed].run("ls", "/srv")
    operator.do("scale", "4")
    assert len(stage.members()) == 4

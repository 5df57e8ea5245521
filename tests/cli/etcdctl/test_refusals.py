"""Where etcd would refuse a change, `etcdtui ctl` has the message and the exit code of the real etcdctl."""

import json
import re
import shutil

import pytest

from tests.cli.etcdctl.both import Both
from tests.support.etcd import raise_alarm, running
from tests.support.releases import BUILT, USUAL
from tests.support.tools import etcd
from tests.support.waiting import wait_until

pytestmark = pytest.mark.slow

FREE_URL = "http://127.0.0.1:9"


def errors_of(both):
    """Return stderr without etcdctl's log and without durations. The order of endpoints may differ."""
    lines = (line for line in both.errors.splitlines() if not line.startswith("{"))
    return sorted(re.sub(r"took \S+", "took", line) for line in lines)


def assert_refused_alike(both, line, **variables):
    ours = both.etcdtui(f"ctl {line}", **variables), errors_of(both)
    theirs = both.etcdctl(line, **variables), errors_of(both)
    assert ours == theirs, line
    assert theirs[0][1], line


def id_of(both, proc):
    members = json.loads(both.etcdctl("member list -w json")[0])["members"]
    return next(f"{member['ID']:x}" for member in members if member.get("name") == proc.name)


@pytest.mark.parametrize("version", [USUAL, BUILT["3.5"]])
def test_user_without_the_root_role_gets_the_answer_of_etcd(tmp_path, cli, version):
    with running(tmp_path / "etcd", 2, version, extra=("--bcrypt-cost=4",)) as cluster:
        both = Both(cluster.urls, cli)
        leader = cluster.leader()
        follower = id_of(both, next(proc for proc in cluster.procs if proc is not leader))
        raise_alarm(leader.client_url, member=int(follower, 16), kind="NOSPACE")
        for line in ("user add root:r", "user add app:a", "auth enable"):
            assert both.etcdctl(line)[1] == 0

        for user in ({"ETCDCTL_USER": "app:a"}, {"ETCDCTL_USER": "app:wrong"}, {}):
            for line in (
                f"member remove {follower}", "member remove 1", f"member promote {follower}",
                f"member add x --learner --peer-urls={FREE_URL}",
                f"member update {follower} --peer-urls={FREE_URL}",
                "defrag", f"move-leader {follower}", "alarm disarm",
            ):  # fmt: skip
                assert_refused_alike(both, line, **user)

        for line in ("alarm disarm", "defrag", f"move-leader {follower}"):
            assert both.etcdtui(f"ctl {line}", ETCDCTL_USER="root:r")[1] == 0, both.errors


def test_impossible_change_gets_the_answer_of_etcd(tmp_path, cli):
    with running(tmp_path / "etcd", 1, USUAL) as cluster:
        both = Both(cluster.urls, cli)
        (proc,) = cluster.procs
        voter = id_of(both, proc)
        learner = both.etcdctl(f"member add new --learner --peer-urls={FREE_URL}")[0].split()[1]

        for line in (
            f"member remove {voter}", "member remove 1", f"member promote {learner}",
            f"member add x --learner --peer-urls={proc.peer_url}",
            f"member update {voter} --peer-urls={FREE_URL}",
            "move-leader 1", f"move-leader {learner}",
        ):  # fmt: skip
            assert_refused_alike(both, line)
        line = "member add x --peer-urls=nonsense"
        assert both.etcdtui(line) == both.etcdctl(line) == ("", 1)


def test_second_learner_gets_the_answer_of_etcd_where_the_limit_is_fixed(tmp_path, cli):
    with running(tmp_path / "etcd", 1, BUILT["3.5"]) as cluster:
        both = Both(cluster.urls, cli)
        assert both.etcdtui(f"member add new --learner --peer-urls={FREE_URL}")[1] == 0
        assert_refused_alike(both, "member add x --learner --peer-urls=http://127.0.0.1:8")


def test_member_of_an_unreachable_cluster_is_not_called_missing(cli):
    both = Both(["127.0.0.1:1"], cli)
    assert both.etcdtui("member remove 1") == ("", 1)
    assert "the member list is not known" in both.errors


def test_move_leader_accepts_the_endpoint_of_a_follower_unlike_etcdctl(tmp_path, cli):
    with running(tmp_path / "etcd", 2, USUAL) as cluster:
        leader = cluster.leader()
        follower = next(proc for proc in cluster.procs if proc is not leader)
        both = Both([follower.client_url], cli)
        line = f"move-leader {id_of(both, follower)}"

        assert both.etcdctl(line) == ("", 128) and "no leader endpoint given" in both.errors
        assert both.etcdtui(f"ctl {line}")[1] == 0, both.errors
        wait_until(lambda: cluster.leader() is follower)


def test_snapshot_of_a_cluster_that_was_recreated_empty_is_refused_unlike_by_etcdctl(tmp_path, cli):
    with running(tmp_path / "etcd", 1, USUAL) as cluster:
        both = Both(cluster.urls, cli)
        (proc,) = cluster.procs
        line = f"snapshot save {tmp_path}/s.db"
        for key in "abc":
            both.etcdctl(f"put {key} 1")
        assert both.etcdtui(f"ctl {line}")[1] == 0, both.errors

        proc.kill()
        shutil.rmtree(proc.data_dir)
        proc.start()
        wait_until(lambda: both.etcdctl("endpoint health")[1] == 0)

        assert both.etcdctl(line)[1] == 0
        assert both.etcdtui(f"ctl {line}") == ("", 3) and "--accept-data-loss" in both.errors
        assert both.etcdtui(f"ctl {line} --accept-data-loss")[1] == 0, both.errors


def test_password_is_not_set_while_a_member_would_store_it_empty(tmp_path, cli):
    def upgrade(proc):
        proc.kill()
        proc.binary = etcd(BUILT["3.5"])
        proc.argv[0] = str(proc.binary)
        proc.start()
        cluster.wait_healthy()

    with running(tmp_path / "etcd", 2, "3.4", extra=("--bcrypt-cost=4",)) as cluster:
        both = Both(cluster.urls[:1], cli)
        assert both.etcdtui("ctl user add old:a")[1] == 0

        upgrade(cluster.procs[0])
        assert both.etcdtui("ctl user add app:a")[1] == 3
        assert "would store an empty password" in both.errors

        upgrade(cluster.procs[1])
        wait_until(lambda: both.etcdtui("ctl user add app:a")[1] == 0, "the cluster works as 3.5")

"""Elections and restarts of real members, from their logs and metrics."""

import json

import pytest

from etcdtui.etcd.elections import read_leaders
from etcdtui.etcd.starts import read_starts
from tests.providers.local.support import wait_until
from tests.support.consoles import cluster
from tests.support.etcd import running
from tests.support.tools import binaries

pytestmark = pytest.mark.usefixtures("patched_etcd")


def news(cli, *target):
    findings = json.loads(cli("diagnose", *target, "--watch=0.6s", "-o", "json").stdout)
    clues = [clue for finding in findings for clue in finding.get("evidence", ())]
    return {clue["kind"]: clue for clue in clues if clue["kind"] in ("restart", "election")}


def elections(procs):
    logs = (proc.log.read_text().splitlines() for proc in procs)
    return [seen for log in logs for seen in read_leaders(log) if seen.replaced]


@pytest.mark.long
@pytest.mark.parametrize("version", list(binaries()))
def test_crash_of_the_leader_is_in_the_logs_and_the_metrics(cli, tmp_path, version):
    with running(tmp_path / "c", 3, version) as members:
        members.wait_healthy()
        target = "--endpoints", ",".join(members.urls)
        assert not news(cli, *target) and not elections(members.procs)

        (leader,) = (proc for proc in members.procs if "became leader" in proc.log.read_text())
        leader.process.kill()
        leader.process.wait()
        wait_until(lambda: elections(members.procs), "another member leads")
        leader.start()
        members.wait_healthy()
        clues = news(cli, *target)

    assert clues["restart"]["members"] == [leader.name] and clues["election"]["count"] >= 1
    first, second = read_starts(leader.log.read_text().splitlines())
    assert not first.had_data and second.had_data and not second.follows_shutdown
    assert all(seen.at for seen in elections(members.procs))


@pytest.mark.long
def test_own_work_is_quiet_but_a_crash_is_not(cli):
    with cluster(cli.demo, 3):
        assert cli("rolling-restart", "demo", "--yes").returncode == 0
        assert not news(cli, "demo")

        rows = json.loads(cli("status", "demo", "-o", "json").stdout)
        leader = next(row["name"] for row in rows if row["is_leader"])
        assert cli("kill", leader, "demo", "--yes").returncode == 0
        wait_until(lambda: news(cli, "demo"), "another member leads")
        assert cli("start", leader, "demo", "--yes").returncode == 0
        clues = news(cli, "demo")
    assert list(clues) == ["election"] and f"{leader} → " in clues["election"]["message"]

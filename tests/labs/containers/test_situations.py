"""Several projects on a host, failing containers, and the changes that are left to the operator."""

import re
import subprocess
import sys
from dataclasses import replace

import pytest

from etcdtui import exit_codes
from tests.labs.containers.lab import OPERATOR
from tests.labs.containers.layouts import BRIDGE, PODMAN, PUBLISHED, SINGLE, Cluster
from tests.support.waiting import wait_until

pytestmark = [pytest.mark.hosts, pytest.mark.timeout(1200)]


def test_keys_and_actions_belong_to_the_chosen_project(start) -> None:
    """Only the other project publishes the port that the chosen one advertises."""
    vectors = start(SINGLE)
    gateway = Cluster(vectors.lab, PUBLISHED)
    vectors.put("vectors")
    gateway.put("gateway")
    assert re.search("gateway-etcd.*vectors-etcd.*--container", vectors.run("get", "kept", code=1))
    assert "found: gateway-etcd" in vectors.run("get", "kept", "--container", "typo", code=1)
    vectors.target, vectors.name = (*vectors.target, "--container", "vectors"), "h1/vectors"
    assert vectors.run("get", "kept", "--print-value-only").strip() == "vectors"
    vectors.act("stop", "h1")
    assert [own.status(own.members[0]) for own in (vectors, gateway)] == ["exited", "running"]
    assert "gateway" not in vectors.run("status", code=exit_codes.NO_QUORUM)


@pytest.mark.long
def test_projects_with_equal_ids_share_the_state_and_the_backups(start) -> None:
    vectors = start(SINGLE)
    gateway = Cluster(vectors.lab, PUBLISHED)
    target = vectors.target
    files = []
    for cluster, name, writes in ((vectors, "vectors", 1), (gateway, "gateway", 4)):
        cluster.target = (*target, "--container", name)
        cluster.name = f"h1/{name}"
        for _ in range(writes):
            cluster.put(name)
        output = cluster.run("snapshot", "save", "--to", "twins", "--keep", "1")
        assert "deleted" not in output
        files += re.findall(r"twins/\S+\.db", output)
    assert len({file.partition("-")[0] for file in files}) == 1, "the IDs differ"
    assert "another cluster" in gateway.run("restore", files[0], "--yes", code=exit_codes.REFUSED)
    vectors.act("restart", "h1")
    output = vectors.run("snapshot", "save", "--to", "twins", "--keep", "1")
    assert [file.removeprefix("twins/") in output.partition("deleted")[2] for file in files] == [True, False]


@pytest.mark.long
@pytest.mark.parametrize("tool", ["docker", "podman"])
def test_restart_loop_is_stopped(start, tool: str) -> None:
    cluster = start(PUBLISHED if tool == "docker" else PODMAN)
    member = cluster.members[0]
    cluster.engine(member, "stop")
    cluster.damage(member)
    cluster.engine(member, "start")
    wait_until(
        lambda: int(cluster.engine(member, "inspect -f '{{.RestartCount}}'")) > 4, timeout=90, pause=0.3
    )
    cluster.act("stop", member.node)
    restarts = cluster.engine(member, "inspect -f '{{.RestartCount}}'")
    assert "damaged" in cluster.run("diagnose", code=None)
    assert cluster.engine(member, "inspect -f '{{.State.Status}} {{.RestartCount}}'") == f"exited {restarts}"


@pytest.mark.long
def test_printed_steps_replace_a_member_and_change_a_setting(start) -> None:
    cluster = start(BRIDGE)
    cluster.put("first")
    member, text = cluster.members[1], BRIDGE.files[1]
    old_members = cluster.etcdctl(cluster.members[0], "member list")
    cluster.act("stop", member.node)
    steps = cluster.act("replace-member", member.node, code=exit_codes.REFUSED)
    assert cluster.compose(1, "cat docker-compose.yml") == text.strip()
    assert "environment: ETCD_INITIAL_CLUSTER_STATE=existing" in steps
    edited = text.replace(
        "name: etcd2\n", "name: etcd2\n    environment: [ETCD_INITIAL_CLUSTER_STATE=existing]\n"
    )
    cluster.lab.sh(1, f"cat > {cluster.directory}/docker-compose.yml", edited)
    for line in re.findall(r"run: (.*)", steps):
        # etcd refuses a change of members until the others have been connected for some seconds.
        wait_until(lambda: cluster.lab.call(1, "sh", "-c", line).returncode == 0, timeout=90, pause=0.3)  # noqa: B023
    cluster.await_health(member)
    assert cluster.etcdctl(cluster.members[0], "member list") != old_members
    cluster.survives_down_and_up("first")

    steps = cluster.act(
        "settings", "set", "quota-backend-bytes=3GiB", "snapshot-count=500", code=exit_codes.REFUSED
    )
    assert f"command: --quota-backend-bytes={3 << 30}" in steps
    assert "environment: ETCD_SNAPSHOT_COUNT=500" in steps
    assert "image: localhost/etcd:v3.6.5" in cluster.act("upgrade", "3.6.5", code=exit_codes.REFUSED)


@pytest.mark.long
def test_action_is_refused_if_the_endpoint_is_not_the_member_in_the_data(start) -> None:
    cluster = start(BRIDGE)
    one, other, _ = cluster.members
    cluster.lab.sh(1, f"mv {one.data}/member {one.data}/old; cp -a {other.data}/member {one.data}/")
    assert "has the data of member" in cluster.act("stop", one.node, code=exit_codes.REFUSED)
    assert cluster.status(one) == "running"


@pytest.mark.long
def test_data_that_is_not_on_a_mount_is_not_replaced(start) -> None:
    cluster = start(replace(SINGLE, files={1: SINGLE.files[1].replace("./data:/etcd", "./data:/other")}))
    cluster.run("snapshot", "save", "--file", "first.db")
    assert "not on a bind mount" in cluster.act("restore", "first.db", code=exit_codes.REFUSED)
    assert cluster.status(cluster.members[0]) == "running"


@pytest.mark.long
def test_failed_restore_is_undone(start) -> None:
    """The last member's data cannot be archived, because it is a mount point."""
    cluster = start(BRIDGE)
    cluster.run("snapshot", "save", "--file", "first.db")
    cluster.put("later")
    last = cluster.members[-1]
    cluster.lab.sh(1, f"mount --bind {last.data}/member {last.data}/member")
    assert "everything was undone" in cluster.act("restore", "first.db", code=exit_codes.FAILED)
    cluster.survives_down_and_up("later")


@pytest.mark.long
def test_interrupted_restore_cannot_found_an_empty_cluster(start) -> None:
    """The console is killed after two members' data was archived, and their containers are started."""
    cluster = start(BRIDGE)
    cluster.run("snapshot", "save", "--file", "first.db")
    cluster.put("later")
    archived = cluster.members[:2]
    restore = sys.executable, "-m", "etcdtui", "restore", "first.db", *cluster.target, "--yes", "--override"
    kill = '"$@" & until [ -e archived ]; do sleep 0.05; done; kill -9 $!'
    with subprocess.Popen(cluster.lab.argv(OPERATOR, "sh", "-c", kill, "sh", *restore, cluster.name)):
        try:
            cluster.lab.sh(1, f"until [ -f {archived[-1].data}/member ]; do sleep 0.05; done")
        finally:
            cluster.lab.sh(OPERATOR, "touch archived")
    for member in archived:
        cluster.engine(member, "start")
    for member in archived:
        assert cluster.engine(member, "wait") != "0"
    cluster.act("undo")
    for member in cluster.members:
        cluster.await_health(member)
    cluster.survives_down_and_up("later")

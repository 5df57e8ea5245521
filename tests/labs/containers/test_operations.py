"""Every operation on each layout. The engine and the image's etcdctl judge the results."""

import sys

import pytest

from etcdtui.model.leftovers import NOTE_FILE
from tests.labs.containers.layouts import BRIDGE, HOST_NETWORK, PODMAN, PUBLISHED, SINGLE, Cluster
from tests.support.waiting import wait_until

pytestmark = [pytest.mark.hosts, pytest.mark.timeout(1200)]
LAYOUTS = {
    "single": SINGLE,
    "published": PUBLISHED,
    "bridge": BRIDGE,
    "hosts": HOST_NETWORK,
    "podman": PODMAN,
}
_LOG = """
import sys
from etcdtui.config.remote import SshProfile
from etcdtui.providers.factory import open_provider
node, *target = sys.argv[1:]
hosts = tuple(target[-1].split(",")) if "--ssh" in target else ()
provider = open_provider(SshProfile(name="lab", hosts=hosts, this_host="--this-host" in target))
provider.observer.connect(60)
print(*provider.inspector.logs.log_tail(node, 500))
provider.close()
"""
"""Reads a log as the console does."""


@pytest.fixture(params=[f"{layout}-{way}" for layout in LAYOUTS for way in ("ssh", "this_host")])
def cluster(request, start) -> Cluster:
    layout, way = request.param.split("-")
    cluster = start(LAYOUTS[layout], this_host=way == "this_host")
    cluster.put("first")
    return cluster


def watch(cluster: Cluster) -> None:
    assert "leader" in cluster.run("status")
    assert "journalctl" not in cluster.run("diagnose", code=None)
    member = cluster.members[-1]
    log = cluster.lab.call(cluster.operator, sys.executable, "-c", _LOG, member.node, *cluster.target).stdout
    assert cluster.engine(member, "logs", "2>&1").splitlines()[0] in log
    assert cluster.run("get", "kept", "--print-value-only").strip() == "first"


def control(cluster: Cluster) -> None:
    member, *others = cluster.members[::-1]
    for verb in ("stop", "kill"):
        cluster.act(verb, member.node)
        assert cluster.status(member) == "exited"
        assert all(cluster.status(other) == "running" for other in others)
        cluster.act("start", member.node)
    started = cluster.engine(member, "inspect -f '{{.State.StartedAt}}'")
    cluster.act("restart", member.node)
    assert cluster.engine(member, "inspect -f '{{.State.StartedAt}}'") != started
    cluster.survives_down_and_up("first")


def free_space(cluster: Cluster) -> None:
    member, tool = cluster.members[0], cluster.layout.tool
    put = f"yes | head -c 1200000 | {tool} exec -i {member.container} /usr/local/bin/etcdctl put big"
    wait_until(
        lambda: "space exceeded" in cluster.lab.call(member.host, "sh", "-c", put).stdout,
        timeout=90,
        pause=0.3,
    )
    cluster.act("free-space")
    cluster.etcdctl(member, "put big small")
    cluster.survives_down_and_up("first")


def owners(cluster: Cluster) -> set[str]:
    lines = (cluster.lab.sh(own.host, f"find {own.data}/member -printf '%U\\n'") for own in cluster.members)
    return {owner for text in lines for owner in text.split()}


def restore(cluster: Cluster) -> None:
    cluster.run("snapshot", "save", "--file", "first.db")
    cluster.put("later")
    cluster.act("restore", "first.db")
    assert owners(cluster) == {str(cluster.layout.owner)}
    cluster.survives_down_and_up("first")


def recover_quorum(cluster: Cluster) -> None:
    """The survivor is killed too, so that its last write is only in its WAL."""
    survivor, *lost = cluster.members
    cluster.put("recovered")
    for member in cluster.members:
        cluster.engine(member, "kill")
    for member in lost:
        cluster.lab.sh(member.host, f"rm -r {member.data}/member")
    cluster.act("recover-quorum", "--node", survivor.node)
    cluster.survives_down_and_up("recovered")
    assert len(cluster.etcdctl(survivor, "member list").splitlines()) == len(cluster.members)


def salvage(cluster: Cluster) -> None:
    cluster.put("salvaged")
    for member in cluster.members:
        cluster.engine(member, "stop")
        cluster.damage(member)
    for member in cluster.members:
        cluster.engine(member, "start")
    wait_until(lambda: "salvage" in cluster.run("diagnose", code=None), timeout=90, pause=0.3)
    cluster.act("salvage", cluster.members[0].node, "--accept-data-loss")
    assert owners(cluster) == {str(cluster.layout.owner)}
    cluster.survives_down_and_up("salvaged")


def remove_archives(cluster: Cluster) -> None:
    def archives() -> list[str]:
        return [cluster.lab.sh(own.host, f"find {own.data}* -name '*shelf-*'") for own in cluster.members]

    assert all(archives())
    assert all(cluster.lab.sh(own.host, f"find {own.data}* -name {NOTE_FILE}") for own in cluster.members)
    cluster.act("cleanup", "--remove=archive", "--accept-data-loss")
    assert not any(archives())
    cluster.survives_down_and_up("salvaged")


@pytest.mark.long
def test_members_are_watched_and_controlled(cluster: Cluster) -> None:
    watch(cluster)
    control(cluster)
    free_space(cluster)


@pytest.mark.long
def test_data_operations_survive_down_and_up(cluster: Cluster) -> None:
    restore(cluster)
    recover_quorum(cluster)
    salvage(cluster)
    remove_archives(cluster)


def test_three_containers_on_a_bridge(start) -> None:
    cluster = start(BRIDGE)
    cluster.put("first")
    assert "3 of 3 voters healthy" in cluster.run("status")
    recover_quorum(cluster)

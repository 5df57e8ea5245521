"""Proposing, preparing and decommissioning local nodes, with real etcd."""

import json
from functools import partial
from pathlib import Path

import pytest

from etcdtui.errors import NodeError, ProviderError
from etcdtui.model.cluster import RunState
from etcdtui.providers.base import is_managed
from etcdtui.providers.local.demo import attach_demo, open_demo
from etcdtui.providers.local.ports import port_of
from etcdtui.providers.local.provider import LocalProvider
from etcdtui.providers.parts.nodes import NewNode
from tests.providers.local.support import QUICK, demo, etcdctl, healthy, left_over, node, wait_healthy
from tests.support.etcd import change_members
from tests.support.tools import OLD_TOO, etcd
from tests.support.waiting import wait_until


def members(provider: LocalProvider) -> dict[str, str]:
    """Return the peer URLs by member name, from etcd's member list."""
    listed = json.loads(etcdctl(provider, "member", "list", "-w", "json"))["members"]
    return {member["name"]: member["peerURLs"][0] for member in listed if member.get("name")}


def identity(provider: LocalProvider, name: str) -> str:
    """Return a member's hex ID. Waits, because the name may not be listed right after a join."""
    wait_until(lambda: name in members(provider), f"{name} is listed")
    listed = json.loads(etcdctl(provider, "member", "list", "-w", "json"))["members"]
    return next(f"{member['ID']:x}" for member in listed if member["peerURLs"] == [members(provider)[name]])


def join(provider: LocalProvider, place: NewNode) -> None:
    """Add the member and then start its node, as a plan would."""
    before = members(provider)
    change_members(partial(etcdctl, provider), "add", place.name, f"--peer-urls={place.peer_url}")
    provider.provisioning.plan_prepare(place, {**before, place.name: place.peer_url}).run()
    provider.lifecycle.plan_start(place.name).run()
    wait_until(lambda: healthy(place.client_url), f"{place.name} healthy")


@pytest.mark.parametrize("version", OLD_TOO)
def test_node_is_added_and_decommissioned(tmp_path: Path, version: str) -> None:
    with demo(tmp_path, 1, version=version) as provider:
        assert is_managed(provider)
        wait_healthy(provider)
        etcdctl(provider, "put", "color", "blue")
        (place,) = provider.provisioning.propose_nodes(1)
        assert place.name == "n2"
        assert provider.provisioning.plan_prepare(place, {}).summary.startswith(
            f"add n2 to {tmp_path}/cluster.json"
        )
        join(provider, place)
        assert provider.started_here == ("n1", "n2")
        assert node(provider, "n2").etcd_version.startswith(version)
        assert len(provider.seeds()) == 2

        with pytest.raises(NodeError, match=r"n2: etcd is running \(pid \d+\)"):
            provider.provisioning.plan_decommission("n2").run()
        with pytest.raises(NodeError, match=r"n2: etcd is running \(pid \d+\)"):
            provider.provisioning.plan_archive_old_data("n2").run()
        gone = identity(provider, "n2")
        change_members(partial(etcdctl, provider), "remove", gone)
        provider.lifecycle.plan_stop("n2", 10).run()
        message = provider.provisioning.plan_decommission("n2").run().text
        place_of_data = Path(message.split(" are in ")[1])
        assert place_of_data.parent == tmp_path / "aside"
        assert (place_of_data / "n2" / "member").is_dir()
        assert (place_of_data / "n2.log").read_text()
        assert provider.node_names() == ("n1",)
        assert provider.provisioning.plan_decommission("n2").run().text == "n2: is no longer in cluster.json"
        assert not (tmp_path / "n2").exists()
        assert etcdctl(provider, "get", "color", "--print-value-only").strip() == "blue"
        (again,) = provider.provisioning.propose_nodes(1)
        assert again.name == "n2"
        join(provider, again)
    assert left_over(tmp_path) == []


def test_failed_node_rejoins_after_its_data_is_archived(tmp_path: Path) -> None:
    with demo(tmp_path) as provider:
        wait_healthy(provider)
        spec = provider.nodes()[2]
        place = NewNode("n3", spec.peer_urls[0], spec.client_urls[0])
        lost = identity(provider, "n3")
        provider.lifecycle.plan_kill("n3").run()
        change_members(partial(etcdctl, provider), "remove", lost)
        with pytest.raises(NodeError, match=r"n3: .* holds the data of a member"):
            provider.provisioning.plan_prepare(place, {**members(provider), "n3": place.peer_url}).run()
        operation = provider.provisioning.plan_archive_old_data("n3", "now")
        assert operation.summary == f"move {tmp_path}/n3/member to {tmp_path}/aside/n3-now/n3/"
        assert operation.run().archive == f"{tmp_path}/aside/n3-now"
        assert provider.provisioning.plan_archive_old_data("n3").run().text == "n3 had no data to archive"
        join(provider, place)
        assert set(members(provider)) == {"n1", "n2", "n3"}
        # Repeating the step, as after a console crash, is a no-op.
        assert (
            "prepared before and is running"
            in provider.provisioning.plan_prepare(
                place, {"n1": members(provider)["n1"], "n2": members(provider)["n2"], "n3": place.peer_url}
            )
            .run()
            .text
        )


INCOMPATIBLE_LOG_LINE = "2026-11-26 13:48:40.593530 C | etcdmain: incompatible with current running cluster"


def test_start_is_retried_while_the_cluster_version_is_unavailable(tmp_path: Path) -> None:
    """A wrapper script fakes the first four starts with etcd's real error message and leftover files."""
    root, tries = tmp_path / "c", tmp_path / "tries"
    program = tmp_path / "bin" / "etcd"
    program.parent.mkdir()
    program.write_text(
        f'''#!/bin/sh
case "$*" in *"--name n2"*)
    echo >>{tries}; mkdir -p {root}/n2/member/snap
    [ $(wc -l <{tries}) -gt 4 ] || {{ echo "{INCOMPATIBLE_LOG_LINE}"; exit 1; }}
esac
exec {etcd()} "$@"
'''
    )
    program.chmod(0o700)
    provider = open_demo(root, nodes=1, binary=program, options=QUICK)
    try:
        wait_healthy(provider)
        (place,) = provider.provisioning.propose_nodes(1)
        join(provider, place)
        assert (root / "n2.log").read_text().count(INCOMPATIBLE_LOG_LINE) == 4
    finally:
        provider.shutdown(everything=True)
    assert left_over(root) == []


def test_proposed_nodes_get_unused_ports_and_names(tmp_path: Path) -> None:
    provider = open_demo(tmp_path, nodes=3, launch=False)
    first, second = provider.provisioning.propose_nodes(2), provider.provisioning.propose_nodes(2)
    assert [place.name for place in first] == ["n4", "n5"]
    urls = [url for place in (*first, *second) for url in (place.peer_url, place.client_url)]
    mine = [url for n in provider.nodes() for url in (*n.peer_urls, *n.client_urls)]
    assert len({port_of(url) for url in urls + mine}) == 14
    provider.provisioning.plan_prepare(first[0], {"n4": first[0].peer_url}).run()
    assert [place.name for place in provider.provisioning.propose_nodes(2)] == ["n5", "n6"]
    (tmp_path / "n5").mkdir()
    assert [place.name for place in provider.provisioning.propose_nodes(2)] == ["n6", "n7"]


def test_prepared_node_is_visible_to_other_consoles(tmp_path: Path) -> None:
    provider = open_demo(tmp_path, nodes=1, launch=False)
    other = attach_demo(tmp_path)
    (place,) = provider.provisioning.propose_nodes(1)
    provider.provisioning.plan_prepare(
        place, {"n1": "http://127.0.0.1:1,http://127.0.0.2:1", "n2": place.peer_url}
    ).run()
    command = other.lifecycle.plan_start("n2").summary if other.nodes()[1] else ""
    assert "--initial-cluster-state existing" in command
    assert f"n1=http://127.0.0.1:1,n1=http://127.0.0.2:1,n2={place.peer_url}" in command
    with pytest.raises(NodeError, match=r"n1: is the last node of demo"):
        provider.provisioning.plan_decommission("n2").run()
        provider.provisioning.plan_decommission("n1").run()


def test_launch_skips_a_prepared_node_that_has_not_joined(tmp_path: Path) -> None:
    """The member may not exist yet. etcd would exit and make the whole launch fail."""
    provider = open_demo(tmp_path, nodes=1, options=QUICK, binary=etcd(), launch=False)
    (place,) = provider.provisioning.propose_nodes(1)
    provider.provisioning.plan_prepare(
        place, {"n1": provider.nodes()[0].peer_urls[0], "n2": place.peer_url}
    ).run()
    with demo(tmp_path, None) as again:
        assert [n.run_state for n in again.nodes()] == [RunState.RUNNING, RunState.STOPPED]
        assert again.started_here == ("n1",)


def test_archive_failure_is_reported_and_keeps_the_data(tmp_path: Path) -> None:
    provider = open_demo(tmp_path, nodes=2, launch=False)
    (tmp_path / "n2/member/wal").mkdir(parents=True)
    (tmp_path / "aside").write_text("in the way")
    with pytest.raises(ProviderError, match=r"aside: .*cannot be moved|cannot be moved to"):
        provider.provisioning.plan_archive_old_data("n2").run()
    assert (tmp_path / "n2/member/wal").is_dir()

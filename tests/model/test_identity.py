"""Which records belong to a cluster, and which state files it gets."""

import json
import sqlite3
from contextlib import closing
from dataclasses import asdict, replace

import pytest

from etcdtui import paths
from etcdtui.config.record_names import is_shared, record_name, take_announcement, unreadable_owners
from etcdtui.model.cluster import ClusterState, Member
from etcdtui.model.identity import Identity, Relation
from etcdtui.model.location import Location
from etcdtui.model.monitoring.measures import Measures
from etcdtui.providers import machine
from etcdtui.providers.endpoints import EndpointsProvider
from tests.model.build import snapshot, up


def at(address: str = "", **sites: str) -> Location:
    return Location(tuple(sites.items()), (("host", address),) if address else ())


def cluster(location: Location, name: str = "prod", peer: str = "http://localhost:2380") -> ClusterState:
    return ClusterState(name, members=(Member(1, "n1", (peer,)),), location=location)


@pytest.mark.parametrize(
    ("name", "location", "relation"),
    [
        ("clone", at("x", n1="a", n2="b"), Relation.UNSURE),
        ("prod", at("x"), Relation.SAME),
        ("prod", at("c", n3="c"), Relation.SAME),
        ("prod", at("a", n1="a", n2="replaced"), Relation.SAME),
        ("alias", at("a"), Relation.SAME),
        ("prod", at("a", n1="x", n2="y"), Relation.SAME),
        ("prod", at("x", n1="x"), Relation.OTHER),
        ("staging", at("a", n1="x"), Relation.OTHER),
        ("alias", at("c", n3="c"), Relation.UNSURE),
        ("prod", at(), Relation.SAME),
        ("alias", at(), Relation.UNSURE),
    ],
)
def test_relation(name, location, relation):
    assert Identity.of(cluster(at("a", n1="a", n2="b"))).relation(Identity(name, "c1", location)) is relation


@pytest.mark.parametrize(
    ("peer", "is_same"),
    [
        ("https://10.0.0.1:2380", True), ("https://[fd00::1]:2380", True), ("https://a.b.org:2380", True),
        ("http://127.0.0.1:2380", False), ("http://0.0.0.0:2380", False), ("http://etcd1:2380", False),
        ("http://etcd-0.etcd:2380", False), ("http://etcd-0.etcd.db.svc.cluster.local:2380", False),
        ("http://[broken", False), ("http://localhost:port", False),
    ],
)  # fmt: skip
def test_old_record_of_another_name_needs_distinct_peer_urls(peer, is_same):
    relation = Identity.of(cluster(at("a"), peer=peer)).relation(Identity("alias"))
    assert (relation is Relation.SAME) == is_same


def test_relative_endpoints_depend_on_the_machine_or_the_profile(monkeypatch):
    def location(url: str, host: str, profile: str) -> Location:
        monkeypatch.setattr(machine, "this_machine", lambda: host)
        return EndpointsProvider(profile, [url]).location()

    for url in ("localhost:2379", "[::1]:2379", "unix:///run/etcd"):
        assert location(url, "a", "prod") == location(url, "a", "alias") != location(url, "b", "prod")
    url = "etcd-0.etcd.db.svc:2379"
    assert (
        location(url, "job-1", "prod") == location(url, "job-2", "prod") != location(url, "job-1", "staging")
    )


def test_each_cluster_keeps_its_files_through_outages_and_replaced_hosts(tmp_path, monkeypatch):
    monkeypatch.setenv("XDG_STATE_HOME", str(tmp_path))
    assert record_name("c1", cluster(at("a", n1="a", n2="b"))) == "c1" and not is_shared("c1")
    for location in (at("x", n1="x", n2="y"), at("x"), at("y", n1="z", n2="y"), at("z", n1="z", n2="w")):
        assert record_name("c1", cluster(location)) == "2~c1"
    assert record_name("c1", cluster(at("jump b", n2="b"))) == "c1" and is_shared("c1")
    for damaged in ("{", '{"clusters": [{"number": 1, "name": "a", "sites": [1]}]}', '{"format": 2}'):
        (file := paths.of_profile("clusters", "c1", ".json")).write_text(damaged)
        assert record_name("c1", cluster(at("x"))) == "c1"
        assert unreadable_owners("c1") and file.read_text() == damaged


def polled(address: str, started: float, seen: float, cluster_id: int = 0xC1) -> ClusterState:
    measures = {"url": Measures(0, "1", started, seen - started)}
    state = snapshot([up(1, cluster_id=cluster_id)])
    return replace(state, name="prod", location=at(address), measures=measures)


def test_new_routes_and_restarts_keep_the_files(tmp_path, monkeypatch):
    monkeypatch.setenv("XDG_STATE_HOME", str(tmp_path))
    for day in range(1, 40):
        assert record_name("prod", polled(f"port {day}", day * 100.01, day * 100 + 90)) == "prod"
    assert record_name("prod", polled("port 39", 5000.5, 5100, cluster_id=0xC2)) == "prod"
    assert not take_announcement("prod")
    assert len(json.loads(paths.of_profile("clusters", "prod", ".json").read_text())["clusters"]) == 20


@pytest.mark.parametrize(
    ("twin", "evidence"),
    [
        (polled("b", 150.25, 300), "at the same time"),
        (polled("b", 250.25, 300), "at the same time"),
        (polled("b", 500.25, 600, cluster_id=0xC2), "different cluster IDs"),
    ],
)
def test_split_is_announced_once_and_lasts(tmp_path, monkeypatch, twin, evidence):
    monkeypatch.setenv("XDG_STATE_HOME", str(tmp_path))
    for state in (polled("a", 100.5, 200), twin, polled("a", 100.5, 400)):
        record_name("prod", state)
    assert evidence in take_announcement("prod")
    assert [record_name("prod", cluster(at(address))) for address in "ab"] == ["prod", "2~prod"]
    assert not take_announcement("prod")


@pytest.mark.parametrize(
    ("second", "cluster_id", "is_one"), [(at("b"), 1, True), (at("b", n1="x"), 1, False), (at("b"), 2, False)]
)
def test_states_that_were_split_without_evidence_are_reunited(
    tmp_path, monkeypatch, second, cluster_id, is_one
):
    monkeypatch.setenv("XDG_STATE_HOME", str(tmp_path))

    def write(directory: str, name: str, **record) -> None:
        paths.save_record(paths.of_profile(directory, name, ".json"), json.dumps(record))

    def read(directory: str):
        return json.loads(paths.of_profile(directory, "prod", ".json").read_text())

    def history(name: str):
        file = paths.of_profile("history", name, ".sqlite")
        file.parent.mkdir(exist_ok=True)
        return closing(sqlite3.connect(file))

    locations = enumerate((at("a", n1="a"), second), 1)
    write("clusters", "prod", clusters=[{"number": n, "name": "prod", **asdict(one)} for n, one in locations])
    write("held", "prod", cluster_id=1, revisions={"1": 20})
    write("held", "2~prod", cluster_id=cluster_id, revisions={"1": 1})
    for name in ("prod", "2~prod"):
        write("findings", name, targets={"url": {name: "open"}})
        with history(name) as database:
            database.executescript("CREATE TABLE events (at); INSERT INTO events VALUES (1)")

    for _ in range(2):
        assert record_name("prod", cluster(second)) == ("prod" if is_one else "2~prod")
    assert read("held")["revisions"] == {"1": 20}
    assert len(read("findings")["targets"]["url"]) == 1 + is_one
    with history("prod") as database:
        assert len(database.execute("SELECT * FROM events").fetchall()) == 1 + is_one


def test_record_under_a_former_name_belongs_to_the_profile() -> None:
    record = Identity("etcd-a", "c1", at("etcd-a:22 of etcd-a", n1="a"))
    profile = Identity("prod", "c1", at("etcd-a:22 of prod", n1="a"))
    assert profile.relation(record) is Relation.UNSURE
    assert profile._replace(former_names=("etcd-a",)).owns(record)


def test_former_name_does_not_claim_the_records_of_another_cluster() -> None:
    profile = Identity("prod", "c1", at("etcd-a:22 of prod", n1="a"), former_names=("etcd-a",))
    behind_other_bastion = Identity("etcd-a", "c1", at("gate:22 etcd-a:22 of etcd-a", n1="x"))
    other_id = Identity("etcd-a", "c2", at("etcd-a:22 of etcd-a", n1="a"))
    assert profile.relation(behind_other_bastion) is profile.relation(other_id) is Relation.OTHER

"""On a real etcd: a volume is never written without its claim, nor a Service with a taken address."""

import sqlite3

import pytest

from etcdtui import paths
from etcdtui.etcd.rpc import dial
from etcdtui.ops.actions.undelete import plan
from etcdtui.ops.engine.executors import EXECUTORS
from etcdtui.providers.endpoints import target
from tests.cli.commands.runs import run
from tests.ops.actions.undelete.store import claim, stored, volume
from tests.ops.stored_args import step_args
from tests.support.etcd import running

CLAIM, VOLUME = b"/registry/persistentvolumeclaims/shop/data", b"/registry/persistentvolumes/pv"


@pytest.fixture(scope="module")
def cluster(tmp_path_factory):
    with running(tmp_path_factory.mktemp("cluster"), 1) as cluster:
        yield cluster


@pytest.fixture
def api(cluster):
    api = dial(target(cluster.urls[0]))
    api.delete(b"\0", 20, end=b"\0")
    api.compact(api.put(b"/registry/namespaces/shop", stored("Namespace", "n1"), 20), 20)
    yield api
    api.close()


def lose(api, keys):
    for key, value in keys.items():
        api.put(key, value, 20)
    for key in keys:
        api.delete(key, 20)


def undelete(api, *words):
    return run("undelete", *words, "--endpoints", api.target.url)


def test_volume_brings_its_claim(api):
    lose(api, {CLAIM: claim(), VOLUME: volume()})
    assert undelete(api, VOLUME.decode(), "--yes") == 0
    assert api.get(CLAIM, 20).mod_revision <= api.get(VOLUME, 20).mod_revision


@pytest.mark.parametrize("when", ["before the review", "during the review"])
def test_volume_is_left_out_if_its_claim_was_recreated(api, when, monkeypatch, capsys):
    lose(api, {CLAIM: claim(), VOLUME: volume(), b"/registry/configmaps/shop/a": stored("ConfigMap", "m")})
    monkeypatch.setattr("etcdtui.cli.commands.actions.confirm", lambda *_: api.put(CLAIM, claim("c2"), 20))
    if when == "before the review":
        api.put(CLAIM, claim("c2"), 20)
    assert undelete(api, "/registry/", "--changed") == 0
    assert (api.get(CLAIM, 20).value, api.get(VOLUME, 20)) == (claim("c2"), None)
    assert "left out" in "".join(capsys.readouterr())


def test_service_is_left_out_if_its_address_is_taken_during_the_review(api, monkeypatch, capsys):
    key, service = b"/registry/services/specs/shop/web", stored("Service", spec={"clusterIP": "10.0.0.7"})
    lose(api, {key: service, CLAIM: claim()})
    monkeypatch.setattr("etcdtui.cli.commands.actions.confirm", lambda *_: api.put(key + b"-2", service, 20))
    assert undelete(api, "/registry/") == 0
    assert api.get(key, 20) is None
    assert "has taken their ClusterIP or node port: services shop/web" in capsys.readouterr().out


def test_released_volume_is_left_out(api):
    lose(api, {CLAIM: claim(), VOLUME: volume(phase="Released")})
    assert undelete(api, "/registry/", "--yes") == 0
    assert api.get(VOLUME, 20) is None


@pytest.mark.parametrize("is_claim_recreated", [False, True])
def test_plan_of_the_first_file_format_writes_the_claim_first(api, is_claim_recreated, monkeypatch):
    file = paths.state_dir() / "undelete" / "old.sqlite"
    file.parent.mkdir(parents=True, exist_ok=True)
    rows = [(VOLUME, 0, volume()), *((b"/a/%d" % n, 0, b"") for n in range(128)), (CLAIM, 1, claim())]
    database = sqlite3.connect(file)
    database.execute("CREATE TABLE keys (key BLOB PRIMARY KEY, rank, value, revision, needed)")
    database.executemany("INSERT INTO keys VALUES (?, ?, ?, 0, 0)", rows)
    database.commit()
    database.close()
    if is_claim_recreated:
        api.put(CLAIM, claim("c2"), 20)
    monkeypatch.setattr(plan, "voter", lambda _context: api)
    result = EXECUTORS["keys.undelete"](step_args("keys.undelete", chosen="old", keys=len(rows)), None)
    if is_claim_recreated:
        assert api.get(VOLUME, 20) is None
        assert "missing or was recreated: persistentvolumes pv" in result.text
    else:
        assert api.get(CLAIM, 20).mod_revision <= api.get(VOLUME, 20).mod_revision

"""An old format is converted when it is loaded, so that all other code sees only today's."""

import ast
import json
from dataclasses import replace
from pathlib import Path

import pytest

from etcdtui.model.cluster import ClusterState
from etcdtui.model.location import Location
from etcdtui.model.unknown import Unknown
from etcdtui.ops.shared.backups.snapshots import Origin, Witness, parse_origin
from etcdtui.runtime.monitoring.history import decode
from tests.support.history import Written
from tests.ui.scripted import healthy

PACKAGE = Path(__file__).parents[1] / "etcdtui"
SNAPSHOT_RECORDS = sorted(Path(__file__).with_name("released").glob("*/snapshot.json"))
FIRST_SNAPSHOT_RECORD = {
    "cluster": "demo",
    "cluster_id": "3ccb4c143db1e44e",
    "member": "n2",
    "version": "3.5.1",
    "time": 1798091113.18,
    "size": 20512,
    "sha256": "462c8dd4",
    "by": "etcdtui",
}


def imported_migrations(source: str) -> set[str]:
    if "_migration" not in source:
        return set()
    imports = (node for node in ast.walk(ast.parse(source)) if isinstance(node, ast.Import | ast.ImportFrom))
    words = " ".join(map(ast.unparse, imports)).replace(".", " ").replace(",", " ").split()
    return set(words)


def test_only_its_loader_imports_a_migration():
    imports = {file: imported_migrations(file.read_text(encoding="utf-8")) for file in PACKAGE.rglob("*.py")}
    migrations = {file.stem for file in PACKAGE.rglob("*_migration.py")}

    assert migrations
    for migration in migrations:
        loaders = [file for file, names in imports.items() if migration in names]
        assert len(loaders) == 1, f"{migration} is imported by {loaders}"


def test_place_of_an_old_state_becomes_its_uid():
    state = decode(b'{"name": "prod", "place": "kube:7f1a"}', ClusterState)
    assert state.location == Location(uid="kube:7f1a")


def test_problem_of_an_old_state_becomes_an_object():
    facts = {"settings": {"n1": {"values": {}, "problems": ["cannot be read"]}}}
    state = decode(json.dumps({"name": "prod", "place": "a", "facts": facts}).encode(), ClusterState)

    assert [problem.text for problem in state.facts.settings["n1"].problems] == ["cannot be read"]
    assert state.location.uid == "a"


def test_history_keeps_only_the_uid_of_a_location(tmp_path):
    state = replace(healthy(), location=Location(sites=(("n1", "db#1"),), uid="kube:7f1a"))
    history = Written(tmp_path / "prod.sqlite", pytest.fail)
    history.record(state)

    assert history.moment(state.wall_time).location == Location(uid="kube:7f1a")
    history.close()


@pytest.mark.parametrize("file", SNAPSHOT_RECORDS, ids=lambda file: file.parent.name)
def test_released_snapshot_record_keeps_its_plain_values(file):
    origin = parse_origin(file.read_bytes())
    plain = {key: value for key, value in json.loads(file.read_bytes()).items() if type(value) is not dict}

    assert isinstance(origin, Origin)
    assert json.loads(json.dumps({key: getattr(origin, key) for key in plain})) == plain


def test_facts_that_an_old_snapshot_record_lacks_are_unknown():
    origin = parse_origin(json.dumps(FIRST_SNAPSHOT_RECORD).encode())

    assert (origin.number, origin.revision, origin.keys, origin.link, origin.v2) == (0, *[None] * 4)
    assert (origin.location, origin.witness, origin.confirmed_by) == (Location(), Witness(), ())
    assert origin.format == 1


@pytest.mark.parametrize(
    "damage",
    [{"time": "now"}, {"size": None}, {"keys": "9"}, {"cluster": 1}, {"location": {}}, {"format": "1"}],
)
def test_snapshot_record_with_a_wrong_value_is_damaged_and_not_missing(damage):
    assert isinstance(parse_origin(json.dumps(FIRST_SNAPSHOT_RECORD | damage).encode()), Unknown)

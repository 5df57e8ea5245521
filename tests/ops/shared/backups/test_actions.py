"""The console's snapshot action saves to the profile's snapshot location."""

from dataclasses import replace
from pathlib import Path
from types import SimpleNamespace
from typing import Any, cast

import pytest

from etcdtui.config.profiles import Snapshots
from etcdtui.errors import UsageError
from etcdtui.model.cluster import Activity, ClusterState
from etcdtui.model.notes import StepResult
from etcdtui.ops.actions.backups import SNAPSHOT_SAVE
from etcdtui.ops.actions.recovery import stopped_node  # noqa: F401  # registers its executor
from etcdtui.ops.engine.action import Request, prompts
from etcdtui.ops.engine.executors import EXECUTORS
from etcdtui.ops.shared.backups import save_snapshot
from etcdtui.ops.shared.backups.snapshots import origin_of
from etcdtui.ops.shared.backups.store import SnapshotStore
from etcdtui.providers.operation import Operation
from tests.model.build import snapshot, up
from tests.ops.actions.nodes.planning import Bare
from tests.ops.shared.backups.conftest import SavedMember
from tests.ops.stored_args import step_args
from tests.support.object_storage import BUCKET

CLUSTER = snapshot([up(1, revision=40)])


def request(settings: Snapshots, **options: Any) -> Request:
    return Request(CLUSTER, Bare(), None, options, "p1", settings)


def test_form_proposes_the_settings_of_the_profile() -> None:
    settings = Snapshots("s3://bucket/prod/", keep=14)
    assert [item.proposal for item in prompts(SNAPSHOT_SAVE, request(settings))][:2] == [
        "s3://bucket/prod/",
        "14",
    ]


@pytest.mark.parametrize(("options", "keep"), [({}, 14), ({"keep": 0}, 0)])
def test_plan_without_a_form_uses_the_settings_of_the_profile(options, keep) -> None:
    (step,) = SNAPSHOT_SAVE.plan(request(Snapshots("s3://bucket/prod/", keep=14), **options)).steps
    assert (step.args.place, step.args.keep) == ("s3://bucket/prod/", keep)


@pytest.mark.parametrize(
    ("options", "is_spared"),
    [
        ({"directory": "s3://bucket/prod"}, False),
        ({"directory": "/archive"}, True),
        ({"directory": "/archive", "keep": 3}, False),
    ],
)
def test_keep_of_the_profile_spares_named_files_elsewhere(options, is_spared) -> None:
    (step,) = SNAPSHOT_SAVE.plan(request(Snapshots("s3://bucket/prod/", keep=14), **options)).steps
    assert step.args.stored().get("spares_named", False) is is_spared


def test_action_saves_to_an_address_and_prunes(any_s3: None, saved: Path) -> None:
    where = f"s3://{BUCKET}/console"
    (step,) = SNAPSHOT_SAVE.plan(request(Snapshots(), directory=where, keep=1)).steps
    assert f" > {where}/" in step.call
    member = SavedMember(saved.read_bytes())
    context = SimpleNamespace(state=lambda: CLUSTER, reader=lambda _url: member, provider=None)
    for _ in range(2):
        text = EXECUTORS[step.verb](step.args, cast("Any", context)).text
    assert "SHA-256 verified" in text and "; deleted, beyond the last 1: " in text
    assert len(SnapshotStore.at(where).listing().saved) == 1
    with pytest.raises(UsageError, match="not an object storage address"):
        SNAPSHOT_SAVE.plan(request(Snapshots(), directory="ftp://host/x"))


def test_database_of_a_stopped_node_is_saved_with_a_record(saved: Path, tmp_path: Path) -> None:
    """The provider is a fake. tests/labs/kube/test_restore.py reads a real volume."""
    database = saved.with_name("copy.db").read_bytes()
    volumes = SimpleNamespace(
        plan_read_database=lambda _node, save: Operation("", lambda: save(len(database), [database]))
    )
    provider = SimpleNamespace(orchestration=SimpleNamespace(volumes=volumes))
    path = tmp_path / "n1.db"
    args = {"node": "n1", "path": str(path), "cluster": "prod", "cluster_id": "c1"}
    context = SimpleNamespace(provider=provider, state=lambda: ClusterState("prod"))
    for _ in range(2):
        assert (
            "SHA-256 verified"
            in StepResult.of(EXECUTORS["data.salvage"](step_args("data.salvage", args), context)).text
        )
    origin = origin_of(path)
    assert (origin.member, origin.revision, origin.number) == ("n1", 41, 1)


def test_member_that_a_plan_is_stopping_is_the_last_choice() -> None:
    def source_while_stopping(*names: str) -> str:
        state = snapshot([up(1), up(2), up(3)])
        rows = [replace(row, activity=Activity.STOPPING) if row.name in names else row for row in state.rows]
        return save_snapshot.source(replace(state, rows=tuple(rows))).name

    assert source_while_stopping() == "n2"
    assert source_while_stopping("n2") == "n3"
    assert source_while_stopping("n1", "n2", "n3") == "n2"

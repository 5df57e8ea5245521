"""The review of a kill names the risks of the etcd version, and who starts the member again."""

from dataclasses import replace
from typing import cast

import pytest

from etcdtui.model.cluster import ClusterState
from etcdtui.model.notes import Topic
from etcdtui.ops.actions.nodes.start_stop import plan_kill_node
from etcdtui.ops.engine.action import Request
from etcdtui.ops.engine.assurances import Assurance, Stake
from etcdtui.ops.engine.impact import impact
from etcdtui.ops.engine.plan import Plan
from etcdtui.providers.base import Provider
from etcdtui.providers.ssh.host.detect.detection import DetectedService
from etcdtui.providers.ssh.host.detect.probe import ProbeResult
from etcdtui.providers.ssh.host.detect.status import restarted_by
from tests.ops.reviews import review
from tests.ops.worlds import PlanningProvider, simple


def planned(size: int, version: str, manager: str = "") -> tuple[Plan, ClusterState]:
    state = simple(size)
    row = state.rows[-1]
    reading = replace(row.reading, status=replace(row.reading.status, version=version))
    row = replace(row, reading=reading, node=replace(row.node, restarted_by=manager))

    return plan_kill_node(Request(state, cast(Provider, PlanningProvider()), row)), state


def answer(topic: Topic, size: int = 3, version: str = "3.6.17", manager: str = "") -> str:
    plan, state = planned(size, version, manager)
    stays = Assurance(Stake.STOP, f"n{size}", "the data stays on disk")
    (note,) = impact(replace(plan, assurances=(stays,)), (), state)[topic]
    return note.text


@pytest.mark.parametrize(
    ("size", "version", "expected"),
    [
        (3, "3.5.1", "possible: etcd 3.5.1 can corrupt its data when killed under load (fixed in 3.5.3)"),
        (1, "3.5.4", "possible: etcd 3.5.4 can lose an acknowledged write"),
        (3, "3.5.4", "none expected"),
        (1, "3.6.17", "none expected"),
    ],
)
def test_data_loss_follows_the_known_issues(size: int, version: str, expected: str) -> None:
    assert answer(Topic.LOSS, size, version).startswith(expected)

    refused = {answer.check: answer.reason for answer in review(*planned(size, version)) if not answer.ok}
    assert ("etcdtui stop" in refused.get("version-is-sound", "")) is expected.startswith("possible")


@pytest.mark.parametrize(
    ("policy", "expected"),
    [
        ("on-failure", "not needed: systemd starts n3 again"),
        ("always", "not needed: systemd starts n3 again"),
        ("no", "start n3 again"),
        ("on-success", "start n3 again"),
    ],
)
def test_undo_follows_the_restart_policy_of_the_unit(policy: str, expected: str) -> None:
    manager = restarted_by(ProbeResult(unit={"Restart": policy}), DetectedService())
    assert answer(Topic.UNDO, manager=manager) == expected

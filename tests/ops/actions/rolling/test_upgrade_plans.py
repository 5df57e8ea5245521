"""Upgrade and downgrade plans, and the conditions under which they are refused."""

from dataclasses import dataclass, field, replace
from pathlib import Path
from typing import Any

import pytest

from etcdtui.errors import AlreadyDone, GuardRefused, NodeError, Refused, UsageError
from etcdtui.etcd.api import EtcdWriter
from etcdtui.model.cluster import Alarm, ClusterState
from etcdtui.model.settings.arguments import of_argv
from etcdtui.model.settings.environment import of_environment
from etcdtui.ops.actions import rolling as actions
from etcdtui.ops.arguments.rolling import CancelDowngrade, EnableDowngrade
from etcdtui.ops.engine.action import Request
from etcdtui.ops.engine.executors import EXECUTORS
from etcdtui.ops.engine.plan import Plan
from etcdtui.ops.engine.records.audit import AuditLog
from etcdtui.ops.engine.verifications import run_check
from tests.etcd.encoded import HEADER, number, serving, text
from tests.ops.actions.rolling.planning import Packaged, ReleasesProvider, verbs, versions
from tests.ops.reviews import evaluate, live_names, planned_by, review
from tests.ops.stored_args import check_args, step_args
from tests.ops.worlds import PlanningProvider, simple
from tests.support.notes import note_lines


def test_each_node_is_stopped_switched_and_started_and_the_leader_is_last() -> None:
    provider = ReleasesProvider("3.4.23", "3.5.1", "3.6.4")
    request = Request(versions("3.4.23", "3.4.23", "3.4.23"), provider)
    assert actions.upgrade_choices(request) == ("3.5.1",)
    plan = actions.plan_upgrade(request)
    assert verbs(plan)[:6] == ["stop n2", "switch n2", "start n2", "stop n3", "switch n3", "start n3"]
    assert [s.verb for s in plan.steps[6:]] == [
        "leader.move", "node.stop", "release.switch", "node.start", "wait",
    ]  # fmt: skip
    assert plan.steps[0].guards[0] == check_args("upgrade-gates", version="3.5.1")
    assert "can corrupt its data" in note_lines(plan)[0]
    undo = [step.undo.verb for step in plan.steps[:3] if step.undo]
    assert undo == ["node.start", "release.switch", "node.stop"]
    assert Plan.from_json(plan.to_json()) == plan


def test_partial_upgrade_continues_with_the_remaining_nodes() -> None:
    provider = ReleasesProvider("3.4.23", "3.5.1")
    plan = actions.plan_upgrade(Request(versions("3.4.23", "3.5.1", "3.5.1", leader=2), provider))
    assert [s.args.stored().get("node") for s in plan.steps[:3]] == ["n1", "n1", "n1"]
    assert len(plan.steps) == 4


@pytest.mark.parametrize(
    ("now", "target", "error", "words"),
    [
        (
            ("3.4.23",) * 3,
            "3.6.4",
            GuardRefused,
            "only one at a time, 3.5 is next",
        ),
        (("3.6.4",) * 3, "3.5.1", GuardRefused, "that is a downgrade"),
        (("3.5.1",) * 3, "3.5.1", UsageError, "all members already run etcd 3.5.1"),
        (("3.4.23",) * 3, "3.5.9", UsageError, "etcd 3.5.9 is not available"),
    ],
)
def test_impossible_upgrades_are_refused_with_a_reason(
    now: tuple[str, ...], target: str, error: type[Exception], words: str
) -> None:
    provider = ReleasesProvider("3.4.23", "3.5.1", "3.6.4")
    with pytest.raises(error, match=words):
        actions.plan_upgrade(Request(versions(*now), provider, options={"version": target}))


@pytest.mark.parametrize("options", [{}, {"version": "3.6.9"}])
def test_error_names_the_node_that_cannot_be_switched(options: dict[str, str]) -> None:
    """The error must not be "not available", because providing a tarball would not help."""
    request = Request(versions("3.6.4", "3.6.4"), Packaged(), options=options)
    for plan in (actions.plan_upgrade, actions.plan_downgrade):
        with pytest.raises(NodeError, match="n1: its etcd /usr/bin/etcd is not started through a link"):
            plan(request)


def test_upgrade_gates_check_health_alarms_and_the_minimum_35_patch() -> None:
    check = check_args("upgrade-gates", version="3.6.4")
    good = versions("3.5.32", "3.5.36", "3.5.32")
    assert evaluate(check, good).ok
    # The waiver for an alarm does not cover the defect of an old patch release.
    old = replace(versions(*("3.5.1",) * 3), alarms=(Alarm(2, "NOSPACE"),))
    plan = actions.plan_upgrade(Request(old, ReleasesProvider("3.6.4")))
    reasons = {answer.check: answer.reason for answer in review(plan, old) if not answer.ok}
    assert reasons == {
        "version-is-sound": "etcd 3.5.1 can be upgraded to 3.6 only through 3.5.32 or newer: "
        "upgrade to that first",
        "upgrade-gates": "alarms are raised: NOSPACE of n2",
    }
    raised = evaluate(check, replace(good, alarms=(Alarm(2, "NOSPACE"),)))
    assert (raised.ok, raised.overridable, raised.reason) == (False, True, "alarms are raised: NOSPACE of n2")
    # One gate that cannot be overridden makes the whole verdict non-overridable.
    skips = evaluate(check, replace(versions(*("3.4.23",) * 3), alarms=(Alarm(2, "NOSPACE"),)))
    assert (skips.ok, skips.overridable) == (False, False)
    assert "not healthy: n3" in evaluate(check_args("upgrade-gates", version="3.5.2"), simple(3, (3,))).reason
    assert "upgrade-gates" in live_names()


def test_unsupported_settings_are_detected_at_planning() -> None:
    provider = ReleasesProvider("3.5.36", "3.6.17", "3.7.4")
    provider.declared = (
        *of_argv(["etcd", "--name=n1", "--enable-v2=true"], "etcd.service"),
        *of_environment({"ETCD_PROXY": "off", "HOME": "/"}, "/etc/default/etcd"),
    )
    with pytest.raises(GuardRefused, match=r"^etcd 3\.6 does not start .*: n1, n2, n3: --enable-v2 \(etcd"):
        planned_by(actions.plan_upgrade, Request(versions(*("3.5.36",) * 3), provider))
    provider.declared = provider.declared[-1:]
    plan = planned_by(actions.plan_upgrade, Request(versions(*("3.5.36",) * 3), provider))
    assert (
        note_lines(plan)[0] == "warning: etcd 3.6 ignores settings of n1, n2, n3: proxy (/etc/default/etcd)"
    )
    provider.declared = of_argv(["etcd", "--max-learners", "2"], "etcd.service")
    with pytest.raises(GuardRefused, match=r"^etcd 3\.5 does not start .*: --max-learners \(etcd"):
        planned_by(actions.plan_downgrade, Request(versions(*("3.6.17",) * 3), provider))


@pytest.mark.parametrize(
    ("old", "new", "variable", "is_refused"),
    [
        ("3.6.17", "3.7.4", "ETCD_EXPERIMENTAL_CORRUPT_CHECK_TIME=5m", True),
        ("3.6.17", "3.5.36", "ETCD_CORRUPT_CHECK_TIME=5m", True),
        ("3.5.36", "3.6.17", "ETCD_ENABLE_V2=True", True),
        ("3.3.27", "3.4.45", "ETCD_PEER_CA_FILE=/ca.pem", True),
        ("3.5.36", "3.6.17", "ETCD_PEER_CA_FILE=/ca.pem", False),
        ("3.5.36", "3.6.17", "ETCD_ENABLE_V2=False", False),
        ("3.4.45", "3.5.36", "ETCD_LOG_PACKAGE_LEVELS=etcdserver=WARNING", False),
    ],
)
def test_setting_that_would_stop_working_is_refused(
    old: str, new: str, variable: str, is_refused: bool
) -> None:
    name, _, value = variable.partition("=")
    provider = ReleasesProvider(old, new)
    provider.declared = of_environment({name: value}, "etcd.env")
    planner = actions.plan_upgrade if new > old else actions.plan_downgrade
    request = Request(versions(old, old, old), provider, options={"version": new})

    if is_refused:
        with pytest.raises(GuardRefused, match="ignores these settings, so they would stop working: n1, n2"):
            planned_by(planner, request)
    else:
        assert "ignores settings of n1, n2" in note_lines(planned_by(planner, request))[0]


class OlderSite(ReleasesProvider):
    """A provider whose nodes run the first of its releases."""

    def node_release(self, node: str) -> str:
        return self.versions[0]


def test_upgrade_can_be_undone_until_the_last_member_is_upgraded() -> None:
    provider = OlderSite("3.4.23", "3.5.1")
    plan = actions.plan_upgrade(Request(versions(*("3.4.23",) * 3), provider))
    back = next(step.undo for step in plan.steps if step.verb == "node.start" and step.undo)
    check = back.guards[0]
    assert check == check_args("way-back", version="3.4.23")
    assert evaluate(check, versions("3.5.1", "3.5.1", "3.4.23")).ok
    moved = evaluate(check, versions(*("3.5.1",) * 3))
    assert (moved.ok, moved.overridable) == (False, False)
    assert "every member runs etcd 3.5, so the cluster no longer accepts 3.4.23" in moved.reason
    # An unresponsive member may still run the old version and keep the cluster version down.
    assert evaluate(check, simple(3, (3,))).ok
    on: dict[str, Any] = {"downgrade_enabled": True, "downgrade_target_version": "3.5.0"}
    older = check_args("way-back", version="3.5.26")
    assert evaluate(older, versions(*("3.6.4",) * 3, **on)).ok
    assert not evaluate(older, versions(*("3.6.4",) * 3)).ok
    assert evaluate(check_args("way-back", version="3.5.0"), versions(*("3.5.1",) * 3)).ok


def test_downgrade_from_36_starts_with_the_downgrade_api() -> None:
    provider = ReleasesProvider("3.5.26", "3.6.4")
    plan = actions.plan_downgrade(Request(versions(*("3.6.4",) * 3), provider))
    assert [s.verb for s in plan.steps[:5]] == [
        "downgrade.validate", "downgrade.enable", "node.stop", "release.switch", "node.start",
    ]  # fmt: skip
    assert plan.steps[1].args.stored() == {"version": "3.5"}
    assert plan.steps[1].undo is not None
    assert plan.steps[1].undo.verb == "downgrade.cancel"
    ready = plan.steps[1].verify
    assert ready is not None
    on: dict[str, Any] = {"downgrade_enabled": True, "downgrade_target_version": "3.5.0"}
    assert not run_check(ready, versions(*("3.6.4",) * 3)).done
    assert (
        "in the format of 3.6.0"
        in run_check(ready, versions(*("3.6.4",) * 3, storage_version="3.6.0", **on)).text
    )
    assert run_check(ready, versions(*("3.6.4",) * 3, storage_version="3.5.0", **on)).done
    last = plan.steps[-1].verify
    assert last is not None
    assert not run_check(last, versions("3.5.26", "3.5.26", "3.6.4")).done
    assert run_check(last, versions(*("3.5.26",) * 3)).done


def test_downgrade_to_an_old_34_is_only_possible_during_a_partial_upgrade() -> None:
    provider = ReleasesProvider("3.4.23", "3.5.1")
    way_out = r"3\.5 does not support a downgrade to 3\.4\.23: .* only 3\.4\.32 and newer .* a snapshot saved"
    with pytest.raises(GuardRefused, match=way_out):
        actions.plan_downgrade(Request(versions(*("3.5.1",) * 3), provider))
    plan = actions.plan_downgrade(Request(versions("3.5.1", "3.4.23", "3.5.1", leader=2), provider))
    assert [s.args.stored().get("node") for s in plan.steps[:6]] == ["n1"] * 3 + ["n3"] * 3
    assert plan.steps[1].args.stored() == {"node": "n1", "version": "3.4.23", "start": True, "member": 1}
    with pytest.raises(UsageError, match="no older etcd is available"):
        actions.plan_downgrade(Request(versions(*("3.4.23",) * 3), provider))


def test_downgrade_from_35_to_34_requires_the_compatibility_setting() -> None:
    provider = ReleasesProvider("3.4.45", "3.5.36")
    all_new, one_is_back = versions(*("3.5.36",) * 3), versions("3.4.45", "3.5.36", "3.5.36", leader=2)
    message = r"without ETCD_NEXT_CLUSTER_VERSION_COMPATIBLE=true: n1, n2, n3 \(set .* 3\.5 ignores both\)"
    with pytest.raises(GuardRefused, match=message):
        planned_by(actions.plan_downgrade, Request(all_new, provider))
    provider.declared = of_environment({"ETCD_NEXT_CLUSTER_VERSION_COMPATIBLE": "true"}, "etcd.env")
    plan = planned_by(actions.plan_downgrade, Request(all_new, provider))
    assert [s.verb for s in plan.steps[:3]] == ["node.stop", "release.switch", "node.start"]
    assert evaluate(plan.steps[0].guards[0], all_new).ok
    # In a partial downgrade, all nodes need the setting. In an unfinished upgrade, none does.
    provider.settings_of = "n1"
    with pytest.raises(GuardRefused, match=r"true: n2, n3 \("):
        planned_by(actions.plan_downgrade, Request(one_is_back, provider))
    provider.declared = ()
    assert planned_by(actions.plan_downgrade, Request(one_is_back, provider)).steps


ENABLED: dict[str, Any] = {"downgrade_enabled": True, "downgrade_target_version": "3.5.0"}


def test_downgrade_that_was_interrupted_is_cancelled_by_an_upgrade() -> None:
    """The downgrade pins the cluster to 3.5, so 3.6 would never be reached and 3.7 would skip a version."""
    provider = ReleasesProvider("3.5.36", "3.6.17", "3.7.4")
    begun, one_is_back = (
        versions(*("3.6.17",) * 3, **ENABLED),
        versions("3.6.17", "3.5.36", "3.6.17", **ENABLED),
    )
    assert actions.upgrade_choices(Request(begun, provider)) == ("3.6.17",)
    with pytest.raises(GuardRefused, match=r"is already 3\.5: upgrade to 3\.6\.17 first"):
        actions.plan_upgrade(Request(begun, provider, options={"version": "3.7.4"}))
    plan = actions.plan_upgrade(Request(begun, provider))
    assert [step.verb for step in plan.steps] == ["downgrade.cancel", "wait"]
    assert plan.steps[0].guards[0].name == "upgrade-gates"
    assert "cancelled first" in note_lines(plan)[0]
    plan = actions.plan_upgrade(Request(one_is_back, provider))
    assert [step.verb for step in plan.steps[:4]] == [
        "downgrade.cancel", "node.stop", "release.switch", "node.start",
    ]  # fmt: skip
    assert plan.steps[1].args.node == "n2"
    assert not run_check(plan.steps[0].verify or check_args(""), begun).done
    # A downgrade to another patch version also cancels it. Continuing the same downgrade does not.
    provider.versions = ("3.5.36", "3.6.16", "3.6.17")
    other = actions.plan_downgrade(Request(begun, provider, options={"version": "3.6.16"}))
    assert other.steps[0].verb == "downgrade.cancel"
    on = actions.plan_downgrade(Request(one_is_back, provider, options={"version": "3.5.36"}))
    assert "downgrade.cancel" not in [step.verb for step in on.steps]
    with pytest.raises(AlreadyDone):
        actions.plan_upgrade(Request(versions(*("3.6.17",) * 3), provider, options={"version": "3.6.17"}))


# -- the downgrade API against a fake server: tests our requests, not etcd 3.6 itself ---------


@dataclass
class OneEndpoint:
    """A Context with a single endpoint that acts as the leader n1."""

    api: EtcdWriter
    polled: ClusterState
    provider: PlanningProvider = field(default_factory=PlanningProvider)
    audit: AuditLog = field(default_factory=lambda: AuditLog(Path("/nonexistent")))
    profile: str = "lab"

    def state(self) -> ClusterState:
        return self.polled

    def fresh(self, *, not_before=None) -> ClusterState:
        return self.polled

    def reader(self, url: str) -> EtcdWriter:
        return self.api

    def writer(self, member_id: int) -> EtcdWriter:
        assert member_id == self.polled.leader_id
        return self.api


def test_downgrade_requests_are_not_repeated_once_they_took_effect() -> None:
    off = versions(*("3.6.4",) * 3, downgrade_enabled=False)
    on = versions(*("3.6.4",) * 3, downgrade_enabled=True, downgrade_target_version="3.5.0")
    other = versions(*("3.6.4",) * 3, downgrade_enabled=True, downgrade_target_version="3.4.0")
    enable, cancel = EXECUTORS["downgrade.enable"], EXECUTORS["downgrade.cancel"]
    with serving(Downgrade=HEADER + text(2, b"3.6.0")) as (api, server):
        assert "can be downgraded to 3.5" in EXECUTORS["downgrade.validate"](
            step_args("downgrade.validate", version="3.5"), OneEndpoint(api, off)
        )
        assert server.asked["Downgrade"] == text(2, b"3.5")
        assert enable(EnableDowngrade("3.5"), OneEndpoint(api, off)) == "the downgrade to 3.5 is enabled"
        assert server.asked["Downgrade"] == number(1, 1) + text(2, b"3.5")
        server.asked.clear()
        assert "enabled already" in enable(EnableDowngrade("3.5"), OneEndpoint(api, on))
        with pytest.raises(Refused, match=r"a downgrade to 3\.4\.0 is enabled"):
            enable(EnableDowngrade("3.5"), OneEndpoint(api, other))
        assert cancel(CancelDowngrade(), OneEndpoint(api, off)) == "no downgrade is enabled"
        assert not server.asked
        assert cancel(CancelDowngrade(), OneEndpoint(api, on)) == "the downgrade is cancelled"
        assert server.asked["Downgrade"] == number(1, 2)

"""The review and the diagnosis give the same answer about a member on a host."""

from dataclasses import replace

from etcdtui.model.findings.data_in_use import data_in_use
from etcdtui.model.observed.data_use import DataUse, OpenFile
from etcdtui.model.observed.facts import ClusterFacts, Unchecked
from etcdtui.model.observed.mounts import MissingMount, NodeStorage
from etcdtui.model.settings.member import MemberSettings, SettingProblem
from etcdtui.model.state.comeback import Comeback
from etcdtui.model.state.events import Severity
from etcdtui.model.state.host_comeback import STAYS, host_comeback
from etcdtui.model.unknown import Unknown
from tests.model.state.states import seen

STATE = seen(3)
ROW = STATE.rows[1]
DATABASE = OpenFile("/data/etcd/member/snap/db", is_in_place=True)
WAL = OpenFile("/data/etcd/member/wal/0-0.wal", is_in_place=True)
INTACT = DataUse("/data/etcd", "/data/etcd/member/wal", DATABASE, (WAL,))
DELETED = replace(INTACT, database=replace(DATABASE, is_in_place=False, is_deleted=True))
MOUNTED = NodeStorage()
UNMOUNTED = NodeStorage((MissingMount("/data", "/etc/fstab", "mount /data"),))


def asked(use=INTACT, *, storage=MOUNTED, service="", problems=(), state=STATE):
    settings = {ROW.name: MemberSettings({}, problems=problems)}
    facts = ClusterFacts(settings=settings, data_uses={ROW.name: use})
    return host_comeback(state, facts, state.rows[1], storage, service)


def diagnosed(*uses):
    facts = ClusterFacts(data_uses={row.name: use for row, use in zip(STATE.rows, uses, strict=True)})
    return list(data_in_use(replace(STATE, facts=facts.condensed(0))))


def test_ordinary_member_comes_back():
    assert asked() == Comeback(STAYS)
    assert not diagnosed(INTACT, INTACT, INTACT)


def test_diagnosis_has_the_reason_of_the_review_and_is_critical_for_a_quorum():
    (obstacle,) = asked(DELETED).obstacles
    (one,) = diagnosed(INTACT, DELETED, INTACT)
    (two,) = diagnosed(INTACT, DELETED, DELETED)
    assert obstacle.reason in one.message
    assert (one.severity, two.severity) == (Severity.WARNING, Severity.CRITICAL)


def test_unread_facts_promise_nothing_and_a_failed_read_is_passed_on():
    failed = Unknown("timed out", has_failed=True)
    facts = ClusterFacts(unchecked=(Unchecked("settings", ROW.name, "timed out", has_failed=True),))
    for comeback in (host_comeback(STATE, facts, ROW, MOUNTED, ""), asked(storage=failed)):
        assert isinstance(comeback.keeps_data, Unknown) and comeback.unread
    assert asked(DataUse(unread="needs root")) == Comeback(Unknown("needs root"))


def test_missing_mount_ends_the_promise_and_refuses_if_the_start_mounts_it():
    lenient = asked(storage=UNMOUNTED)
    assert isinstance(lenient.keeps_data, Unknown) and not lenient.obstacles
    (obstacle,) = asked(replace(INTACT, required_mounts=("/data/etcd",)), storage=UNMOUNTED).obstacles
    assert "mounts /data" in obstacle.reason


def test_settings_and_service_hinder_only_the_stop_of_a_member_that_serves():
    broken = {"service": "the unit is masked", "problems": (SettingProblem("bad value"),)}
    assert [obstacle.reason for obstacle in asked(**broken).obstacles] == ["bad value", "the unit is masked"]
    assert not asked(**broken, state=seen(3, down=(2,))).obstacles

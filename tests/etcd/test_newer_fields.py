"""Tests parsing etcd 3.6's fields and unknown fields from a fake gRPC server, not from a real etcd 3.6."""

import pytest

from etcdtui.errors import Refused
from etcdtui.model.cluster import EndpointStatus
from tests.etcd.encoded import HEADER, number, serving, text


def status_36(version: bytes = b"3.6.4") -> bytes:
    return (
        HEADER + text(2, version) + number(3, 1000) + number(4, 22) + number(5, 55) + number(6, 44)
        + number(7, 54) + text(8, b"one") + text(8, b"two") + number(9, 900) + number(10, 1)
        + text(11, b"3.6.0") + number(12, 2**31) + text(13, number(1, 1) + text(2, b"3.5.0"))
    )  # fmt: skip


def test_all_status_fields_of_3_6_are_parsed() -> None:
    with serving(Status=status_36()) as (etcd, _):
        status = etcd.status(20)
    assert (status.cluster_id, status.member_id, status.revision, status.raft_term) == (11, 22, 33, 44)
    assert (status.version, status.db_size, status.leader, status.raft_index) == ("3.6.4", 1000, 22, 55)
    assert (status.raft_applied_index, status.errors, status.db_size_in_use) == (54, ("one", "two"), 900)
    assert (status.is_learner, status.storage_version, status.db_size_quota) == (True, "3.6.0", 2**31)
    assert (status.downgrade_enabled, status.downgrade_target_version) == (True, "3.5.0")


def parse(data: bytes) -> EndpointStatus:
    with serving(Status=data) as (etcd, _):
        return etcd.status(20)


def test_fields_omitted_by_3_6_are_zero_not_unknown() -> None:
    status = parse(HEADER + text(2, b"3.6.0-rc.1"))
    assert (status.db_size_quota, status.downgrade_enabled, status.storage_version) == (0, False, "")
    assert (status.raft_applied_index, status.db_size_in_use) == (0, 0)


@pytest.mark.parametrize(("version", "known"), [(b"3.3.27", False), (b"3.4.0", True), (b"", False)])
def test_fields_that_an_old_server_cannot_send_are_none(version: bytes, known: bool) -> None:
    status = parse(HEADER + text(2, version))
    assert (status.raft_applied_index is not None) is known
    assert (status.db_size_in_use is not None) is known
    assert status.db_size_quota is None


def test_unknown_future_fields_are_ignored() -> None:
    future = status_36(b"4.2.0") + number(99, 7) + text(100, b"\xff\x00nested") + text(14, number(1, 1))
    with serving(Status=future) as (etcd, _):
        assert etcd.status(20).version == "4.2.0"


def test_unknown_alarm_type_is_reported_as_unknown() -> None:
    with serving(Alarm=HEADER + text(2, number(1, 5) + number(2, 9))) as (etcd, _):
        assert [(a.member_id, a.kind) for a in etcd.alarms(20)] == [(5, "UNKNOWN")]


def test_hash_kv_sends_and_returns_the_revision() -> None:
    answer = HEADER + number(2, 2**32 - 1) + number(3, 5) + number(4, 31)
    with serving(HashKV=answer) as (etcd, server):
        key_hash = etcd.hash_kv(2, revision=31)
    assert (key_hash.hash, key_hash.compact_revision, key_hash.revision, key_hash.hash_revision) == (
        2**32 - 1,
        5,
        33,
        31,
    )
    assert server.asked["HashKV"] == number(1, 31)


def test_requests_carry_etcds_field_numbers() -> None:
    member = text(2, number(1, 77) + text(3, b"http://p:2380") + number(5, 1))
    with serving(MemberAdd=HEADER + member, MemberList=HEADER, MemberPromote=HEADER, Downgrade=HEADER) as (
        etcd,
        server,
    ):
        assert etcd.member_add(["http://p:2380"], 2, learner=True).is_learner
        etcd.member_list(2, linearizable=True)
        etcd.member_promote(77, 2)
        etcd.downgrade("cancel", "3.5.0", 2)
    assert server.asked["MemberAdd"] == text(1, b"http://p:2380") + number(2, 1)
    assert server.asked["MemberList"] == number(1, 1)
    assert server.asked["MemberPromote"] == number(1, 77)
    assert server.asked["Downgrade"] == number(1, 2) + text(2, b"3.5.0")


def test_unparsable_response_is_an_error() -> None:
    with serving(Status=b"\xff\xff\xff") as (etcd, _), pytest.raises(Refused, match="deserializ"):
        etcd.status(20)


def test_server_without_streams_causes_no_false_disconnects() -> None:
    with serving(Status=status_36()) as (etcd, _):
        calls: list[int] = []
        etcd.on_disconnect(lambda: calls.append(1))
        for _turn in range(20):
            etcd.status(20)
        assert calls == []


@pytest.mark.slow
def test_oversized_member_list_is_refused() -> None:
    """A hostile member's list would fill memory and be redrawn every second."""
    member = number(1, 7) + text(2, b"n1") + text(3, b"http://" + b"x" * (32 << 20))
    with (
        serving(MemberList=HEADER + text(2, member)) as (etcd, _),
        pytest.raises(Refused, match="returned a member list of 34 MB"),
    ):
        etcd.member_list(20)

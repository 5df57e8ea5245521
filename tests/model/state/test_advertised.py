"""A member that advertises a loopback URL and cannot be queried is shown as unknown, not down."""

import pytest

from etcdtui.model.cluster import ClusterState, Member, Reading, State
from etcdtui.model.findings.availability import advertised
from etcdtui.model.state.advertised import is_loopback
from etcdtui.model.state.quorum import quorum_status
from etcdtui.model.state.topology import join_rows
from tests.model.build import down, member, up

LOCAL = "http://localhost:2379"


def of(members: list[Member], readings: dict[str, Reading]) -> ClusterState:
    """Build a snapshot from readings keyed by endpoint."""
    return ClusterState("c", join_rows(members, [], readings), tuple(members), members_known=True)


def local(number: int, machine: int) -> Member:
    """Return a member on the given machine that advertises etcd's default client URL."""
    return member(number, client_urls=(LOCAL,), peer_urls=(f"http://10.0.0.{machine}:{2380 + number}",))


def test_members_with_unreachable_loopback_urls_are_unknown() -> None:
    members = [local(number, machine=number) for number in (1, 2, 3)]
    for readings in ({LOCAL: up(1)}, {"http://10.0.0.1:2379": up(1), LOCAL: down()}):
        shot = of(members, readings)
        assert [row.state for row in shot.rows] == [State.LEADER, State.UNKNOWN, State.UNKNOWN]
        assert quorum_status(shot).is_uncertain
        (finding,) = advertised(shot)
        assert LOCAL in finding.message


def test_unresponsive_member_on_the_same_machine_is_down() -> None:
    other = "http://127.0.0.1:22379"
    members = [local(1, machine=1), member(2, client_urls=(other,), peer_urls=("http://10.0.0.1:2381",))]
    shot = of(members, {LOCAL: up(1), other: down(2)})
    assert [row.state for row in shot.rows] == [State.LEADER, State.DOWN]
    assert not list(advertised(shot))


@pytest.mark.parametrize("url", ["http://127.8.0.1:1", "https://[::1]:2379", "http://LOCALHOST:1"])
def test_loopback_urls_are_recognized(url: str) -> None:
    assert is_loopback(url)
    assert not is_loopback("http://10.0.0.1:2379")
    assert not is_loopback("http://localhost.example.net:2379")

"""The warning about voters that share a machine."""

import pytest

from etcdtui.model.findings.placement import placement
from tests.model.build import member, node, snapshot, up


@pytest.mark.parametrize(
    ("machines", "spare", "expected"),
    [
        ("aab", "", ["n1, n2 run on a"]),
        ("aaa", "ab", ["n1, n2, n3 run on a"]),
        ("abbbc", "", ["n2, n3, n4 run on b"]),
        ("aabb", "", ["n1, n2 run on a", "n3, n4 run on b"]),
        ("aaa", "a", []),
        ("aabbc", "", []),
        ("abc", "d", []),
        ("ab", "", []),
        ("a", "b", []),
    ],
)
@pytest.mark.parametrize("has_nodes", [True, False])
def test_machine_whose_loss_costs_the_quorum_is_reported(machines, spare, expected, has_nodes):
    places = dict(enumerate(machines, 1))
    members = [member(n, peer_urls=(f"http://{machine}:{n}",)) for n, machine in places.items()]
    nodes = [node(n, machine=machine) for n, machine in places.items() if has_nodes]
    state = snapshot(list(map(up, places)), members, nodes)
    assert [finding.message.partition(":")[0] for finding in placement(state, spare)] == expected


def test_containers_of_one_host_stay_quiet_if_one_is_missing():
    members = [member(n, peer_urls=(f"http://etcd{n}:2380",)) for n in (1, 2, 3)]
    nodes = [node(n, machine="host") for n in (1, 2)]
    assert not list(placement(snapshot([up(1), up(2), up(3)], members, nodes)))

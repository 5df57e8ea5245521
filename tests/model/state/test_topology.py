"""Tests joining members, nodes and endpoint statuses into rows."""

from dataclasses import replace

from etcdtui.model.cluster import Member, RunState, State
from etcdtui.model.state.topology import join_rows
from etcdtui.runtime.polling.readings import unsettled, wanted_urls
from tests.model.build import down, member, node, snapshot, up, url


def test_each_member_has_one_row_with_its_node() -> None:
    shot = snapshot([up(1), up(2), down(3)], nodes=[node(3, RunState.STOPPED), node(1), node(2)])
    assert [(r.name, r.node.name if r.node else "", r.state) for r in shot.rows] == [
        ("n1", "n1", State.LEADER),
        ("n2", "n2", State.FOLLOWER),
        ("n3", "n3", State.DOWN),
    ]


def test_member_reached_under_another_name_is_one_row() -> None:
    members = [member(1, client_urls=("http://10.0.0.1:2379",)), member(2)]
    rows = join_rows(members, [], {"http://lb:2379": up(1), url(2): up(2)})
    assert [(r.name, r.endpoint) for r in rows] == [("n1", "http://lb:2379"), ("n2", url(2))]


def test_unstarted_member_has_a_row_and_a_reason() -> None:
    rows = join_rows([member(1), member(9, name="", client_urls=())], [], {url(1): up(1)})
    assert rows[1].state is State.UNKNOWN
    assert "never started" in rows[1].reading.reason
    assert rows[1].is_voter


def test_endpoints_and_nodes_without_a_member_get_their_own_rows() -> None:
    rows = join_rows([member(1)], [node(7)], {url(1): up(1), "http://elsewhere:1": down()})
    assert [r.name for r in rows] == ["n1", "http://elsewhere:1", "n7"]
    assert rows[2].reading.reason == "no member of this cluster runs on this node"


def test_find_takes_node_member_id_or_endpoint() -> None:
    shot = snapshot([up(1), up(2), up(3)], nodes=[node(2, member_name="n2")])
    for word in ("n2", "2", "0x2", url(2), url(2).removeprefix("http://")):
        row = shot.find(word)
        assert row is not None
        assert row.member_id == 2
    assert shot.find("nobody") is None


def test_polled_urls_follow_the_member_list() -> None:
    seeds = [url(1)]
    assert wanted_urls(seeds, [], {url(1): up(1)}) == (url(1),)
    members = [member(1), member(2), member(3, name="", client_urls=())]
    assert wanted_urls(seeds, members, {url(1): up(1)}) == (url(1), url(2))


def test_only_down_members_are_polled_at_all_their_urls() -> None:
    both = ("http://10.0.0.2:2379", "http://192.168.0.2:2379")
    members = [member(1), member(2, client_urls=both)]
    assert wanted_urls([url(1)], members, {url(1): up(1)}) == (url(1), *both)
    alive = {url(1): up(1), both[0]: down(2), both[1]: up(2)}
    assert wanted_urls([url(1)], members, alive) == (url(1), both[1])


def test_duplicate_seed_is_dropped_and_a_dead_seed_is_kept() -> None:
    seeds = ["http://lb:1", "http://other:1", "http://dead:1"]
    readings = {"http://lb:1": up(1), "http://other:1": up(1), "http://dead:1": down()}
    assert wanted_urls(seeds, [member(1)], readings) == ("http://lb:1", "http://dead:1")


def test_disagreement_about_the_leader_is_unsettled() -> None:
    assert not unsettled([up(1), up(2), down(3)])
    assert unsettled([down(1), up(2), up(3)])
    assert unsettled([up(1), up(2, 3), up(3, 3)])
    assert unsettled([up(1, 0)])
    assert not unsettled([down(1), down(2)])


def test_node_of_another_cluster_is_not_matched_by_name() -> None:
    """For example, Kubernetes' events cluster on the same host."""
    ours = member(1, peer_urls=("http://a:2380",), client_urls=("http://a:2379",))
    events = node(1, peer_urls=("http://a:2383",), client_urls=("http://a:2382",))
    moved = node(1, peer_urls=("http://b:2380",), client_urls=("http://b:2379",))
    assert [row.node for row in join_rows([ours], [events], {})] == [None, events]
    assert [row.node for row in join_rows([ours], [moved], {})] == [moved]
    # The node responds as a member of another cluster and only has the same name.
    assert join_rows([ours], [moved], {"http://b:2379": up(7)})[0].node is None


def test_members_are_in_natural_order_with_unstarted_ones_last():
    members = [Member(1, "n10"), Member(2), Member(3, "n2"), Member(4, "n1")]
    assert [row.member_id for row in join_rows(members, (), {})] == [4, 3, 1, 2]


def test_second_seed_of_a_member_is_polled_again_only_if_the_first_fails() -> None:
    seeds = [url(1), "http://n1:4001"]
    aliases = {frozenset(seeds)}

    assert wanted_urls(seeds, [member(1)], {url(1): up(1)}, aliases) == (url(1),)
    assert wanted_urls(seeds, [member(1)], {url(1): down()}, aliases) == tuple(seeds)


def test_stopped_node_with_two_client_urls_has_one_row() -> None:
    urls = (url(1), "http://n1:4001")
    stopped = replace(node(1, RunState.STOPPED), client_urls=urls)

    rows = join_rows([], [stopped], dict.fromkeys(urls, down()))

    assert [(row.name, row.endpoint) for row in rows] == [("n1", url(1))]

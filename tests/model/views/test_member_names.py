"""A node is shown under its member's name, and commands, paths and addresses stay as they are."""

from dataclasses import replace

import pytest

from etcdtui.model.views.member_names import MemberNames
from tests.ui.scripted import healthy, on_other_hosts

NAMES = MemberNames.of(on_other_hosts())


@pytest.mark.parametrize(
    ("text", "shown"),
    [
        ("stop n2", "stop etcd2"),
        ("n2: no data", "etcd2: no data"),
        ("Stopped n2. Now etcd2 is down.", "Stopped etcd2. Now etcd2 is down."),
        ("restart n1, n3?", "restart etcd1, etcd3?"),
        ("n1's data (from n3)", "etcd1's data (from etcd3)"),
        ("start n2: `etcdtui start n2 prod`", "start etcd2: `etcdtui start n2 prod`"),
    ],
)
def test_node_is_called_by_its_members_name(text, shown):
    assert NAMES.shown(text) == shown
    assert NAMES.shown(shown) == shown


@pytest.mark.parametrize(
    "text",
    [
        "n10, xn1, n1-old, n1.example.net and n4",
        "/var/lib/n1 and n1/member and n1:/etc/etcd",
        "https://n1:2379 or n1:2379 or ops@n1",
        "n1=https://10.0.0.1:2380, name=n1",
        "add --node n1",
        "run ssh n1 uptime",
        "host n1 does not respond",
        "Could not resolve hostname n1",
        "add etcd1 on n1",
    ],
)
def test_other_uses_of_the_name_are_left_alone(text):
    assert NAMES.shown(text) == text


def test_equal_names_are_shown_once():
    names = MemberNames.of(healthy())
    assert (names.shown("stop n2"), names.legend()) == ("stop n2", "")


@pytest.mark.parametrize("node", ["a", "2", "etcd1"])
def test_ambiguous_name_is_only_paired_in_the_legend(node):
    names = MemberNames({"n1": "etcd1", node: "etcd2"})
    assert names.shown("etcd1 saves a snapshot in 2 steps") == "etcd1 saves a snapshot in 2 steps"
    assert names.legend() == f"Members and their nodes: etcd2 ({node})"


def test_legend_has_the_nodes_of_the_plan():
    assert NAMES.legend({"n2", ""}) == "Members and their nodes: etcd2 (n2)"
    assert NAMES.legend() == ""


@pytest.mark.parametrize("host", ["n1", "n1.example.net"])
def test_name_that_is_also_an_address_stays_visible(host):
    state = on_other_hosts()
    first, *others = state.members
    state = replace(state, members=(replace(first, peer_urls=(f"https://{host}:2380",)), *others))

    names = MemberNames.of(state)

    assert names.shown("the certificate of n2 lacks n1") == "the certificate of etcd2 lacks etcd1 (n1)"
    assert names.briefly("stop n1") == "stop etcd1"

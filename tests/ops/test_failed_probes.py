"""Reviews after a failed probe. The failures are injected, so this proves nothing about their causes."""

from dataclasses import replace
from unittest.mock import Mock, call

import pytest

from etcdtui.errors import DeadlineExceeded, NodeError, NotPermitted, Refused
from etcdtui.model.unknown import Unknown
from etcdtui.ops.engine.action import Request
from etcdtui.ops.reach import adapt_to_nodes, unlock_records
from etcdtui.ops.shared.clients.dependent_plans import with_dependents
from etcdtui.ops.shared.clients.patroni import with_patroni
from etcdtui.ops.shared.recovery import v2_keys
from tests.ops.engine.timing import planned
from tests.ops.reviews import run
from tests.ops.scripted import clock, cluster

__all__ = ["clock", "cluster"]


def unchecked(notes):
    return [note.text for note in notes if note.text.startswith("not checked: ")]


def empty_store():
    api = Mock()
    api.read_range.return_value = Mock(keys=(), more=False)
    api.v2_values.return_value = {}
    api.v2_keys.return_value = ()
    return api


def test_failed_search_for_an_api_server_warns_and_needs_no_flag(cluster):
    cluster.dependents = Mock(return_value=())
    plan = planned(cluster, "stop-node")
    assert with_dependents(plan, cluster, cluster.state()) == plan

    cluster.dependents.side_effect = NodeError("no answer")
    plan = with_dependents(plan, cluster, cluster.state())
    assert unchecked(plan.notes)[0].endswith("an API server or a Service depends on n1 (no answer)")
    assert run(plan, cluster).exit_code == 0


def test_unread_record_of_operations_warns_and_needs_no_flag(cluster):
    plan = planned(cluster, "stop-node")
    state = cluster.state()
    assert adapt_to_nodes(plan, Request(state, cluster, None, {}, "p1")) == plan

    unread = replace(state.nodes[0], unread_operations=Unknown("denied"))
    state = replace(state, nodes=(unread, *state.nodes[1:]))
    plan = adapt_to_nodes(plan, Request(state, cluster, None, {}, "p1"))
    assert unchecked(plan.notes) == ["not checked: whether an operation is unfinished on n1 (denied)"]
    assert run(plan, cluster).exit_code == 0


@pytest.mark.parametrize(
    ("action", "asked", "changes_files"),
    [
        ("defrag-member", [], False),
        ("restart-node", ["n2"], False),
        ("rolling-restart", ["n1", "n2", "n3"], False),
        ("replace-member", ["n1", "n2", "n3"], True),
        ("restore", ["n1", "n2", "n3"], True),
        ("take-over", ["n1", "n2", "n3"], True),
    ],
)
def test_sudo_password_is_asked_only_on_the_hosts_of_the_action(cluster, action, asked, changes_files):
    state = cluster.state()
    row = state.row_of_node("n2")
    provider = Mock()
    assert not unlock_records(action, row, provider, state)

    nodes = [replace(node, unread_operations=Unknown("denied")) for node in state.nodes]
    assert unlock_records(action, row, provider, replace(state, nodes=tuple(nodes))) == bool(asked)
    expected = [call(name, changes_files=changes_files) for name in asked]
    assert provider.host_access.unlock_records.call_args_list == expected


@pytest.mark.parametrize("error", [NotPermitted("denied"), DeadlineExceeded("slow")])
def test_failed_search_for_patroni_only_warns(cluster, error):
    cluster.crash(3).fresh()
    plan = planned(cluster, "stop-node")
    api = empty_store()
    assert with_patroni(plan, cluster.state(), lambda _: api) == plan

    api.read_range.side_effect = error
    warned = with_patroni(plan, cluster.state(), lambda _: api)
    assert unchecked(warned.notes) == [f"not checked: whether Patroni uses this cluster ({error.message})"]
    assert warned.steps == plan.steps


def test_v2_keys_are_unknown_if_one_member_does_not_list_them(cluster):
    api = empty_store()
    request = Mock(state=cluster.state(), reader=lambda _: api)
    assert v2_keys.served_keys(request) == ()

    api.v2_keys.side_effect = [(), Refused("reset"), ()]
    assert unchecked(v2_keys.V2Transfer(kept=v2_keys.served_keys(request)).around())


def test_hidden_v2_keys_are_unknown_if_the_files_cannot_be_read(cluster, monkeypatch):
    monkeypatch.setattr(v2_keys, "read_newest", Mock(side_effect=[None, NodeError("denied")]))
    request = Mock(state=cluster.state(), provider=cluster, reader=lambda _: empty_store())
    assert v2_keys.existing_keys(request) == ()
    assert v2_keys.existing_keys(request) == Unknown("denied")

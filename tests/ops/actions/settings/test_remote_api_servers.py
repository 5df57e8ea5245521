"""A move while the API servers run on other hosts. The mocks prove nothing about etcd's keys."""

from unittest.mock import Mock

import pytest

from etcdtui.errors import NotPermitted
from etcdtui.model.settings.effective import hosts_of
from etcdtui.ops.actions.addresses import check_endpoints_stay
from etcdtui.ops.arguments.settings import EndpointsStay
from etcdtui.ops.engine.action import Request
from tests.ops.worlds import simple


@pytest.mark.parametrize(
    ("keys", "down", "is_refused"),
    [(1, (), True), (NotPermitted("denied"), (), True), (0, (), False), (1, (1, 2, 3), False)],
)
def test_move_needs_a_waiver_if_kubernetes_may_use_the_address(keys, down, is_refused):
    state = simple(3, down)
    api = Mock()
    api.read_range.side_effect = keys if isinstance(keys, Exception) else lambda *_, **__: Mock(count=keys)
    provider = Mock()
    provider.inspector.dependents = lambda _node: ()
    facts = Mock(state=state, provider=provider, is_diagnosis=False)
    facts.request = Request(state, provider, reader=lambda _url: api)
    (host,) = hosts_of([state.rows[0].endpoint])
    facts.arguments.return_value = EndpointsStay(("n1", "n2", "n3"), {host: "10.0.1.1"})

    names = [answer.check for answer in check_endpoints_stay(facts)]

    assert names == (["clients-keep-access"] if is_refused else [])

"""The advice for a cluster that anyone on the network can use."""

from dataclasses import replace

import pytest

from etcdtui.model.findings.access import Port, open_ports, without_certificate
from etcdtui.model.observed.facts import ClusterFacts
from etcdtui.model.settings.member import MemberSettings
from etcdtui.model.settings.setting import Setting
from tests.model.build import member, snapshot, up


@pytest.mark.parametrize(
    ("url", "settings", "is_open"),
    [
        ("http://10.0.0.1:2379", None, True),
        ("http://127.0.0.1:2379", None, False),
        ("http://127.0.0.1:2379", {"listen-client-urls": "http://0.0.0.0:2379"}, True),
        ("http://[broken", None, False),
        ("https://10.0.0.1:2379", None, False),
        ("https://10.0.0.1:2379", {}, True),
        ("https://10.0.0.1:2379", {"client-cert-auth": "true"}, False),
        ("https://10.0.0.1:2379", {"trusted-ca-file": "/ca.pem"}, False),
    ],
)
def test_port_is_open_if_other_machines_need_no_certificate(url, settings, is_open):
    state = snapshot([up(1)], [member(1)])
    state = replace(state, rows=(replace(state.rows[0], member=member(1, client_urls=(url,))),))
    values = {name: Setting(name, value, "flag") for name, value in (settings or {}).items()}
    facts = ClusterFacts(settings={} if settings is None else {"n1": MemberSettings(values)})
    assert without_certificate(state, facts, Port.CLIENT) == (("n1",) if is_open else ())


@pytest.mark.parametrize(
    ("facts", "expected"),
    [
        (ClusterFacts(open_client_ports=("n1",), open_peer_ports=("n1",)), ["change all keys"]),
        (ClusterFacts(open_peer_ports=("n1",)), ["the peer port"]),
        (ClusterFacts(), []),
    ],
)
def test_open_port_is_advice_and_no_problem(facts, expected):
    findings = list(open_ports(replace(snapshot([up(1)], [member(1)]), facts=facts)))
    for finding, words in zip(findings, expected, strict=True):
        assert words in finding.message and not finding.is_problem

"""Findings about the control planes on the members' hosts, for constructed states."""

import pytest

from etcdtui.model.findings import api_servers, findings
from etcdtui.model.findings.rules import ranked
from etcdtui.model.observed.facts import DAY, Certificate, CertificateFact, ClusterFacts, Role
from etcdtui.model.state.dependents import Dependent, Readiness
from tests.model.findings.states import snapshot

NOW = 1000 * DAY
FILES = {Role.SERVER: "/pki/etcd/server.crt", Role.KUBERNETES: "/admin.conf"}


def cluster(days_left, *roles, lifetime=365, down=()):
    end = NOW + days_left * DAY
    facts = [
        CertificateFact(
            role,
            f"n{n}",
            Certificate(
                "CN=a", "CN=a", (), (), end - lifetime * DAY, end + n, role is Role.KUBERNETES_CA, ""
            ),
            FILES.get(role, "/other.crt"),
        )
        for n in (1, 2, 3)
        for role in roles
    ]
    return snapshot(down=down, facts=ClusterFacts(tuple(facts)), wall_time=NOW)


def causes(state):
    return [
        (f.check, f.severity, f.remedy)
        for f in ranked(findings(state))
        if not f.follows and f.check != "known issues"
    ]


@pytest.mark.parametrize(("days", "down", "severity"), [(10, (), "warning"), (-1, (1, 2, 3), "critical")])
def test_certificates_that_expire_together_have_one_fix(days, down, severity):
    state = cluster(days, Role.SERVER, Role.API_CLIENT, Role.KUBERNETES, down=down)
    assert causes(state) == [("certificates", severity, "certs-renew-kubeadm")]


def test_expired_kubeconfig_does_not_explain_a_member_that_is_down():
    assert ("members", "warning", "") in causes(cluster(-1, Role.KUBERNETES, down=(3,)))


def test_kubernetes_ca_is_not_fixed_by_rotating_the_etcd_ca():
    assert set(causes(cluster(100, Role.KUBERNETES_CA))) == {("certificates", "warning", "")}


def test_kubelet_certificate_is_reported_only_when_its_rotation_is_overdue():
    assert not causes(cluster(4, Role.KUBELET, lifetime=30))
    assert causes(cluster(2, Role.KUBELET, lifetime=30)) == [
        ("certificates", "warning", "certs-renew-kubeadm")
    ]


@pytest.mark.parametrize(
    ("state", "cause"),
    [
        (snapshot(), ""),
        (snapshot(down=(2,)), ""),
        (snapshot(down=(3,)), "members"),
        (snapshot(down=(1, 2)), "quorum"),
        (cluster(-1, Role.API_CLIENT), "certificates"),
        (cluster(-1, Role.KUBERNETES), ""),
    ],
)
def test_api_server_has_either_a_cause_or_an_instruction(state, cause):
    finding = api_servers.readiness(state.rows[2], Dependent("kube-apiserver", "n3", Readiness.NOT_READY))
    finding = api_servers.with_cause(state, finding, findings(state))
    assert (finding.severity, finding.follows, bool(finding.manual)) == ("critical", cause, not cause)

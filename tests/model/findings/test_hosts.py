"""Drift between members and hosts, from plain facts."""

from etcdtui.model.findings.hosts import HostFacts, drift
from etcdtui.model.unknown import ABSENT, PRESENT, Unknown
from tests.ops.worlds import simple

BARE = HostFacts("db3", "10.0.0.3", ABSENT, (), False, False)


def suggested(finding):
    return [command.name for step in finding.manual for command in step.commands]


def test_member_whose_data_was_not_found_is_replaced_only_after_a_complete_search():
    (searched,) = drift([BARE], simple(3, down=(3,)))
    assert (searched.row, searched.remedy, suggested(searched)) == ("3", "", ["start", "replace-member"])

    (unsearched,) = drift([BARE._replace(unsearched="the time ran out")], simple(3, down=(3,)))
    assert (unsearched.remedy, suggested(unsearched)) == ("", ["start"])


def test_member_lacks_a_node_only_if_it_is_down_and_its_host_has_no_etcd():
    down = simple(3, down=(3,))
    assert [f.code for f in drift([BARE], down)] == ["member-without-node"]
    assert not any(f.is_problem for f in drift([BARE], simple(3)))
    assert not any(f.is_problem for f in drift([BARE._replace(etcd=PRESENT)], down))
    (unknown,) = drift([BARE._replace(etcd=Unknown("docker has failed"))], down)
    assert (unknown.severity, unknown.remedy) == ("not checked", "")


def test_hardening_is_not_planned_if_that_would_ask_for_a_password():
    for needs_password, remedy in ((False, "harden"), (True, "")):
        host = BARE._replace(etcd=PRESENT, starts_empty=True, needs_password=needs_password)
        _, advice = drift([host], simple(3))
        assert (advice.check, advice.remedy) == ("initial state", remedy)

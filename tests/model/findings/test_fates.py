"""A problem that cannot explain what has happened to a member is not its cause. Constructed states."""

from dataclasses import replace

import pytest

from etcdtui.model.cluster import RunState
from etcdtui.model.findings import findings
from etcdtui.model.findings.causes.outcomes import outcome
from etcdtui.model.findings.codes import Code
from etcdtui.model.findings.fates import EXPLAINS, Fate
from etcdtui.model.findings.rules import RULES, ranked
from etcdtui.model.observed.evidence import parse_address
from etcdtui.model.observed.facts import CertificateFact, Defect, Problem, Role
from etcdtui.model.views.diagnosis import overview_of
from tests.model.findings.evidence import incident, problems

REJECTED = 'failed to verify flags: unknown logger option "x"'
WRONG_NAME = Problem("is not valid for 10.0.0.3", is_renewable=True)


def test_every_code_and_rule_declares_what_it_explains():
    assert [code for code in Code if code not in EXPLAINS and code.check not in EXPLAINS] == []
    assert [rule.name for rule in RULES if rule.name not in EXPLAINS and rule.name not in list(Code)] == []
    assert EXPLAINS.keys() <= {*Code, *(rule.name for rule in RULES)}


@pytest.mark.parametrize(
    ("run_state", "error", "fate"),
    [
        (RunState.FAILED, REJECTED, Fate.REJECTED),
        (RunState.FAILED, "panic: something new", Fate.EXITED),
        (RunState.FAILED, "cannot fetch cluster info from peer urls", Fate.EXITED | Fate.NOT_REACHED),
        (RunState.FAILED, "", Fate.NEVER_RAN | Fate.KILLED),
        (RunState.UNKNOWN, "", Fate.ANY),
        (RunState.RUNNING, "", Fate.RUNS),
    ],
)
def test_fate_of_a_member(run_state, error, fate):
    case = incident(run_state, exit_error=error, log=["a line"])
    assert outcome(case, case.rows[2]).fate == fate


@pytest.mark.parametrize(("listens", "fate"), [(True, Fate.NOT_REACHED), (False, Fate.NOT_LISTENING)])
def test_sockets_tell_whether_a_running_member_listens(listens, fate):
    member = incident().rows[2].member
    sockets = tuple(map(parse_address, (*member.peer_urls, *member.client_urls))) if listens else ()
    case = incident(sockets=sockets)
    assert outcome(case, case.rows[2]).fate == fate


def with_defect(defect, run_state, error=""):
    case = incident(run_state, {"logger": "x"} if error else {}, exit_error=error, log=["a line"])
    facts = replace(case.facts, certificates=(CertificateFact(Role.PEER, "n3", None, "/p", "", (defect,)),))
    state = replace(case.state, facts=facts)
    others = [finding for finding in findings(state) if finding.check != "known issues"]
    return replace(case, state=state, facts=facts, findings=others)


def test_wrong_name_in_a_certificate_does_not_explain_an_exit():
    results = problems(with_defect(WRONG_NAME, RunState.FAILED, REJECTED))
    (certificate,) = (finding for finding in results if finding.check == "certificates")

    assert overview_of(results).next_to_fix.first.check == "settings"
    assert (certificate.certainty, certificate.note) == ("", "This does not explain the failure of n3.")


def test_invalid_certificate_of_a_stopped_member_is_not_its_cause_but_precedes_the_start():
    certificate, member, *_ = problems(with_defect(WRONG_NAME, RunState.STOPPED))
    assert (certificate.certainty, member.remedy, member.follows) == ("", "start-node", "")
    assert certificate.note.endswith("but a start needs its repair.")


def test_wrong_name_in_a_certificate_explains_a_member_that_is_not_reached():
    first, *_ = problems(with_defect(WRONG_NAME, RunState.RUNNING))
    assert (first.check, first.certainty) == ("certificates", "confirmed")


def test_certificate_explains_the_exit_that_its_file_has_caused():
    defect = Problem("does not match its key", is_about_key=True)
    first, *_ = problems(with_defect(defect, RunState.FAILED, "tls: private key does not match public key"))
    assert (first.check, first.certainty) == ("certificates", "confirmed")
    assert first.errors == ("n3: tls: private key does not match public key",)


def test_polled_findings_list_the_start_before_a_certificate_that_expires_soon():
    expiring = Problem("expires in 20 days", is_fatal=False, kind=Defect.EXPIRING)
    assert ranked(with_defect(expiring, RunState.STOPPED).findings)[0].remedy == "start-node"

"""The verdict's invariants, for every combination of faults in clusters of 1, 2, 3 and 5 members."""

import contextlib
from itertools import combinations_with_replacement, product

import pytest

from etcdtui import exit_codes
from etcdtui.cli.commands.waiting import CONDITIONS
from etcdtui.cli.output import diagnosis
from etcdtui.cli.output.verdict import exit_code, next_step, problems
from etcdtui.model.cluster import NO_ANSWER, ClusterState
from etcdtui.model.findings import findings
from etcdtui.model.findings.alert_timers import AlertTimers
from etcdtui.model.findings.resolution import Sighting, is_gone
from etcdtui.model.findings.rules import manual_of
from etcdtui.model.findings.safe_advice import RISKY_FIXES
from etcdtui.model.health import EndpointHealth, HealthReport, Instruction
from etcdtui.model.state.availability import Absence
from etcdtui.model.state.events import Severity
from etcdtui.model.verdict import judge
from etcdtui.model.views.fleet import FleetCondition, summarize
from etcdtui.runtime.diagnosis.health import report_of
from etcdtui.ui.rendering.cluster import header_lines
from etcdtui.ui.rendering.footer import useful_keys
from etcdtui.ui.rendering.headline import headline
from tests.model.build import hint_of
from tests.verdict.world import HISTORIES, OUTAGE_LABELS, PROVIDERS, Fault, World

SIZES = (1, 2, 3, 5)


def worlds(size, provider="hosts", history="watched", *, in_any_order=True):
    # An only member has no peers to be cut off from.
    faults = [fault for fault in Fault if size > 1 or fault is not Fault.ISOLATED]
    chosen = product(faults, repeat=size) if in_any_order else combinations_with_replacement(faults, size)
    return (World(combination, provider, history) for combination in chosen)


@contextlib.contextmanager
def naming(*subjects):
    try:
        yield
    except AssertionError as error:
        error.add_note(str(subjects))
        raise


def check_verdict(world, state):
    verdict = judge(state)
    step = verdict.next_step
    assert verdict.serves == world.serves_us != verdict.service.is_outage
    assert verdict.is_whole == (set(world.faults) == {Fault.UP})
    if verdict.serves:
        missing = {entry.row.member_id for entry in verdict.missing}
        assert missing == set(world.having(*set(Fault) - {Fault.UP}))
    else:
        assert step.lossless
    assert step.manual[: len(step.lossless)] == step.lossless
    is_unknown = world.having(Fault.DEAD, Fault.HIDDEN)
    if world.can_return or is_unknown:
        assert not any(remedy.action in RISKY_FIXES for remedy in step.remedies)
    lost = world.having(Fault.DEAD, Fault.NO_DISK)
    if state.nodes and 2 * len(lost) >= len(world.faults):
        assert step.last_resort
    if isinstance(step.last_resort, Instruction) and not verdict.serves:
        line = step.last_resort.commands[0].line(["prod"])
        pods = ",".join(f"n{number}" for number in is_unknown if world.provider == "pods")
        assert line == f"etcdtui recover-quorum prod {f'--lost {pods} ' if pods else ''}--waive=quorum-gone"


def check_commands(world, state):
    is_whole = set(world.faults) == {Fault.UP}
    expected = 0 if is_whole else exit_codes.FAILED if world.serves_us else exit_codes.NO_QUORUM
    assert exit_code(problems(state), state) == expected
    # The least telling result: no endpoint could be checked.
    report = report_of(
        state, tuple(EndpointHealth(row.endpoint, row.name, None) for row in state.rows), (), 0
    )
    assert exit_code(report.problems, state) == expected
    assert report.healthy == is_whole == (not CONDITIONS["healthy"](state))
    assert (not CONDITIONS["quorum"](state)) == world.serves_us
    assert world.serves_us or next_step(state, ["prod"])
    assert world.serves_us or CONDITIONS["leader"](state)
    result = diagnosis.summarize(HealthReport((), findings(state), 0), (), state, network=False)
    assert (result.exit_code == exit_codes.NO_QUORUM) != world.serves_us
    assert is_whole or result.exit_code
    if not world.serves_us:
        assert "quorum" in AlertTimers({}).advance(state).due
        first = result.findings[0]
        assert first.severity is Severity.CRITICAL
        assert first.remedy or manual_of(first)
    if world.can_return:
        assert not any(finding.remedy in RISKY_FIXES for finding in result.findings)


def check_screens(world, state):
    worst = headline(state)
    condition = summarize("prod", state).condition
    line = "".join(span.text for span in header_lines(state, False, 80)[1])
    assert (condition in (FleetCondition.NO_QUORUM, FleetCondition.UNREACHABLE)) != world.serves_us
    assert any(badge in line for badge in OUTAGE_LABELS) != world.serves_us
    assert world.serves_us or worst.severity is Severity.CRITICAL
    if set(world.faults) != {Fault.UP}:
        assert worst is not None and condition is not FleetCondition.HEALTHY
    for fault, row in zip(world.faults, state.rows, strict=True) if state.nodes else ():
        keys = useful_keys(state, row)
        hint = hint_of(state, row)
        assert ("start-node" in keys) == (fault is Fault.STOPPED)
        assert "start it" not in hint or (fault is Fault.STOPPED and world.can_return)
        assert world.serves_us or not ("maintain quorum" in hint or "quorum holds" in hint)
        assert ("scale" in keys) == world.serves_us
        if fault is Fault.NO_DISK:
            assert "start-all" not in (*keys, worst.remedy)
            assert (worst.remedy, worst.row) != ("start-node", row.key)


@pytest.mark.slow
@pytest.mark.parametrize("size", SIZES)
def test_verdict_matches_the_faults_in_any_order(size):
    for world in worlds(size):
        with naming(world):
            check_verdict(world, world.state())


def surface_cases():
    for size, provider, history in product(SIZES, PROVIDERS, HISTORIES):
        is_quick = size < 5 or (provider, history) == ("hosts", "watched")
        yield pytest.param(size, provider, history, marks=() if is_quick else pytest.mark.slow)


@pytest.mark.parametrize(("size", "provider", "history"), list(surface_cases()))
def test_all_surfaces_agree(size, provider, history):
    for world in worlds(size, provider, history, in_any_order=size < 5):
        state = world.state()
        with naming(world):
            check_verdict(world, state)
            check_commands(world, state)
            check_screens(world, state)


@pytest.mark.slow
@pytest.mark.parametrize("history", HISTORIES)
def test_change_from_one_outage_to_another_resolves_no_alert(history):
    states = {world: world.state() for world in worlds(3, history=history)}
    sightings = {
        sighting
        for state in states.values()
        for key, finding in AlertTimers({}).advance(state).present.items()
        for sighting in (Sighting.of(state, finding), Sighting.of_key(key))
    }
    assert sightings
    for (world, state), sighting in product(states.items(), sightings):
        with naming(world, sighting):
            if not world.serves_us:
                assert not is_gone(state, sighting)
            elif sighting.check == "quorum" or set(world.faults) == {Fault.UP}:
                assert is_gone(state, sighting)


def test_empty_member_with_a_repairable_cause_is_neither_started_nor_given_up():
    state = World((Fault.UP, Fault.NO_DISK, Fault.NO_DISK)).state()
    assert [remedy.action for remedy in judge(state).next_step.remedies] == ["recover-quorum"]
    verdict = judge(state, frozenset({(state.rows[1].key, Absence.BLOCKED)}))
    assert verdict.absence(state.rows[1]) is Absence.NO_DATA
    assert not verdict.next_step.remedies


def test_console_that_cannot_list_any_node_says_why():
    state = ClusterState("prod", provider_error="API server: no route to host", members_error=NO_ANSWER)
    assert "no route to host" in "".join(span.text for span in header_lines(state, False, 80)[1])
    assert list(AlertTimers({}).advance(state).due) == ["quorum"]

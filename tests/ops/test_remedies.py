"""Every remedy that is offered can be planned, and its command line parses, in clusters drawn from a seed."""

import shlex
from collections import Counter
from random import Random

import pytest

from etcdtui.cli.parsing.action_arguments import options
from etcdtui.cli.parsing.parser import build_parser
from etcdtui.config.profiles import Snapshots
from etcdtui.model import waivers
from etcdtui.model.findings import findings
from etcdtui.model.findings.rules import manual_of
from etcdtui.model.state.quorum import quorum_status
from etcdtui.ops.command_lines import remedy_line
from etcdtui.ops.engine.action import Request
from etcdtui.ops.registry import actions_for
from etcdtui.runtime.diagnosis.remedies import RemedyPlanner
from tests.ops.random_worlds import GrowingProvider
from tests.ops.remedy_states import Endpoints, draw_state
from tests.ops.reviews import live_names, review
from tests.ops.worlds import PlanningProvider


@pytest.mark.slow
def test_every_offered_remedy_can_be_planned():
    parser, offered = build_parser(), Counter()
    for seed in range(600):
        rng = Random(seed)
        state, provider = draw_state(rng), rng.choice((Endpoints, PlanningProvider, GrowingProvider))()
        actions = {action.id: action for action in actions_for(provider, read_only=False)}
        planner = RemedyPlanner(state, provider, Snapshots())
        for proposed in findings(state):
            (finding,) = planner.choose_all([proposed])
            if not finding.remedy:
                assert not proposed.remedies or manual_of(finding), (seed, finding)
                assert provider.kind != "endpoints" or "settings set" not in manual_of(finding), seed
                continue
            offered[finding.remedy] += 1
            # From here on, handle the printed line in the same way as the command line does.
            args = parser.parse_args(shlex.split(remedy_line(finding, state, ["lab"]))[1:])
            row = state.find(args.node) if "node" in args else None
            plan = actions[args.action].plan(Request(state, provider, row, options(args), "plan"))
            refusals = [verdict for verdict in review(plan, state) if not verdict.ok]
            assert all(verdict.overridable for verdict in refusals), (seed, finding)
            assert set(args.waive or ()) == {verdict.check for verdict in refusals}, (seed, finding)
            if finding.remedy in ("remove-member", "replace-member", "promote"):
                assert quorum_status(state).has_quorum and len(state.members) + len(state.nodes) > 2, seed
    assert offered.keys() >= {
        "start-node",
        "start-all",
        "remove-member",
        "replace-member",
        "promote",
        "free-space",
    }


def test_read_only_profile_is_offered_no_remedy():
    states = (draw_state(Random(seed)) for seed in range(100))
    state = next(state for state in states if any(finding.remedy for finding in findings(state)))
    chosen = RemedyPlanner(state, GrowingProvider(), Snapshots(), read_only=True).choose_all(findings(state))
    assert not any(finding.remedy for finding in chosen)
    assert any("read-only" in refusal for finding in chosen for refusal in finding.refusals)


def test_advice_waives_only_guards_that_exist() -> None:
    flags = [flag for name, flag in vars(waivers).items() if name.startswith("WAIVE_")]
    assert set(build_parser().parse_args(["stop-all", *flags]).waive) <= live_names()

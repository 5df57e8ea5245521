"""Asks the preconditions of a plan that a test has made without a session."""

from dataclasses import replace

from etcdtui.model.location import Location
from etcdtui.ops.arguments.cluster import MembersPresent, SameCluster, SameMembers
from etcdtui.ops.engine import preconditions
from etcdtui.ops.engine.action import Request
from etcdtui.ops.engine.consent import Consent
from etcdtui.ops.engine.plan import Plan, Step, with_guard
from etcdtui.ops.engine.preconditions import Facts, RunningChecks, current_answers
from etcdtui.ops.engine.runner import Hooks, Runner
from etcdtui.ops.preconditions import PRECONDITIONS
from tests.ops.stored_args import step_args
from tests.support.fake import FakeProvider


def facts_of(plan, request, **fields):
    return Facts(plan, plan.steps, request, **fields)


def reviewed(plan, request, *checks, **fields):
    """Ask all preconditions that read the nodes, or only the preconditions with these functions."""
    table = [entry for entry in PRECONDITIONS if not checks or entry.check in checks]
    return preconditions.review(table, facts_of(plan, request, **fields))


def review(plan, state):
    """Return the answers that a review shows in this state."""
    return current_answers(PRECONDITIONS, facts_of(plan, Request(state, FakeProvider())))


def asked_before(plan, index, state, *names):
    """Return the answers of the live preconditions before a step. `names` selects some preconditions."""
    table = [entry for entry in PRECONDITIONS if not names or entry.name in names]
    running = RunningChecks(table, lambda *_: facts_of(plan, Request(state, FakeProvider())), None)
    return running.ask_live(plan, index, state).answers


def evaluate(check, state):
    """Return the answer to a precondition with these arguments."""
    plan = Plan("p", "test", "test", state.name, None, (Step(step_args("member.add"), "add", ""),))
    if isinstance(check, SameCluster):
        location = Location(uid=check.place)
        plan = replace(plan, cluster_id=check.cluster_id, founds=check.new_cluster_id, location=location)
    elif isinstance(check, MembersPresent):
        plan = replace(plan, member_ids=check.members)
    elif isinstance(check, SameMembers):
        plan = replace(plan, members=check.members)
    else:
        plan = replace(plan, steps=with_guard(plan.steps, check))

    # One precondition answers all checks of the cluster's identity.
    answers = asked_before(plan, 0, state, check.name, SameCluster.name)
    (answer,) = (answer for answer in answers if answer.check == check.name)
    return answer


def live_names():
    return {entry.name for entry in PRECONDITIONS if entry.is_live}


def run(
    plan, context, *, consent=None, override=None, accept_data_loss=False, progress=None, cancel=None, **setup
):
    """Run a plan with the live preconditions only, for stand-ins that have no nodes to read."""
    table = [entry for entry in PRECONDITIONS if entry.is_live]
    checks = RunningChecks(table, lambda now, state: facts_of(now, Request(state, context.provider)), None)
    hooks = Hooks(check_data=setup.pop("check_data", None))
    runner = Runner(context, checks, hooks=hooks, **setup)
    return runner.run(plan, consent or Consent(override, accept_data_loss), progress, cancel)


def with_reader(request):
    """Return the request of a real review, as opposed to a diagnosis. Its reader must not be used."""
    return replace(request, reader=NotImplemented)


def planned_by(planner, request):
    return reviewed(planner(request), request)

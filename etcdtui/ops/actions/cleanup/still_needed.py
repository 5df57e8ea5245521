"""The preconditions for removing leftovers."""

from etcdtui.model.leftovers import STAGED
from etcdtui.ops.engine.answers import Lift, Refusal
from etcdtui.ops.engine.preconditions import Answers, Facts
from etcdtui.ops.shared.cleanup.deletion import selected_leftovers
from etcdtui.ops.shared.cleanup.survey import reason_to_keep


def check_not_needed(facts: Facts) -> Answers:
    """Refuse if an operation has begun, or the cluster has failed, since the leftovers were selected."""
    for leftover in selected_leftovers(facts):
        if reason := reason_to_keep(leftover, facts.state):
            yield Refusal(f"{leftover.path} is needed: {reason}")
            return


def check_staged_data(facts: Facts) -> Answers:
    """Without a leader, staged data may be the only sound copy. It may also have filled the disk."""
    staged = [leftover for leftover in selected_leftovers(facts) if leftover.kind is STAGED]
    if staged and facts.state.leader_id is None:
        text = f"the cluster has no leader, and {staged[0].path} may have data that no member has"
        yield Refusal(text, Lift.DATA_LOSS)

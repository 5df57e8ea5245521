"""The precondition of the steps that archive or restore the data of nodes."""

from etcdtui.ops.actions.recovery.actions import require_all_managed
from etcdtui.ops.arguments.recovery import RestoreNode
from etcdtui.ops.engine.answers import Lift, Refusal
from etcdtui.ops.engine.plan import all_args
from etcdtui.ops.engine.preconditions import Answers, Facts
from etcdtui.ops.shared.copies.retirement import source_node
from etcdtui.ops.shared.copies.reviewed import old_data_steps
from etcdtui.ops.shared.nodes.data_checks import unmounted


def check_rebuilt_nodes(facts: Facts) -> Answers:
    """Check that a rebuild reaches all running members, and the real data disks."""
    if facts.plan.undoes:
        return

    restored = [restore.node for restore in all_args(facts.steps, RestoreNode)]
    if restored and facts.plan.performs("restore", "salvage"):
        require_all_managed(facts.request)

    archived = [archive.node for archive in old_data_steps(facts.steps)]
    names = list(dict.fromkeys(restored + archived))
    for name, veto in unmounted(facts.provider, names).items():
        if name in (*restored, source_node(facts.steps)):
            yield veto
        else:
            # An unmounted disk may have newer data, or the vote that the quorum lacks.
            yield Refusal(str(veto.as_error()), Lift.DATA_LOSS)

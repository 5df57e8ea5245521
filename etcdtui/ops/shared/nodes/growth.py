"""Keeps a plan from growing a cluster that a member would split at its next start."""

from etcdtui.model.settings.arguments import FORCE_NEW_CLUSTER
from etcdtui.model.settings.effective import forced_new_cluster
from etcdtui.model.text import sanitize
from etcdtui.model.unknown import Unknown, attempt
from etcdtui.model.waivers import Risk
from etcdtui.ops.arguments.base import Trait
from etcdtui.ops.arguments.members import PrepareNode
from etcdtui.ops.engine.answers import refusal_of
from etcdtui.ops.engine.assurances import Stake
from etcdtui.ops.engine.plan import all_args
from etcdtui.ops.engine.preconditions import Answers, Facts, optional
from etcdtui.ops.engine.stakes import nodes_at_stake
from etcdtui.tasks import parallel


def check_growth(facts: Facts) -> Answers:
    """Ask all later members. The pods of a StatefulSet share their settings, which a join checks."""
    inspector = facts.provider.inspector
    read_config = inspector.node_config
    if read_config is None or inspector.needs_helper_pod or facts.is_diagnosis:
        return
    read = inspector.next_settings or (lambda name: read_config(name).settings)

    staying = _staying(facts)
    names = [*staying, *_joining_hosts(facts)]
    answers = parallel("settings", lambda name: attempt(lambda: read(name)), names)
    for name, settings in zip(names, answers, strict=True):
        if isinstance(settings, Unknown):
            # A new host has no settings yet.
            if name in staying:
                yield optional(settings.about(f"whether {name} has {FORCE_NEW_CLUSTER}"))
        elif forced := forced_new_cluster(settings):
            text = (
                f"{name} has {FORCE_NEW_CLUSTER} set, so its next start would drop all other members: "
                f"remove the setting from {forced.where} first"
            )
            yield refusal_of(Risk.SPLIT_BY_START, sanitize(text, 500), subjects=[name])


def _staying(facts: Facts) -> list[str]:
    """Return the nodes that respond, and those on which the plan founds the cluster again."""
    state = facts.state
    joining = {step.node for step in facts.steps if step.has(Trait.JOINS)}
    leaving = joining | set(nodes_at_stake(facts.steps, Stake.REMOVAL, state))
    serving = [row.node.name for row, _ in state.answering if row.node and not row.node.unreachable]
    founding = [step.node for step in facts.steps if step.has(Trait.FOUNDS) and step.node]
    return [name for name in dict.fromkeys(founding or serving) if name not in leaving]


def _joining_hosts(facts: Facts) -> list[str]:
    """A host joins with the settings that it has. Only a static pod's manifest is cleared of this one."""
    lifecycle = facts.provider.lifecycle
    if facts.provider.host_access is None or lifecycle is None:
        return []
    nodes = (facts.state.node(step.node) for step in all_args(facts.steps, PrepareNode))
    names = (node.name for node in nodes if node is not None and not node.unreachable)
    return [name for name in names if lifecycle.plan_restart(name) is None]

"""Refuses a plan that would fail halfway because a node lacks a tool or a channel."""

from collections import defaultdict
from functools import partial

from etcdtui.model.cluster import ClusterState
from etcdtui.model.text import sanitize
from etcdtui.model.unknown import Unknown, attempt, split
from etcdtui.ops.arguments.backups import SaveStoppedNode
from etcdtui.ops.arguments.base import Lock, StepArgs, Trait
from etcdtui.ops.arguments.bootstrap import CheckForBootstrap, RunBootstrapStep, SetUpHost
from etcdtui.ops.arguments.members import ArchiveOldData, DecommissionNode, PrepareNode, RequireData
from etcdtui.ops.arguments.reboot import RunCommand
from etcdtui.ops.arguments.recovery import (
    ArchiveData,
    ConfirmSalvage,
    CopyData,
    RestoreNode,
    UnarchiveData,
)
from etcdtui.ops.arguments.rolling import InstallVersion, RestartWithVersion, SwitchVersion
from etcdtui.ops.arguments.settings import Reconfigure
from etcdtui.ops.engine.answers import Refusal
from etcdtui.ops.engine.plan import Plan, Step
from etcdtui.ops.engine.preconditions import Answers, Facts, optional
from etcdtui.providers.base import Provider
from etcdtui.providers.tools import Work
from etcdtui.tasks import parallel, run_all

TIMEOUT = 10.0
_DATA = (Work.FILES, Work.DATA)
_WORK: dict[type[StepArgs], tuple[Work, ...]] = {
    **dict.fromkeys((Reconfigure, RequireData), (Work.FILES,)),
    **dict.fromkeys((ArchiveData, UnarchiveData, ArchiveOldData, RestoreNode), _DATA),
    **dict.fromkeys((DecommissionNode, SaveStoppedNode, RunBootstrapStep), _DATA),
    **dict.fromkeys((CopyData, ConfirmSalvage), (*_DATA, Work.RECOVER)),
    **dict.fromkeys((PrepareNode, SetUpHost, CheckForBootstrap), (*_DATA, Work.INSTALL)),
    **dict.fromkeys((InstallVersion, SwitchVersion, RestartWithVersion), (Work.FILES, Work.UPGRADE)),
    RunCommand: (Work.UPGRADE,),
}
"""The work of verbs that do more than start and stop etcd."""


def check_tools(facts: Facts) -> Answers:
    if not facts.is_diagnosis:
        yield from check_plan_tools(facts.plan, facts.provider, facts.state)


def check_plan_tools(plan: Plan, provider: Provider, state: ClusterState) -> Answers:
    """Refuse if a node lacks a tool for its steps, and report the nodes that did not answer.

    No override passes this, because recoveries are always confirmed with one.
    """
    if (host_access := provider.host_access) is None:
        return
    work = defaultdict[str, set[Work]](set)
    missing = dict[str, tuple[str, ...] | Unknown]()
    for step in plan.steps:
        for name in _nodes(step, provider, state):
            if (node := state.node(name)) is None or not node.unreachable:
                work[name].update(_work(step))

    def check(name: str) -> None:
        missing[name] = attempt(partial(host_access.missing_tools, name, work[name]))

    parallel("channels", host_access.require_channels, work)
    run_all((partial(check, name) for name in work), "tools", state.scaled(TIMEOUT))
    late = Unknown("no answer in time", has_failed=True)
    known, unread = split({name: missing.get(name, late) for name in work})
    if lacks := [f"{sanitize(name)} lacks {', '.join(tools)}" for name, tools in known.items() if tools]:
        yield Refusal("; ".join(lacks), hint="install what is missing, and try again")
    for name, unknown in unread.items():
        yield optional(unknown.about(f"the tools on {name}"))


def _nodes(step: Step, provider: Provider, state: ClusterState) -> list[str]:
    """Return the nodes on which a step runs scripts."""
    verb = type(step.args)
    if verb is CheckForBootstrap and provider.bootstrap is not None:
        return list(provider.bootstrap.planned_nodes())
    if step.node:
        return [step.node] if verb in _WORK or verb.lock is Lock.NODES else []
    return [node.name for node in state.nodes] if verb in _WORK or step.has(Trait.ALL_NODES) else []


def _work(step: Step) -> tuple[Work, ...]:
    work = (Work.CONTROL, *_WORK.get(type(step.args), ()))
    if isinstance(step.args, InstallVersion) and step.args.source:
        return (*work, Work.UNPACK)
    return work

"""Sets up and checks the hosts of new members before a plan changes the membership."""

from dataclasses import replace

from etcdtui.errors import NotOffered
from etcdtui.model.cluster import ClusterState
from etcdtui.model.notes import StepResult
from etcdtui.model.text import sanitize
from etcdtui.ops.actions.members.new_hosts import add_host_steps
from etcdtui.ops.arguments.bootstrap import SetUpHost
from etcdtui.ops.arguments.members import PrepareNode, RemoveMember
from etcdtui.ops.engine.action import Request
from etcdtui.ops.engine.executors import Context, executor
from etcdtui.ops.engine.plan import Plan, Step
from etcdtui.ops.shared.ca_key import CaKeyOption
from etcdtui.providers.parts.nodes import NewNode
from etcdtui.user_files import user_path


def with_host_setup(request: Request, plan: Plan) -> Plan:
    """Return the plan with first steps that list and set up its new hosts. Raises ProviderError."""
    if (provider := request.provider).host_access is None:
        return plan
    ca_key = str(user_path(given).absolute()) if (given := CaKeyOption.of(request).ca_key) else ""
    names = {member.name for member in request.state.members}
    setups = []
    steps = []
    notes = list(plan.notes)
    for step in plan.steps:
        if isinstance(args := step.args, PrepareNode):
            setup = provider.host_access.plan_setup(_new_node(args), ca_key, names)
            names.add(setup.member)
            notes += setup.notes
            name = setup.member or args.member_name
            step = step.with_fields(member_name=name)
            setups += add_host_steps(provider, args.node)
            if setup.operation is not None:
                install = SetUpHost(args.node, args.peer_url, args.client_url, name, ca_key)
                title = f"install etcd's files on {sanitize(args.node)}"
                setups.append(Step.of(install, title, setup.operation, again=True))
        steps.append(step)
    # If the change of the membership would be refused, nothing is written or installed.
    setups = [replace(step, guards=plan.steps[0].guards) for step in setups]
    return replace(plan, steps=(*setups, *steps), notes=tuple(dict.fromkeys(notes)))


def _new_node(args: PrepareNode | SetUpHost) -> NewNode:
    return NewNode(args.node, args.peer_url, args.client_url, args.member_name)


@executor(SetUpHost)
def _set_up(args: SetUpHost, context: Context) -> StepResult | str:
    if (provider := context.provider).host_access is None:
        raise NotOffered(f"{provider.name}: {provider.kind} providers have no hosts")
    operation = provider.host_access.plan_setup(_new_node(args), args.ca_key, ()).operation
    return f"{args.node}: up to date" if operation is None else operation.run()


def learner_removal(undo: Plan, state: ClusterState) -> Plan | None:
    """Return the part of an undo plan that removes the learner, if there is one. Promoted members stay."""
    learners = {member.id for member in state.members if member.is_learner}
    steps = [step for step in undo.steps if step.member in learners]
    # The member goes first, because its host may be unreachable.
    steps.sort(key=lambda step: not isinstance(step.args, RemoveMember))
    return replace(undo, steps=tuple(steps)) if steps else None

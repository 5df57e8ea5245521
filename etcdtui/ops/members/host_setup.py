"""Sets up and checks the hosts of new members before a plan changes the membership."""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path

from etcdtui.errors import NotOffered
from etcdtui.model.cluster import ClusterState
from etcdtui.model.space import largest_database
from etcdtui.model.text import sanitize
from etcdtui.ops.certs.actions import CA_KEY_FIELD
from etcdtui.ops.engine.action import Request
from etcdtui.ops.engine.disk_space import copy_checks
from etcdtui.ops.engine.executors import Context, executor
from etcdtui.ops.engine.plan import AFTERWARDS, Args, Plan, Step, with_guard
from etcdtui.ops.engine.plan_migration import notes_of
from etcdtui.providers.base import Provider
from etcdtui.providers.capabilities import NewNode, has_hosts
from etcdtui.providers.host_setup import SetsUpHosts

SET_UP = "host.set-up"
CA_KEY_FLAG = replace(CA_KEY_FIELD, offered=has_hosts, in_form=False)


def with_host_setup(request: Request, plan: Plan) -> Plan:
    """Return the plan with a first step for each new member's host that lacks files. Raises ProviderError.

    The plan is refused if a node has no space for the database that it will receive.
    """
    joining = (request.state.node(step.args["node"]) for step in plan.steps if step.verb == "node.prepare")
    for check in copy_checks((node, largest_database(request.state)) for node in joining):
        plan = replace(plan, steps=with_guard(plan.steps, check))
    if not isinstance(provider := request.provider, SetsUpHosts):
        return plan
    ca_key = str(Path(given).expanduser().absolute()) if (given := request.options.get("ca_key")) else ""
    names = {member.name for member in request.state.members}
    setups, steps, lines = [], [], list(plan.consequences)
    for step in plan.steps:
        if step.verb == "node.prepare":
            setup = provider.plan_setup(_new_node(step.args), ca_key, names)
            names.add(setup.member)
            step = replace(step, args={**step.args, "member_name": setup.member or step.args["member_name"]})
            lines += (AFTERWARDS + task for task in setup.tasks)
            if setup.call:
                args = {key: step.args[key] for key in ("node", "peer_url", "client_url", "member_name")}
                title = f"install etcd's files on {sanitize(args['node'])}"
                # If the change of the membership would be refused, nothing is installed.
                guards = plan.steps[0].guards
                setups.append(Step(SET_UP, {**args, "ca_key": ca_key}, title, setup.call, guards, again=True))
        steps.append(step)
    return replace(plan, steps=(*setups, *steps), notes=notes_of(tuple(dict.fromkeys(lines))))


def _new_node(args: Args) -> NewNode:
    return NewNode(args["node"], args["peer_url"], args["client_url"], args["member_name"])


@executor(SET_UP)
def _set_up(args: Args, context: Context) -> str:
    if not isinstance(provider := context.provider, SetsUpHosts):
        raise NotOffered(f"{provider.name}: {provider.kind} providers have no hosts")
    return provider.set_up(_new_node(args), args["ca_key"])


def adds_on_hosts(plan: Plan, provider: Provider) -> bool:
    is_addition = plan.action in ("add-member", "scale", "replace-member") and not plan.undoes
    return is_addition and isinstance(provider, SetsUpHosts)


def learner_removal(undo: Plan, state: ClusterState) -> Plan | None:
    """Return the part of an undo plan that removes the learner, if there is one. Promoted members stay."""
    learners = {member.id for member in state.members if member.is_learner}
    steps = [step for step in undo.steps if step.args.get("member") in learners]
    # The member goes first, because its host may be unreachable.
    steps.sort(key=lambda step: step.verb != "member.remove")
    return replace(undo, steps=tuple(steps)) if steps else None

"""The precondition that a remembered command still starts the etcd that ran last."""

import time
from functools import partial

from etcdtui.model.cluster import Node
from etcdtui.model.notes import Topic, effect
from etcdtui.model.text import duration, name_list, sanitize
from etcdtui.model.unknown import Unknown, attempt
from etcdtui.ops.arguments.base import Trait
from etcdtui.ops.arguments.nodes import StartNode
from etcdtui.ops.engine.answers import Lift, Refusal
from etcdtui.ops.engine.preconditions import Answers, Facts, optional
from etcdtui.ops.shared.nodes.last_use import gets_other_data
from etcdtui.providers.survey import NOT_SURVEYED
from etcdtui.suggestions import Option
from etcdtui.tasks import parallel


def check_remembered_commands(facts: Facts) -> Answers:
    """Give the age of each remembered command, and refuse if its host shows a later run that differs."""
    hosts = facts.provider.host_access
    if hosts is None or gets_other_data(facts.plan):
        return

    started = {step.node for step in facts.steps if isinstance(step.args, StartNode)}
    nodes = [node for node in facts.state.nodes if node.name in started and node.remembered_at is not None]
    by_age: dict[str, list[str]] = {}
    for node in nodes:
        if hosts.proposal(node.name) is None:
            by_age.setdefault(_age(node), []).append(node.name)
    for age, names in by_age.items():
        yield effect(f"remembered command of {name_list(names)}: last seen running {age}", topic=Topic.AGE)

    def logged(node: Node) -> tuple[str, ...] | Unknown:
        known = facts.request.surveys.get(node.name, NOT_SURVEYED).changed_settings
        return attempt(partial(hosts.changed_settings, node.name)) if known is None else known

    for node, changed in zip(nodes, parallel("traces", logged, nodes), strict=True):
        if isinstance(changed, Unknown):
            yield optional(changed.about(f"whether {node.name} last ran with other settings"))
        elif changed:
            command = "command" if hosts.proposal(node.name) else "remembered command"
            text = f"{node.name} last ran with {changed[0]}, unlike its {command}"
            option = Option("command", command="start")
            advice = f"give its last command with {option}, or set `command` in the profile"
            yield Refusal(f"{text}: {advice}", Lift.WAIVER, subjects=(node.name,))


def check_secrets(facts: Facts) -> Answers:
    """Refuse to start a remembered command that lacks secret flags or variables."""
    if (hosts := facts.provider.host_access) is None:
        return

    started = {step.node for step in facts.steps if step.has(Trait.STARTS | Trait.RESTARTS)}
    for node in facts.state.nodes:
        is_remembered = node.name in started and node.remembered_at is not None
        if is_remembered and (missing := hosts.missing_secrets(node.name)):
            text = f"{node.name} would start without {sanitize(', '.join(missing), 300)}"
            advice = "To keep them, start etcd on its host yourself"
            reason = f"{text}: secret values are not remembered. {advice}"
            yield Refusal(reason, Lift.WAIVER, subjects=(node.name,))


def _age(node: Node) -> str:
    if not node.remembered_at:
        return "at an unknown time"
    # Nodes that were seen together get one sentence.
    minutes = (time.time() - node.remembered_at) // 60
    return f"{duration(60 * minutes).removesuffix('00s')} ago" if minutes > 0 else "under a minute ago"

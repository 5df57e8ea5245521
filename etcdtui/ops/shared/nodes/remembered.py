"""The precondition that a remembered command still starts the etcd that ran last."""

import time
from functools import partial

from etcdtui.model.cluster import Node
from etcdtui.model.notes import Note, Topic, effect
from etcdtui.model.text import duration, name_list, sanitize
from etcdtui.model.unknown import Unknown, attempt
from etcdtui.ops.arguments.base import Trait
from etcdtui.ops.arguments.nodes import StartNode
from etcdtui.ops.arguments.recovery import RestoreNode
from etcdtui.ops.engine.answers import Answer, Lift, Refusal
from etcdtui.ops.engine.node_data import stored_data
from etcdtui.ops.engine.preconditions import Answers, Facts, optional, required
from etcdtui.ops.shared.copies.logs import has_same_log
from etcdtui.ops.shared.nodes.proposed import proposals
from etcdtui.providers.offline.data_dir import StoredData
from etcdtui.providers.parts.hosts import LaterRuns
from etcdtui.suggestions import Option
from etcdtui.tasks import parallel


def check_remembered_commands(facts: Facts) -> Answers:
    """Give the age of each remembered command, and refuse if its host shows a later run that differs."""
    plan = facts.plan
    hosts = facts.provider.host_access
    gets_other_data = plan.has(Trait.JOINS) or any(step.is_a(RestoreNode) for step in plan.steps)
    if hosts is None or gets_other_data or (plan.mode.continues and plan.is_mid_rebuild):
        return

    started = {step.node for step in facts.steps if step.is_a(StartNode)}
    nodes = [node for node in facts.state.nodes if node.name in started and node.remembered_at is not None]
    by_age: dict[str, list[str]] = {}
    for node in nodes:
        if hosts.proposal(node.name) is None:
            by_age.setdefault(_age(node), []).append(node.name)
    for age, names in by_age.items():
        yield effect(f"remembered command of {name_list(names)}: last seen running {age}", topic=Topic.AGE)

    traces = parallel("traces", lambda node: attempt(partial(hosts.later_runs, node.name)), nodes)
    for node, found in zip(nodes, traces, strict=True):
        if isinstance(found, Unknown):
            yield _unsearched(facts, node, found)
        else:
            yield from _contradictions(facts, node, found)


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


def _unsearched(facts: Facts, node: Node, why: Unknown) -> Answer | Note:
    unknown = why.about(f"whether {node.name} has newer data than its remembered command uses")
    # A leader has all writes, and sends them to a member that starts on older data.
    is_safe = facts.state.leader_id is not None and not why.has_failed
    return optional(unknown) if is_safe else required(unknown, Lift.DATA_LOSS)


def _contradictions(facts: Facts, node: Node, found: LaterRuns) -> Answers:
    is_found = node.name in proposals(facts.provider, facts.steps)
    command = "command" if is_found else "remembered command"
    advice = (
        f"give its last command with {Option('command', command='start')}, or set `command` in the profile"
    )

    own = stored_data(facts.provider, node.name) if found.other_data else StoredData(node.data_dir)
    if isinstance(own, Unknown):
        yield _unsearched(facts, node, own)
    elif newer := [other for other in found.other_data if _is_newer(other, own, node)]:
        text = f"{node.name} has newer data in {newer[0].path} than its {command} uses ({own.path})"
        other = Option("data_dir", command="start")
        reason = f"{text}: {f'choose it with {other}' if is_found else advice}"
        yield Refusal(reason, Lift.DATA_LOSS, subjects=(node.name,))
        return

    if found.changed_settings:
        text = f"{node.name} last ran with {found.changed_settings[0]}, unlike its {command}"
        yield Refusal(f"{text}: {advice}", Lift.WAIVER, subjects=(node.name,))


def _is_newer(other: StoredData, own: StoredData, node: Node) -> bool:
    """Return whether a directory is this member's, and neither a backup nor a restore that never ran."""
    is_same_member = (other.cluster_id, other.member_id) == (own.cluster_id, own.member_id)
    has_its_url = not set(node.peer_urls).isdisjoint(dict(other.peers).get(other.member_id, ()))
    if is_same_member and has_same_log(other, own):
        return other.progress > own.progress
    # No leader exists in term 1.
    has_served = other.has_writes and other.raft_term > 1
    return (is_same_member or has_its_url) and has_served and other.modified > own.modified

"""The start of a member whose command is only a proposal. It needs an operator who has read the command."""

import shlex
from collections.abc import Iterable

from etcdtui.config.writer import as_yaml
from etcdtui.errors import GuardRefused
from etcdtui.model.notes import effect, warning
from etcdtui.model.redaction import without_secrets
from etcdtui.model.text import name_list, sanitize
from etcdtui.ops.arguments.nodes import StartNode
from etcdtui.ops.engine.plan import Plan, Step
from etcdtui.ops.engine.preconditions import Answers, Facts
from etcdtui.providers.base import Provider
from etcdtui.providers.parts.hosts import Proposal
from etcdtui.suggestions import Option


def proposals(provider: Provider, steps: Iterable[Step]) -> dict[str, Proposal]:
    """Return the commands of the found members that these steps start, by node."""
    if (hosts := provider.host_access) is None:
        return {}
    nodes = (step.node for step in steps if isinstance(step.args, StartNode))
    return {node: proposal for node in nodes if (proposal := hosts.proposal(node)) is not None}


def show_proposals(facts: Facts) -> Answers:
    """Put each command into the review, whole and with its origin."""
    by_node = proposals(facts.provider, facts.steps)
    for node, proposal in by_node.items():
        title = f"proposed command of {node}, from {proposal.source}" if proposal.source else "your command"
        if proposal.account:
            title += f", to run as {proposal.account}"
        if proposal.source and len(by_node) == 1:
            title += f"; edit it with {Option('command', command='start')}"
        yield effect(f"{title}:", lines=[without_secrets(shlex.join(proposal.argv))])
        yield from (warning(f"{node}: {text}") for text in proposal.warnings)


def refuse_unreviewed(provider: Provider, plan: Plan) -> None:
    """Raise GuardRefused, with the lines for the profile, if the plan would run a proposed command."""
    proposed = {node: found for node, found in proposals(provider, plan.steps).items() if found.source}
    if not proposed:
        return

    entries = {name: keys for proposal in proposed.values() for name, keys in proposal.host_settings.items()}
    error = GuardRefused(
        f"{name_list(proposed)}: the command is only a proposal, so nothing was started",
        f"confirm it at a prompt, pass it with {Option('command')}, or add these lines to a profile",
    )
    warnings = [f"# {node}: {text}" for node, proposal in proposed.items() for text in proposal.warnings]
    error.steps = [*map(sanitize, (*warnings, *as_yaml({"host_settings": entries}).splitlines()))]
    raise error

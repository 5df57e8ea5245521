"""Adapts plans to etcd in containers of Docker or Podman, whose definition etcdtui never changes."""

import shlex
from collections.abc import Iterator, Sequence

from etcdtui.debug_log import suppress
from etcdtui.errors import CannotPlan, ManagedElsewhere, ProviderError
from etcdtui.model.cluster import EndpointRow, State
from etcdtui.model.settings.setting import Changes
from etcdtui.model.state.membership import initial_cluster_flag
from etcdtui.model.state.quorum import is_healthy_voter
from etcdtui.model.text import sanitize
from etcdtui.ops.engine.action import Request
from etcdtui.ops.engine.answers import Refusal
from etcdtui.ops.engine.preconditions import Answers, Facts
from etcdtui.providers.capabilities import data_of, on_hosts
from etcdtui.providers.offline.data_dir import stored_ids
from etcdtui.suggestions import Command


def check_same_member(facts: Facts) -> Answers:
    """Refuse if an endpoint answers as another member than the data in its container."""
    if facts.is_diagnosis:
        # A diagnosis must not ask for a password.
        return

    names = {step.node for step in facts.steps}
    for row in facts.state.rows:
        node = row.node
        status = row.reading.answer
        stored = (0, 0)
        if not (node and node.container and node.name in names and status and status.cluster_id):
            continue
        # Without readable data, the evidence is that the endpoint was reached at the container's address.
        with suppress(ProviderError):
            stored = stored_ids(data_of(facts.provider).data_files(node.name))
        if all(stored) and stored != (status.cluster_id, status.member_id):
            yield Refusal(
                f"{sanitize(row.endpoint)} answers as member {status.member_id:x} of cluster "
                f"{status.cluster_id:x}, but the container {sanitize(node.container)} has the data of member "
                f"{stored[1]:x} of cluster {stored[0]:x}; "
                "check its ports and mounts; if its data was replaced while it ran, save a snapshot first"
            )


def leave_settings(request: Request, changes: Changes) -> None:
    """Raise ManagedElsewhere with the steps that change settings, if there are containers."""
    _leave_to_operator(request, "the new settings", changes, "")


def leave_upgrade(request: Request, version: str) -> None:
    """Raise ManagedElsewhere with the steps that change the version, if there are containers."""
    _leave_to_operator(request, "another image", {}, version.removeprefix("v") or "VERSION")


def _leave_to_operator(request: Request, what: str, changes: Changes, version: str) -> None:
    rows = sorted(request.state.rows, key=lambda row: row.state is State.LEADER)
    if not (names := [row.node.name for row in rows if row.node and row.node.container]):
        return
    access = on_hosts(request.provider)
    wait = f"wait until {Command('status')} shows it as healthy"
    steps = [(f"For {name}:", *access.container_steps(name, changes, version), wait) for name in names]
    if version:
        steps.insert(0, (f"Save a snapshot with {Command('snapshot save')}. Never skip a minor version.",))
    raise _refusal(names[0], f"recreate its container with {what}, one member at a time", steps)


def leave_replacement(request: Request, row: EndpointRow) -> None:
    """Raise ManagedElsewhere with the steps that replace a member, if it runs in a container."""
    state = request.state
    node = row.node
    member = row.member
    if node is None or not node.container:
        return
    healthy = [voter for voter in state.voters if voter is not row and is_healthy_voter(state, voter)]
    if not healthy:
        # Its data may be needed for a recovery.
        raise CannotPlan("no other member is healthy", f"see {Command('diagnose')}")
    access = on_hosts(request.provider)
    other = healthy[0]
    inside = access.container_exec(other.node.name) if other.node else ()
    endpoints = ",".join(other.member.client_urls) if other.member else other.endpoint
    etcdctl = *inside, "etcdctl", f"--endpoints={endpoints}"
    name = node.member_name or node.name
    urls = ",".join(node.peer_urls or (member.peer_urls if member else ()))
    others = {
        peer.name: ",".join(peer.peer_urls) for peer in state.members if not member or peer.id != member.id
    }
    changes = {
        "initial-cluster": initial_cluster_flag(others | {name: urls}),
        "initial-cluster-state": "existing",
    }
    commands: list[tuple[str, ...]] = [("remove", member.hex_id)] if member else []
    commands.append(("add", name, f"--peer-urls={urls}"))
    steps = [
        (
            "Replace the member. Add etcdctl's flags for TLS and the login, if it needs any:",
            *(f"run: {shlex.join((*etcdctl, 'member', *words))}" for words in commands),
        ),
        (f"For {node.name}:", *access.container_steps(node.name, changes, "", request.plan_id)),
    ]
    raise _refusal(node.name, "recreate its container as a new member", steps)


def _refusal(node: str, hint: str, steps: Sequence[Sequence[str]]) -> ManagedElsewhere:
    def lines() -> Iterator[str]:
        for number, (title, *details) in enumerate(steps, 1):
            yield f"{number}. {title}"
            yield from (f"     {line}" for line in details)

    message = f"{sanitize(node)}: its etcd runs in a container, whose definition etcdtui does not change"
    return ManagedElsewhere(
        message, hint, {}, is_distribution=False, steps=[sanitize(line, 2000) for line in lines()]
    )

"""Refuses the plans that would overlook the archives of an unfinished restore or recovery."""

from etcdtui.errors import CannotPlan
from etcdtui.model.cluster import ClusterState, Node, RunState
from etcdtui.model.unknown import Unknown, attempt
from etcdtui.ops.engine.action import Request
from etcdtui.ops.engine.answers import Refusal
from etcdtui.providers.base import Provider
from etcdtui.providers.capabilities import data_of, has_hosts
from etcdtui.suggestions import Command
from etcdtui.tasks import parallel


def require_finished(request: Request) -> None:
    """Raise CannotPlan if a planner would have to choose among data that may be incomplete."""
    if veto := unfinished_rebuild(request):
        raise veto.as_error(CannotPlan)


def unfinished_rebuild(request: Request) -> Refusal | None:
    """Return a veto if the newest data may be in the archives of an unfinished restore or recovery."""
    state = request.state
    record = next((record for record in reversed(state.unfinished) if record.replaces_data), None)
    if record is None or state.leader_id is not None or not _may_have_archives(request, record.id):
        return None

    text = f"{record.sentence()}, and the newest data may be in its archives"
    if record.is_own:
        undo = Command("undo", (record.plan,))
        hint = "finish it" if record.is_undo else f"revert it with {undo}, or finish it"
        return Refusal(text, hint=hint, command=Command("resume", (record.plan,)))
    return Refusal(text, hint="end it first", command=Command.action("take-over"))


def unread_operations(provider: Provider, state: ClusterState) -> Unknown | None:
    """Return a reason if no host's record of unfinished operations could be read. One would be enough.

    It `has_failed` only if the read should have worked on every host.
    """
    if not has_hosts(provider):
        return None

    reasons = []
    for node in state.nodes:
        if node.run_state is RunState.UNKNOWN:
            reasons.append(Unknown(node.detail, has_failed=True))
        elif node.unread_operations is not None:
            reasons.append(node.unread_operations)
        else:
            return None
    return min(reasons, key=lambda reason: reason.has_failed, default=None)


def _may_have_archives(request: Request, archive_id: str) -> bool:
    provider = request.provider
    if provider.inspector.needs_helper_pod and request.reader is None:
        # A diagnosis has no reader, and creates no pod.
        return True

    def may_have(node: Node) -> bool:
        files = attempt(lambda: data_of(provider).archive_files(node.name, archive_id).list())
        return isinstance(files, Unknown) or bool(files)

    return any(parallel("archives", may_have, [node for node in request.state.nodes if not node.unreachable]))

"""Reads which cluster and member the data of a stopped node belongs to."""

from collections.abc import Sequence

from etcdtui.errors import OutcomeUnknown, ProviderError
from etcdtui.model.cluster import ClusterState
from etcdtui.model.notes import Note, warning
from etcdtui.model.text import sanitize
from etcdtui.model.unknown import Unknown, attempt
from etcdtui.ops.arguments.base import Trait
from etcdtui.ops.engine.plan import Plan, Step
from etcdtui.providers.base import Provider
from etcdtui.providers.capabilities import data_of, has_hosts
from etcdtui.providers.offline.data_dir import DataDamaged, StoredData, stored_cluster_id
from etcdtui.tasks import parallel


def stored_data(provider: Provider, node: str) -> StoredData | Unknown:
    """Inspect a stopped node's data. The content of damaged data is unknown too."""
    if (inspect_data := provider.inspector.inspect_data) is None:
        return Unknown(f"{node}: this connection cannot read data directories")
    return attempt(lambda: inspect_data(node))


def read_data(provider: Provider, names: Sequence[str]) -> dict[str, StoredData | Unknown]:
    """Inspect the data of several nodes in parallel."""
    return dict(parallel("data", lambda name: (name, stored_data(provider, name)), names))


def unread_warning(node: str, data: Unknown) -> Note:
    return warning(sanitize(f"not checked: the data of {node} ({data.reason})", 400))


def foreign_data(provider: Provider, plan: Plan, step: Step, state: ClusterState) -> str | Unknown:
    """Return the reason why a step must not touch its node's data, or an empty string if it may.

    While a cluster is down, only the data can reveal that the node now belongs to another cluster or member.
    """
    member = step.member if step.has(Trait.NEEDS_MEMBER_DATA) and not state.answers else None
    clusters = plan.clusters if step.has(Trait.NEEDS_CLUSTER_DATA) else ()
    if provider.inspector.inspect_data is None or (member is None and not clusters):
        return ""
    name = step.node
    try:
        # The cluster is down now, and a full inspection takes a dozen round trips.
        # A restore has already started the helper pods, to prepare its data.
        is_at_hand = has_hosts(provider) or (provider.inspector.needs_helper_pod and plan.has(Trait.FOUNDS))
        if clusters and is_at_hand and stored_cluster_id(data_of(provider).data_files(name)) in clusters:
            return ""
        data = provider.inspector.inspect_data(name)
    except DataDamaged:
        # Damaged data is a reason to restore.
        return ""
    except (ProviderError, OutcomeUnknown) as error:
        return Unknown(error.message)
    if data.empty:
        return ""
    if member is not None and data.member_id != member:
        return f"{sanitize(name)} now holds the data of member {data.member_id:x}, not of {member:x}"
    if clusters and data.cluster_id not in (*clusters, plan.new_cluster_id):
        text = f"{sanitize(name)} now holds the data of another cluster ({data.cluster_id:x})"
        return f"{text}: {data.sentence()}"
    return ""

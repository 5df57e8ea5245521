"""Guards resuming a restore or recovery, which would discard any writes to the old cluster since then."""

from __future__ import annotations

from dataclasses import replace

from etcdtui.model.cluster import ClusterState
from etcdtui.model.quorum import quorum_of
from etcdtui.model.text import plural
from etcdtui.ops.engine.data_checks import read_data
from etcdtui.ops.engine.guards import Answer, guard
from etcdtui.ops.engine.plan import Args, Check, Plan
from etcdtui.ops.engine.resume import InterruptedPlan
from etcdtui.providers.base import Provider
from etcdtui.providers.orchestrated import Orchestrated


def guarded(rest: Plan, interrupted: InterruptedPlan, provider: Provider) -> Plan:
    """Add a guard to a resumed plan if the old cluster has elected a leader and accepted writes.

    This happens if someone started the nodes after the interruption. They may be down again by now, so their
    data is inspected. Pods are not checked, because reading their data requires helper pods.
    """
    entry = interrupted.entry
    names = [step.args["node"] for step, _ in interrupted.open if step.verb == "data.shelve"]
    if not names or entry.plan.undoes or entry.began_at is None or isinstance(provider, Orchestrated):
        return rest
    term, revision = entry.began_at
    old_data = [
        data for data in read_data(provider, names).values() if data.cluster_id in entry.plan.clusters
    ]
    # Require a quorum with a higher term. The last node to be stopped may have raised its term alone.
    later = [data.revision - revision for data in old_data if data.raft_term > term]
    others = {step.args["node"] for step in interrupted.done if step.verb == "data.shelve"}
    if len(later) < quorum_of(len(others.union(names))) or (since := max(later)) <= 0:
        return rest
    begin, *following = rest.steps
    check = Check("old-cluster-unused", {"changes": since})
    return replace(rest, steps=(replace(begin, guards=(check, *begin.guards)), *following))


@guard("old-cluster-unused")
def _old_cluster_unused(args: Args, _snapshot: ClusterState) -> Answer:
    """Refuse unless the operator overrides. Args: ``changes`` (writes since the plan started)."""
    text = (
        f"the old cluster has served again: {plural(args['changes'], 'change')} since this began will be lost"
    )
    return Answer(False, text, True)

"""The guard of `purge`."""

from __future__ import annotations

from etcdtui.model.cluster import ClusterState
from etcdtui.ops.engine.guards import Answer, guard
from etcdtui.ops.engine.plan import Args

IS_SAFE = "purge-is-safe"


@guard(IS_SAFE)
def _is_safe(args: Args, _state: ClusterState) -> Answer:
    """Refuse a purge that can damage more than its keys. Args: ``risks``, as sentences."""
    if args["risks"]:
        return Answer(False, "; ".join(args["risks"]), True)
    return Answer(True, "no protected kinds, finalizers or dependents")

"""Allows only one plan per cluster at a time within this process. `lock` excludes other consoles."""

from __future__ import annotations

import threading
from collections.abc import Iterator
from contextlib import contextmanager

from etcdtui.errors import GuardRefused
from etcdtui.ops.engine.plan import Plan

_mutex = threading.Lock()
_holders: dict[str, Plan] = {}


@contextmanager
def one_plan_per_cluster(plan: Plan) -> Iterator[None]:
    """Reserve a cluster for a plan within this process. Raises GuardRefused if another plan is running."""
    keys = [f"name:{plan.cluster_name}"]
    if plan.cluster_id is not None:
        keys.append(f"id:{plan.cluster_id:x}")
    with _mutex:
        for key in keys:
            if (holder := _holders.get(key)) is not None:
                raise GuardRefused(
                    f"another operation is in progress: {holder.title}", "wait until it finishes"
                )
        _holders.update(dict.fromkeys(keys, plan))
    try:
        yield
    finally:
        with _mutex:
            for key in keys:
                del _holders[key]

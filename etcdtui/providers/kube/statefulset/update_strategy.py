"""Suspends a StatefulSet's rolling updates while a plan changes its pod template.

A Kubernetes rolling update ignores etcd's health, so only the plan may replace pods.
"""

from __future__ import annotations

import json

from etcdtui.model.formats import with_format
from etcdtui.providers.kube.statefulset.resources import Json

SAVED_STRATEGY = "etcdtui/update-strategy"
"""Annotation that records the original update strategy while it is replaced with ``OnDelete``."""
ON_DELETE = {"type": "OnDelete", "rollingUpdate": None}


def with_on_delete(data: Json, patch: Json) -> Json:
    """Extend a patch of the StatefulSet `data`, so that it sets ``OnDelete`` and records the old strategy."""
    meta = dict(patch.get("metadata", {}))
    strategy = data["spec"].get("updateStrategy") or {"type": "RollingUpdate"}
    if strategy.get("type") != "OnDelete":
        meta["annotations"] = with_format(
            {**meta.get("annotations", {}), SAVED_STRATEGY: json.dumps(strategy)}
        )
    return {"metadata": meta, "spec": {**patch["spec"], "updateStrategy": ON_DELETE}}

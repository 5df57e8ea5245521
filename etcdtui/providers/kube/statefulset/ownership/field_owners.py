"""Reads and edits ``metadata.managedFields``.

A patch makes etcdtui the manager of the fields that it changes, and a server-side apply of other values then
fails with a conflict. Fields without a manager never conflict. They are not given to the owner, because its
next apply would then delete everything that we added, including backups.
"""

import copy
from typing import Any

from etcdtui.model.formats import FORMAT_ANNOTATION
from etcdtui.providers.kube.statefulset.observe.resources import MANAGER, Json

_PLACEHOLDER: Json = {"f:metadata": {"f:annotations": {f"f:{FORMAT_ANNOTATION}": {}}}}


def managers_of(data: Json, *path: str) -> set[str]:
    """Return the managers of a field, or of any field below it."""
    managers = set()
    for entry in data["metadata"].get("managedFields") or ():
        fields = entry.get("fieldsV1")
        for name in path:
            fields = (fields or {}).get(f"f:{name}")
        if fields is not None:
            managers.add(entry.get("manager", ""))
    return managers


def is_bootstrapped(data: Json) -> bool:
    """Return whether etcdtui has applied the object, and so is its owner."""
    entries = data["metadata"].get("managedFields") or ()
    return any((entry.get("manager"), entry.get("operation")) == (MANAGER, "Apply") for entry in entries)


def release_patch(data: Json) -> dict[str, Any]:
    """Return the merge patch that gives up etcdtui's fields. Empty if there are none."""
    entries = data["metadata"].get("managedFields") or []
    ours = [entry for entry in entries if entry.get("manager") == MANAGER]
    if not ours or is_bootstrapped(data):
        return {}
    others = copy.deepcopy([entry for entry in entries if entry not in ours])
    for entry in others:
        if entry.get("operation") == "Apply":
            _give_variable_values(ours[0].get("fieldsV1") or {}, entry.get("fieldsV1") or {})
    # With no entry at all, the next apply would conflict with the manager "before-first-apply".
    kept = others or [{**ours[0], "fieldsV1": _PLACEHOLDER}]
    return {"metadata": {"managedFields": kept}} if kept != entries else {}


def _give_variable_values(ours: Json, theirs: dict[str, Any]) -> None:
    """Give the owner of a variable its ``value``. An apply of ``valueFrom`` is invalid if that remains."""
    for key in ours.keys() & theirs.keys():
        if key.startswith("k:") and "f:value" in ours[key]:
            theirs[key]["f:value"] = {}
        _give_variable_values(ours[key], theirs[key])

"""Records the values that the running plan has written, to notice when another client resets them."""

import threading
from functools import partial

from etcdtui.model.unknown import Unknown, attempt
from etcdtui.providers.kube.connection.api import Api
from etcdtui.providers.kube.statefulset.observe.resources import Json


def _fields(data: Json) -> dict[str, object]:
    """Return the parts of an object or a patch that plans rely on, by their name in a message."""
    spec = data.get("spec") or {}
    files = data.get("data") or {}
    return {**files, **{f"the {key}": spec[key] for key in ("replicas", "template") if key in spec}}


class OwnChanges:
    def __init__(self) -> None:
        self._written: dict[str, dict[str, object]] = {}
        self._lock = threading.Lock()

    def record(self, path: str, patch: Json, result: Json) -> None:
        if patched := {name: _fields(result).get(name) for name in _fields(patch)}:
            with self._lock:
                self._written = {**self._written, path: {**self._written.get(path, {}), **patched}}

    def __bool__(self) -> bool:
        return bool(self._written)

    def clear(self) -> None:
        self._written = {}

    def overwritten(self, api: Api) -> list[str]:
        """Name the fields that are known to have other values now."""
        changes = []
        for path, written in self._written.items():
            data = attempt(partial(api.get, path))
            if isinstance(data, Unknown):
                continue
            if names := [name for name, value in written.items() if _fields(data).get(name) != value]:
                changes.append(f"{' and '.join(names)} of {data['kind']} {data['metadata']['name']}")
        return changes

"""Locks the pods of a cluster with a Lease, which is renewed while the console that holds it runs."""

from __future__ import annotations

import contextlib
import threading
import time
import uuid
from datetime import UTC, datetime
from typing import Any

from etcdtui.errors import NodesLocked, ProviderError
from etcdtui.providers.base import boottime
from etcdtui.providers.kube.connection.api import ApiError, Json
from etcdtui.providers.kube.statefulset.provider_base import KubeProviderBase
from etcdtui.providers.kube.statefulset.state import timestamp_of

DURATION = 15.0
"""Seconds without a renewal after which the Lease is free."""
LONG_AGO = 600.0
"""Seconds since the last renewal after which its console has most likely ended, or has another clock."""
RENEWALS = 5
"""Renewals within `DURATION`."""
HOLDER = "etcdtui/holder"
"""Annotation with a description of the holder for other consoles."""
_PAUSE = 0.5
"""Seconds between two readings of a Lease that may be held."""


class Lease:
    """The Lease of one StatefulSet."""

    def __init__(self, client: KubeProviderBase) -> None:
        self._client = client

    def nodes_locked(self) -> NodesLocked | None:
        """Return who has locked the pods; None for nobody. Blocks up to `DURATION`. Raises ProviderError."""
        lease = self._read()
        return _taken(lease) if lease is not None and self._is_held(lease) else None

    def lock_nodes(self, holder: str, *, force: bool = False) -> NodeLock:
        """Take the Lease, also from a console that has ended. Raises NodesLocked or ProviderError."""
        name = str(uuid.uuid4())
        wanted = {"metadata": {"annotations": {HOLDER: holder}}, "spec": _renewed(name)}
        while True:
            lease = self._read()
            if lease is not None and not force and self._is_held(lease):
                raise _taken(lease)
            try:
                return NodeLock(self, name, self.write(wanted, lease))
            except ApiError as error:
                # Another console was faster.
                if error.status != 409:
                    raise

    def write(self, wanted: Json, lease: Json | None) -> Json:
        """Create the Lease, or patch the one that was read. Raises ApiError: 409 if it has changed since."""
        reader, meta = self._client.reader(), wanted.get("metadata", {})
        if lease is None:
            uid = self._client.state().etcd.uid
            owner = {"apiVersion": "apps/v1", "kind": "StatefulSet", "name": reader.name, "uid": uid}
            meta = {**meta, "name": self._name(), "ownerReferences": [owner]}
            kind = {"apiVersion": "coordination.k8s.io/v1", "kind": "Lease"}
            return reader.api.post(self._folder(), {**kind, **wanted, "metadata": meta})
        version = {"resourceVersion": lease["metadata"]["resourceVersion"]}
        return reader.api.patch(
            f"{self._folder()}/{self._name()}", {**wanted, "metadata": {**meta, **version}}
        )

    def _folder(self) -> str:
        return f"/apis/coordination.k8s.io/v1/namespaces/{self._client.reader().namespace}/leases"

    def _name(self) -> str:
        return f"etcdtui-{self._client.reader().name}"

    def _read(self) -> Json | None:
        return self._client.reader().api.find(f"{self._folder()}/{self._name()}")

    def _is_held(self, lease: Json) -> bool:
        """Return whether a console renews it; waits for a renewal, since clocks may differ."""
        if not lease["spec"].get("holderIdentity"):
            return False
        renewed = timestamp_of(lease["spec"].get("renewTime"))
        old = renewed is None or time.time() - renewed > LONG_AGO
        deadline = time.monotonic() + DURATION * (3 / RENEWALS if old else 1)
        while time.monotonic() < deadline:
            time.sleep(_PAUSE)
            now = self._read()
            if now is None or now["metadata"]["resourceVersion"] != lease["metadata"]["resourceVersion"]:
                return now is not None and bool(now["spec"].get("holderIdentity"))
        return False


class NodeLock:
    """The Lease that this console holds and renews."""

    def __init__(self, lease: Lease, name: str, written: Json) -> None:
        self._lease, self._name, self._written = lease, name, written
        self._renewed = boottime()
        self._ended = threading.Event()
        self._keeper = threading.Thread(target=self._renew, name="etcdtui-lease", daemon=True)
        self._keeper.start()

    def lost(self) -> bool:
        """Return whether another console has the Lease, or may have it by now."""
        return self._ended.is_set() or boottime() - self._renewed > DURATION

    def release(self) -> None:
        """Release the Lease. Raises ProviderError; the Lease then expires."""
        ours = not self._ended.is_set()
        self._ended.set()
        self._keeper.join()
        if ours:
            self._lease.write({"spec": {"holderIdentity": ""}}, self._written)

    def _renew(self) -> None:
        while not self._ended.wait(DURATION / RENEWALS):
            sent = boottime()
            with contextlib.suppress(ProviderError):
                try:
                    self._written = self._lease.write({"spec": _renewed(self._name)}, self._written)
                    self._renewed = sent
                except ApiError as error:
                    if error.status == 409:
                        self._ended.set()


def _renewed(name: str) -> dict[str, Any]:
    now = datetime.now(UTC).isoformat(timespec="microseconds").replace("+00:00", "Z")
    return {"holderIdentity": name, "leaseDurationSeconds": int(DURATION), "renewTime": now}


def _taken(lease: Json) -> NodesLocked:
    holder = (lease["metadata"].get("annotations") or {}).get(HOLDER, "")
    return NodesLocked(str(holder), forcible=True)

"""Locks a cluster's pods with a Kubernetes Lease, which the holding console renews while it runs."""

import time
import uuid
from datetime import UTC, datetime
from typing import Any

from etcdtui.errors import NodesLocked, ProviderError
from etcdtui.etcd.sockets import IoTasks
from etcdtui.providers.base import boottime
from etcdtui.providers.kube.connection.api import ApiError, Json, api_errors
from etcdtui.providers.kube.statefulset.observe.state import timestamp_of
from etcdtui.providers.kube.statefulset.provider_base import KubeProviderBase
from etcdtui.tasks import Tasks

LEASE_DURATION = 15.0
"""The Lease expires after this many seconds without a renewal."""
STALE_RENEWAL_AGE = 600.0
"""Seconds without a renewal after which the holder has probably exited or has a skewed clock."""
RENEWALS = 5
"""Number of renewals per `LEASE_DURATION`."""
HOLDER = "etcdtui/holder"
"""Annotation that describes the holder, for display in other consoles."""
_POLL_INTERVAL = 0.5
"""Interval in seconds between polls of a Lease that may be held."""


class KubeLease:
    """The Lease of one StatefulSet. With a `suffix` to its name, it is another Lease than the lock."""

    def __init__(self, client: KubeProviderBase, suffix: str = "") -> None:
        self._client = client
        self._suffix = suffix
        self._abandoned_version = ""
        """The resourceVersion at which the Lease was last seen without renewals."""
        self.released: Json | None = None
        """The Lease as this console has released it. If it has changed since, a patch of it conflicts."""

    def nodes_locked(self) -> NodesLocked | None:
        """Return the error that names the lock holder, or None if the pods are not locked.

        Blocks for up to `LEASE_DURATION`. Raises ProviderError.
        """
        lease = self.read()
        return _locked_error(lease) if lease is not None and self._is_held(lease) else None

    def has_holder(self) -> bool:
        """Return at once whether the Lease names a holder, which may have exited. Raises ProviderError."""
        lease = self.read()
        return lease is not None and bool(lease["spec"].get("holderIdentity"))

    def lock_nodes(self, holder: str, *, force: bool = False) -> LeaseNodeLock:
        """Acquire the Lease, taking it over if its holder has exited. Raises NodesLocked or ProviderError."""
        name = str(uuid.uuid4())
        body = {"metadata": {"annotations": {HOLDER: holder}}, "spec": _renewal_spec(name)}
        released, self.released = self.released, None
        if released is not None:
            with api_errors(ignore=[404, 409]):
                return LeaseNodeLock(self, name, self.write(body, released), self._client.tasks)

        while True:
            lease = self.read()
            if lease is not None and self._is_held(lease, is_doubted=force):
                raise _locked_error(lease)
            # 409 means that another console acquired it first.
            with api_errors(ignore=[409]):
                return LeaseNodeLock(self, name, self.write(body, lease), self._client.tasks)

    def write(self, wanted: Json, lease: Json | None) -> Json:
        """Create the Lease, or patch it if `lease` is given.

        Raises ApiError 409 if it has changed since it was read.
        """
        reader = self._client.reader()
        meta = wanted.get("metadata", {})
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
        return f"etcdtui-{self._client.reader().name}{self._suffix}"

    def read(self) -> Json | None:
        return self._client.reader().api.find(f"{self._folder()}/{self._name()}")

    def _is_held(self, lease: Json, *, is_doubted: bool = False) -> bool:
        """Return whether the Lease is still being renewed. Waits for a renewal, because clocks may differ."""
        version = lease["metadata"]["resourceVersion"]
        if not lease["spec"].get("holderIdentity") or version == self._abandoned_version:
            return False
        renewed = timestamp_of(lease["spec"].get("renewTime"))
        old = is_doubted or renewed is None or time.time() - renewed > STALE_RENEWAL_AGE
        deadline = time.monotonic() + LEASE_DURATION * (3 / RENEWALS if old else 1)
        while time.monotonic() < deadline:
            self._client.tasks.closed.wait(_POLL_INTERVAL)
            now = self.read()
            if now is None or now["metadata"]["resourceVersion"] != version:
                return now is not None and bool(now["spec"].get("holderIdentity"))
        self._abandoned_version = version
        return False


class LeaseNodeLock:
    """A Lease that this console holds and renews in the background."""

    def __init__(self, lease: KubeLease, name: str, written: Json, owner: IoTasks) -> None:
        self._lease = lease
        self._name = name
        self._written = written
        self._renewed = boottime()
        self._tasks = owner.own(Tasks("Lease"), Tasks.close)
        self._tasks.spawn("renewal", self._renew)

    def lost(self) -> bool:
        """Return whether the Lease was taken by another console or may have expired."""
        return self._tasks.closed.is_set() or boottime() - self._renewed > LEASE_DURATION

    def release(self) -> None:
        """Release the Lease. Raises ProviderError on failure, in which case the Lease expires normally."""
        ours = not self._tasks.closed.is_set()
        self._tasks.close(None)
        if ours:
            self._lease.released = self._lease.write({"spec": {"holderIdentity": ""}}, self._written)

    def _renew(self) -> None:
        while not self._tasks.closed.wait(LEASE_DURATION / RENEWALS):
            sent = boottime()
            try:
                self._written = self._lease.write({"spec": _renewal_spec(self._name)}, self._written)
                self._renewed = sent
            except ProviderError as error:
                if isinstance(error, ApiError) and error.status == 409:
                    self._tasks.close()


def _renewal_spec(name: str) -> dict[str, Any]:
    now = datetime.now(UTC).isoformat(timespec="microseconds").replace("+00:00", "Z")
    return {"holderIdentity": name, "leaseDurationSeconds": int(LEASE_DURATION), "renewTime": now}


def _locked_error(lease: Json) -> NodesLocked:
    holder = (lease["metadata"].get("annotations") or {}).get(HOLDER, "")
    return NodesLocked(str(holder), forcible=False)

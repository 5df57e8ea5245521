"""The team's history of a StatefulSet: an annotation of a Lease that nobody holds.

No GitOps tool syncs that object, and it needs only the permissions of the lock. It cannot be the lock's
Lease, whose holder takes any other write for the loss of its lock.
"""

from collections.abc import Sequence

from etcdtui.errors import ProviderError
from etcdtui.model.timeline.team import MAX_LINES
from etcdtui.providers.kube.connection.api import Json, api_errors
from etcdtui.providers.kube.statefulset.node_lock import KubeLease
from etcdtui.providers.kube.statefulset.provider_base import KubeProviderBase

HISTORY = "etcdtui/history"
HISTORY_SUFFIX = ".history"
"""No StatefulSet has a dot in its name, so this Lease is never the lock of another one."""
_ATTEMPTS = 3


class LeaseHistory:
    """See `HistoryFile`."""

    def __init__(self, client: KubeProviderBase) -> None:
        self._lease = KubeLease(client, HISTORY_SUFFIX)
        self.name = f"the Lease with the history of {client.profile.statefulset or client.name}"

    def read(self, max_bytes: int) -> str:
        del max_bytes
        return _text_of(self._lease.read())

    def append(self, lines: Sequence[str]) -> str:
        for _ in range(_ATTEMPTS):
            lease = self._lease.read()
            text = "\n".join([*_text_of(lease).splitlines(), *lines][-MAX_LINES:])
            # 409 means that another console has written first.
            with api_errors(ignore=[409]):
                return _text_of(self._lease.write({"metadata": {"annotations": {HISTORY: text}}}, lease))
        raise ProviderError(f"{self.name} keeps changing")


def _text_of(lease: Json | None) -> str:
    return str((lease["metadata"].get("annotations") or {}).get(HISTORY, "")) if lease else ""

"""The session interface that actions and the diagnosis depend on."""

from __future__ import annotations

from typing import Protocol

from etcdtui.config.profiles import OnFinding, Snapshots
from etcdtui.model.cluster import ClusterState
from etcdtui.model.events import Severity
from etcdtui.ops.engine.executors import Context
from etcdtui.providers.base import HasLogs
from etcdtui.runtime.diagnosis.data_loss import Depth


class OpenCluster(Context, Protocol):
    """An open cluster, implemented by `etcdtui.runtime.session.Session`."""

    @property
    def read_only(self) -> bool:
        """Whether changes are disabled."""

    @property
    def logs(self) -> HasLogs | None:
        """The source of the members' logs, or None if they cannot be read."""

    @property
    def snapshots(self) -> Snapshots:
        """The profile's snapshot settings."""

    @property
    def on_finding(self) -> OnFinding:
        """The profile's alert targets."""

    def note(self, severity: Severity, text: str) -> None:
        """Add an event to the timeline."""

    def check_data(self, state: ClusterState, depth: Depth = "quiet") -> ClusterState:
        """Return a state with its `data_loss` up to date."""

    def accept_data(self) -> None:
        """Forget what the cluster held before."""

    def refresh_now(self) -> None:
        """Trigger a poll of the cluster without blocking."""

"""The session interface that actions, alerts, backups and the diagnosis depend on."""

from collections.abc import Callable, Mapping
from typing import Protocol

from etcdtui.config.profiles import OnFinding, Snapshots
from etcdtui.model.cluster import BackupState, ClusterState
from etcdtui.model.state.events import Severity
from etcdtui.model.unknown import Unknown
from etcdtui.ops.engine.executors import Context
from etcdtui.providers.base import Provider
from etcdtui.providers.parts.reading import Logs
from etcdtui.providers.survey import Surveys
from etcdtui.runtime.diagnosis.data_loss import Depth
from etcdtui.runtime.team_history import TeamHistory
from etcdtui.tasks import Tasks


class OpenCluster(Context, Protocol):
    """An open cluster, implemented by `etcdtui.runtime.session.Session`."""

    @property
    def read_only(self) -> bool:
        """Whether changes are disabled."""

    @property
    def changes_forbidden(self) -> bool:
        """Whether the operator forbids changes. False if only the command, like `diagnose`, is read-only."""

    @property
    def whole_provider(self) -> Provider:
        """The unrestricted provider, even in a read-only session."""

    @property
    def logs(self) -> Logs | None:
        """The source of the members' logs, or None if they cannot be read."""

    @property
    def team(self) -> TeamHistory:
        """The plans that all accounts have recorded on the nodes."""

    @property
    def snapshots(self) -> Snapshots:
        """The profile's snapshot settings."""

    @property
    def on_finding(self) -> OnFinding:
        """The profile's alert targets."""

    @property
    def tasks(self) -> Tasks:
        """The background work that ends when the cluster is closed."""

    def fresh(self, *, not_before: float | None = None, compare_all: bool = False) -> ClusterState:
        """Like `Context.fresh`. `compare_all` compares the members' revisions even if they look alike."""

    def note(self, severity: Severity, text: str, kind: str = "action", plan: str = "") -> None:
        """Add an event to the timeline."""

    def check_data(
        self, state: ClusterState, depth: Depth = "quiet", surveys: Surveys | None = None
    ) -> ClusterState:
        """Return a state with its `data_loss` up to date."""

    def unread_data(self) -> Mapping[str, Unknown]:
        """Return the nodes whose data the last `check_data` for a plan could not compare."""

    def accept_data(self) -> None:
        """Forget what the cluster held before."""

    def refresh_now(self) -> None:
        """Trigger a poll of the cluster without blocking."""

    def can_judge(self, state: ClusterState) -> bool:
        """Return whether missing data can be blamed on the cluster. False while hosts are connecting."""

    def subscribe(self, callback: Callable[[ClusterState], None]) -> Callable[[], None]:
        """Call back after every poll, in another thread; return a function that unsubscribes."""

    def know_backups(self, state: BackupState) -> None:
        """Include the backup state in the following polled states."""

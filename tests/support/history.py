"""An on-disk history with synchronous writes, so that tests need not wait for its writer thread."""

from etcdtui.model.cluster import ClusterState
from etcdtui.model.state.events import Event
from etcdtui.runtime.monitoring.history import History


class Written(History):
    """A `History` whose methods return only after the data is written."""

    def record(self, state: ClusterState) -> None:
        super().record(state)
        self._work.join()

    def note(self, event: Event) -> None:
        super().note(event)
        self._work.join()

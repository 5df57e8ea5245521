"""Shows that a place has no etcd yet, instead of an outage or an endless connect."""

import math
import time
from collections.abc import Callable
from dataclasses import replace
from functools import partial

from etcdtui.model.cluster import ClusterState
from etcdtui.model.state.events import Event, Severity
from etcdtui.runtime.session import Session
from etcdtui.ui.console import Console
from etcdtui.ui.threads import run
lazy from etcdtui.providers.setup.vacancy import Vacancy, find_vacancy

SEARCH_INTERVAL = 5.0
"""Seconds between two searches while the polls have nothing new."""


class VacancyWatch:
    """Searches for etcd while a session sees no process and gets no answer.

    Args:
        changed: called when `found` has changed.
    """

    def __init__(self, app: Console, session: Session, changed: Callable[[], object]) -> None:
        self._app = app
        self._session = session
        self._changed = changed
        self._searched_at = -math.inf
        self._pending: tuple[str, ...] = ()
        """The results that the polls still lacked at the last search."""
        self._is_searching = False
        self.found: Vacancy | None = None

    def follow(self, state: ClusterState) -> None:
        """Start a search if one is due, or end the vacancy."""
        if _has_signs_of_etcd(state):
            self._set(None)
            return

        provider = self._session.provider
        is_due = state.pending != self._pending or time.monotonic() - self._searched_at >= SEARCH_INTERVAL
        if self._is_searching or not is_due or provider.kind not in ("ssh", "kube"):
            return

        self._is_searching = True
        self._searched_at = time.monotonic()
        self._pending = state.pending
        search = partial(find_vacancy, self._session.whole_provider)
        run(self._app, self._session.tasks, search, self._searched, lambda _: self._searched(None), "search")

    def _searched(self, vacancy: Vacancy | None) -> None:
        self._is_searching = False
        self._set(None if _has_signs_of_etcd(self._session.state()) else vacancy)

    def _set(self, vacancy: Vacancy | None) -> None:
        if vacancy != self.found:
            self.found = vacancy
            self._changed()

    def shown(self, state: ClusterState) -> ClusterState:
        """Return the state without the rows of members that are only planned."""
        if self.found is not None:
            return replace(state, rows=(), nodes=(), provider_error="")

        # Until a bootstrap has configured the hosts, its rows are bare URLs.
        is_installing = state.as_planned and not (state.nodes or state.answers or state.members_known)
        return replace(state, rows=()) if is_installing else state

    def hides(self, event: Event) -> bool:
        """Return whether an event only reports that nothing answers. A lost connection stays visible."""
        if self.found is None or event.kind == "action":
            return False
        if event.kind == "provider":
            return event.severity is Severity.CRITICAL
        return event.severity in (Severity.WARNING, Severity.CRITICAL)


def _has_signs_of_etcd(state: ClusterState) -> bool:
    runs = any(node.run_state.has_process for node in state.nodes)
    return bool(runs or state.answers or state.members_known or state.as_planned)

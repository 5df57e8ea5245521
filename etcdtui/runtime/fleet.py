"""Many open clusters, of which none waits for another."""

from __future__ import annotations

import contextlib
import threading
import time
from collections.abc import Callable, Iterable
from dataclasses import replace
from typing import TYPE_CHECKING, cast

from etcdtui.config.profiles import LocalProfile, Profile, UiSettings
from etcdtui.errors import EtcdtuiError, ProviderError, UsageError
from etcdtui.etcd.api import EtcdWriter
from etcdtui.model.cluster import ClusterSnapshot
from etcdtui.model.fleet import Condition, Summary, summarize
from etcdtui.model.quorum import is_settled
from etcdtui.paths import save_crash
from etcdtui.providers.base import Connectable, NoPrompter, Prompter, Provider
from etcdtui.providers.factory import CONNECT, open_for_console, open_provider
from etcdtui.runtime.session import ELECTION, Session
from etcdtui.shared_threads import SHARED

if TYPE_CHECKING:
    from etcdtui.config.remote import KubeProfile
    from etcdtui.providers.kube.statefulset.selection import Candidate


_TROUBLE = (Condition.NO_QUORUM, Condition.CRITICAL)


class NoCluster:
    """A `Provider` without members, for a console in which no cluster is open yet."""

    name = kind = ""

    def seeds(self) -> tuple[str, ...]:
        """Return nothing."""
        return ()

    def dial(self, url: str) -> EtcdWriter:
        """Raise ProviderError."""
        raise ProviderError(f"{url}: no cluster is open")

    def close(self) -> None:
        """Do nothing."""


class _Prompter:
    """Prompts for a cluster only once it was opened: nobody answers the prompts of a hundred at once."""

    def __init__(self, operator: Prompter) -> None:
        self.operator = operator
        self.opened = False

    def ask_secret(self, prompt: str) -> str | None:
        return self.operator.ask_secret(prompt) if self.opened else None

    def confirm_host_key(self, host: str, fingerprint: str) -> bool:
        return self.opened and self.operator.confirm_host_key(host, fingerprint)


class _Cluster:
    """One cluster of a fleet."""

    def __init__(self, profile: Profile, operator: Prompter) -> None:
        self.profile = profile
        self.prompter = _Prompter(operator)
        self.session: Session | None = None
        self.summary = Summary(profile.name, Condition.CONNECTING)
        self.adopted = False
        """Whether somebody else closes the session."""
        self.problem = ""
        self.began = self.settled_at = time.monotonic()
        self.lock = threading.Lock()
        """Held while it is being opened."""


class Fleet:
    """The clusters of several profiles.

    Args:
        settings: returns the settings that apply to a profile.
        operator: answers the prompts of clusters that were opened; None for nobody.
        configured: whether the configuration names clusters.
        finish: receives the functions that stop what was started for a cluster, for the end of the console.
    """

    def __init__(
        self,
        profiles: Iterable[Profile],
        settings: Callable[[Profile], UiSettings],
        operator: Prompter | None = None,
        finish: Callable[[Callable[[], str]], object] = lambda _: None,
        *,
        configured: bool = True,
    ) -> None:
        self._settings = settings
        self._operator = operator or NoPrompter()
        self._finish = finish
        self._clusters: dict[str, _Cluster] = {}
        self.configured = configured
        self._started = False
        self._closed = False
        self._lock = threading.Lock()
        self.changes = 0
        """Grows with every change of a summary."""
        self.on_trouble: Callable[[Summary], object] = lambda _: None
        """Called, in another thread, when a cluster loses its quorum or gets into critical trouble."""
        self.notes: tuple[str, ...] = ()
        """Where clusters were searched for, with the results."""
        self.add(profiles)

    # -- all of them -----------------------------------------------------------------------

    def start(self) -> None:
        """Open all clusters; does not block."""
        with self._lock:
            if self._started:
                return
            self._started = True
            clusters = list(self._clusters.values())
        for cluster in clusters:
            self._start(cluster)

    def summaries(self) -> tuple[Summary, ...]:
        """Return the latest line of every cluster, in the order of the profiles."""
        with self._lock:
            return tuple(cluster.summary for cluster in self._clusters.values())

    def add(self, profiles: Iterable[Profile], note: str = "") -> None:
        """Add the clusters whose names are new, and a note about the search that found them."""
        new = []
        with self._lock:
            self.notes += (note,) if note else ()
            for profile in profiles:
                if profile.name not in self._clusters:
                    self._clusters[profile.name] = made = _Cluster(profile, self._operator)
                    new.append(made)
            self.changes += 1
            started = self._started
        for cluster in new if started else ():
            self._start(cluster)

    def connect_now(self) -> None:
        """Reconnect at once, and try again to open what could not be opened; does not block."""
        with self._lock:
            clusters = list(self._clusters.values())
        for cluster in clusters:
            if cluster.session is None:
                self._start(cluster)
            else:
                cluster.session.connect_now()
                cluster.session.refresh_now()

    def close(self) -> None:
        """Close all sessions, at the same time."""
        with self._lock:
            self._closed = True
            sessions = [c.session for c in self._clusters.values() if c.session is not None and not c.adopted]
        threads = [threading.Thread(target=session.close, daemon=True) for session in sessions]
        for thread in threads:
            thread.start()
        for thread in threads:
            thread.join()

    # -- one of them -----------------------------------------------------------------------

    def adopt(self, session: Session) -> None:
        """Use the session of a profile that is open already; whoever opened it closes it."""
        cluster = self._clusters[session.profile]
        cluster.session, cluster.adopted = session, True
        cluster.prompter.opened = True
        session.subscribe(lambda snapshot: self._seen(cluster, snapshot))

    def open(self, name: str) -> Session:
        """Return the running session of a cluster; questions go to the operator.

        Blocks while a password is typed or a local cluster is started. Raises UsageError or ProviderError.
        """
        if (cluster := self._clusters.get(name)) is None:
            # A profile that matches several clusters was replaced by one for each.
            raise ProviderError(f"{name}: choose one of its clusters")
        cluster.prompter.opened = True
        with cluster.lock:
            if cluster.session is None:
                self._use(cluster, self._opened(cluster))
            session = cluster.session
            assert session is not None  # noqa: S101  # just opened
        session.connect_now()
        return session

    def _opened(self, cluster: _Cluster) -> Provider:
        """Open a provider as the console does for a single profile."""

        def ask(prompt: str) -> str:
            if (answer := self._operator.ask_secret(prompt)) is None:
                raise UsageError(f"{cluster.profile.name}: no password was given")
            return answer

        # Imported late, for a list that only watches.
        from etcdtui.runtime.preparing import prepare

        opened = open_for_console(cluster.profile, ask=ask, prompter=cluster.prompter)
        if opened.prepare is not None:
            self._finish(opened.finish)
            try:
                prepare(opened)
            except ProviderError as error:
                # The provider goes on trying, and the console shows what is missing.
                cluster.problem = str(error)
        return opened.provider

    def _start(self, cluster: _Cluster) -> None:
        SHARED.run(lambda: self._open_quietly(cluster))

    def _open_quietly(self, cluster: _Cluster) -> None:
        """Open a cluster without prompts; its summary says what prevents it."""
        with cluster.lock:
            if cluster.session is not None:
                return
            try:
                provider = open_provider(cluster.profile, prompter=cluster.prompter)
                if isinstance(cluster.profile, LocalProfile) and not _runs(provider):
                    provider.close()
                    self._report(cluster, Summary(cluster.profile.name, Condition.STOPPED))
                    return
                self._use(cluster, provider)
            except UsageError as error:
                self._report(cluster, Summary(cluster.profile.name, Condition.CLOSED, finding=error.message))
                return
            except EtcdtuiError as error:
                # There is no local cluster yet.
                local = isinstance(cluster.profile, LocalProfile)
                condition = Condition.STOPPED if local else Condition.UNREACHABLE
                finding = "" if local else error.message
                self._report(cluster, Summary(cluster.profile.name, condition, finding=finding))
                return
            except Exception as error:  # noqa: BLE001  # the edge of the thread
                text = save_crash(error)
                self._report(cluster, Summary(cluster.profile.name, Condition.UNREACHABLE, finding=text))
                return
        if isinstance(provider, Connectable):
            self._connect(cluster, provider)

    def _connect(self, cluster: _Cluster, provider: Connectable) -> None:
        try:
            provider.connect(CONNECT)
        except EtcdtuiError as error:
            if candidates := getattr(error, "candidates", ()):
                self._split(cluster, candidates)
            cluster.problem = str(error)
        else:
            cluster.problem = ""
        if cluster.session is not None:
            cluster.session.refresh_now()

    def _split(self, cluster: _Cluster, candidates: Iterable[Candidate]) -> None:
        """Replace a profile that matches several clusters by one for each."""
        profile = cast("KubeProfile", cluster.profile)
        with self._lock:
            self._clusters.pop(profile.name, None)
        if cluster.session is not None:
            cluster.session.close()
        self.add(
            replace(
                profile,
                name=f"{profile.name}/{found.label}",
                namespace=found.namespace,
                statefulset=found.statefulset,
                static_pods=found.static,
            )
            for found in candidates
        )

    # -- what is seen ----------------------------------------------------------------------

    def _use(self, cluster: _Cluster, provider: Provider) -> None:
        """Start reading a cluster."""
        session = Session.of(provider, cluster.profile, self._settings(cluster.profile))
        session.subscribe(lambda snapshot: self._seen(cluster, snapshot))
        session.attend()
        with self._lock:
            closed = self._closed
            cluster.session = session
        if closed:
            session.close()
        else:
            session.start()

    def _seen(self, cluster: _Cluster, snapshot: ClusterSnapshot) -> None:
        now = time.monotonic()
        if is_settled(snapshot):
            cluster.settled_at = now
        elif now - cluster.settled_at < ELECTION:
            # During an election the quorum is not lost.
            return
        known = snapshot.members_known or snapshot.members_denied or not snapshot.answers
        if not known and now - cluster.began < ELECTION:
            return
        # Hosts that are still being examined are no outage.
        examining = snapshot.is_pending and not (snapshot.answers or cluster.problem)
        if examining and cluster.session is not None and not cluster.session.can_judge(snapshot):
            return
        self._report(cluster, summarize(cluster.profile.name, snapshot, cluster.problem))

    def _report(self, cluster: _Cluster, summary: Summary) -> None:
        old = cluster.summary
        if summary != old:
            with self._lock:
                cluster.summary = summary
                self.changes += 1
            if summary.condition in _TROUBLE and old.condition not in _TROUBLE:
                self.on_trouble(summary)


def _runs(provider: Provider) -> bool:
    """Return whether a node of a local cluster runs."""
    from etcdtui.providers.base import HasNodes

    with contextlib.suppress(ProviderError):
        return isinstance(provider, HasNodes) and any(node.pid is not None for node in provider.nodes())
    return False

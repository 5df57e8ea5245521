"""Manages many open clusters, so that a slow cluster never blocks the others."""

import shlex
import threading
from collections.abc import Callable, Iterable, Mapping
from dataclasses import replace
from typing import cast

from etcdtui.config.load import find_file, load
from etcdtui.config.profiles import EndpointsProfile, LocalProfile, Profile, UiSettings
from etcdtui.config.remote import KubeProfile, SshProfile
from etcdtui.debug_log import log_error, suppress
from etcdtui.errors import EtcdtuiError, ProviderError, UsageError
from etcdtui.etcd.api import EtcdWriter
from etcdtui.model.cluster import ClusterState
from etcdtui.model.views.fleet import ClusterSummary, FleetCondition, summarize
from etcdtui.paths import save_crash
from etcdtui.providers.base import (
    LoginPrompter,
    NoPrompter,
    Prompter,
    Provider,
)
from etcdtui.providers.factory import (
    ALL_HOSTS_CONNECT_TIMEOUT,
    environ_among,
    open_for_console,
    open_provider,
)
from etcdtui.providers.kube.statefulset.selection import Candidate
from etcdtui.providers.parts.reading import Observer
from etcdtui.runtime import adoption
from etcdtui.runtime.session import Session
from etcdtui.runtime.startup import prepare
from etcdtui.tasks import Tasks, parallel

QUIET_INTERVAL = 10.0
"""Seconds between the health checks of a listed cluster whose answers do not change."""
_TROUBLE = (FleetCondition.NO_QUORUM, FleetCondition.CRITICAL)


class NoCluster(Provider):
    """A placeholder `Provider` without members, for a console that has no open cluster yet."""

    name = kind = ""
    observer = Observer()

    def seeds(self) -> tuple[str, ...]:
        return ()

    def dial(self, url: str) -> EtcdWriter:
        raise ProviderError(f"{url}: no cluster is open")

    def close(self) -> None:
        """Do nothing."""


class _Prompter:
    """Prompts only after the operator opens the cluster, so that many clusters do not prompt at once."""

    def __init__(self, operator: Prompter) -> None:
        self.operator = operator
        self.opened = False

    def ask_secret(self, prompt: str) -> str | None:
        return self.operator.ask_secret(prompt) if self.opened else None

    def confirm_host_key(self, host: str, fingerprint: str) -> bool:
        return self.opened and self.operator.confirm_host_key(host, fingerprint)

    def confirm_login(self, source: str, hint: str) -> bool:
        return (
            self.opened
            and isinstance(self.operator, LoginPrompter)
            and self.operator.confirm_login(source, hint)
        )


class _Cluster:
    def __init__(self, profile: Profile, operator: Prompter) -> None:
        self.profile = profile
        self.prompter = _Prompter(operator)
        self.session: Session | None = None
        self.summary = ClusterSummary(profile.name, FleetCondition.CONNECTING)
        self.adopted = False
        """Whether the session was opened elsewhere, so that the fleet must not close it."""
        self.problem = ""
        self.lock = threading.Lock()
        """Held while the cluster is being opened."""


class Fleet:
    """The clusters of several profiles.

    Args:
        settings: returns the UI settings for a profile.
        operator: answers prompts for clusters that the operator has opened. None disables prompts.
        configured: whether the configuration defines any clusters.
        finish: registers cleanup functions that run when the console exits.
        config: the argument of ``--config``, if any.
    """

    def __init__(
        self,
        profiles: Iterable[Profile],
        settings: Callable[[Profile], UiSettings],
        operator: Prompter | None = None,
        finish: Callable[[Callable[[], str]], object] = lambda _: None,
        *,
        configured: bool = True,
        config: str | None = None,
    ) -> None:
        self._settings = settings
        self._operator = operator or NoPrompter()
        self._finish = finish
        self._config = config
        self._clusters: dict[str, _Cluster] = {}
        self.configured = configured
        self._started = False
        self.tasks = Tasks("fleet")
        """The background work that ends when the fleet closes."""
        self._lock = threading.Lock()
        self.changes = 0
        """Counter that increases whenever a summary changes."""
        self.on_trouble: Callable[[ClusterSummary], object] = lambda _: None
        """Called in another thread when a cluster loses its quorum or gets a critical finding."""
        self.notes: tuple[str, ...] = ()
        """Notes on where clusters were searched for and what was found."""
        self.add(profiles)

    # -- all clusters ----------------------------------------------------------------------

    def start(self) -> None:
        """Start opening all clusters in the background."""
        with self._lock:
            if self._started:
                return
            self._started = True
            clusters = list(self._clusters.values())
        for cluster in clusters:
            self._start(cluster)

    def summaries(self) -> tuple[ClusterSummary, ...]:
        """Return the latest summary of each cluster, in profile order."""
        with self._lock:
            return tuple(cluster.summary for cluster in self._clusters.values())

    def add(self, profiles: Iterable[Profile], note: str = "") -> None:
        """Add the profiles whose names are new, with an optional note about the search that found them."""
        new = []
        with self._lock:
            self.notes += (note,) if note else ()
            for profile in profiles:
                if profile.name not in self._clusters:
                    self._clusters[profile.name] = added = _Cluster(profile, self._operator)
                    new.append(added)
            self.changes += 1
            started = self._started
        if started:
            for cluster in new:
                self._start(cluster)

    def connect_now(self) -> None:
        """Reconnect immediately, and retry the clusters that failed to open. Does not block."""
        with self._lock:
            clusters = list(self._clusters.values())
        for cluster in clusters:
            if cluster.session is None:
                self._start(cluster)
            else:
                cluster.session.connect_now()
                cluster.session.refresh_now()

    def close(self) -> None:
        """Close all sessions in parallel."""
        self.tasks.close()
        with self._lock:
            sessions = [c.session for c in self._clusters.values() if c.session is not None and not c.adopted]
        parallel("close", lambda session: session.close(), sessions)

    # -- one cluster -----------------------------------------------------------------------

    def adopt(self, session: Session) -> None:
        """Use an already open session for its profile. The caller remains responsible for closing it."""
        cluster = self._clusters[session.profile]
        cluster.session = session
        cluster.adopted = True
        cluster.prompter.opened = True
        session.subscribe(lambda state: self._seen(cluster, state))

    def short_name(self, name: str) -> str:
        """Return the name to show for a cluster. It is the long one if two clusters would look the same."""
        with self._lock:
            names = {cluster.profile.name: cluster.profile.short_name for cluster in self._clusters.values()}
        short = names.pop(name, name)
        return name if short in names.values() else short

    def save_as(self, session: Session, name: str) -> list[str]:
        """Save a listed cluster as a profile, and list that too. Return the warnings.

        Raises UsageError or ConfigError.
        """
        adoption.check_name(name)
        file, _ = find_file(self._config)
        config = load(file, required=False)
        is_taken = name != session.profile and name in self._clusters
        if is_taken or name in config.profiles:
            raise UsageError(f"a cluster is already named {name}", "use another name")

        cluster = self._clusters[session.profile]
        prepared = adoption.prepare(file, name, cluster.profile, session.provider, session.state(), config)
        _, warnings = prepared.save()
        self.configured = True
        if name == session.profile:
            self.remove(name)
        self.add([prepared.written.profile])
        return warnings

    def remove(self, name: str) -> None:
        """Take a cluster off the list. The caller must close its session."""
        with self._lock:
            self._clusters.pop(name, None)
            self.changes += 1

    def open(self, name: str) -> Session:
        """Return a cluster's running session, and allow it to prompt the operator.

        Blocks while a password is entered or a local cluster starts. Raises UsageError or ProviderError.
        """
        if (cluster := self._clusters.get(name)) is None:
            # The profile matched several clusters and was replaced by one profile per cluster.
            raise ProviderError(f"{name}: choose one of its clusters")
        cluster.prompter.opened = True
        with cluster.lock:
            was_open = cluster.session is not None
            if cluster.session is None:
                self._use(cluster, self._opened(cluster))
            else:
                cluster.session.provider.observer.offer_login()
            session = cluster.session
            assert session is not None  # noqa: S101  # just opened
        session.skip_repeats(0)
        # A new session has just tried its logins, and must not repeat a failed one.
        if was_open:
            session.connect_now()
        return session

    def _opened(self, cluster: _Cluster) -> Provider:
        """Open a provider in the same way as the console does for a single profile."""

        def ask(prompt: str) -> str:
            if (answer := self._operator.ask_secret(prompt)) is None:
                raise UsageError(f"{cluster.profile.name}: no password was given")
            return answer

        opened = open_for_console(
            cluster.profile, environ=self._environ(), ask=ask, prompter=cluster.prompter
        )
        if opened.prepare is not None:
            self._finish(opened.finish)
            try:
                prepare(opened)
            except ProviderError as error:
                # The provider keeps retrying, and the console shows the problem.
                cluster.problem = str(error)
        return opened.provider

    def _environ(self) -> Mapping[str, str]:
        """If the console began with one cluster, the password in the environment is only for it."""
        with self._lock:
            clusters = list(self._clusters.values())
        if any(cluster.adopted for cluster in clusters):
            return {}
        return environ_among(cluster.profile for cluster in clusters)

    def _start(self, cluster: _Cluster) -> None:
        self.tasks.schedule("open", lambda: self._open_quietly(cluster))

    def _open_quietly(self, cluster: _Cluster) -> None:
        """Open a cluster without prompting. Any failure is reported in its summary."""
        with cluster.lock:
            if cluster.session is not None:
                return
            try:
                provider = open_provider(cluster.profile, environ=self._environ(), prompter=cluster.prompter)
                if isinstance(cluster.profile, LocalProfile) and not _runs(provider):
                    provider.close()
                    self._report(cluster, ClusterSummary(cluster.profile.name, FleetCondition.STOPPED))
                    return
                self._use(cluster, provider)
            except UsageError as error:
                self._report(
                    cluster,
                    ClusterSummary(cluster.profile.name, FleetCondition.CLOSED, finding=error.message),
                )
                return
            except EtcdtuiError as error:
                # For a local profile, this error means that the cluster has not been created yet.
                local = isinstance(cluster.profile, LocalProfile)
                condition = FleetCondition.STOPPED if local else FleetCondition.UNREACHABLE
                finding = "" if local else error.message
                self._report(cluster, ClusterSummary(cluster.profile.name, condition, finding=finding))
                return
            except Exception as error:  # noqa: BLE001  # top level of the thread
                log_error("opening a cluster", error)
                text = save_crash(error)
                self._report(
                    cluster, ClusterSummary(cluster.profile.name, FleetCondition.UNREACHABLE, finding=text)
                )
                return
        self._connect(cluster, provider)

    def _connect(self, cluster: _Cluster, provider: Provider) -> None:
        if self.tasks.closed.is_set():
            return
        try:
            provider.observer.connect(ALL_HOSTS_CONNECT_TIMEOUT)
        except EtcdtuiError as error:
            if candidates := getattr(error, "candidates", ()):
                self._split(cluster, candidates)
            cluster.problem = str(error)
        else:
            cluster.problem = ""
        if cluster.session is not None:
            cluster.session.refresh_now()

    def _split(self, cluster: _Cluster, candidates: Iterable[Candidate]) -> None:
        """Replace a profile that matches several clusters with one profile per cluster."""
        profile = cast("KubeProfile | SshProfile", cluster.profile)
        self.remove(profile.name)
        if cluster.session is not None:
            cluster.session.close()
        if isinstance(profile, SshProfile):
            self.add(profile.with_container(candidate.label) for candidate in candidates)
            return
        self.add(
            replace(candidate.applied_to(profile), name=f"{profile.name}/{candidate.label}")
            for candidate in candidates
        )

    # -- polling ---------------------------------------------------------------------------

    def _use(self, cluster: _Cluster, provider: Provider) -> None:
        """Create a session for the cluster and start polling."""
        session = Session.of(provider, cluster.profile, self._settings(cluster.profile))
        session.target = shlex.join(self._target(cluster.profile))
        session.subscribe(lambda state: self._seen(cluster, state))
        session.start_background_tasks()
        # Alerts measure how long a problem has lasted.
        if not session.on_finding.has_targets:
            session.skip_repeats(QUIET_INTERVAL)
        with self._lock:
            closed = self.tasks.closed.is_set()
            cluster.session = session
        if closed:
            session.close()
        else:
            session.start()

    def _target(self, profile: Profile) -> list[str]:
        """Return the arguments that select a cluster in a suggested command."""
        if profile.is_ad_hoc:
            return _found_with(profile)
        return [profile.name, *(["--config", self._config] if self._config else [])]

    def _seen(self, cluster: _Cluster, state: ClusterState) -> None:
        if not state.pending or (cluster.problem and not state.answers):
            self._report(cluster, summarize(cluster.profile.name, state, cluster.problem))

    def _report(self, cluster: _Cluster, summary: ClusterSummary) -> None:
        old = cluster.summary
        if summary != old:
            with self._lock:
                cluster.summary = summary
                self.changes += 1
            if summary.condition in _TROUBLE and old.condition not in _TROUBLE:
                self.on_trouble(summary)


def _found_with(profile: Profile) -> list[str]:
    """Return the flags that select a cluster which the search has found."""
    if isinstance(profile, EndpointsProfile):
        return ["--endpoints", ",".join(profile.endpoints)]
    if isinstance(profile, SshProfile) and profile.this_host:
        return ["--this-host", *(["--container", ",".join(profile.container)] if profile.container else [])]
    if not isinstance(profile, KubeProfile):
        return [profile.name]

    values = {
        "--context": profile.context,
        "--namespace": profile.namespace,
        "--statefulset": profile.statefulset,
        "--selector": profile.selector,
    }
    flags = [word for flag, value in values.items() if value for word in (flag, value)]
    return [*flags, "--static-pods"] if profile.static_pods else flags


def _runs(provider: Provider) -> bool:
    """Return whether any node of a local cluster is running."""
    with suppress(ProviderError):
        return provider.observer.nodes is not None and any(
            node.pid is not None for node in provider.observer.nodes()
        )
    return False

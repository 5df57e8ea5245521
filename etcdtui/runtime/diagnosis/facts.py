"""Keeps the certificates and settings of an open cluster up to date, at a low cost."""

import hashlib
import itertools
import time
from collections.abc import Callable
from dataclasses import replace

from etcdtui.debug_log import suppress
from etcdtui.errors import EtcdtuiError, NotPermitted
from etcdtui.etcd.kubernetes import COMPACTION_KEY
from etcdtui.model.cluster import ClusterState
from etcdtui.model.findings.access import Port, without_certificate
from etcdtui.model.findings.settings import uncompacted_history
from etcdtui.model.observed.facts import CertificateFact, ClusterFacts, Role
from etcdtui.model.state.events import Severity
from etcdtui.model.unknown import ABSENT
from etcdtui.providers.settings.facts import HANDSHAKE_TIMEOUT, read_facts
from etcdtui.providers.survey import Surveys
from etcdtui.providers.surveyed import surveyed
from etcdtui.runtime.diagnosis.storage import read_storage
from etcdtui.runtime.open_cluster import OpenCluster
from etcdtui.runtime.worker import Worker

FIRST_READ_DELAY = 2.0
HANDSHAKE_INTERVAL = 30.0
"""Seconds between handshakes with a client port. Open connections do not notice a new certificate."""
FULL_READ_INTERVAL = 300.0
"""Seconds between full reads. Hosts log each sudo, and etcd may log each handshake on a peer port."""
MIN_READ_INTERVAL = 10.0
"""Minimum seconds between the reads that are caused by a member going down or coming back."""
READ_TIMEOUT = 20.0


class FactsWatcher:
    """Reads the facts of one cluster on request, or in the background after `watch`.

    Args:
        publish: receives the condensed facts after every read.
    """

    def __init__(self, session: OpenCluster, publish: Callable[[ClusterFacts], None]) -> None:
        self._session = session
        self._publish = publish
        self._provider = session.provider
        self._reader_of = session.reader
        self._opened_at = time.time()
        self._last: ClusterFacts | None = None
        self._worker = Worker(session.tasks, "facts", self._refresh, self._failed)
        self._state = session.state()
        self._credential_files = self._credential_stamp()
        self._read_state: object = None
        self._has_seen_auth = False
        self._turns = itertools.count()
        self._read_at = self._checked_at = time.monotonic()

    @property
    def _facts(self) -> ClusterFacts:
        return self._last or ClusterFacts(valid_since=self._opened_at)

    def certificates(self) -> tuple[CertificateFact, ...]:
        return self._facts.certificates

    def watch(self) -> None:
        self._read_at = time.monotonic() - MIN_READ_INTERVAL + FIRST_READ_DELAY
        self._session.subscribe(self._on_poll)

    def _failed(self, text: str) -> None:
        self._session.note(Severity.WARNING, f"certificates and settings are not checked: {text}", "provider")

    def _on_poll(self, state: ClusterState) -> None:
        """Start a background read if one is due. Does not block."""
        self._state, now = state, time.monotonic()
        if state.paused or not state.rows or now - self._read_at < MIN_READ_INTERVAL:
            return

        # The probes of a plan would queue behind this read, so its changes are read when it has ended.
        has_changed = _state_of(state) != self._read_state and not state.as_planned
        if has_changed or now - self._checked_at >= HANDSHAKE_INTERVAL:
            self._worker.wake()

    def read(self, state: ClusterState, timeout: float, surveys: Surveys | None = None) -> ClusterFacts:
        """Read all facts that the surveys lack, and return them in full."""
        provider = surveyed(self._provider, surveys or {})
        self._read_at = self._checked_at = time.monotonic()
        self._read_state = _state_of(state)
        self._reload_credentials()
        reading = self._session.tasks.submit("storage", lambda: read_storage(provider, state))
        facts = read_facts(provider, state, timeout)
        now = time.time()
        if self._facts.certificates and self._facts.valid_since and _has_invalid_certificate(facts, now):
            # Our copy of a CA file on a host or in a Secret is outdated after a CA rotation.
            self._reload_credentials(force=True)
            facts = read_facts(provider, state, timeout)
            now = time.time()
        valid_since = None if _has_invalid_certificate(facts, now) else self._facts.valid_since or now
        storage = {} if reading.cancelled() else reading.result()
        compacts = self._is_kubernetes(state)
        facts = self._with_open_ports(facts, state)
        self._last = replace(facts, valid_since=valid_since, kubernetes_compacts=compacts, storage=storage)
        self._publish(self._facts.condensed(now))
        return self._facts

    def _refresh(self) -> None:
        state = self._state
        facts = self._facts
        self._checked_at = time.monotonic()
        if (
            self._checked_at - self._read_at >= FULL_READ_INTERVAL
            or _state_of(state) != self._read_state
            or _has_invalid_certificate(facts, time.time())
            or any(settings.problems for settings in facts.settings.values())
            or any(use.is_at_risk for use in facts.data_uses.values())
            or any(
                storage.missing() or storage.unchecked or storage.data is ABSENT
                for storage in facts.storage.values()
            )
            or self._credential_stamp() != self._credential_files
            or self._serves_another_certificate(state)
        ):
            self.read(state, state.scaled(READ_TIMEOUT))

    def _serves_another_certificate(self, state: ClusterState) -> bool:
        """Check one member, each in turn: a handshake costs about as much CPU as a poll of the cluster."""
        known = {
            (fact.url, fact.certificate.fingerprint) for fact in self._facts.certificates if fact.certificate
        }
        known_urls = {url for url, _ in known}
        urls = [row.endpoint for row, _ in state.answering if row.endpoint in known_urls]
        if not urls:
            return False
        url = urls[next(self._turns) % len(urls)]
        try:
            certificate = self._reader_of(url).certificate(HANDSHAKE_TIMEOUT)
        except EtcdtuiError:
            return True
        return (url, hashlib.sha256(certificate).hexdigest()) not in known

    def _credential_stamp(self) -> object:
        return self._provider.observer.credential_files()

    def _reload_credentials(self, *, force: bool = False) -> None:
        """Reload our own certificates if they may have been renewed: open connections never do."""
        stamp = self._credential_stamp()
        now = time.time()
        client_facts = (
            fact for fact in self._facts.certificates if fact.role in (Role.CLIENT, Role.CLIENT_CA)
        )
        is_outdated = stamp != self._credential_files or any(fact.problems_at(now) for fact in client_facts)
        if force or is_outdated:
            self._credential_files = stamp
            with suppress(EtcdtuiError):
                self._provider.observer.renew_credentials()

    def _with_open_ports(self, facts: ClusterFacts, state: ClusterState) -> ClusterFacts:
        clients = without_certificate(state, facts, Port.CLIENT)
        if clients and not self._lacks_auth(state):
            clients = ()
        peers = without_certificate(state, facts, Port.PEER)
        return replace(facts, open_client_ports=clients, open_peer_ports=peers)

    def _lacks_auth(self, state: ClusterState) -> bool:
        """Return whether authentication is known to be off. If it is on, asking counts as a failed login."""
        leader = state.leader_row
        if self._has_seen_auth or leader is None:
            return False
        with suppress(EtcdtuiError):
            self._has_seen_auth = self._reader_of(leader.endpoint).auth_is_on(HANDSHAKE_TIMEOUT)
            return not self._has_seen_auth
        return False

    def _is_kubernetes(self, state: ClusterState) -> bool | None:
        """Return whether kube-apiserver compacts the store. Only asks if the store looks uncompacted."""
        leader = state.leader_row
        if leader is not None and uncompacted_history(state) is not None:
            try:
                reader = self._reader_of(leader.endpoint)
                return reader.get(COMPACTION_KEY, HANDSHAKE_TIMEOUT) is not None
            except EtcdtuiError as error:
                # Kubernetes does not use etcd's roles.
                return False if isinstance(error, NotPermitted) else self._facts.kubernetes_compacts or None
        return self._facts.kubernetes_compacts


def _state_of(state: ClusterState) -> object:
    """Return a value that changes when the facts should be read again."""
    rows = [(row.name, row.endpoint, row.reading.answered, row.node is None) for row in state.rows]
    return rows, uncompacted_history(state) is None


def _has_invalid_certificate(facts: ClusterFacts, now: float) -> bool:
    return any(problem.is_fatal for fact in facts.certificates for problem in fact.problems_at(now))

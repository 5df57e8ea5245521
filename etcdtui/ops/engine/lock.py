"""The change lock: an etcd key with a lease that stops other consoles from changing the cluster.

The lock survives a loss of quorum: leases do not expire without a leader, and a new leader extends every
lease by its full TTL (``server/lease/lessor.go``, Promote).
"""

import contextlib
import json
import time
from collections.abc import Callable, Iterator
from concurrent.futures import Future
from dataclasses import dataclass, replace
from typing import NamedTuple

from etcdtui.config.profiles import ChangeLock
from etcdtui.debug_log import log_error, suppress
from etcdtui.errors import (
    EtcdError,
    EtcdtuiError,
    GuardRefused,
    NodesLocked,
    ProviderError,
    Refused,
    Unreachable,
)
from etcdtui.etcd.api import EtcdWriter
from etcdtui.etcd.errors import is_from_etcd, is_overloaded, is_transient
from etcdtui.etcd.values import KeyValue
from etcdtui.model.cluster import ClusterState
from etcdtui.model.state.quorum import quorum_status
from etcdtui.model.text import sanitize
from etcdtui.ops.arguments.base import Lock, Trait
from etcdtui.ops.engine.answers import Answer, Lift, Pass, Refusal
from etcdtui.ops.engine.consent import CHANGE_LOCK
from etcdtui.ops.engine.executors import Context, required_lock
from etcdtui.ops.engine.plan import Plan, Step
from etcdtui.ops.engine.records.audit import who
from etcdtui.providers import process_identity
from etcdtui.providers.base import Provider, boottime
from etcdtui.providers.parts import nodes as parts
from etcdtui.providers.process_identity import ProcessIdentity
from etcdtui.tasks import Tasks, parallel

REQUEST_TIMEOUT = 1.5
"""Timeout in seconds for each lock request to etcd."""


@dataclass(frozen=True, slots=True)
class LockOwner:
    """The console that holds the lock, or an unknown client that wrote the lock's key."""

    who: str
    """User and host, for example ``ops@bastion``."""
    owner: ProcessIdentity | None
    """The owner's process; None if etcdtui did not write the value."""
    plan: str
    title: str
    since: float
    """Unix time, by the owner's clock."""

    def encode(self) -> bytes:
        """Return the value of the lock's key."""
        process = self.owner.to_json() if self.owner is not None else None
        fields = {"who": self.who, "process": process, "plan": self.plan, "title": self.title}
        return json.dumps({**fields, "since": self.since}).encode()

    @classmethod
    def decode(cls, value: bytes) -> LockOwner:
        """Parse the value of the lock's key. A value that etcdtui did not write gives an unknown owner."""
        try:
            data = json.loads(value)
            process, since = ProcessIdentity.from_json(data["process"]), float(data["since"])
            if not 0 <= since < 1e11:
                raise ValueError
            return cls(str(data["who"]), process, str(data["plan"]), str(data["title"]), since)
        except ValueError, KeyError, TypeError, AttributeError, OverflowError, RecursionError:
            return cls("a key that etcdtui did not write", None, "", "", 0.0)

    @property
    def is_stale(self) -> bool:
        """Return whether the owner is known to be gone.

        This is true if its process ran on this machine and has exited, or is the current process. The runner
        executes one plan at a time, so an earlier plan of this process has finished.
        """
        if self.owner is None or not self.owner.is_here:
            return False
        return not self.owner.alive or self.owner == process_identity.current()

    def sentence(self, remaining: int | None = None) -> str:
        """Describe the lock's owner, operation and start time.

        Args:
            remaining: seconds until the lease expires, if known.
        """
        if self.owner is None:
            return f"{self.who} has locked the cluster"
        since = time.strftime("%H:%M:%S", time.localtime(self.since))
        ends = f" (lease expires in {remaining} s unless renewed)" if remaining and remaining > 0 else ""
        who = sanitize(self.who, 80)
        title = sanitize(self.title, 120)
        return f"{who} has locked the cluster: {title}, since {since}{ends}"


def holder_of(plan: Plan) -> LockOwner:
    """Return this process as the owner of a lock for a plan."""
    return LockOwner(who()["user"] or "?", process_identity.current(), plan.id, plan.title, time.time())


class NodeLockHeldError(GuardRefused):
    """Another console has locked the nodes. If `overridable`, the operator may take over the lock."""

    def __init__(self, taken: NodesLocked) -> None:
        hint = "if it has lost its connection, type the cluster's name to take over" if taken.forcible else ""
        self.holder = LockOwner.decode(taken.holder.encode())
        super().__init__(self.holder.sentence(), hint or "wait until it finishes")
        self.overridable = taken.forcible


class PlanNodeLock:
    """A plan's lock on the nodes themselves. It excludes other consoles while etcd cannot hold the lock.

    Args:
        holder: the owner that other consoles see.
    """

    def __init__(self, provider: Provider, plan: Plan, holder: LockOwner) -> None:
        self._locking = provider.locking
        self._holder = holder.encode().decode()
        self._lock: parts.NodeLock | None = None
        self.wanted = required_lock(plan.steps) is Lock.NODES
        """Whether the plan acts on nodes, so that etcd may go down while it runs."""
        self.problem = ""
        """The reason why locking failed; empty if it succeeded or the provider has no node lock."""

    @property
    def held(self) -> bool:
        """Whether the lock is held and not known to be lost."""
        return self._lock is not None and not self._lock.lost()

    def take(self, *, force: bool = False) -> None:
        """Acquire the lock unless it is already held. On failure, `problem` is set.

        Raises NodeLockHeldError if another console holds the lock.
        """
        if self._locking is None or self.held:
            return
        self.release()
        try:
            self._lock = self._locking.lock_nodes(self._holder, force=force)
            self.problem = ""
        except NodesLocked as taken:
            raise NodeLockHeldError(taken) from None
        except ProviderError as error:
            self.problem = error.message

    def release(self) -> None:
        """Release the lock. If that fails, the lock expires or is dropped with the connection."""
        lock = self._lock
        self._lock = None
        if lock is not None:
            with suppress(ProviderError):
                lock.release()


def node_lock_refusal(provider: Provider) -> NodeLockHeldError | None:
    """Return a refusal if another console has locked the nodes; None if not, or if that is unknown."""
    if provider.locking is not None:
        with suppress(ProviderError):
            if taken := provider.locking.nodes_locked():
                return NodeLockHeldError(taken)
    return None


def candidates(state: ClusterState) -> Iterator[int]:
    """Yield the IDs of the responding voters, starting with the leader."""
    rows = [row for row in state.rows if row.reading.answered and row.endpoint and row.is_voter]
    leader = state.leader_id
    for row in sorted(rows, key=lambda row: row.member_id != leader):
        if row.member_id is not None:
            yield row.member_id


def ask[T](context: Context, call: Callable[[EtcdWriter], T]) -> T:
    """Try a request on each voter in turn and return the first response. Raises EtcdError.

    A rejected request is not tried on other members, because they would reject it too, unless an election
    caused the rejection.
    """
    error = EtcdError("no endpoint answers")
    for member in candidates(context.state()):
        try:
            return call(context.writer(member))
        except EtcdError as failure:
            error = failure
            if not may_succeed_later(failure):
                raise
        except EtcdtuiError as failure:
            error = Unreachable(failure.message, failure.hint)
    raise error


def _timeout(context: Context) -> float:
    """Return the timeout of a lock request. The limit leaves time to renew the lease on another member."""
    return min(context.state().scaled(REQUEST_TIMEOUT), ChangeLock().ttl / 3)


def may_succeed_later(error: EtcdError) -> bool:
    """Return whether a retry may succeed: the member did not respond, is overloaded or has no leader."""
    if isinstance(error, Refused):
        return is_transient(error) or is_overloaded(error)
    return not is_from_etcd(error)


def find(context: Context, key: str) -> tuple[KeyValue | None, LockOwner | None]:
    """Return the lock's key and owner from a linearizable read, or Nones if it is free. Raises EtcdError."""
    kv = ask(context, lambda api: api.get(key.encode(), _timeout(context)))
    return kv, None if kv is None else LockOwner.decode(kv.value)


def remaining(context: Context, kv: KeyValue) -> int | None:
    """Return the remaining TTL of a key's lease in seconds, or None if it is unknown."""
    try:
        return ask(context, lambda api: api.lease_ttl(kv.lease, _timeout(context))) if kv.lease else None
    except EtcdError:
        return None


def _taken_hint(kv: KeyValue, holder: LockOwner, key: str) -> str:
    if holder.owner is None or not kv.lease:
        return f"inspect the key {sanitize(key)}, or set change_lock.key to another key"
    return "wait until it has finished"


ELECTION_WAIT = 4.0
"""Seconds to retry lock requests while enough voters respond, for example during an election."""
CONFIRMATION_TTL = 1.0
"""Seconds for which a read that has found the plan's own lock spares the next step another one."""
_RETRY_INTERVAL = 0.2
_MAX_ATTEMPTS = 5
UNPROTECTED = "other consoles can make changes meanwhile"


class LockUnknown(GuardRefused):
    """The cluster has a leader, but the lock's owner cannot be read. The operator may override this."""

    overridable = True


class _Taken(GuardRefused):
    """Another owner holds the lock."""


class _Lease(NamedTuple):
    id: int = 0
    requested_at: float = 0.0


def check_lock(lock: ChangeLock, context: Context) -> Answer:
    """Check for the review whether a plan could take the lock. Read-only; may block for a few seconds."""
    return replace(_judge_lock(lock, context), check=CHANGE_LOCK)


def _judge_lock(lock: ChangeLock, context: Context) -> Answer:
    if not lock.enabled:
        return _unprotected("the change lock is disabled")
    if problem := _unwritable(context.state()):
        if taken := node_lock_refusal(context.provider):
            return Refusal(str(taken), Lift.WAIVER if taken.overridable else Lift.REPAIR)
        if context.provider.locking is not None:
            return Pass("no other console is changing the nodes")
        return _unprotected(problem)
    try:
        kv, holder = _retry_during_election(context, lambda: find(context, lock.key))
    except LockUnknown as error:
        return Refusal(error.message, Lift.WAIVER)
    except EtcdError as error:
        return _unprotected(_cannot_write(lock, error))
    if kv is None or holder is None:
        return Pass("no other console is changing this cluster")
    if holder.is_stale:
        return Pass(f"taking over a stale lock: {holder.sentence()}")
    return Refusal(holder.sentence(remaining(context, kv)))


def _unprotected(reason: str) -> Answer:
    return Pass(f"{UNPROTECTED}: {reason}", warning=True)


def _unwritable(state: ClusterState) -> str:
    """Return the reason that the cluster cannot accept the lock write, or "" if it can."""
    figures = quorum_status(state)
    if not state.answers:
        return "no endpoint answers"
    if state.cluster_id is None:
        return "without a leader no member issues a token, and the lock cannot be written"
    # If enough voters respond but none is healthy, an election is in progress and will finish soon.
    too_few = sum(row.reading.answered for row in state.voters) < figures.quorum
    if figures.known and too_few and not figures.confirmed:
        return f"without a quorum the lock cannot be written ({figures.sentence()})"
    if state.has_nospace_alarm:
        return "the database has run out of space, and the lock cannot be written"
    return ""


def _cannot_write(lock: ChangeLock, error: EtcdError) -> str:
    return f"the lock {sanitize(lock.key)} cannot be written: {sanitize(error.message)}"


def _retry_during_election[T](context: Context, call: Callable[[], T]) -> T:
    """Run a lock request, and retry it during an election.

    Raises:
        EtcdError: the lock is unusable because of missing quorum, space or permissions.
        LockUnknown: the cluster has a leader, but all attempts failed.
    """
    deadline = time.monotonic() + ELECTION_WAIT
    while True:
        try:
            return call()
        except EtcdError as error:
            state, late = context.state(), time.monotonic() >= deadline
            if _unwritable(state) or not may_succeed_later(error) or (late and state.leader_id is None):
                raise
            if late:
                text = f"status of the change lock unknown: {sanitize(error.message)}"
                raise LockUnknown(text, "try again") from error
        time.sleep(_RETRY_INTERVAL)


@contextlib.contextmanager
def held(
    lock: ChangeLock | None,
    plan: Plan,
    context: Context,
    note: Callable[[str], None],
    *,
    overridden: bool = False,
) -> Iterator[HeldLock]:
    """Hold the lock for a plan. Raises GuardRefused if another console holds it or may hold it.

    Args:
        lock: None disables locking and reporting.
        note: called with a description of the plan's protection, at the start and whenever it changes.
        overridden: whether to continue if the lock's owner is unknown.
    """
    holding = HeldLock(lock, plan, context, note)
    try:
        holding.begin(overridden)
        yield holding
    finally:
        holding.release()


class HeldLock:
    def __init__(
        self, lock: ChangeLock | None, plan: Plan, context: Context, note: Callable[[str], None]
    ) -> None:
        self._lock = lock or ChangeLock(enabled=False)
        self._quiet = lock is None
        self._context = context
        self._note = note
        self._holder = holder_of(plan)
        self._nodes = PlanNodeLock(context.provider, plan, self._holder)
        self._new_cluster_id = plan.new_cluster_id
        self._origin = plan.origin
        self.waived: list[str] = []
        """The refusals that `begin` has passed with the operator's consent."""
        self._began_without = False
        self._lease = 0
        self._renewed_at = 0.0
        self._asked = 0.0
        self._tasks = Tasks("plan")
        self._renewal: Future[None] | None = None
        self._early_lease: Future[_Lease] | None = None
        """The lease that is requested while the nodes are being locked."""
        self._confirmation: Future[bool] | None = None

    # -- called by the runner --------------------------------------------------------------

    def begin(self, overridden: bool) -> None:
        """Take the lock, or report that the plan runs unprotected. Raises GuardRefused."""
        if not self._lock.enabled:
            if not self._quiet:
                self._note(f"{UNPROTECTED}: the change lock is disabled")
            return
        state = self._context.state()
        problem = _unwritable(state)
        self._began_without = bool(problem)
        if self._nodes.wanted and not problem and self._context.provider.observer.is_remote:
            self._early_lease = self._tasks.submit("lock", self._grant)
        if problem or self._nodes.wanted:
            self._take_nodes(overridden)
        if problem and state.leader_id is None:
            self._note_without_etcd(problem)
            return
        try:
            _retry_during_election(self._context, self._take)
        except LockUnknown as error:
            # A cluster can have a leader and still apply no write. Its repair must not need one.
            if self._nodes.held and self._is_known_to_be_free():
                self._note_without_etcd(f"the lock {sanitize(self._lock.key)} is free, but cannot be written")
            elif overridden:
                self.waived.append(error.message)
                self._note(f"{UNPROTECTED}: {error.message}")
            else:
                raise
        except EtcdError as error:
            self._note_without_etcd(_unwritable(self._context.state()) or _cannot_write(self._lock, error))

    def _is_known_to_be_free(self) -> bool:
        try:
            kv, _ = find(self._context, self._lock.key)
        except EtcdError:
            return False
        return kv is None

    def _take_nodes(self, overridden: bool) -> None:
        try:
            self._nodes.take(force=False)
        except NodeLockHeldError as error:
            # A host keeps the lock of a lost connection until its sshd notices the loss.
            is_left_over = error.holder.is_stale and error.holder.plan == self._origin
            if not (error.overridable and (overridden or is_left_over)):
                raise
            self._nodes.take(force=True)
            if not is_left_over:
                self.waived.append(error.message)

    def _note_without_etcd(self, problem: str) -> None:
        if self._nodes.held:
            self._note(f"the nodes are locked until the plan ends; {problem}")
        else:
            nodes = self._nodes.problem
            why = f"; the nodes cannot be locked: {sanitize(nodes)}" if nodes else ""
            self._note(f"{UNPROTECTED}: {problem}{why}")

    def check(self, state: ClusterState) -> str:
        """Return the reason to stop the plan before its next step, or "" to continue.

        Without quorum, only the nodes can be locked. If that is impossible too, the plan continues, because
        it may repair the cluster. A lost lock is taken again if it is free.

        Args:
            state: a freshly polled cluster state.
        """
        if not self._lock.enabled or boottime() - self._asked < CONFIRMATION_TTL:
            return ""
        if _unwritable(state):
            return self._check_nodes()
        try:
            _retry_during_election(self._context, self._confirm)
        except _Taken as taken:
            lost = "the change lock was lost" if self._lease else "another console took the change lock"
            self._lease = 0
            return f"{lost}: {taken.message}"
        except LockUnknown as error:
            fresh = boottime() - self._renewed_at < self._lock.ttl
            return "" if fresh or not self._lease else error.message
        except EtcdError as error:
            if not may_succeed_later(error):
                self._give_up(error)
        return ""

    def confirm_ahead(self, state: ClusterState, step: Step) -> None:
        """Read the key of a remote cluster in the background, so that `check` need not wait for it.

        Args:
            state: the last poll, which can be older than the step that has just run.
        """
        if step.has(Trait.STOPS) and not quorum_status(state).failure_tolerance:
            # Without a quorum the read hangs, and delays the stop of the next member until its timeout.
            return

        is_due = self._lease and boottime() - self._asked >= CONFIRMATION_TTL / 2
        is_idle = self._confirmation is None or self._confirmation.done()
        if is_due and is_idle and self._context.provider.observer.is_remote and not _unwritable(state):
            self._confirmation = self._tasks.submit("lock", self._is_ours)

    def _check_nodes(self) -> str:
        try:
            self._nodes.take()
        except GuardRefused as taken:
            return f"another console has locked the nodes: {taken.message}"
        return ""

    def release(self) -> None:
        """Release the lock. If that fails, the lock expires with its lease."""
        parallel("unlock", lambda release: release(), (self._nodes.release, self._release_key))

    def _release_key(self) -> None:
        self._tasks.close(_timeout(self._context) + 1)
        lease = self._lease or self._take_early_lease().id
        self._lease = 0
        if lease and not _unwritable(self._context.state()):
            self._revoke(lease)

    # -- the lock itself -------------------------------------------------------------------

    def _confirm(self) -> None:
        """Check that the plan still holds the lock, and retake it if free. Raises _Taken or EtcdError."""
        if not self._is_ours():
            self._take()

    def _is_ours(self) -> bool:
        """Return whether the key is the plan's own, and if so, note the time. Raises EtcdError."""
        sent = boottime()
        kv, holder = find(self._context, self._lock.key)
        if kv is None or holder != self._holder or kv.lease != self._lease:
            return False
        self._asked = sent
        return True

    def _take(self) -> None:
        """Write the key if the lock is free or stale. Raises _Taken or EtcdError."""
        key = self._lock.key.encode()
        value = self._holder.encode()
        lease = self._take_early_lease()
        if lease.id and boottime() - lease.requested_at > self._lock.ttl / 3:
            # Locking the nodes has taken so long that the lease could expire before its first renewal.
            self._revoke(lease.id)
            lease = _Lease()

        for attempt in range(_MAX_ATTEMPTS):
            # With a lease at hand, the write itself shows whether the key is free.
            kv, holder = (None, None) if lease.id and not attempt else find(self._context, self._lock.key)
            if kv is not None and holder is not None and holder != self._holder and not self._stale(holder):
                self._revoke(lease.id)
                raise _Taken(
                    holder.sentence(remaining(self._context, kv)), _taken_hint(kv, holder, self._lock.key)
                )
            lease = lease if lease.id else self._grant()
            if self._put(key, value, 0 if kv is None else kv.mod_revision, lease.id):
                self._lease, self._renewed_at, self._asked = lease.id, lease.requested_at, boottime()
                self._start_renewal()
                self._note(f"{self._lock.key} is held until the plan ends")
                return
        self._revoke(lease.id)
        raise EtcdError(f"the lock {sanitize(self._lock.key)} keeps changing owners")

    def _grant(self) -> _Lease:
        sent = boottime()
        granted = ask(self._context, lambda api: api.lease_grant(self._lock.ttl, _timeout(self._context)))
        return _Lease(granted, sent)

    def _take_early_lease(self) -> _Lease:
        """Return the early lease, only once. If its request has failed, the next one reports why."""
        early, self._early_lease = self._early_lease, None
        if early is not None:
            with suppress(EtcdError):
                return early.result()
        return _Lease()

    def _stale(self, holder: LockOwner) -> bool:
        """Return whether a lock is abandoned: its process has exited, or the key is left over in old data.

        A lock older than this plan is a leftover if the plan creates the cluster, or restarts it while
        holding the node locks. The plan that stopped the nodes could not delete the key.
        """
        own_cluster = (
            self._new_cluster_id is not None and self._context.state().cluster_id == self._new_cluster_id
        )
        brought_back = self._began_without and self._nodes.held
        return holder.is_stale or ((own_cluster or brought_back) and 0 < holder.since < self._holder.since)

    def _put(self, key: bytes, value: bytes, revision: int, lease: int) -> bool:
        return ask(
            self._context, lambda api: api.put_if(key, value, revision, _timeout(self._context), lease=lease)
        )

    def _revoke(self, lease: int) -> None:
        if lease:
            with suppress(EtcdtuiError):
                ask(self._context, lambda api: api.lease_revoke(lease, _timeout(self._context)))

    def _give_up(self, error: EtcdError) -> None:
        if self._lease:
            self._lease = 0
            self._note(f"{UNPROTECTED}: {_cannot_write(self._lock, error)}")

    def _start_renewal(self) -> None:
        if self._renewal is None:
            self._renewal = self._tasks.spawn("lock", self._renew)

    def _keep_alive(self, lease: int) -> int:
        return ask(self._context, lambda api: api.lease_keep_alive(lease, _timeout(self._context)))

    def _renew(self) -> None:
        """Renew the lease until the plan finishes. Failures are retried; `check` detects a lost lock."""
        pause = self._lock.ttl / 3
        while not self._tasks.closed.wait(pause):
            lease = self._lease
            sent = boottime()
            pause = self._lock.ttl / 3
            try:
                if lease and self._keep_alive(lease) > 0:
                    self._renewed_at = sent
            except EtcdtuiError as error:
                log_error("lock renewal", error)
                pause = min(0.5, pause)

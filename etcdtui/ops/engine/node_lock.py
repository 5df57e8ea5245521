"""A lock on the nodes themselves. It excludes other consoles while etcd cannot hold the change lock."""

from __future__ import annotations

import contextlib

from etcdtui.errors import GuardRefused, NodesLocked, ProviderError
from etcdtui.ops.engine.lock_owner import LockOwner
from etcdtui.ops.engine.plan import Plan
from etcdtui.providers import base
from etcdtui.providers.base import Lockable, Provider

_NODE_VERB_PREFIXES = ("node.", "nodes.", "data.", "release.", "found.", "restore.")


class NodeLockHeldError(GuardRefused):
    """Another console has locked the nodes. If `overridable`, the operator may take over the lock."""

    def __init__(self, taken: NodesLocked) -> None:
        hint = "if it has lost its connection, type the cluster's name to take over" if taken.forcible else ""
        super().__init__(LockOwner.decode(taken.holder.encode()).sentence(), hint or "wait until it finishes")
        self.overridable = taken.forcible


class NodeLock:
    """The node lock of one plan.

    Args:
        holder: the owner that other consoles see.
    """

    def __init__(self, provider: Provider, plan: Plan, holder: LockOwner) -> None:
        self._provider = provider if isinstance(provider, Lockable) else None
        self._holder = holder.encode().decode()
        self._lock: base.NodeLock | None = None
        self.wanted = any(step.verb.startswith(_NODE_VERB_PREFIXES) for step in plan.steps)
        """Whether the plan acts on nodes, so that etcd may go down while it runs."""
        self.problem = ""
        """The reason why locking failed; empty if it succeeded or the provider has no node lock."""

    @property
    def held(self) -> bool:
        """Whether the lock is held and not known to be lost."""
        return self._lock is not None and not self._lock.lost()

    def take(self, *, force: bool = False) -> None:
        """Acquire the lock unless it is already held. On failure, `problem` is set.

        Raises TakenOnNodes if another console holds the lock.
        """
        if self._provider is None or self.held:
            return
        self.release()
        try:
            self._lock, self.problem = self._provider.lock_nodes(self._holder, force=force), ""
        except NodesLocked as taken:
            raise NodeLockHeldError(taken) from None
        except ProviderError as error:
            self.problem = error.message

    def release(self) -> None:
        """Release the lock. If that fails, the lock expires or is dropped with the connection."""
        lock, self._lock = self._lock, None
        if lock is not None:
            with contextlib.suppress(ProviderError):
                lock.release()


def refusal(provider: Provider) -> NodeLockHeldError | None:
    """Return a refusal if another console has locked the nodes; None if not, or if that is unknown."""
    if isinstance(provider, Lockable):
        with contextlib.suppress(ProviderError):
            if taken := provider.nodes_locked():
                return NodeLockHeldError(taken)
    return None

"""The owner of a change lock, as other consoles see it."""

from __future__ import annotations

import json
import time
from dataclasses import dataclass

from etcdtui.model.text import sanitize
from etcdtui.ops.engine import store
from etcdtui.ops.engine.audit import who
from etcdtui.ops.engine.plan import Plan
from etcdtui.ops.engine.store import Owner


@dataclass(frozen=True, slots=True)
class LockOwner:
    """The console that holds the lock, or an unknown client that wrote the lock's key."""

    who: str
    """User and host, for example ``ops@bastion``."""
    owner: Owner | None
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
            process, since = Owner.from_json(data["process"]), float(data["since"])
            if not 0 <= since < 1e11:
                raise ValueError
            return cls(str(data["who"]), process, str(data["plan"]), str(data["title"]), since)
        except (ValueError, KeyError, TypeError, AttributeError, OverflowError, RecursionError):
            return cls("a key that etcdtui did not write", None, "", "", 0.0)

    @property
    def is_stale(self) -> bool:
        """Return whether the owner is known to be gone.

        This is true if its process ran on this machine and has exited, or is the current process. The runner
        executes one plan at a time, so an earlier plan of this process has finished.
        """
        if self.owner is None or not self.owner.is_here:
            return False
        return not self.owner.alive or self.owner == store.current()

    def sentence(self, remaining: int | None = None) -> str:
        """Describe the lock's owner, operation and start time.

        Args:
            remaining: seconds until the lease expires, if known.
        """
        if self.owner is None:
            return f"{self.who} holds the cluster"
        since = time.strftime("%H:%M:%S", time.localtime(self.since))
        ends = f" (lease expires in {remaining} s unless renewed)" if remaining and remaining > 0 else ""
        return f"{sanitize(self.who, 80)} holds the cluster: {sanitize(self.title, 120)}, since {since}{ends}"


def holder_of(plan: Plan) -> LockOwner:
    """Return this process as the owner of a lock for a plan."""
    return LockOwner(who()["user"] or "?", store.current(), plan.id, plan.title, time.time())

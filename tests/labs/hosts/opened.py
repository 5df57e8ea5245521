"""Opens a session on the lab's cluster, as a console would, and waits for expected states."""

import contextlib
import threading
import time
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

from etcdtui.config.remote import SshProfile
from etcdtui.model.cluster import ClusterState
from etcdtui.ops.engine.plan import Outcome, Result
from etcdtui.ops.engine.records.audit import AuditLog
from etcdtui.ops.engine.records.store import PlanStore
from etcdtui.providers.base import Prompter
from etcdtui.providers.factory import open_provider
from etcdtui.providers.ssh.provider import SshProvider
from etcdtui.runtime.session import Session
from tests.labs.hosts.lab import Lab
from tests.support.timeouts import scaled_timeout


class Answers:
    """A prompter that picks its answer by a word in the prompt, and records the prompts."""

    def __init__(self, accept: bool = False, **secrets: str) -> None:
        self.prompts: list[str] = []
        self._accept = accept
        self._secrets = secrets

    def ask_secret(self, prompt: str) -> str | None:
        self.prompts.append(prompt)
        return next((answer for word, answer in self._secrets.items() if word in prompt), None)

    def confirm_host_key(self, host: str, fingerprint: str) -> bool:
        self.prompts.append(f"{host} {fingerprint}")
        return self._accept


class Seen:
    """A session with helpers to wait for its state and run actions."""

    def __init__(self, session: Session, provider: SshProvider) -> None:
        self.session = session
        self.provider = provider
        self._cv = threading.Condition()
        session.subscribe(self._arrived)

    def _arrived(self, state: ClusterState) -> None:
        del state
        with self._cv:
            self._cv.notify_all()

    def until(self, true: Callable[[ClusterState], Any], timeout: float = 20) -> float:
        """Wait until the condition holds for the cluster state, and return the seconds waited."""
        began, timeout = time.monotonic(), scaled_timeout(timeout)
        with self._cv:
            while not true(self.session.state()):
                left = began + timeout - time.monotonic()
                if left <= 0:
                    raise TimeoutError(f"not in {timeout:g} s: {self.told()}")
                self._cv.wait(left)
        return time.monotonic() - began

    def told(self) -> str:
        """Describe the rows, for error messages."""
        state = self.session.state()
        rows = [
            f"{row.name}: {row.state} ({row.reading.reason}); "
            + (f"{row.node.run_state}: {row.node.detail}" if row.node else "no node")
            for row in state.rows
        ]
        return " | ".join([*rows, state.provider_error])

    def settled(self, answering: int = 3, timeout: float = 30) -> float:
        """Wait until this many members respond, a leader is known, and their nodes are running."""
        return self.until(
            lambda s: (
                sum(r.reading.answered for r in s.rows) == answering
                and s.members_known
                and s.leader_id
                and sum(n.run_state == "running" for n in s.nodes) >= answering
            ),
            timeout,
        )

    def row(self, name: str) -> Any:
        """Return the row of a node or member."""
        return self.session.state().find(name)

    def act(self, action: str, node: str = "", override: str | None = None, **options: Any) -> Result:
        """Plan and run an action on a node or the cluster."""
        row = self.row(node) if node else None
        return self.session.execute(self.session.prepare(action, row, options), override=override)

    def done(self, action: str, node: str = "", override: str | None = None, **options: Any) -> str:
        """Like `act`, but assert that the action succeeds."""
        result = self.act(action, node, override, **options)
        assert result.outcome is Outcome.DONE, result.message
        return result.message


@contextlib.contextmanager
def opened(
    lab: Lab, tmp: Path, *, prompter: Prompter | None = None, connect: float = 15, **profile: Any
) -> Iterator[Seen]:
    """Yield a session on the three nodes, and assert that it always closes promptly."""
    settings = {"hosts": ("n1", "n2", "n3"), "ssh_config": lab.ssh_config, **profile}
    provider = open_provider(SshProfile(name="lab", **settings), prompter=prompter)
    assert isinstance(provider, SshProvider)
    session = Session(
        provider,
        profile="lab",
        audit=AuditLog(tmp / "audit.jsonl"),
        store=PlanStore(tmp / "plans"),
    )
    seen = Seen(session, provider)
    try:
        if connect:
            provider.connect(scaled_timeout(connect))
        session.start()
        yield seen
    finally:
        began = time.monotonic()
        session.close()
        assert time.monotonic() - began < scaled_timeout(5), "closing took too long"

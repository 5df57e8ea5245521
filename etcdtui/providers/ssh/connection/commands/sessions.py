"""Shares the sessions that a server allows on one connection, which may be a single one (MaxSessions).

Commands wait for each other, and take the place of idle sessions. If that is not enough, a further connection
is opened, as ssh does when its master is full.
"""

import math
import threading
import time
from collections.abc import Callable
from dataclasses import dataclass, field
from typing import Any, Protocol

from paramiko.ssh_exception import ChannelException

from etcdtui.errors import NodeError
from etcdtui.providers.ssh.connection.hop import Hop, SessionUse, Status
from etcdtui.tasks import Tasks

MAX_CONNECTIONS = 5
QUEUE_TIMEOUT = 1.0
"""Seconds that a command waits for other commands before a further connection is opened."""
_MAX_PAUSE = 0.1


class NoSession(NodeError):
    """The server responds, but refuses a session."""


class Connection(Protocol):
    """A connection, as its sessions use it."""

    hop: Hop
    status: Status
    tasks: Tasks
    time_factor: float
    is_local: bool

    def open(self) -> None: ...
    def hurry(self) -> None: ...
    def wait(self, timeout: float) -> None: ...
    def transport(self, timeout: float) -> Any: ...
    def session(self, timeout: float, *, use: SessionUse) -> Any: ...
    def why(self) -> str: ...
    def close(self) -> None: ...


@dataclass(slots=True)
class _Link:
    connection: Connection
    channels: dict[Any, SessionUse] = field(default_factory=dict)
    peak: int = 0
    """The most sessions that have been open at once."""
    limit: float = math.inf
    """`peak`, once the server has refused a session. Refusals are avoided, because sshd logs each one."""

    def uses(self) -> dict[Any, SessionUse]:
        self.channels = {
            c: use for c, use in self.channels.items() if not (c.closed or c.exit_status_ready())
        }
        return self.channels

    def lasting(self) -> int:
        return list(self.uses().values()).count(SessionUse.LASTING)


class Sessions:
    """The sessions on one host.

    Args:
        another: returns a further connection, which is not open yet.
    """

    def __init__(self, connection: Connection, another: Callable[[], Connection]) -> None:
        self._first = _Link(connection)
        self._another = another
        self._links = [self._first]
        self._lock = threading.Lock()

    @property
    def connections(self) -> int:
        return sum(link.connection.status is Status.UP for link in self._links)

    def open(self, timeout: float, use: SessionUse) -> Any:
        """Return a new session. Raises ProviderError, or the transport's errors."""
        first = self._first.connection
        began = time.monotonic()
        has_added = False
        while True:
            first.wait(timeout)
            links = self._links
            for link in links:
                if link.connection.status is Status.UP and (channel := self._try(link, timeout, use)):
                    return channel
            waited = time.monotonic() - began
            # A server that has never granted a session will not grant one on another connection.
            is_hopeless = not self._first.peak and not first.hop.control_path and waited > QUEUE_TIMEOUT
            is_hopeless |= links[-1].connection.status is Status.REFUSED and self._is_blocked()
            if use is SessionUse.IDLE or is_hopeless or waited > max(timeout, QUEUE_TIMEOUT):
                raise self._refusal()
            if not self._close_idle() and not has_added and (waited > QUEUE_TIMEOUT or self._is_blocked()):
                has_added = self._add(links)
            # A closed session counts toward the limit for a moment longer.
            first.tasks.closed.wait(min(0.01 + waited / 4, _MAX_PAUSE))

    def reserve(self, count: int) -> None:
        """Make sure that this many more commands can run at once. Raises like `Connection.session`.

        A plan calls this before it stops anything, so that no login is needed later.
        """
        first = self._first.connection
        channels = list[Any]()
        with self._lock:
            up = [link for link in self._links if link.connection.status is Status.UP]
            if sum(link.peak - link.lasting() for link in up) >= count:
                return
        try:
            while len(channels) < count:
                try:
                    channels.append(
                        first.session(first.hop.connect_timeout * first.time_factor, use=SessionUse.LASTING)
                    )
                except NoSession:
                    # A login may be waiting at a prompt.
                    if self._links[-1].connection.status is not Status.CONNECTING:
                        raise
        finally:
            for channel in channels:
                channel.close()

    def release(self, channel: Any) -> None:
        """Mark a session as idle."""
        self._mark(channel, SessionUse.IDLE)

    def claim(self, channel: Any) -> bool:
        """Use an idle session again. Return False if it has been closed."""
        if not (is_open := self._first.connection.is_local or self._mark(channel, SessionUse.COMMAND)):
            channel.close()
        return is_open and not channel.closed

    def allow_retry(self) -> None:
        """Forget the further connections that were refused."""
        for link in self._links[1:]:
            if link.connection.status not in (Status.UP, Status.CONNECTING):
                link.connection.hurry()
                link.connection.close()

    def close(self) -> None:
        with self._lock:
            links = self._links[1:]
        for link in links:
            link.connection.close()

    def _mark(self, channel: Any, use: SessionUse) -> bool:
        with self._lock:
            for link in self._links:
                if channel in link.uses():
                    link.channels[channel] = use
                    return True
        return False

    def _try(self, link: _Link, timeout: float, use: SessionUse) -> Any:
        with self._lock:
            if len(link.uses()) + (use is SessionUse.IDLE) >= link.limit:
                return None
        try:
            channel = link.connection.transport(timeout).open_session(timeout=timeout)
        except ChannelException:
            link.limit = max(1, link.peak)
            return None
        with self._lock:
            link.uses()[channel] = use
            link.peak = max(link.peak, len(link.channels))
            link.limit = max(link.limit, link.peak)
        return channel

    def _close_idle(self) -> bool:
        with self._lock:
            idle = [
                (link, c) for link in self._links for c, use in link.uses().items() if use is SessionUse.IDLE
            ][:1]
            for link, channel in idle:
                del link.channels[channel]
        for _, channel in idle:
            channel.close()
        return bool(idle)

    def _is_blocked(self) -> bool:
        """Return whether lasting sessions take all places."""
        with self._lock:
            up = (link for link in self._links if link.connection.status is Status.UP)
            return all(link.lasting() >= link.limit for link in up)

    def _add(self, tried: list[_Link]) -> bool:
        """Start a further connection, unless one is still logging in or was refused."""
        with self._lock:
            links = [link for link in self._links if link.connection.status is not Status.CLOSED]
            is_settled = all(link.connection.status is Status.UP for link in links) and self._first in links
            if not is_settled or len(links) >= MAX_CONNECTIONS or tried is not self._links:
                return False
            new = _Link(self._another(), limit=self._first.limit, peak=self._first.peak)
            self._links = [*links, new]
        new.connection.open()
        return True

    def _refusal(self) -> NoSession:
        last = self._links[-1].connection
        further = "" if last.status in (Status.UP, Status.CLOSED) else f"; a further login: {last.why()}"
        return NoSession(
            f"{last.hop.label}: the server allows no more sessions{further}", "raise MaxSessions of its sshd"
        )

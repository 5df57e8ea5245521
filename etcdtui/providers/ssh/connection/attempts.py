"""Limits the retries of a failed login, because servers lock accounts and ban addresses.

Several profiles of a fleet can have the same jump host, and so can the ProxyCommands of several hosts. One of
them tries the login first, and its failure counts for all.
"""

import contextlib
import math
import re
import threading
import time
from collections.abc import Hashable, Iterator

from etcdtui.errors import ProviderError
from etcdtui.providers.ssh.connection.hop import CLOSE_CHECK_INTERVAL
from etcdtui.providers.ssh.connection.secrets import Secrets

LOGIN_BACKOFF: tuple[float, ...] = (60, 120, 240, 480, 900)
"""Seconds before each retry of a failed login. By default, fail2ban bans at five failures in ten minutes."""
NOLOGIN = re.compile(rb"System is (booting up|going down)")
"""The banners of pam_nologin under systemd."""
_SUCCESS_TTL = 10.0
"""Seconds after a successful login during which further ones run in parallel."""


class LoginError(ProviderError):
    """A failure that a server may count against us. An automatic retry sends no password or code.

    Args:
        needs_person: whether the login takes a password or a second factor. Only the operator retries it.
    """

    def __init__(self, message: str, hint: str = "", *, needs_person: bool) -> None:
        super().__init__(message, hint)
        self.needs_person = needs_person

    def retry_delay(self, earlier_failures: int) -> float:
        """Return the seconds until the automatic retry; infinity if there is none."""
        return math.inf if self.needs_person else LOGIN_BACKOFF[min(earlier_failures, len(LOGIN_BACKOFF) - 1)]


def describe_retry(delay: float) -> str:
    if delay == math.inf:
        return "not retried automatically: press Ctrl+R in the console, or run the command again"
    return f"`record` and the console retry after {delay / 60:.0f} min (Ctrl+R: now)"


class LoginFailed(LoginError):
    """The server has rejected the login, or a prompt got no answer."""


class LoginUnknown(LoginError):
    """The host was not reached, possibly because of a rejected login."""


class RetryLater(ProviderError):
    """The server is reachable, and has rejected no credentials, but a quick retry will not help."""


class SharedLogin:
    """The last result of one login in this process."""

    def __init__(self) -> None:
        self._trying = threading.Lock()
        self._succeeded_at = -math.inf
        self._failure: tuple[Secrets, LoginFailed] | None = None
        self._failures = 0
        self._retry_at = math.inf

    def allow_retry(self) -> None:
        self._failure = None
        self._failures = 0

    @contextlib.contextmanager
    def attempt(self, secrets: Secrets, timeout: float, closed: threading.Event) -> Iterator[None]:
        """Wait up to `timeout` seconds for a running attempt. Raises LoginFailed until a retry is due."""
        with contextlib.ExitStack() as turn:
            deadline = time.monotonic() + timeout
            while not (has_turn := self._trying.acquire(timeout=CLOSE_CHECK_INTERVAL)):
                if closed.is_set():
                    raise ProviderError("closed")
                if secrets.open:
                    deadline = time.monotonic() + timeout  # Time at a prompt does not count.
                elif time.monotonic() > deadline:
                    break
            if has_turn:
                turn.callback(self._trying.release)
            if (failure := self._failure) and time.monotonic() < self._retry_at:
                other, last = failure
                # A profile that the operator has reopened, or entered a password for, gets its own attempt.
                if other is secrets or not (other.profile == secrets.profile or secrets.has_answers):
                    raise LoginFailed(last.message, last.hint, needs_person=last.needs_person)
            if time.monotonic() < self._succeeded_at + _SUCCESS_TTL:
                turn.close()
            try:
                yield
            except LoginFailed as error:
                # Closing a connection also fails its login, which says nothing about other profiles.
                if not closed.is_set():
                    self._record(secrets, error)
                raise
            if self._retry_at < math.inf:
                self.allow_retry()
            self._succeeded_at = time.monotonic()

    def _record(self, secrets: Secrets, error: LoginFailed) -> None:
        now = time.monotonic()
        # Attempts that ran in parallel count as one.
        if self._failure is None or now >= self._retry_at or error.needs_person:
            self._retry_at = now + error.retry_delay(self._failures)
            self._failures += 1
            self._failure = (secrets, error)
        self._succeeded_at = -math.inf


_LOGINS: dict[Hashable, SharedLogin] = {}


def shared_login(route: Hashable) -> SharedLogin:
    return _LOGINS.setdefault(route, SharedLogin())

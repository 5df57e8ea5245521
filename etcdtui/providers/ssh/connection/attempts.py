"""Keeps a failed login from being repeated, because servers lock accounts and ban addresses.

Several profiles of a fleet can have the same jump host, and so can the ProxyCommands of several hosts. One of
them tries the login first, and its failure counts for all.
"""

from __future__ import annotations

import contextlib
import math
import re
import threading
import time
from collections.abc import Hashable, Iterator

from etcdtui.errors import ProviderError
from etcdtui.providers.ssh.connection.hop import CLOSE_CHECK_INTERVAL
from etcdtui.providers.ssh.connection.secrets import Secrets

RETRY_HINT = "not retried automatically: press Ctrl+R in the console, or run the command again"
NOLOGIN = re.compile(rb"System is (booting up|going down)")
"""The banners of pam_nologin under systemd."""
_SUCCESS_TTL = 10.0
"""Seconds after a successful login during which further ones run in parallel."""


class LoginFailed(ProviderError):
    """The server has rejected the login, or a prompt got no answer. Only the operator may retry it."""


class LoginUnknown(ProviderError):
    """The host was not reached, possibly because of a rejected login. Only the operator may retry it."""


class RetryLater(ProviderError):
    """The server is reachable, and has rejected no credentials, but a quick retry will not help."""


class SharedLogin:
    """The last result of one login in this process."""

    def __init__(self) -> None:
        self._trying = threading.Lock()
        self._succeeded_at = -math.inf
        self._failure: tuple[Secrets, str, str] | None = None

    def allow_retry(self) -> None:
        self._failure = None

    @contextlib.contextmanager
    def attempt(self, secrets: Secrets, timeout: float, closed: threading.Event) -> Iterator[None]:
        """Wait up to `timeout` seconds for a running attempt. Raises LoginFailed if the last one failed."""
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
            if failure := self._failure:
                other, message, hint = failure
                # A profile that the operator has reopened, or entered a password for, gets its own attempt.
                if other is secrets or not (other.profile == secrets.profile or secrets.has_answers):
                    raise LoginFailed(message, hint)
            if time.monotonic() < self._succeeded_at + _SUCCESS_TTL:
                turn.close()
            try:
                yield
            except LoginFailed as error:
                # Closing a connection also fails its login, which says nothing about other profiles.
                if not closed.is_set():
                    self._failure, self._succeeded_at = (secrets, error.message, error.hint), -math.inf
                raise
            self._succeeded_at = time.monotonic()


_LOGINS: dict[Hashable, SharedLogin] = {}


def shared_login(route: Hashable) -> SharedLogin:
    return _LOGINS.setdefault(route, SharedLogin())

"""Backoff and credential reloading for endpoints that reject our certificate or password.

etcd logs every rejected handshake and login, so they must not be retried on every poll. Changes to local
credential files trigger a retry immediately. Remote credentials are reloaded on each retry.
"""

import time
from dataclasses import dataclass, replace

from etcdtui.errors import EtcdtuiError, ProviderError
from etcdtui.providers.base import Provider

INITIAL_BACKOFF, MAX_BACKOFF = 1.0, 8.0
"""Initial and maximum backoff in seconds. The backoff doubles with each rejection."""


@dataclass(frozen=True, slots=True)
class Refusal:
    """The most recent rejection by an endpoint."""

    error: EtcdtuiError
    at: float
    pause: float
    files: object
    """The `Observer.credential_files` value at the time of the rejection."""


class Refusals:
    """Tracks rejections by key (an endpoint and request type). Each key is used by one thread at a time."""

    def __init__(self, provider: Provider) -> None:
        self._provider = provider
        self._refused: dict[str, Refusal] = {}
        self._connected_at: dict[str, float] = {}
        self._files = self._stamp()
        """The `credential_files` value when the credentials were last loaded."""
        self._renewed_at = float("-inf")

    def check(self, key: str) -> None:
        """Re-raise the last rejection during its backoff. After the backoff, reload the credentials.

        Raises ProviderError if the credentials cannot be read.
        """
        refusal = self._refused.get(key)
        if refusal is None:
            return
        if time.monotonic() - refusal.at < refusal.pause and self._stamp() == refusal.files:
            raise refusal.error
        self._renew(refusal)

    def add(self, key: str, error: EtcdtuiError) -> bool:
        """Record a rejection. Returns True if newer credentials exist, so the caller should reconnect now.

        Raises ProviderError if the credentials cannot be read.
        """
        before = self._refused.get(key)
        files = self._stamp()
        last_pause = before.pause if before is not None else 0.0
        pause = max(INITIAL_BACKOFF, min(2 * last_pause, MAX_BACKOFF))
        self._refused[key] = refusal = Refusal(error, time.monotonic(), pause, files)
        outdated = self._connected_at.get(key, float("-inf")) < self._renewed_at
        self._connected_at[key] = refusal.at
        if files == self._files:
            return outdated
        self._renew(refusal)
        return True

    def accepted(self, key: str) -> None:
        """Clear the backoff after a successful request."""
        self._refused.pop(key, None)

    def ask_now(self) -> None:
        """Cancel all backoffs, so that the next poll retries every endpoint."""
        for key, refusal in list(self._refused.items()):
            self._refused[key] = replace(refusal, pause=0.0)

    def _stamp(self) -> object:
        return self._provider.observer.credential_files()

    def _renew(self, refusal: Refusal) -> None:
        """Reload the credentials, unless that happened for another endpoint since the rejection."""
        files = self._stamp()
        if files == self._files and self._renewed_at > refusal.at:
            return
        self._renewed_at = time.monotonic()
        self._files = files
        try:
            self._provider.observer.renew_credentials()
        except EtcdtuiError as error:
            raise ProviderError(error.message, error.hint) from None

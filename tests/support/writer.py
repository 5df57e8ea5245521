"""A client that writes continuously, records the acknowledged writes, and verifies them at the end."""

import threading
import time
from collections.abc import Callable, Sequence
from itertools import cycle, pairwise
from types import TracebackType
from typing import NamedTuple

from etcdtui.errors import EtcdError
from etcdtui.etcd.access import Target
from etcdtui.etcd.api import EtcdWriter
from etcdtui.etcd.rpc import dial
from etcdtui.etcd.values import KeyPage, prefix_range
from tests.support.timeouts import scaled_timeout

PREFIX = b"writer/"
PUT_TIMEOUT = 1.0
"""Timeout in seconds for a put. The same number is then retried at the next endpoint."""

ELECTIONS = 8.0
"""The longest gap in seconds between acknowledged writes that elections can explain.

An election takes 0.5 to 1 s here, and twice that with a split vote or a busy machine. Each put that runs into
one also waits for `PUT_TIMEOUT`.
"""


class Tally(NamedTuple):
    """The result of verifying the writes."""

    acknowledged: int
    lost: tuple[int, ...]
    """The acknowledged numbers that are missing or have the wrong value."""
    longest_gap: float
    """The longest time in seconds without an acknowledged write."""


class Writer:
    """Puts ``writer/NUMBER`` = ``NUMBER`` for increasing numbers, retrying each until it is acknowledged.

    A failed put may still have been applied, but repeating it with the same value is harmless. After an error
    the next endpoint is used, so a dead endpoint costs one timeout.

    Args:
        urls: the initial plain-text client URLs.
        current: returns the current endpoints; called after an error, to follow membership changes.
        reach: returns the API for a URL; None to connect directly.
        pause: seconds between writes; 0 writes as fast as etcd responds.
        prefix: the key prefix.
        timeout: seconds after which a put counts as failed.
    """

    def __init__(
        self,
        urls: Sequence[str],
        *,
        current: Callable[[], Sequence[str]] | None = None,
        reach: Callable[[str], EtcdWriter] | None = None,
        pause: float = 0.02,
        prefix: bytes = PREFIX,
        timeout: float = PUT_TIMEOUT,
    ) -> None:
        self._prefix, self._timeout = prefix, timeout
        self._urls = list(urls)
        self._current = current
        self._reach = reach or (lambda url: dial(Target(url, url.split("://")[-1])))
        self._pause = pause
        self._stop = threading.Event()
        self._progress = threading.Condition()
        self._thread = threading.Thread(target=self._run, name="writer", daemon=True)
        self._apis: dict[str, EtcdWriter] = {}
        self._acknowledged: list[int] = []
        self._times: list[float] = []
        self._began = 0.0
        self._ended = 0.0
        self.errors: list[str] = []
        """The errors of failed puts, for failure messages."""

    def __enter__(self) -> Writer:
        self.start()
        return self

    def __exit__(
        self, kind: type[BaseException] | None, error: BaseException | None, trace: TracebackType | None
    ) -> None:
        self.stop()

    def start(self) -> None:
        """Start writing, and wait until the first write is acknowledged."""
        self.begin()
        self.wait_for(1)

    def begin(self) -> None:
        """Start writing without waiting, even if no endpoint responds."""
        self._began = time.monotonic()
        self._thread.start()

    @property
    def count(self) -> int:
        """The number of writes acknowledged so far."""
        return len(self._acknowledged)

    def wait_for(self, more: int, timeout: float = 20.0) -> None:
        """Wait until `more` additional writes are acknowledged. Raises TimeoutError."""
        with self._progress:
            goal = self.count + more
            if not self._progress.wait_for(lambda: self.count >= goal, scaled_timeout(timeout)):
                raise TimeoutError(f"{more} writes not acknowledged in {timeout:g} s: {self.errors[-3:]}")

    def stop(self) -> None:
        """Stop writing. Idempotent."""
        self._stop.set()
        if self._thread.ident is not None:
            self._thread.join(scaled_timeout(10))
        for api in self._apis.values():
            api.close()
        self._apis.clear()

    def verify(self, urls: Sequence[str] | None = None, timeout: float = 10.0) -> Tally:
        """Stop, and read back every acknowledged write from each endpoint with linearizable reads.

        Args:
            urls: the endpoints to read from; None for the current ones. Each must respond.
        """
        self.stop()
        lost: set[int] = set()
        for url in urls if urls is not None else self._known():
            lost |= self._lost(self._read(url, timeout))
        moments = [self._began, *self._times, self._ended]
        gaps = (later - earlier for earlier, later in pairwise(moments))
        return Tally(len(self._acknowledged), tuple(sorted(lost)), max(gaps, default=0.0))

    def _write(self, api: EtcdWriter, number: int) -> None:
        api.put(self._key(number), _value(number), self._timeout)

    def _lost(self, page: KeyPage) -> set[int]:
        held = {pair.key: pair.value for pair in page.keys}
        return {n for n in self._acknowledged if held.get(self._key(n)) != _value(n)}

    def _read(self, url: str, timeout: float) -> KeyPage:
        """Return an endpoint's keys and values. Like etcd's own client, retry reads during an election."""
        api, deadline = self._reach(url), time.monotonic() + scaled_timeout(timeout)
        try:
            while True:
                try:
                    return api.read_range(*prefix_range(self._prefix), timeout)
                except EtcdError:
                    if time.monotonic() >= deadline:
                        raise
                time.sleep(0.1)
        finally:
            api.close()

    def _known(self) -> list[str]:
        return list(self._current()) if self._current is not None else self._urls

    def _run(self) -> None:
        urls = cycle(self._urls)
        url, number = next(urls), 0
        while not self._stop.is_set():
            try:
                if url not in self._apis:
                    self._apis[url] = self._reach(url)
                self._write(self._apis[url], number)
            except EtcdError as error:
                self.errors.append(f"{url}: {error.message}")
                if self._known() != self._urls:
                    self._urls = self._known()
                    urls = cycle(self._urls)
                url = next(urls)
                self._stop.wait(0.02)
                continue
            with self._progress:
                self._acknowledged.append(number)
                self._times.append(time.monotonic())
                self._progress.notify_all()
            number += 1
            self._stop.wait(self._pause)
        self._ended = time.monotonic()

    def _key(self, number: int) -> bytes:
        return self._prefix + b"%08d" % number


def _value(number: int) -> bytes:
    return b"%d" % number

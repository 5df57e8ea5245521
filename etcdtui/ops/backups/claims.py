"""Lets only one of several recorders save a snapshot, on whatever machines they run.

Clocks are not compared: who holds the claim changes it every minute, and one that no longer changes is free.
"""

from __future__ import annotations

import contextlib
import secrets
import socket
import threading
import time
from collections.abc import Iterator

from etcdtui.ops.backups.snapshots import SnapshotError
from etcdtui.ops.backups.storage import Storage

BEAT = 60.0
"""Seconds between two changes of a claim."""
_DEAD = 4
"""After so many times this one without a change its holder is dead."""
_SETTLE = 1.0
"""Seconds after which another one that wrote at the same moment is seen."""


class Claim:
    """An object that stands for the right to save.

    Args:
        beat: seconds between two changes; the same for all who use it.
    """

    def __init__(self, place: Storage, name: str, beat: float = BEAT) -> None:
        self._place, self.name, self._beat = place, name, beat
        self._seen: tuple[bytes, float] = (b"", 0.0)
        """What another holder wrote last, and when this was first seen here."""

    @contextlib.contextmanager
    def held(self) -> Iterator[bool]:
        """Yield whether nobody else is saving; until the end nobody else will. Raises SnapshotError."""
        token = f"{socket.gethostname()} {secrets.token_hex(8)} ".encode()
        if not self._take(token):
            yield False
            return
        ended = threading.Event()

        def beat() -> None:
            count = 0
            while not ended.wait(self._beat):
                count += 1
                with contextlib.suppress(SnapshotError):
                    self._place.replace(self.name, token + str(count).encode())

        beating = threading.Thread(target=beat, name="etcdtui-claim", daemon=True)
        beating.start()
        try:
            yield True
        finally:
            ended.set()
            beating.join(5)
            with contextlib.suppress(SnapshotError):
                if self._read().startswith(token):
                    self._place.delete(self.name)

    def _take(self, token: bytes) -> bool:
        if not self._place.create(self.name, token):
            there = self._read()
            if there != self._seen[0]:
                self._seen = there, time.monotonic()
            if time.monotonic() - self._seen[1] < _DEAD * self._beat:
                return False
            # Its holder was killed, or lost the storage.
            self._place.delete(self.name)
            if not self._place.create(self.name, token):
                return False
        # Two may have done so at once, and not all storage can tell them apart.
        time.sleep(_SETTLE)
        return self._read() == token

    def _read(self) -> bytes:
        try:
            return self._place.read(self.name, 0, 1000)
        except SnapshotError:
            # Given back in this moment.
            return b""

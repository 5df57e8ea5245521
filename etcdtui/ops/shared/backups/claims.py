"""Lets only one of several recorders save a snapshot, even if they run on different machines.

The claim is a small object next to the snapshots. Its holder rewrites it as a heartbeat, and a claim that
stops changing has expired, so no clocks are compared.

The claim only prevents duplicates, and a duplicate is better than no backup. So it works without conditional
writes and without permission to delete, and a recorder that cannot write the claim at all saves anyway.
"""

import contextlib
import json
import secrets
import time
from collections.abc import Iterator

from etcdtui.debug_log import suppress
from etcdtui.model.text import sanitize
from etcdtui.model.untrusted import read_json
from etcdtui.ops.shared.backups.snapshots import SnapshotError
from etcdtui.ops.shared.backups.storage import NotFound, Storage
from etcdtui.providers.process_identity import ProcessIdentity, current
from etcdtui.tasks import Tasks

HEARTBEAT_INTERVAL = 10.0
_MISSED_HEARTBEATS = 4
"""A claim expires after this many missed heartbeats."""
_SETTLE_DELAY = 1.0
"""Seconds until a concurrent write by another recorder is visible."""
_RELEASED = b"released"
"""The content of a free claim that could not be deleted."""


class SaveClaim:
    """The exclusive right to save a snapshot of one cluster to one storage.

    Attributes:
        holder: the host that held the claim when it was last refused; untrusted text, sanitized.
        ttl: seconds without a heartbeat after which a claim expires.
    """

    def __init__(self, storage: Storage, name: str, interval: float = HEARTBEAT_INTERVAL) -> None:
        self._storage = storage
        self.name = name
        self._interval = interval
        self.holder = ""
        self.ttl = _MISSED_HEARTBEATS * interval
        self._token = secrets.token_hex(8)
        self._last_content = b""
        self._unchanged_since = time.monotonic()

    @contextlib.contextmanager
    def held(self) -> Iterator[bool]:
        """Yield whether this recorder may save; if so, hold the claim until the block ends."""
        try:
            acquired = self._acquire()
        except SnapshotError:
            # If the storage is really unusable, the save reports it.
            acquired = True
        if not acquired:
            yield False
            return
        tasks = Tasks("")

        def heartbeat() -> None:
            while not tasks.closed.wait(self._interval):
                with suppress(SnapshotError):
                    self._storage.replace(self.name, self._new_content())

        try:
            tasks.spawn("claim", heartbeat)
            yield True
        finally:
            tasks.close(5)
            with suppress(SnapshotError):
                self._release()

    def _acquire(self) -> bool:
        content = self._read()
        if content is None:
            try:
                self._storage.create(self.name, self._new_content())
            except SnapshotError:
                # Backblaze B2 and Alibaba OSS answer 501 to a conditional write.
                self._storage.replace(self.name, self._new_content())
        elif self._is_free(content):
            self._storage.replace(self.name, self._new_content())
        else:
            return False
        # If two recorders wrote at the same time, the last write wins.
        time.sleep(_SETTLE_DELAY)
        content = self._read()
        return content is None or self._is_free(content)

    def _is_free(self, content: bytes) -> bool:
        """Return whether a claim is released, is our own, has a dead holder or has expired."""
        if content == _RELEASED or self._token.encode() in content:
            return True
        if content != self._last_content:
            self._last_content, self._unchanged_since = content, time.monotonic()
        try:
            owner = ProcessIdentity.from_json(read_json(content)["owner"])
        except ValueError, KeyError, TypeError, AttributeError:
            # A claim in plain text starts with the host name.
            self.holder = sanitize(content.decode(errors="replace").partition(" ")[0], 60)
        else:
            self.holder = sanitize(owner.host, 60)
            if owner.is_here and not owner.alive:
                return True
        return time.monotonic() - self._unchanged_since >= self.ttl

    def _release(self) -> None:
        if self._token.encode() in (self._read() or b""):
            try:
                self._storage.delete(self.name)
            except SnapshotError:
                self._storage.replace(self.name, _RELEASED)

    def _new_content(self) -> bytes:
        """Return a content that differs with every call."""
        claim = {"token": self._token, "owner": current().to_json(), "heartbeat": secrets.token_hex(4)}
        return json.dumps(claim).encode()

    def _read(self) -> bytes | None:
        try:
            return self._storage.read(self.name, 0, 1000)
        except NotFound:
            return None

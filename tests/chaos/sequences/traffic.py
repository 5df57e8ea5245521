"""The varied writes that follow each of the judge's numbered keys."""

import contextlib
from random import Random

from etcdtui.errors import EtcdtuiError
from tests.support.checked_prefix import CheckedPrefix, compact

TIMEOUT = 2.0
COMPACTION_SHARE = 0.15


class Traffic:
    """A few bursts under their own prefix, and often a monitor's put of a key that all of them share."""

    def __init__(self, seed: int, key: str, health_key: str) -> None:
        self.key = key
        self.name = f"{key}/"
        self._random = Random(f"{seed} {key}")
        self._checked = CheckedPrefix(seed, self.name.encode())
        self._health_key = health_key.encode()
        self._health_revision = 0

    @property
    def has_changes(self) -> bool:
        return bool(self._checked.revision or self._health_revision)

    def send(self, dial, url: str) -> None:
        """Stop at the first error. The requests before it are acknowledged."""
        with contextlib.suppress(EtcdtuiError), contextlib.closing(dial(url)) as api:
            for _ in range(self._random.randint(1, 3)):
                self._checked.write_burst(api, TIMEOUT)
            if self._random.random() < 0.5:
                self._health_revision = api.put(self._health_key, b"ok", TIMEOUT)
            if self._random.random() < COMPACTION_SHARE:
                compact(api, self._checked.revision, TIMEOUT)

    def is_intact(self, stored: dict[bytes, tuple[bytes, int]], revision: int) -> bool:
        """Like `CheckedPrefix.is_intact`. A member that lacks the numbered key lacks these writes too."""
        _, health_revision = stored.get(self._health_key, (b"", 0))
        if self.key.encode() not in stored or health_revision < self._health_revision:
            return False
        return self._checked.is_intact(stored, revision)

"""Varied writes under a prefix that has no other client, and the check that etcd still has them."""

import contextlib
import time

from etcdtui.errors import Refused
from tests.support.requests import Grant, KeyModel, send
from tests.support.workload import Workload

LARGE_VALUE = 8000
"""Bytes. The checks read all values again and again."""


class CheckedPrefix:
    """After an error it must not be written again, because the failed request may be applied at any time."""

    def __init__(self, seed, prefix):
        self.prefix = prefix
        self.revision = 0
        """The revision of the last acknowledged change."""
        self._workload = Workload(f"{seed} {prefix}", prefix, LARGE_VALUE)
        self._model = KeyModel()
        self._expiries = {}
        """The earliest moment at which each lease can expire."""
        self._uncertain = {}
        """The values that the failed request may have written; None for a deletion."""

    def write_burst(self, api, timeout):
        """Raises EtcdError."""
        for request in self._workload.burst(expiring=8):
            if isinstance(request, Grant):
                self._expiries[request.lease] = time.monotonic() + request.ttl

            changes = self._model.predict(request)
            self._uncertain = {change.key: change.value for change in changes}
            revision = send(api, request, timeout)
            self._uncertain = {}

            self._model.apply(changes, revision)
            if changes:
                self.revision = revision

    def is_intact(self, stored, revision):
        """Return whether a linearizable read shows every acknowledged change.

        A repeated value differs from the one before in its mod revision.

        Args:
            stored: the value and the mod revision by key. Keys outside the prefix are ignored.
            revision: the revision of the cluster.
        """
        keys = {key for key in stored if key.startswith(self.prefix)} | self._model.items.keys()
        return revision >= self.revision and all(self._is_possible(key, stored.get(key)) for key in keys)

    def _is_possible(self, key, stored):
        expected = self._model.items.get(key)
        if stored is None:
            is_deleted = key in self._uncertain and self._uncertain[key] is None
            return is_deleted or self._may_have_expired(expected.lease)

        value, mod_revision = stored
        if expected is not None and stored == (expected.value, expected.revision):
            return True
        return self._uncertain.get(key) == value and mod_revision > self.revision

    def _may_have_expired(self, lease):
        return lease in self._expiries and time.monotonic() >= self._expiries[lease]


def compact(api, revision, timeout):
    """Compact as the Kubernetes API server does. Someone else may have been faster. Raises EtcdError."""
    if revision > 0:
        with contextlib.suppress(Refused):
            api.compact(revision, timeout)

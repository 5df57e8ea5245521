"""Kubernetes' events about a StatefulSet, for the timeline and as reasons why a pod does not come."""

from __future__ import annotations

import re
import threading
import time
from collections.abc import Iterator, Mapping
from typing import Any

from etcdtui.errors import ProviderError
from etcdtui.model.events import Event, Severity
from etcdtui.model.text import sanitize
from etcdtui.providers.kube.connection.api import Api
from etcdtui.providers.kube.statefulset.reader import StatefulSetReader
from etcdtui.providers.kube.statefulset.state import StatefulSetState, timestamp_of

EVENT_INTERVAL = 2.0
"""Minimum seconds between two readings of events."""
EVENT_PAUSE = 10
"""Minimum pause between two readings, as a multiple of the time that the last one took."""
PAGE, MAX_PAGES = 500, 10
"""Events on one page, and maximum pages of one reading."""
MAX_EVENTS = 30
"""Maximum events that are shown of one reading: a namespace with a crash loop has hundreds."""

_UNBOUND = ("ProvisioningFailed", "FailedBinding")
"""Reasons of events that say why a PVC has no volume."""
_CREATED = re.compile(r"create Pod (\S+) ")
"""The beginning of the message when the controller has created a pod."""


class KubernetesEvents:
    """The events that Kubernetes has recorded since etcdtui started."""

    def __init__(self) -> None:
        self._since = time.time()
        self._seen: dict[str, int] = {}
        self._events: list[Event] = []
        self._lock = threading.Lock()
        self._reading = threading.Lock()
        self._next = float("-inf")
        self._not_created: dict[str, tuple[float, str]] = {}
        self._created: dict[str, float] = {}
        self._unbound: dict[str, str] = {}

    def not_created_reason(self, pod: str) -> str:
        """Return why Kubernetes could not create a pod, such as an exceeded quota; empty if it could."""
        with self._lock:
            since = self._created.get(pod, 0.0)
            found = [
                event
                for event in self._not_created.values()
                if f"Pod {pod} " in event[1] and event[0] > since
            ]
        return max(found)[1].rpartition("failed error: ")[2] if found else ""

    def unbound_reason(self, pvc: str) -> str:
        """Return Kubernetes' last reason why a PVC has no volume; empty if there is none."""
        with self._lock:
            return self._unbound.get(pvc, "")

    def report(self, severity: Severity, text: str) -> None:
        """Add an event of our own."""
        with self._lock:
            self._events.append(Event(time.time(), "provider", severity, sanitize(text, 300)))

    def take(self) -> tuple[Event, ...]:
        """Return the events since the last call, oldest first."""
        with self._lock:
            events, self._events = self._events, []
        return tuple(events)

    def read(self, reader: StatefulSetReader) -> None:
        """Read the events, unless another thread does so or it is too early; ignores errors."""
        if not self._reading.acquire(blocking=False):
            return
        try:
            if (began := time.monotonic()) >= self._next:
                self._read(reader)
                ended = time.monotonic()
                self._next = ended + max(EVENT_INTERVAL, EVENT_PAUSE * (ended - began))
        finally:
            self._reading.release()

    def _read(self, reader: StatefulSetReader) -> None:
        try:
            items = list(_all(reader.api, f"{reader.core}/events"))
        except ProviderError:
            return
        found = [e for item in items if (e := self.take_in(item, reader)) is not None]
        found.sort(key=lambda e: e.wall_time)
        with self._lock:
            self._events += found[-MAX_EVENTS:]

    def take_in(self, item: Mapping[str, Any], of: StatefulSetReader | StatefulSetState) -> Event | None:
        """Return an event as ours; None if it is known, older than etcdtui's start or unrelated."""
        about = item.get("involvedObject") or {}
        subject = str(about.get("name", ""))
        if not of.owns(str(about.get("kind", "")), subject):
            return None
        uid, count = item["metadata"].get("uid", ""), item.get("count") or 1
        at = _when(item)
        reason, message = item.get("reason", ""), " ".join(str(item.get("message", "")).split())
        with self._lock:
            if reason == "SuccessfulCreate" and (created := _CREATED.match(message)):
                self._created[created[1]] = max(at, self._created.get(created[1], 0.0))
            elif reason == "FailedCreate":
                self._not_created[uid] = (at, sanitize(message, 300))
            elif reason in _UNBOUND:
                self._unbound[subject] = sanitize(message, 300)
        if at < self._since - 1 or self._seen.get(uid, 0) >= count:
            return None
        self._seen[uid] = count
        severity = Severity.WARNING if item.get("type") == "Warning" else Severity.OK
        return Event(at, "node", severity, sanitize(f"{subject}: {reason}: {message}".rstrip(), 240))


def _all(api: Api, path: str) -> Iterator[Mapping[str, Any]]:
    """Yield the events of a namespace, page by page and not by time. Raises ApiError."""
    query: dict[str, str | int] = {"limit": PAGE}
    for _ in range(MAX_PAGES):
        found = api.get(path, query)
        yield from found["items"]
        query["continue"] = (found.get("metadata") or {}).get("continue") or ""
        if not query["continue"]:
            return


def _when(item: Mapping[str, Any]) -> float:
    text = item.get("lastTimestamp") or item.get("eventTime") or item["metadata"].get("creationTimestamp")
    return timestamp_of(text) or 0.0

"""Reads Kubernetes events about a StatefulSet, for the timeline and to explain why a pod does not start."""

import re
import threading
import time
from collections.abc import Iterator, Mapping
from typing import Any

from etcdtui.debug_log import suppress
from etcdtui.errors import ProviderError
from etcdtui.model.state.events import Event, Severity
from etcdtui.model.text import sanitize
from etcdtui.providers.kube.connection.api import Api
from etcdtui.providers.kube.statefulset.observe.reader import StatefulSetReader
from etcdtui.providers.kube.statefulset.observe.state import StatefulSetState, timestamp_of

EVENT_INTERVAL = 2.0
"""Minimum interval between two event polls, in seconds."""
EVENT_PAUSE_FACTOR = 10
"""Minimum pause between two polls, as a multiple of the duration of the last poll."""
PAGE_SIZE, MAX_PAGES = 500, 10
"""Events per page, and maximum number of pages per poll."""
MAX_EVENTS = 30
"""Maximum number of events shown per poll. A namespace with a crash loop can have hundreds."""

_ROUTINE = {"Unhealthy": ("Readiness probe", "Startup probe"), "FailedScheduling": ("unbound immediate",)}
"""The warnings that a pod gets whenever it is started or stopped: their reason, and parts of the message."""
_STOP_REASONS = ("InspectFailed", "Failed", "BackOff")
"""The kubelet repeats these warnings for as long as a pod has the invalid image name that stops it."""
_UNBOUND_REASONS = ("ProvisioningFailed", "FailedBinding")
"""Event reasons that explain why a PVC is not bound."""
_CREATED = re.compile(r"create Pod (\S+) ")
"""Matches the event message that the StatefulSet controller emits after it creates a pod."""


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
        """Return the reason why a pod could not be created (e.g. an exceeded quota), or an empty string."""
        with self._lock:
            since = self._created.get(pod, 0.0)
            failures = [
                event
                for event in self._not_created.values()
                if f"Pod {pod} " in event[1] and event[0] > since
            ]
        return max(failures)[1].rpartition("failed error: ")[2] if failures else ""

    def unbound_reason(self, pvc: str) -> str:
        """Return the latest reason why a PVC is not bound, or an empty string."""
        with self._lock:
            return self._unbound.get(pvc, "")

    def report(self, severity: Severity, text: str) -> None:
        with self._lock:
            self._events.append(Event(time.time(), "provider", severity, sanitize(text, 300)))

    def take(self) -> tuple[Event, ...]:
        """Return the events since the last call, oldest first."""
        with self._lock:
            events = self._events
            self._events = []
        return tuple(events)

    def read(self, reader: StatefulSetReader, state: StatefulSetState) -> None:
        """Poll the events, unless a poll is in progress or the last one was too recent. Ignores errors."""
        if not self._reading.acquire(blocking=False):
            return
        try:
            if (began := time.monotonic()) >= self._next:
                with suppress(ProviderError, ValueError, KeyError, TypeError):
                    self._read(reader, state)
                ended = time.monotonic()
                self._next = ended + max(EVENT_INTERVAL, EVENT_PAUSE_FACTOR * (ended - began))
        finally:
            self._reading.release()

    def _read(self, reader: StatefulSetReader, state: StatefulSetState) -> None:
        items = list(list_events(reader.api, f"{reader.core}/events"))
        events = [e for item in items if (e := self.take_in(item, state)) is not None]
        events.sort(key=lambda e: e.wall_time)
        with self._lock:
            self._events += events[-MAX_EVENTS:]

    def take_in(self, item: Mapping[str, Any], of: StatefulSetState) -> Event | None:
        """Convert a Kubernetes event. Returns None if it is a duplicate, unrelated or predates startup."""
        about = item.get("involvedObject") or {}
        subject = str(about.get("name", ""))
        if not of.owns(str(about.get("kind", "")), subject):
            return None
        uid = item["metadata"].get("uid", "")
        count = item.get("count") or 1
        when = item.get("lastTimestamp") or item.get("eventTime") or item["metadata"].get("creationTimestamp")
        at = timestamp_of(when) or 0.0
        reason = item.get("reason", "")
        message = " ".join(str(item.get("message", "")).split())
        with self._lock:
            if reason == "SuccessfulCreate" and (created := _CREATED.match(message)):
                self._created[created[1]] = max(at, self._created.get(created[1], 0.0))
            elif reason == "FailedCreate":
                self._not_created[uid] = (at, sanitize(message, 300))
            elif reason in _UNBOUND_REASONS:
                self._unbound[subject] = sanitize(message, 300)
        if at < self._since - 1 or self._seen.get(uid, 0) >= count:
            return None
        self._seen[uid] = count
        is_intended = reason in _STOP_REASONS and of.is_stopped_on_purpose(subject)
        severity = Severity.WARNING if item.get("type") == "Warning" and not is_intended else Severity.OK
        text = sanitize(f"{subject}: {reason}: {message}".rstrip(), 240)
        is_routine = any(part in message for part in _ROUTINE.get(reason, ()))  # text of Kubernetes
        return Event(at, "node", severity, text, routine_for=subject if is_routine else "")


def list_events(api: Api, path: str) -> Iterator[Mapping[str, Any]]:
    """Yield the events of a namespace page by page, not sorted by time. Raises ApiError."""
    query: dict[str, str | int] = {"limit": PAGE_SIZE}
    for _ in range(MAX_PAGES):
        page = api.get(path, query)
        yield from page["items"]
        query["continue"] = (page.get("metadata") or {}).get("continue") or ""
        if not query["continue"]:
            return

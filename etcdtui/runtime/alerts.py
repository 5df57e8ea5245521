"""Tells a program or an address when a critical finding appears or ends."""

from __future__ import annotations

import contextlib
import fcntl
import json
import os
import queue
import subprocess
import threading
import time
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import TYPE_CHECKING, Any, Protocol
from urllib.parse import urlsplit
from urllib.request import HTTPRedirectHandler, Request, build_opener

from etcdtui import paths
from etcdtui.model.cluster import ClusterSnapshot
from etcdtui.model.events import Severity
from etcdtui.model.findings import findings
from etcdtui.model.rules import ranked
from etcdtui.model.text import sanitize
from etcdtui.model.untrusted import read_json
from etcdtui.runtime.worker import spawn

if TYPE_CHECKING:
    from etcdtui.config.profiles import OnFinding

READINGS = 2
"""A finding must have lasted so many times the span between two readings, and so must its absence."""
_PROGRAM, _ADDRESS = 60.0, 10.0
"""Seconds that telling may take."""
_AGAIN = (5.0, 30.0, 120.0)
"""Seconds until it is tried again."""

_FORMAT = 1
"""Of the file that says what has been told; the first ones had the findings alone."""


def told_file(profile: str) -> Path:
    """Return the path of what has been told of a profile, which all consoles of this machine share."""
    return paths.of_profile("findings", profile, ".json")


class WatchedCluster(Protocol):
    """What alerts need of a session."""

    @property
    def profile(self) -> str:
        """Name of the profile."""

    def can_judge(self, snapshot: ClusterSnapshot) -> bool:
        """Return whether what a snapshot lacks speaks of the cluster, and not of a slow start."""

    def subscribe(self, callback: Callable[[ClusterSnapshot], None]) -> Callable[[], None]:
        """Call back with every snapshot, in another thread; return a function that ends it."""

    def note(self, severity: Severity, text: str) -> None:
        """Add an event to the timeline."""


class Alerts:
    """Watches one cluster. What several consoles and recorders of this machine see is told once."""

    def __init__(self, session: WatchedCluster, settings: OnFinding) -> None:
        self._session, self._settings = session, settings
        self._since: dict[str, float] = {}
        """When each change began that was not told yet, by its key."""
        self._waiting: queue.Queue[tuple[str, str | None, dict[str, str]] | None] = queue.Queue()
        self._ended = threading.Event()
        self._current = self._read_told()
        """What is open, with its text: a recorder that starts again tells the end of what it finds here."""
        self._leave = session.subscribe(self._look)
        self._thread = spawn(self._deliver, "alerts")

    def close(self) -> None:
        """End, after what was found has been told, or a few seconds."""
        self._leave()
        self._ended.set()
        self._waiting.put(None)
        self._thread.join(5)

    # -- what has changed ------------------------------------------------------------------

    def _look(self, snapshot: ClusterSnapshot) -> None:
        if not self._session.can_judge(snapshot) or snapshot.paused:
            return
        # What only follows from another one is no news.
        found = {
            f"{each.check} {each.row}".strip(): sanitize(each.message, 500)
            for each in ranked(findings(snapshot))
            if each.severity is Severity.CRITICAL and not each.follows
        }
        changed = found.keys() ^ self._current.keys()
        self._since = {key: self._since.get(key, snapshot.taken_at) for key in changed}
        for key, since in list(self._since.items()):
            if snapshot.taken_at - since < (READINGS - 1) * snapshot.refresh or since == snapshot.taken_at:
                continue
            del self._since[key]
            appeared = key in found
            text = found[key] if appeared else self._current.pop(key)
            if appeared:
                self._current[key] = text
            message = self._message(key, text, "appeared" if appeared else "ended", snapshot)
            self._waiting.put((key, text if appeared else None, message))

    def _message(self, key: str, text: str, state: str, snapshot: ClusterSnapshot) -> dict[str, str]:
        cluster = sanitize(self._session.profile, 100)
        return {
            "text": f"{cluster}: {text}" if state == "appeared" else f"{cluster}: ended: {text}",
            "cluster": cluster,
            "finding": key,
            "state": state,
            "severity": Severity.CRITICAL.value,
            "message": text,
            "time": time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime(snapshot.wall_time)),
        }

    def _read_told(self) -> dict[str, str]:
        with contextlib.suppress(OSError, ValueError, AttributeError, KeyError, TypeError):
            found: Any = read_json(told_file(self._session.profile).read_bytes())
            if "format" in found:
                # What a later version writes is told again.
                found = found["told"] if found["format"] == _FORMAT else {}
            return {str(key): sanitize(str(text), 500) for key, text in found.items()}
        return {}

    def _is_news(self, key: str, text: str | None) -> bool:
        """Note that a finding is there, or with None that it has ended; return whether nobody else has."""
        try:
            with self._locked():
                told = self._read_told()
                if (key in told) == (text is not None):
                    return False
                if text is None:
                    del told[key]
                else:
                    told[key] = text
                paths.replace_file(
                    told_file(self._session.profile), json.dumps({"format": _FORMAT, "told": told})
                )
        except OSError:
            # Told twice is better than not at all.
            pass
        return True

    @contextlib.contextmanager
    def _locked(self) -> Iterator[None]:
        file = told_file(self._session.profile).with_suffix(".lock")
        file.parent.mkdir(parents=True, exist_ok=True, mode=0o700)
        with os.fdopen(os.open(file, os.O_RDWR | os.O_CREAT | os.O_NOFOLLOW, 0o600), "w") as stream:
            fcntl.flock(stream, fcntl.LOCK_EX)
            yield

    # -- telling ---------------------------------------------------------------------------

    def _deliver(self) -> None:
        while (change := self._waiting.get()) is not None:
            key, text, message = change
            # Here, and not where it is noticed: a disk that hangs must hold up no reading.
            if not self._is_news(key, text):
                continue
            if self._settings.command:
                self._try(self._run, message)
            if self._settings.url:
                self._try(self._post, message)

    def _try(self, tell: Any, message: dict[str, str]) -> None:
        for pause in (*_AGAIN, None):
            if not (trouble := tell(message)):
                return
            if pause is None or self._ended.wait(pause):
                break
        self._session.note(Severity.WARNING, f"on_finding: {trouble}")

    def _run(self, message: dict[str, str]) -> str:
        """Run the program; return what is wrong.

        It gets everything as JSON and in its environment: what a member wrote is in no argument.
        """
        command = self._settings.command
        variables = {f"ETCDTUI_{name.upper()}": value for name, value in message.items()}
        try:
            done = subprocess.run(
                command, input=json.dumps(message), capture_output=True, text=True, errors="replace",
                timeout=_PROGRAM, check=False, env={**os.environ, **variables}, start_new_session=True,
            )  # fmt: skip
        except subprocess.TimeoutExpired:
            return f"{command[0]} did not end within {_PROGRAM:g} s"
        except OSError as error:
            return f"{command[0]}: {error.strerror}"
        last = "".join(done.stderr.strip().splitlines()[-1:])
        return f"{command[0]} ended with {done.returncode}: {sanitize(last, 200)}" if done.returncode else ""

    def _post(self, message: dict[str, str]) -> str:
        """Post the JSON; return what is wrong, without the path, which may hold a token."""
        url = self._settings.url
        body = json.dumps(message).encode()
        request = Request(url, body, {"Content-Type": "application/json"})  # noqa: S310  # http or https
        try:
            with build_opener(_NoRedirect).open(request, timeout=_ADDRESS):
                return ""
        except OSError as error:
            reason = getattr(error, "code", None) or getattr(error, "reason", error)
            return f"{urlsplit(url).hostname}: {sanitize(str(reason), 200)}"


class _NoRedirect(HTTPRedirectHandler):
    """Follows no redirect: it would lead elsewhere than the operator wrote, and without the JSON."""

    def redirect_request(self, *_: Any) -> None:
        """Refuse."""

"""The alerts that each target has received, in a file that all etcdtui processes of this user share."""

import contextlib
import fcntl
import json
import os
from collections.abc import Iterator
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

from etcdtui import paths
from etcdtui.config.state_file import read_record
from etcdtui.debug_log import suppress
from etcdtui.model.findings.resolution import Sighting
from etcdtui.model.text import sanitize
from etcdtui.model.unknown import Unknown
from etcdtui.providers.process_identity import ProcessIdentity

_FORMAT = 1


def record_file(profile: str) -> Path:
    """Return the file for the alerts about findings. The argument is the cluster's `record_name`."""
    return paths.of_profile("findings", profile, ".json")


def jobs_record_file(profile: str) -> Path:
    """Return the file for the alerts about the jobs of `record`, which a console must not resolve."""
    return paths.of_profile("jobs", profile, ".json")


@dataclass
class DeliveryRecord:
    delivered: dict[str, dict[str, str]] = field(default_factory=dict)
    """For each target, the messages of the open alerts that it has received, by key."""
    failures: dict[str, tuple[float, str]] = field(default_factory=dict)
    """For each failing target, the Unix time and the error of its last attempt."""
    sightings: dict[str, Sighting] = field(default_factory=dict)
    """The observation behind each alert, with which a later process resolves it."""
    senders: dict[str, ProcessIdentity] = field(default_factory=dict)
    """The process that has sent each alert."""
    resolved: dict[str, dict[str, tuple[float, str]]] = field(default_factory=dict)
    """For each target that needs repeats, the Unix time and the message of its recent resolutions, by key."""
    was_read: bool = False
    """False if the file is missing or has a `problem`."""
    problem: str = ""
    """The error from reading the file. The record is empty then, and alerts are sent again."""

    @classmethod
    def read(cls, file: Path) -> DeliveryRecord:
        record = read_record(file, cls._parse, cls())
        if isinstance(record, Unknown):
            return cls(problem=f"earlier alerts are unknown: {record.reason}")
        return record

    @classmethod
    def _parse(cls, stored: Any) -> DeliveryRecord:
        if "format" not in stored:
            stored = {"told": stored}
        # Earlier versions wrote only `told`, for all targets together.
        targets = stored.get("targets") or dict.fromkeys(("command", "url"), stored["told"])
        return cls(
            {
                name: {str(key): sanitize(str(text), 500) for key, text in messages.items()}
                for name, messages in targets.items()
            },
            _timed_texts(stored.get("failures", {})),
            {
                key: Sighting(
                    str(seen["check"]),
                    str(seen["row"]),
                    tuple(seen["members"]),
                    bool(seen["is_from_metrics"]),
                )
                for key, seen in stored.get("sightings", {}).items()
            },
            {key: ProcessIdentity.from_json(sender) for key, sender in stored.get("senders", {}).items()},
            {name: _timed_texts(alerts) for name, alerts in stored.get("resolved", {}).items()},
            was_read=True,
        )

    def write(self, file: Path) -> None:
        """Raises OSError."""
        told = {key: text for messages in self.delivered.values() for key, text in messages.items()}
        sightings = {key: seen._asdict() for key, seen in self.sightings.items() if key in told}
        stored = {
            "format": _FORMAT,
            "told": told,
            "targets": self.delivered,
            "failures": self.failures,
            "sightings": sightings,
            "senders": {key: sender.to_json() for key, sender in self.senders.items() if key in told},
            "resolved": self.resolved,
        }
        paths.replace_file(file, json.dumps(stored))


def _timed_texts(stored: Any) -> dict[str, tuple[float, str]]:
    return {key: (float(at), sanitize(str(text), 500)) for key, (at, text) in stored.items()}


@contextlib.contextmanager
def locked(record: Path, suffix: str) -> Iterator[None]:
    """Hold a lock that all processes share. If it cannot be created, go on without it: alerts matter more."""
    file = record.with_suffix(suffix)
    with contextlib.ExitStack() as stack:
        with suppress(OSError):
            file.parent.mkdir(parents=True, exist_ok=True, mode=0o700)
            descriptor = os.open(file, os.O_RDWR | os.O_CREAT | os.O_NOFOLLOW, 0o600)
            stack.callback(os.close, descriptor)
            fcntl.flock(descriptor, fcntl.LOCK_EX)
        yield

"""The alerts that each target has received, in a file that all etcdtui processes of this user share."""

import contextlib
from collections.abc import Iterator
from dataclasses import replace
from pathlib import Path

from filelock import FileLock
from msgspec import Struct, field

from etcdtui import paths
from etcdtui.config.state_file import IfUnreadable, StateFile
from etcdtui.debug_log import suppress
from etcdtui.imports import resolve_lazy_imports
from etcdtui.model.findings.resolution import Sighting
from etcdtui.model.text import sanitize
from etcdtui.model.unknown import Unknown
from etcdtui.providers.process_identity import ProcessIdentity
from etcdtui.runtime.monitoring.delivery_record_migration import migrate

resolve_lazy_imports("filelock")


def record_file(profile: str) -> Path:
    """Return the file for the alerts about findings. The argument is the cluster's `record_name`."""
    return paths.of_profile("findings", profile, ".json")


def jobs_record_file(profile: str) -> Path:
    """Return the file for the alerts about the jobs of `record`, which a console must not resolve."""
    return paths.of_profile("jobs", profile, ".json")


class DeliveryRecord(Struct):
    delivered: dict[str, dict[str, str]] = field(name="targets")
    """For each target, the messages of the open alerts that it has received, by key."""
    failures: dict[str, tuple[float, str]] = field(default_factory=dict)
    """For each failing target, the Unix time and the error of its last attempt."""
    sightings: dict[str, Sighting] = field(default_factory=dict)
    """The observation behind each alert, with which a later process resolves it."""
    senders: dict[str, ProcessIdentity] = field(default_factory=dict)
    """The process that has sent each alert."""
    resolved: dict[str, dict[str, tuple[float, str]]] = field(default_factory=dict)
    """For each target that needs repeats, the Unix time and the message of its recent resolutions, by key."""

    @classmethod
    def read(cls, file: Path) -> DeliveryRecord:
        """Return a record whose texts are safe to print. If it is `unreadable`, alerts are sent again."""
        record = _stored(file).load() or cls({})
        for name, messages in record.delivered.items():
            record.delivered[name] = {key: sanitize(text, 500) for key, text in messages.items()}
        record.failures = _sanitized(record.failures)
        record.resolved = {name: _sanitized(alerts) for name, alerts in record.resolved.items()}
        # Only the process that has counted the unread parts of a check can compare them.
        record.sightings = {key: replace(seen, unread=None) for key, seen in record.sightings.items()}
        return record

    def write(self, file: Path) -> None:
        """Store the record without the details of closed alerts. Raises OSError."""
        open_keys = {key for messages in self.delivered.values() for key in messages}
        self.sightings = {key: seen for key, seen in self.sightings.items() if key in open_keys}
        self.senders = {key: sender for key, sender in self.senders.items() if key in open_keys}
        _stored(file).write(self)


def unreadable(file: Path) -> str:
    """Return the message for a record that cannot be read, or else an empty string."""
    record = _stored(file).read()
    return f"earlier alerts are unknown: {record.reason}" if isinstance(record, Unknown) else ""


def _stored(file: Path) -> StateFile[DeliveryRecord]:
    return StateFile(file, DeliveryRecord, IfUnreadable.REPLACED, migrate=migrate, is_durable=True)


def _sanitized(texts: dict[str, tuple[float, str]]) -> dict[str, tuple[float, str]]:
    return {key: (at, sanitize(text, 500)) for key, (at, text) in texts.items()}


@contextlib.contextmanager
def locked(record: Path, suffix: str) -> Iterator[None]:
    """Hold a lock that all processes share. If it cannot be created, go on without it: alerts matter more."""
    file = record.with_suffix(suffix)
    with contextlib.ExitStack() as stack:
        with suppress(OSError):
            file.parent.mkdir(parents=True, exist_ok=True, mode=0o700)
            stack.enter_context(FileLock(file, mode=0o600, preserve_lock_file=True))
        yield

"""Steps and checks for writing, deleting and purging keys."""

from typing import Any

from msgspec import field

from etcdtui.ops.arguments.base import CheckArgs, Lock, StepArgs, Trait


class ChangeKey(StepArgs, frozen=True):
    lock = Lock.CLUSTER
    key: str
    mod_revision: int
    """The revision that the key must still have; 0 for a new key."""


class PutKey(ChangeKey, frozen=True):
    verb = "key.put"
    traits = Trait.EDITS_KEYS
    secret_id: str = field(name="kept")
    """The ID of the value in memory, from `executors.put_secret`."""
    lease: int
    ttl: int = 0
    """If it is set, the key gets a new lease of this many seconds."""


class DeleteKey(ChangeKey, frozen=True):
    verb = "key.delete"
    traits = Trait.EDITS_KEYS | Trait.DELETES_DATA


class Purge(StepArgs, frozen=True):
    """The selection of a purge, as it was reviewed."""

    lock = Lock.CLUSTER
    file: str
    options: dict[str, Any]
    """The prefix and the filters."""
    revision: int
    keys: int
    risks: dict[str, int]
    """The number of keys for each risk."""
    recipient: str = ""
    """The public key for which the file is encrypted after the deletion."""


class SavePurged(Purge, frozen=True):
    verb = "purge.save"


class DeletePurged(Purge, frozen=True):
    verb = "purge.delete"
    traits = Trait.EDITS_KEYS | Trait.DELETES_DATA


class WritesAccepted(CheckArgs, frozen=True):
    name = "writes-accepted"
    grows: bool
    """Whether the write needs more space."""


class PurgeIsSafe(CheckArgs, frozen=True):
    name = "purge-is-safe"
    risks: tuple[str, ...]
    """A sentence for each risk that was found at planning time."""

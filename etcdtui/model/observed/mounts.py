"""The mounts that a host declares for etcd's directories, but lacks. All text is untrusted."""

from collections.abc import Sequence
from typing import NamedTuple

from etcdtui.model.text import sanitize
from etcdtui.model.unknown import ABSENT, PRESENT, Presence, Unknown


class MissingMount(NamedTuple):
    point: str
    declared_in: str
    """The path of fstab or of the mount unit."""
    command: str
    """The shell command that mounts it."""
    is_required: bool = True
    """False if the host may run without it, as with ``noauto``. It then counts only if data is missing."""


class NodeStorage(NamedTuple):
    """The state of a node's data and WAL directories."""

    mounts: tuple[MissingMount, ...] = ()
    """In the order in which they must be mounted."""
    has_data: bool | None = None
    """The form of `data` that the history stores."""
    unchecked: str = ""
    """The reason why the node could not be read."""
    data_error: str = ""
    """The error with which the directories could not be listed."""
    is_fenced: bool = False

    @property
    def data(self) -> Presence:
        """Whether both a WAL file and the database exist."""
        if self.has_data is None:
            return Unknown(self.unchecked or self.data_error or "its data directory was not read")
        return PRESENT if self.has_data else ABSENT

    def missing(self, *, is_data_lost: bool = False) -> tuple[MissingMount, ...]:
        """Return the mounts that may have the data. With `is_data_lost`, files that exist prove nothing."""
        counts = is_data_lost or self.data is ABSENT or any(mount.is_required for mount in self.mounts)
        return self.mounts if counts else ()


def describe_missing(node: str, mounts: Sequence[MissingMount]) -> str:
    places = " and ".join(f"{mount.point} ({mount.declared_in})" for mount in mounts)
    verb = "is" if len(mounts) == 1 else "are"
    return sanitize(f"{node}: etcd's data belongs on {places}, which {verb} not mounted", 600)


def mount_instruction(mounts: Sequence[MissingMount]) -> str:
    return sanitize(f"run `{' && '.join(mount.command for mount in mounts)}`")


def mount_step(node: str, mounts: Sequence[MissingMount]) -> str:
    return f"on {sanitize(node)}, {mount_instruction(mounts)}"


def refuse_missing(node: str, mounts: Sequence[MissingMount]) -> tuple[str, str]:
    """Return the message and the hint for an action that needs these mounts."""
    files = sanitize(" and ".join(dict.fromkeys(mount.declared_in for mount in mounts)), 400)
    hint = f"{mount_step(node, mounts)}; if that disk is gone for good, remove the mount from {files}"
    return describe_missing(node, mounts), hint

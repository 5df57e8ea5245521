"""Whether a node comes back, with its data, into this cluster. The review and the diagnosis both ask it."""

from enum import Enum, auto
from typing import NamedTuple

from etcdtui.model.unknown import Unknown


class Lack(Enum):
    """What a node would be without after a stop."""

    DATA = auto()
    """Its data is gone, or the next start uses other data."""
    START = auto()
    """Its etcd does not start."""
    CLUSTER = auto()
    """Its etcd starts, but does not find or keep its peers."""


class Origin(Enum):
    """Where an obstacle lies. That decides which stops meet it, and which plans repair it."""

    NODE = auto()
    """Anything that every stop meets."""
    EPHEMERAL = auto()
    """No pod of the StatefulSet has a persistent volume."""
    UNREAD = auto()
    """A fact about the data could not be read."""
    CLAIM = auto()
    OTHER_PLACE = auto()
    """The next pod looks for the data in another place."""
    SERVICE = auto()
    COLD_START = auto()
    """Only a start without a quorum meets it."""
    ADMISSION = auto()
    PLACEMENT = auto()
    ROLLOUT = auto()
    """Other pods fail with the template."""
    SETTINGS = auto()


class Obstacle(NamedTuple):
    lack: Lack
    reason: str
    """Untrusted text."""
    remedy: str
    is_certain: bool = True
    origin: Origin = Origin.NODE
    terms: str | None = None
    """If it lies in etcd's settings or certificates: the names and values that take part, with spaces."""
    ends_with_data: bool = False
    """Whether a plan that gives the node other data ends it."""
    shown_by: tuple[str, ...] = ()
    """The nodes that have already met it."""


class Comeback(NamedTuple):
    """The answer for one node."""

    keeps_data: str | Unknown
    """The fact that shows that its data outlasts a stop, or why none does. It names no node."""
    obstacles: tuple[Obstacle, ...] = ()
    unread: tuple[Unknown, ...] = ()
    """The facts about its start that could not be read."""

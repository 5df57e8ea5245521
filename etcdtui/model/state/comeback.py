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


class Obstacle(NamedTuple):
    lack: Lack
    reason: str
    """Untrusted text."""
    remedy: str
    is_certain: bool = True


class Comeback(NamedTuple):
    """The answer for one node."""

    keeps_data: str | Unknown
    """The fact that shows that its data outlasts a stop, or why none does. It names no node."""
    obstacles: tuple[Obstacle, ...] = ()
    unread: tuple[Unknown, ...] = ()
    """The facts about its start that could not be read."""

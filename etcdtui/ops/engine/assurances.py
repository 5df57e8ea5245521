"""What the checks have established about a node's data. A review promises nothing else."""

from dataclasses import dataclass
from enum import Enum, auto

from etcdtui.model.unknown import Unknown

LEADER_HAS_ALL = "the leader has all writes"


class Stake(Enum):
    """A way in which a step can lose acknowledged writes."""

    STOP = auto()
    """The node's data may not outlast its process, or the next start may use other data."""
    START = auto()
    """The node may start on data that it did not use last."""
    REMOVAL = auto()
    """The data that is deleted or taken out of service may have writes of its own."""


@dataclass(frozen=True, slots=True)
class Assurance:
    """A check's answer about one stake of one node. An `Unknown` outweighs the other checks' answers."""

    stake: Stake
    node: str
    basis: str | Unknown
    """The fact that rules out a loss, such as ``the data stays on disk``, or why it is missing.

    The same text serves for several nodes, so it names none.
    """

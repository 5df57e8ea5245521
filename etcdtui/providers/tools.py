"""The kinds of work for which a node needs tools, and the capability to check them."""

from __future__ import annotations

from collections.abc import Collection
from enum import StrEnum
from typing import Protocol, runtime_checkable


class Work(StrEnum):
    """The value completes "needed to"."""

    WATCH = "watch and diagnose etcd"
    CONTROL = "start and stop etcd"
    FILES = "change settings and certificates"
    DATA = "archive and restore data"
    RECOVER = "recover a quorum"
    INSTALL = "set up members"
    UPGRADE = "switch versions"
    UNPACK = "unpack a release"


@runtime_checkable
class NeedsTools(Protocol):
    """A provider that runs scripts with the tools of its nodes."""

    def missing_tools(self, node: str, work: Collection[Work]) -> tuple[str, ...]:
        """Return the programs that a node lacks for this work. May block and raise ProviderError."""


@runtime_checkable
class PlansNodes(Protocol):
    def planned_nodes(self) -> tuple[str, ...]:
        """Return the nodes of a bootstrap. A host without etcd is not among the nodes of a cluster yet."""

"""Yes-or-no properties of a provider's nodes, on which plans depend."""

from __future__ import annotations

from dataclasses import dataclass


@dataclass(frozen=True, slots=True)
class Traits:
    """A provider declares these in its attribute ``traits``. The defaults describe processes on hosts."""

    restarts_nodes: bool = False
    """A controller starts etcd again whenever it exits, and may have to reschedule the node first."""
    starts_in_order: bool = False
    """The nodes are numbered. They are added, removed, started and stopped in order, or all together."""
    has_volumes: bool = False
    """The data is on volumes. They outlive their node, and reading them takes a helper and a stopped node."""
    runs_images: bool = False
    """The etcd version is a container image, which is pulled when it is needed."""
    mounts_files: bool = False
    """A changed file reaches the node through a mount, after a delay."""


def traits(provider: object) -> Traits:
    declared = getattr(provider, "traits", None)
    return declared if isinstance(declared, Traits) else Traits()

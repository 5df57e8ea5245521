"""The capability of providers whose nodes are started by an orchestrator, like a StatefulSet's pods."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping
from typing import Protocol, runtime_checkable

from etcdtui.errors import NotOffered
from etcdtui.model.notes import Note, StepResult
from etcdtui.providers.base import Provider, RestartsInPlace
from etcdtui.providers.capabilities import NewNode
from etcdtui.providers.operation import Operation

RECOVER_HINT = "recover the quorum from a node that has its data"
"""The hint shown when nodes must not start because some of them have lost their data."""


@runtime_checkable
class Orchestrated(RestartsInPlace, Protocol):
    """A provider whose nodes are numbered, are started by an orchestrator and have volumes.

    Operations are idempotent, do not wait unless documented, and raise ProviderError.
    """

    # -- start, stop, restart --------------------------------------------------------------

    def stop_blocked_reason(self, node: str) -> str:
        """Return the reason a node cannot be stopped, with an alternative; empty if it can be stopped."""

    def plan_stop_all(self) -> Operation:
        """Stop all nodes and record their number."""

    def start_blocked_reason(self) -> str:
        """Return the reason stopped nodes must not start, such as missing volumes; empty if they may."""

    def plan_start_all(self) -> Operation:
        """Start as many nodes as there were before `plan_stop_all`."""

    # -- pods ------------------------------------------------------------------------------

    def loss_reason(self, node: str) -> str:
        """Return the reason a node may lose its data when it stops; empty if the data persists."""

    def return_blocked_reason(self, node: str) -> str:
        """Return the reason the orchestrator would not restart a node that stops now; empty if it would."""

    def owner_remarks(self) -> tuple[Note, ...]:
        """Return warnings about other tools that manage the nodes and may revert changes."""

    def removal_notes(self) -> tuple[Note, ...]:
        """Describe the effect of a removal on the node's volumes."""

    def plan_halt(self, node: str) -> Operation:
        """Stop a node's etcd and scripts until the node is recreated, and wait. Fails unless confirmed."""

    def halt_doubt(self, node: str) -> str:
        """Return the reason `plan_halt` would fail, such as an unconfirmed earlier halt; else empty."""

    def quarantine_node(self, node: str) -> str:
        """Stop a node that runs another cluster, wait, and protect its volumes from `plan_discard`."""

    def foreign_data_reason(self, node: str) -> str:
        """Describe the volumes that `quarantine_node` has protected; empty if there are none."""

    def refresh_mounts(self, node: str) -> None:
        """Ask for the node's files to be updated now. Never raises."""

    # -- versions --------------------------------------------------------------------------

    def can_fetch(self, version: str) -> bool:
        """Return whether a version can be run although it is not installed yet."""

    def node_image(self, node: str, version: str = "") -> str:
        """Return the image that a node starts with, or the matching image for another version."""

    def plan_pull(self, node: str, image: str, version: str) -> Operation:
        """Pull an image for a node's StatefulSet. It fails unless the image provides that version."""

    def plan_upgrade(self, node: str, version: str) -> Operation:
        """Restart a node with another version of etcd, or with a complete image reference."""

    # -- scaling ---------------------------------------------------------------------------

    def removal_order(self) -> tuple[str, ...]:
        """Return all nodes in the order in which they must be removed."""

    def manages_members(self) -> bool:
        """Return whether scripts on the nodes change the member list."""

    def registers_itself(self, node: str) -> bool:
        """Return whether a node adds its member when it starts and removes it when it is decommissioned."""

    def next_nodes(self, count: int) -> tuple[NewNode, ...]:
        """Return the next nodes, whether or not they register themselves. Raises ProviderError."""

    def join_doubt(self, node: str) -> str:
        """Return the reason a node without data may bootstrap its own cluster; empty if it cannot."""

    def plan_size(self, nodes: int) -> Operation:
        """Add one node, or remove the last one."""

    def min_available(self) -> int | None:
        """Return the number of nodes that must stay available during a drain; None if not managed here."""

    def plan_min_available(self, nodes: int) -> Operation:
        """Set the number of nodes that must stay available during a drain."""

    def budget_notes(self, nodes: int) -> tuple[Note, ...]:
        """Return warnings about third-party disruption budgets that do not suit this number of nodes."""

    def resize_notes(self, members: int) -> tuple[Note, ...]:
        """Return the profile change for this number of members, and the `owner_remarks`.

        Raises ProviderError if an autoscaler would revert the change.
        """

    def plan_resize(self, members: int) -> Operation | None:
        """Update the settings of all nodes for this number of members; None if the profile has none."""

    # -- data ------------------------------------------------------------------------------

    def has_old_data(self, node: str) -> bool:
        """Return whether a previous node of this name has left data."""

    def former_nodes(self) -> tuple[str, ...]:
        """Return the names that have a volume but no node. Scaling up would start etcd on that data."""

    def plan_archive_former(self, node: str, archive_id: str) -> Operation:
        """Archive the data of one of the `former_nodes`, and keep etcd from starting on its volume."""

    def plan_discard(self, node: str) -> Operation:
        """Delete the data of a removed node."""

    def volume_uids(self, node: str) -> dict[str, str]:
        """Return the UIDs of a node's current volumes. Replacement volumes get different UIDs."""

    def plan_replace_volume(self, node: str, uids: Mapping[str, str]) -> Operation:
        """Delete the volumes with these UIDs and wait until the node starts with new ones."""

    def plan_dry_run(self) -> Operation:
        """Check everything that a restore needs, and clean up."""

    def plan_read_database(
        self, node: str, save: Callable[[int, Iterator[bytes]], StepResult | str]
    ) -> Operation:
        """Pass the size in bytes and the contents of a stopped node's database to `save`.

        It fails if the node is running or has no data. The iterator raises ProviderError if the transfer is
        interrupted or the data is damaged.
        """


def orchestrated(provider: Provider) -> Orchestrated:
    """Return the provider if it has this capability. Raises NotOffered."""
    if not isinstance(provider, Orchestrated):
        raise NotOffered(f"{provider.name}: only available for a StatefulSet")
    return provider

"""The part for nodes that a controller starts, like a StatefulSet's pods.

Operations are idempotent, and do not wait unless documented.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from contextlib import AbstractContextManager
from enum import Enum, Flag, auto
from typing import TYPE_CHECKING, NamedTuple, Protocol

from etcdtui.model.notes import Note, StepResult
from etcdtui.providers.operation import Operation

if TYPE_CHECKING:
    from etcdtui.model.unknown import Presence, Unknown
    from etcdtui.providers.offline.archive import Restore
    from etcdtui.providers.offline.data_dir import DataFiles
    from etcdtui.providers.parts.nodes import NewNode


class Pods(Protocol):
    def stop_blocked_reason(self, node: str) -> str:
        """Return the reason a node cannot be scaled away, with an alternative; empty if it can."""

    def in_place_notes(self, node: str) -> tuple[Note, ...]:
        """Describe the end and the side effects of a stop that keeps the node. Empty for any other stop."""

    def expect_exit(self, node: str) -> None:
        """Stop polling a node for a moment. Its member was removed, so its etcd hangs and then exits."""

    def plan_stop_all(self) -> Operation:
        """Stop all nodes and record their number."""

    def plan_hold_all(self) -> Operation:
        """Like `plan_stop_all`, and keep an owner's sync from starting the nodes, until the next start."""

    def is_held(self) -> bool:
        """Return whether `plan_hold_all` still keeps new nodes from starting."""

    def plan_fence(self, nodes: Sequence[str]) -> Operation:
        """Keep etcd from starting on each empty volume of these nodes, until data is restored to it.

        Skips a volume that cannot be mounted before its node has stopped.
        """

    def start_blocked_reason(self) -> str:
        """Return the reason stopped nodes must not start, such as missing volumes; empty if they may."""

    def plan_start_all(self) -> Operation:
        """Start as many nodes as there were before `plan_stop_all`."""

    def return_blocked_reason(self, node: str) -> str:
        """Return the reason the orchestrator would not restart a node that stops now; empty if it would."""

    def admits_image(self, node: str, image: str) -> bool:
        """Find out with a dry run whether a node could be created again with another image."""

    def leaving_reason(self, node: str) -> str:
        """Return the reason a node is about to stop, from a new read; else empty. Raises ProviderError."""

    def removal_notes(self) -> tuple[Note, ...]:
        """Describe the effect of a removal on the node's volumes."""

    def plan_halt(self, node: str) -> Operation:
        """Stop a node's etcd and scripts until the node is recreated, and wait. Fails unless confirmed."""

    def halt_doubt(self, node: str) -> str:
        """Return the reason `plan_halt` would fail, such as an unconfirmed earlier halt; else empty."""

    def quarantine_node(self, node: str) -> str:
        """Stop a node that runs another cluster, wait, and protect its volumes from `plan_discard`."""

    def refresh_mounts(self, node: str) -> None:
        """Ask for the node's files to be updated now. Never raises."""

    def can_fetch(self, version: str) -> bool:
        """Return whether a version can be run although it is not installed yet."""

    def node_image(self, node: str, version: str = "") -> str:
        """Return the image that a node starts with, or the matching image for another version."""

    def plan_pull(self, node: str, image: str, version: str) -> Operation:
        """Pull an image for a node's StatefulSet. It fails unless the image provides that version."""

    def plan_upgrade(self, node: str, version: str) -> Operation:
        """Restart a node with another version of etcd, or with a complete image reference."""


class Replicas(Protocol):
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

    def plan_begin_decommission(self, node: str) -> Operation:
        """Give up the last node, without waiting until it is gone."""

    def plan_finish_decommission(self, node: str) -> Operation:
        """Wait until that node is gone, and delete its settings."""

    def foreign_data_reason(self, node: str) -> str:
        """Describe the volumes that `quarantine_node` has protected; empty if there are none."""

    def deletes_volumes(self, node: str) -> bool:
        """Return whether the orchestrator itself deletes a node's volumes when the node is removed."""

    def reclaim_notes(self, node: str) -> tuple[Note, ...]:
        """State whether the files on a node's volumes are erased or retained when they are deleted."""

    def retains_files(self, node: str) -> bool:
        """Return whether all files of a node's volumes outlive their deletion. Raises ProviderError."""

    def has_old_data(self, node: str) -> bool:
        """Return whether a previous node of this name has left data."""

    def plan_discard(self, node: str) -> Operation:
        """Delete the data of a removed node."""

    def volume_uids(self, node: str) -> dict[str, str]:
        """Return the UIDs of a node's current volumes. Replacement volumes get different UIDs."""

    def plan_replace_volume(self, node: str, uids: Mapping[str, str]) -> Operation:
        """Delete the volumes with these UIDs and wait until the node starts with new ones."""

    def plan_abandon_volume(self, node: str, uids: Mapping[str, str]) -> Operation:
        """Delete the volumes with these UIDs of a stopped node, and wait until they are gone."""


class Stuck(Enum):
    """The ways in which a node's machine can keep a step from finishing."""

    LOST = auto()
    """The machine is not Ready. Its etcd may still run."""
    SILENT = auto()
    """The machine does not respond, but the controller has not noticed that yet."""
    PINNED = auto()
    """No usable machine can mount the node's volume."""
    PENDING = auto()
    """The node has a volume, and the scheduler finds no machine for it."""


class Obstacle(NamedTuple):
    kind: Stuck
    problem: str
    """Names the node and its machine. Untrusted text."""
    is_latent: bool = False
    """Whether the node still has a machine, and would be stuck only after its next stop."""


class Machines(Protocol):
    """The machines on which the controller runs the nodes."""

    def obstacle(self, node: str, *, responds: bool, with_volumes: bool = True) -> Obstacle | None:
        """Return a problem with the node's machine, as far as it can be read. May block for some seconds."""

    def plan_placement(self, node: str, leaving: Sequence[str]) -> Operation:
        """Ask the scheduler whether other machines can run `node` and the other `leaving` nodes."""

    def plan_release(self, node: str) -> Operation:
        """Make the controller forget a node on a lost machine, although its etcd may still run."""


class VolumeStatus(NamedTuple):
    revision: int
    """The revision of the database; 0 if there is none."""
    has_wal: bool

    @property
    def is_blank(self) -> bool:
        return self.revision <= 1 and not self.has_wal


class Volumes(Protocol):
    def former_nodes(self) -> tuple[str, ...]:
        """Return the names that have a volume but no node. Scaling up would start etcd on that data."""

    def plan_archive_former(self, node: str, archive_id: str) -> Operation:
        """Archive the data of one of the `former_nodes`, and keep etcd from starting on its volume."""

    def are_readable_in_place(self) -> bool:
        """Return whether `open_files` needs no helper pod for any node. Raises ProviderError."""

    def open_files(self, node: str, archive_id: str = "") -> AbstractContextManager[DataFiles | None]:
        """Give read access to a pod's data or archive, whether it runs or not. None without a volume."""

    def ask_etcdutl(self, node: str) -> VolumeStatus:
        """Look at the volume of a pod whose etcd does not run. It needs no shell. Raises ProviderError."""

    def archive_mark(self, node: str) -> Presence:
        """Return whether a rebuild may have left archives on a pod's volumes. It needs no access to them.

        Unknown if no rebuild is on record. Raises ProviderError.
        """

    def read_note(self, node: str) -> str:
        """Return the note about a pod's current volumes; empty if there is none. Raises ProviderError."""

    def save_note(self, node: str, text: str) -> None:
        """Store a note that lasts as long as these volumes. Raises ProviderError."""

    def stage_beside(self, node: str, restore: Restore) -> str:
        """Do the work of `Data.plan_stage_restore` while the node runs, if its volume can be shared."""

    def unstage_beside(self, node: str) -> StepResult | str:
        """Delete what `stage_beside` has left, whether the node runs or not. Raises ProviderError."""

    def plan_dry_run(self) -> Operation:
        """Check everything that a restore needs, and clean up."""

    def plan_read_database(
        self, node: str, save: Callable[[int, Iterator[bytes]], StepResult | str]
    ) -> Operation:
        """Pass the size in bytes and the contents of a stopped node's database to `save`.

        It fails if the node is running or has no data. The iterator raises ProviderError if the transfer is
        interrupted or the data is damaged.
        """


class Budget(Protocol):
    def min_available(self) -> int | None:
        """Return the number of nodes that must stay available during a drain; None if not managed here."""

    def plan_min_available(self, nodes: int) -> Operation:
        """Set the number of nodes that must stay available during a drain."""

    def budget_notes(self, nodes: int) -> tuple[Note, ...]:
        """Return warnings about third-party disruption budgets that do not suit this number of nodes."""


class Drift(Flag):
    """The parts of the objects in which a plan departs from their source."""

    NONE = 0
    REPLICAS = auto()
    SETTINGS = auto()
    """The pod template and the mounted files."""


class Manager(NamedTuple):
    """A tool that applies the objects from a source. All text is untrusted."""

    name: str
    advice: str = ""
    """The way to keep a change, for a tool that cannot be paused."""
    is_manual: bool = False
    """Whether it applies the source only on request, like Helm."""
    reverts: Drift | Unknown = Drift.NONE
    """The changes that it reverts automatically."""
    policy: str = ""
    """The reason for `reverts`."""
    source: str = ""
    pause: tuple[str, ...] = ()
    """The steps that pause it; empty if it is paused."""
    resume: tuple[str, ...] = ()
    stop_harm: str = ""
    """Its answer to a stop that lowers the replicas, if that is certain to come."""


class ObjectOwner(Protocol):
    """The source of the objects, such as a Helm release or the profile. It gets them back after each plan."""

    def end_plan(self) -> tuple[Note, ...]:
        """Revert temporary changes, and return the tasks that are left to the operator.

        Runs after a plan with any outcome, while its locks are held. It must rely only on the objects,
        because the plan may have started in another process. Raises ProviderError.
        """

    def managers(self, *, with_policy: bool) -> tuple[Manager, ...]:
        """Return the tools that manage the objects. Only `with_policy` sends requests."""

    def reverted_reason(self) -> str:
        """Describe the changes of the running plan that a manager has overwritten; empty if none is known."""

    def revert_warnings(
        self, added: Collection[str], removed: Collection[str], version: str
    ) -> tuple[Note, ...]:
        """Return warnings about the owner's next apply, and a `Topic.KEEP_CHANGE`. Empty without an owner.

        Args:
            added: the nodes that a plan adds.
            removed: the nodes that it removes.
            version: the etcd version that it installs, if any.
        """

    def tasks_to_keep(self) -> tuple[Note, ...]:
        """Return the changes that the owner's source needs to match the cluster. Raises ProviderError."""

    def resize_notes(self, members: int) -> tuple[Note, ...]:
        """Return the profile change for this number of members.

        Raises ProviderError if an autoscaler would revert the change.
        """

    def plan_resize(self, members: int) -> Operation | None:
        """Update the settings of all nodes for this number of members; None if the profile has none."""


class Orchestration(NamedTuple):
    """With this part, plans rely on the following.

    A controller starts etcd again whenever it exits, and may have to reschedule the node first. The nodes are
    numbered, and are added, removed, started and stopped in order or all together. Their data is on volumes,
    which outlive them. A version is an image, and a changed file arrives through a mount, after a delay.
    """

    pods: Pods
    replicas: Replicas
    volumes: Volumes
    budget: Budget
    owner: ObjectOwner
    machines: Machines

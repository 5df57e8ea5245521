"""The parts that change one StatefulSet."""

from __future__ import annotations

from collections.abc import Collection
from typing import Any

from etcdtui.model.notes import Note, warning
from etcdtui.providers.kube.siblings import Siblings, concat_unique, on_all_sets
from etcdtui.providers.kube.statefulset.data.data_dir import DataDir
from etcdtui.providers.kube.statefulset.ownership.handover import hand_over
from etcdtui.providers.kube.statefulset.ownership.owner_advice import OwnerAdvice
from etcdtui.providers.kube.statefulset.pods.lifecycle import Lifecycle
from etcdtui.providers.kube.statefulset.pods.machines import Machines
from etcdtui.providers.kube.statefulset.pods.scaling import Scaling
from etcdtui.providers.kube.statefulset.provider_base import KubeProviderBase
from etcdtui.providers.kube.statefulset.settings.reconfigure import Reconfiguration
from etcdtui.providers.operation import Operation


class SetParts:
    """Holds the parts, and implements `Owner`."""

    def __init__(self, client: KubeProviderBase, siblings: Siblings[Any]) -> None:
        self._client, self._siblings = client, siblings
        self.lifecycle = Lifecycle(client)
        self.machines = Machines(client)
        self.scaling = Scaling(client, self.lifecycle)
        self.data_dir = DataDir(client, self.lifecycle, self.scaling)
        self.reconfiguration = Reconfiguration(client)

    @on_all_sets(concat_unique)
    def end_plan(self) -> tuple[Note, ...]:
        return concat_unique([self.lifecycle.resume_scripts(), tuple(hand_over(self._client))])

    @on_all_sets(concat_unique)
    def revert_warnings(
        self, added: Collection[str], removed: Collection[str], version: str
    ) -> tuple[Note, ...]:
        return OwnerAdvice(self._client).revert_warnings(added, removed, version)

    @on_all_sets(concat_unique)
    def tasks_to_keep(self) -> tuple[Note, ...]:
        return OwnerAdvice(self._client).tasks_to_keep()

    def resize_notes(self, members: int) -> tuple[Note, ...]:
        self.lifecycle.require_kept(members)
        unread = (warning(f"{why}: its members may be running") for why in self._siblings.forbidden)
        return (*unread, *self._siblings.route(Lifecycle).owner_remarks())

    def plan_resize(self, members: int) -> Operation | None:
        """Return None, because the profile has no node settings to update."""
        del members
        return None

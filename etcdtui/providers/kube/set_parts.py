"""The parts that change one StatefulSet."""

from collections.abc import Collection
from typing import Any

from etcdtui.model.notes import Note, Topic, task, warning
from etcdtui.providers.kube.siblings import Siblings, concat_unique, join_texts, on_all_sets
from etcdtui.providers.kube.statefulset.data.data_dir import DataDir
from etcdtui.providers.kube.statefulset.leftovers.part import SetLeftovers
from etcdtui.providers.kube.statefulset.ownership.gitops import describe, read_manager
from etcdtui.providers.kube.statefulset.ownership.handover import hand_over
from etcdtui.providers.kube.statefulset.ownership.owner_advice import OwnerAdvice
from etcdtui.providers.kube.statefulset.pods.lifecycle import Lifecycle
from etcdtui.providers.kube.statefulset.pods.machines import Machines
from etcdtui.providers.kube.statefulset.pods.scaling import Scaling
from etcdtui.providers.kube.statefulset.provider_base import KubeProviderBase
from etcdtui.providers.kube.statefulset.settings.reconfigure import Reconfiguration
from etcdtui.providers.operation import Operation
from etcdtui.providers.parts.orchestration import Manager


class SetParts:
    """Holds the parts, and implements `ObjectOwner`."""

    def __init__(self, client: KubeProviderBase, siblings: Siblings[Any]) -> None:
        self._client = client
        self._siblings = siblings
        self.lifecycle = Lifecycle(client)
        self.machines = Machines(client)
        self.scaling = Scaling(client, self.lifecycle)
        self.data_dir = DataDir(client, self.lifecycle, self.scaling)
        self.reconfiguration = Reconfiguration(client)
        self.leftovers = SetLeftovers(client, self.lifecycle)

    @on_all_sets(concat_unique)
    def end_plan(self) -> tuple[Note, ...]:
        try:
            return concat_unique(
                [self._after_revert(), self.lifecycle.resume_scripts(), hand_over(self._client)]
            )
        finally:
            self._client.own_changes.clear()
            self._client.checked.clear()
            # `resume` uses the helper pods of a failed plan.
            self._client.review_helpers.clear()

    def _after_revert(self) -> tuple[Note, ...]:
        if not (reason := self.reverted_reason()):
            return ()
        pauses = (
            task(
                f"before the next plan, pause {manager.name}: {', then '.join(manager.pause)}",
                topic=Topic.OWNER,
            )
            for manager in self.managers(with_policy=True)
            if manager.pause
        )
        return (warning(reason, topic=Topic.OWNER), *pauses)

    @on_all_sets(concat_unique)
    def managers(self, *, with_policy: bool) -> tuple[Manager, ...]:
        owners = self._client.state().etcd.owners
        if not (owners and with_policy):
            return tuple(map(describe, owners))
        data = self._client.statefulset()
        return tuple(read_manager(self._client.reader().api, owner, data) for owner in owners)

    @on_all_sets(join_texts)
    def reverted_reason(self) -> str:
        owners = self._client.state().etcd.owners
        if not owners or not (changes := self._client.own_changes.overwritten(self._client.reader().api)):
            return ""
        return f"{owners[0].name} or another client has overwritten {', '.join(changes)} during the plan"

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
        return tuple(warning(f"{why}: its members may be running") for why in self._siblings.forbidden)

    def plan_resize(self, members: int) -> Operation | None:
        """Return None, because the profile has no node settings to update."""
        del members
        return None

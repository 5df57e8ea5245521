"""The table of preconditions: what each type of step needs. CONTRIBUTING.md has the recipe for a new one."""

from __future__ import annotations

from etcdtui.ops.actions.cleanup.preconditions import (
    check_archives,
    check_not_needed,
    check_staged_data,
    check_volumes,
)
from etcdtui.ops.actions.members.pods import check_pods_join
from etcdtui.ops.actions.recovery.actions import check_rebuilt_nodes
from etcdtui.ops.actions.settings.preconditions import check_new_settings
from etcdtui.ops.actions.settings.v2_default import check_v2_stays_on
from etcdtui.ops.arguments.access import ClientsKeepAccess
from etcdtui.ops.arguments.cleanup import RemoveLeftovers
from etcdtui.ops.arguments.expectations import AsExpected, OwnerReverted, WritesKept
from etcdtui.ops.arguments.maintenance import Defragment
from etcdtui.ops.arguments.members import (
    AddMember,
    ArchiveOldData,
    DecommissionNode,
    DiscardData,
    JoinIsCertain,
    PrepareNode,
    PromoteMember,
    RemoveMember,
    ReplaceVolume,
    SetSize,
)
from etcdtui.ops.arguments.nodes import (
    HasDiskSpace,
    KillNode,
    OwnerPaused,
    PodReturns,
    QuorumAfterLoss,
    RestartNode,
    StartAll,
    StartNode,
    StopAll,
    StopNode,
)
from etcdtui.ops.arguments.recovery import ArchiveData, EndOperation, RestoreNode, StageRestore
from etcdtui.ops.arguments.rolling import CanUpgrade, RestartWithVersion, SharesBinary, SwitchVersion
from etcdtui.ops.arguments.settings import Reconfigure
from etcdtui.ops.engine.preconditions import Precondition, Repeat
from etcdtui.ops.shared.checks.disk_space import check_database_space
from etcdtui.ops.shared.checks.permissions import NEED_ROOT_ROLE, check_root_role
from etcdtui.ops.shared.checks.tools import check_tools
from etcdtui.ops.shared.copies.retirement import check_writes_kept
from etcdtui.ops.shared.interrupted.reviewed_inputs import check_snapshot_unchanged
from etcdtui.ops.shared.nodes.preconditions import (
    check_election,
    check_expectations,
    check_quorum_returns,
    check_stops,
)
from etcdtui.ops.shared.nodes.restart_check import check_restarts
from etcdtui.ops.shared.recovery.disk_space import check_restore_space
from etcdtui.ops.shared.rolling.installations import check_shared_binary
from etcdtui.ops.shared.rolling.preconditions import check_version_change
from etcdtui.ops.shared.rolling.removal_marks import check_removal_marks
from etcdtui.ops.shared.statefulset.owner_plans import check_not_reverted, check_owner_paused
from etcdtui.ops.shared.statefulset.startable import check_hold_can_end, check_pods_return
from etcdtui.providers.base import Provider

TAKE_DATA_OUT_OF_SERVICE = (
    RemoveMember,
    DecommissionNode,
    ArchiveOldData,
    DiscardData,
    ReplaceVolume,
    ArchiveData,
    RestoreNode,
    EndOperation,
)
_START_PODS = (StartNode, StartAll, RestartNode, KillNode)
_CHANGE_VERSION = (SwitchVersion, RestartWithVersion)
_ALL_STEPS = ()


def _always(_provider: Provider) -> bool:
    return True


def _on_pods(provider: Provider) -> bool:
    return provider.inspector.needs_helper_pod


PRECONDITIONS = (
    Precondition(ClientsKeepAccess.check, (Reconfigure,), check_new_settings, leads=True),
    Precondition(CanUpgrade.check, _CHANGE_VERSION, check_version_change, is_slow=_always, leads=True),
    Precondition(CanUpgrade.check, _CHANGE_VERSION, check_v2_stays_on, is_slow=_always, leads=True),
    Precondition(CanUpgrade.check, _CHANGE_VERSION, check_removal_marks, Repeat.NEVER, is_slow=_always),
    Precondition(SharesBinary.check, _CHANGE_VERSION, check_shared_binary, is_slow=_always, leads=True),
    Precondition(
        "restarts", (StopNode, RestartNode, RestartWithVersion, Reconfigure), check_restarts, is_slow=_always
    ),
    Precondition("root-role", NEED_ROOT_ROLE, check_root_role, Repeat.NEVER, is_slow=_always),
    Precondition("same-snapshot", (StageRestore, RestoreNode), check_snapshot_unchanged, Repeat.NEVER),
    Precondition(
        "rebuilt-nodes", (ArchiveData, RestoreNode), check_rebuilt_nodes, Repeat.NEVER, is_slow=_always
    ),
    Precondition(
        WritesKept.check,
        TAKE_DATA_OUT_OF_SERVICE,
        check_writes_kept,
        Repeat.BEFORE_STEP,
        is_slow=_on_pods,
        leads=True,
    ),
    Precondition(WritesKept.check, (RemoveLeftovers,), check_archives, Repeat.BEFORE_STEP, leads=True),
    Precondition(WritesKept.check, (RemoveLeftovers,), check_volumes, Repeat.BEFORE_STEP, leads=True),
    Precondition(WritesKept.check, (RemoveLeftovers,), check_staged_data, Repeat.BEFORE_STEP),
    Precondition("not-needed", (RemoveLeftovers,), check_not_needed, Repeat.BEFORE_STEP),
    Precondition(HasDiskSpace.check, (StageRestore,), check_restore_space, Repeat.NEVER),
    Precondition(HasDiskSpace.check, (PrepareNode, Defragment), check_database_space),
    Precondition(QuorumAfterLoss.check, (StopNode, StopAll), check_stops, Repeat.NEVER),
    Precondition("complete-leader", (StartNode,), check_election, Repeat.NEVER),
    Precondition("has-quorum", (AddMember, PromoteMember, RemoveMember), check_quorum_returns, Repeat.NEVER),
    Precondition(JoinIsCertain.check, (SetSize, ReplaceVolume), check_pods_join),
    Precondition(PodReturns.check, _ALL_STEPS, check_pods_return, is_slow=_always),
    Precondition("hold", _START_PODS, check_hold_can_end, Repeat.NEVER),
    Precondition(OwnerPaused.check, _ALL_STEPS, check_owner_paused, Repeat.NEVER),
    Precondition(OwnerReverted.check, _ALL_STEPS, check_not_reverted, Repeat.BEFORE_STEP),
    Precondition(AsExpected.check, _ALL_STEPS, check_expectations, Repeat.BEFORE_STEP),
    Precondition("tools", _ALL_STEPS, check_tools, Repeat.NEVER, is_slow=_always),
)

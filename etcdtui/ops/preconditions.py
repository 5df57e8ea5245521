"""The table of preconditions: everything that is checked before a step.

CONTRIBUTING.md has the recipe for a new one.
"""

from etcdtui.ops.actions.access.auth import check_auth_admits_clients, check_can_change_users
from etcdtui.ops.actions.addresses import check_endpoints_stay, check_no_quorum
from etcdtui.ops.actions.bootstrap import check_name_typed, check_no_other_cluster, check_serves_nobody
from etcdtui.ops.actions.certs.trust import check_kubeadm_ca_is_trusted, check_round_keeps_clients
from etcdtui.ops.actions.certs.undo import check_restored_files
from etcdtui.ops.actions.cleanup.still_needed import (
    check_not_needed,
    check_staged_data,
)
from etcdtui.ops.actions.keys import check_writes_accepted
from etcdtui.ops.actions.leases.revoke import check_revoke_is_safe
from etcdtui.ops.actions.members.checks import (
    check_etcd_allows,
    check_holds_no_vote,
    check_quorum_after_change,
    check_quorum_if_cut_off,
    check_voters_as_planned,
)
from etcdtui.ops.actions.members.peer_urls import check_stays_learner
from etcdtui.ops.actions.members.pods import check_no_member, check_pods_join
from etcdtui.ops.actions.members.readiness import (
    check_can_archive,
    check_healthy_to_scale,
    check_learner_stays_up,
    check_pods_reach_members,
)
from etcdtui.ops.actions.nodes.start_all import check_start_all
from etcdtui.ops.actions.nodes.start_stop import check_pod_has_its_turn
from etcdtui.ops.actions.purge.review import check_purge_is_safe
from etcdtui.ops.actions.recovery.rebuilt_nodes import check_rebuilt_nodes
from etcdtui.ops.actions.recovery.salvage import check_salvage_needed
from etcdtui.ops.actions.settings.new_settings import check_new_settings
from etcdtui.ops.actions.settings.v2_default import check_v2_stays_on
from etcdtui.ops.actions.undelete.plan import check_undelete_fits
from etcdtui.ops.arguments.access import CanChangeUsers, ClientsKeepAccess, EnableAuth
from etcdtui.ops.arguments.backups import SnapshotOfCluster, UndeleteFits
from etcdtui.ops.arguments.bootstrap import NameTyped, NoOtherCluster, ServesNobody
from etcdtui.ops.arguments.certs import CertificateDiffers, RecordRound, ReplaceLocalFiles
from etcdtui.ops.arguments.cleanup import RemoveLeftovers
from etcdtui.ops.arguments.cluster import OnlyControlPlane, OnlyCopy, RecordsReadable, SameCluster, Settled
from etcdtui.ops.arguments.expectations import AsExpected, OwnerReverted, WritesKept
from etcdtui.ops.arguments.keys import PurgeIsSafe, WritesAccepted
from etcdtui.ops.arguments.leases import RevokeIsSafe
from etcdtui.ops.arguments.maintenance import AlarmCauseResolved, CanDefragment, Defragment, RevisionExists
from etcdtui.ops.arguments.members import (
    AddMember,
    ArchiveOldData,
    DecommissionNode,
    DiscardData,
    EtcdAllows,
    HaltIsCertain,
    HoldsNoVote,
    JoinIsCertain,
    NoMember,
    PrepareNode,
    PromoteMember,
    QuorumAfterChange,
    QuorumIfCutOff,
    RemoveMember,
    ReplaceVolume,
    SetSize,
    UpdatePeerUrls,
    VotersAsPlanned,
)
from etcdtui.ops.arguments.nodes import (
    DataIsOlder,
    HasDiskSpace,
    KillNode,
    NoCorruptAlarm,
    NodeNotBack,
    NodeRunning,
    NodeStopped,
    OwnerPaused,
    PodReturns,
    QuorumAfterLoss,
    RestartNode,
    StartAll,
    StartNode,
    StopAll,
    StopNode,
)
from etcdtui.ops.arguments.recovery import (
    AbandonVolume,
    ArchiveData,
    EndOperation,
    NoQuorum,
    QuorumLost,
    RestoreNode,
    SalvageNeeded,
    StageRestore,
)
from etcdtui.ops.arguments.rolling import (
    CanDowngrade,
    CanLead,
    CanSwitchBack,
    CanUpgrade,
    OthersHealthy,
    RestartWithVersion,
    SharesBinary,
    SwitchVersion,
)
from etcdtui.ops.arguments.settings import EndpointsStay, Reconfigure
from etcdtui.ops.engine.guards import GUARDS
from etcdtui.ops.engine.preconditions import Precondition, Repeat, Table, check_harms
from etcdtui.ops.shared.checks.disk_space import check_database_space
from etcdtui.ops.shared.checks.foreign_wal import ARCHIVE_WAL, check_wal_of_member
from etcdtui.ops.shared.checks.observed import check_identity, check_settled
from etcdtui.ops.shared.checks.only_copy import check_only_copy, check_records_readable
from etcdtui.ops.shared.checks.permissions import NEED_ROOT_ROLE, check_root_role
from etcdtui.ops.shared.checks.quorum import check_quorum_after_loss
from etcdtui.ops.shared.checks.risks import (
    check_certificate_differs,
    check_clients_keep_access,
    check_data_is_older,
    check_halt_is_certain,
    check_only_control_plane,
    check_snapshot_of_cluster,
)
from etcdtui.ops.shared.checks.run_state import check_node_not_back, check_node_running, check_node_stopped
from etcdtui.ops.shared.checks.tools import check_tools
from etcdtui.ops.shared.cleanup.deletion import check_deletions
from etcdtui.ops.shared.cleanup.reclaim import show_reclaim_policies
from etcdtui.ops.shared.containers import check_same_member
from etcdtui.ops.shared.copies.retirement import check_writes_kept
from etcdtui.ops.shared.distributions.review import check_has_member, check_no_corrupt_alarm
from etcdtui.ops.shared.interrupted.reviewed_inputs import check_snapshot_unchanged
from etcdtui.ops.shared.maintenance.checks import (
    check_alarm_cause_resolved,
    check_can_defragment,
    check_revision_exists,
)
from etcdtui.ops.shared.nodes.comeback import check_comeback
from etcdtui.ops.shared.nodes.growth import check_growth
from etcdtui.ops.shared.nodes.last_use import check_last_use
from etcdtui.ops.shared.nodes.proposed import show_proposals
from etcdtui.ops.shared.nodes.remaining_steps import (
    check_election,
    check_expectations,
    check_quorum_returns,
    check_starts,
    check_stops,
)
from etcdtui.ops.shared.nodes.remembered import check_remembered_commands, check_secrets
from etcdtui.ops.shared.nodes.restart_check import check_restarts
from etcdtui.ops.shared.recovery.checks import check_quorum_lost
from etcdtui.ops.shared.recovery.disk_space import check_restore_space
from etcdtui.ops.shared.rolling.checks import (
    check_can_downgrade,
    check_can_lead,
    check_can_switch_back,
    check_can_upgrade,
    check_others_healthy,
)
from etcdtui.ops.shared.rolling.installations import check_shared_binary
from etcdtui.ops.shared.rolling.removal_marks import check_removal_marks
from etcdtui.ops.shared.rolling.version_change import check_version_change
from etcdtui.ops.shared.statefulset.last_used import check_volumes_used_last
from etcdtui.ops.shared.statefulset.owner_plans import check_not_reverted, check_owner_paused
from etcdtui.ops.shared.statefulset.startable import (
    check_hold_can_end,
)
from etcdtui.providers.base import Provider

TAKE_DATA_OUT_OF_SERVICE = (
    RemoveMember,
    DecommissionNode,
    ArchiveOldData,
    ArchiveData,
    RestoreNode,
    EndOperation,
)
DELETE_VOLUMES = (DiscardData, ReplaceVolume, DecommissionNode, SetSize)
_START_PODS = (StartNode, StartAll, RestartNode, KillNode)
_START_PROCESS = (StartNode, Reconfigure, RestartWithVersion)
_CHANGE_VERSION = (SwitchVersion, RestartWithVersion)
_ALL_STEPS = ()


def _always(_provider: Provider) -> bool:
    return True


def _on_pods(provider: Provider) -> bool:
    return provider.inspector.needs_helper_pod


PRECONDITIONS = (
    # -- by the type of step: these read only the polled state
    Precondition("harms", _ALL_STEPS, check_harms, Repeat.NEVER, is_live=True),
    Precondition(Settled.check, _ALL_STEPS, check_settled, Repeat.NEVER, is_live=True),
    Precondition(OnlyCopy.check, _ALL_STEPS, check_only_copy, Repeat.BEFORE_STEP, is_live=True),
    Precondition(SameCluster.check, _ALL_STEPS, check_identity, Repeat.BEFORE_STEP, is_live=True),
    Precondition(DataIsOlder.check, (StartNode,), check_has_member, Repeat.NEVER, is_live=True),
    Precondition(NoCorruptAlarm.check, (StartNode, KillNode), check_no_corrupt_alarm,
                 Repeat.NEVER, is_live=True),
    # -- by the type of step: these only refuse without a review, so they come before the slow reads
    Precondition(OthersHealthy.check, _ALL_STEPS, check_healthy_to_scale, Repeat.NEVER),
    Precondition("reaches-members", (AddMember, SetSize), check_pods_reach_members, Repeat.NEVER),
    Precondition("stays-learner", (UpdatePeerUrls,), check_stays_learner, Repeat.BEFORE_STEP),
    Precondition("learner-stays-up", (PromoteMember,), check_learner_stays_up, Repeat.BEFORE_STEP),
    Precondition(PodReturns.check, (StopNode, RestartNode, KillNode), check_pod_has_its_turn, Repeat.NEVER),
    Precondition("can-archive", (ArchiveOldData,), check_can_archive, Repeat.NEVER, is_slow=_always),
    Precondition("one-cluster", (StartNode, StartAll), check_start_all, Repeat.NEVER, is_slow=_always),
    Precondition(ClientsKeepAccess.check, (Reconfigure,), check_kubeadm_ca_is_trusted, Repeat.NEVER),
    # -- by the type of step: these may read the nodes
    Precondition(SameCluster.check, _ALL_STEPS, check_same_member, Repeat.NEVER, is_slow=_always),
    Precondition(ClientsKeepAccess.check, (Reconfigure,), check_new_settings, leads=True),
    Precondition(ClientsKeepAccess.check, (EnableAuth,), check_auth_admits_clients, Repeat.NEVER, leads=True),
    Precondition(ClientsKeepAccess.check, (RecordRound,), check_round_keeps_clients,
                 Repeat.NEVER, is_slow=_always),
    Precondition(CanUpgrade.check, _CHANGE_VERSION, check_version_change, is_slow=_always, leads=True),
    Precondition(CanUpgrade.check, _CHANGE_VERSION, check_v2_stays_on, is_slow=_always, leads=True),
    Precondition(CanUpgrade.check, _CHANGE_VERSION, check_removal_marks, Repeat.NEVER, is_slow=_always),
    Precondition(SharesBinary.check, _CHANGE_VERSION, check_shared_binary, is_slow=_always, leads=True),
    Precondition("restarts", (StopNode, RestartNode, RestartWithVersion, Reconfigure), check_restarts,
                 is_slow=_always),
    Precondition("root-role", NEED_ROOT_ROLE, check_root_role, Repeat.NEVER, is_slow=_always),
    Precondition("same-snapshot", (StageRestore, RestoreNode), check_snapshot_unchanged, Repeat.NEVER),
    Precondition("rebuilt-nodes", (ArchiveData, RestoreNode), check_rebuilt_nodes,
                 Repeat.NEVER, is_slow=_always),
    Precondition("reclaim-policy", (RemoveLeftovers, AbandonVolume, *DELETE_VOLUMES), show_reclaim_policies,
                 Repeat.NEVER, leads=True),
    Precondition(WritesKept.check, TAKE_DATA_OUT_OF_SERVICE, check_writes_kept,
                 Repeat.BEFORE_STEP, is_slow=_on_pods, leads=True),
    Precondition(WritesKept.check, (RemoveLeftovers,), check_deletions, Repeat.BEFORE_STEP, leads=True),
    Precondition(WritesKept.check, DELETE_VOLUMES, check_deletions,
                 Repeat.BEFORE_STEP, is_slow=_always, leads=True),
    Precondition(WritesKept.check, (RemoveLeftovers,), check_staged_data, Repeat.BEFORE_STEP),
    Precondition("wal-of-member", ARCHIVE_WAL, check_wal_of_member, Repeat.NEVER, is_slow=_always),
    Precondition("not-needed", (RemoveLeftovers,), check_not_needed, Repeat.BEFORE_STEP),
    Precondition(HasDiskSpace.check, (StageRestore,), check_restore_space, Repeat.NEVER),
    Precondition(HasDiskSpace.check, (PrepareNode, Defragment), check_database_space),
    Precondition(QuorumAfterLoss.check, (StopNode, StopAll), check_stops, Repeat.NEVER),
    Precondition("used-last", (StartNode,), check_last_use, Repeat.NEVER, is_slow=_always),
    Precondition("remembered-command", (StartNode,), check_remembered_commands,
                 Repeat.NEVER, is_slow=_always),
    Precondition("remembered-command", _START_PROCESS, check_secrets, Repeat.NEVER),
    Precondition("proposed-command", (StartNode,), show_proposals, Repeat.NEVER),
    Precondition("complete-leader", (StartNode,), check_election, Repeat.NEVER),
    Precondition("one-cluster", (AddMember,), check_growth, Repeat.NEVER, is_slow=_always),
    Precondition("has-quorum", (AddMember, PromoteMember, RemoveMember), check_quorum_returns, Repeat.NEVER),
    Precondition(JoinIsCertain.check, (SetSize, ReplaceVolume), check_pods_join),
    Precondition(PodReturns.check, _ALL_STEPS, check_comeback, is_slow=_always),
    Precondition(DataIsOlder.check, (StartNode, StartAll), check_volumes_used_last,
                 Repeat.NEVER, is_slow=_always),
    Precondition("hold", _START_PODS, check_hold_can_end, Repeat.NEVER),
    Precondition(OwnerPaused.check, _ALL_STEPS, check_owner_paused, Repeat.NEVER),
    Precondition(OwnerReverted.check, _ALL_STEPS, check_not_reverted, Repeat.BEFORE_STEP),
    Precondition(AsExpected.check, _ALL_STEPS, check_expectations, Repeat.BEFORE_STEP),
    Precondition(AsExpected.check, (Reconfigure, ReplaceLocalFiles), check_restored_files,
                 Repeat.NEVER, is_slow=_always),
    Precondition("tools", _ALL_STEPS, check_tools, Repeat.NEVER, is_slow=_always),
    # It uses the detections that the rows above have refreshed.
    Precondition("same-start", _ALL_STEPS, check_starts),
    Precondition(RecordsReadable.check, _ALL_STEPS, check_records_readable, Repeat.NEVER),
    # -- by the arguments that a step lists: nodes
    Precondition(NodeRunning.check, (NodeRunning,), check_node_running,
                 Repeat.ONLY_BEFORE_STEP, is_live=True),
    Precondition(NodeStopped.check, (NodeStopped,), check_node_stopped,
                 Repeat.ONLY_BEFORE_STEP, is_live=True),
    Precondition(NodeNotBack.check, (NodeNotBack,), check_node_not_back,
                 Repeat.ONLY_BEFORE_STEP, is_live=True),
    Precondition(QuorumAfterLoss.check, (QuorumAfterLoss,), check_quorum_after_loss,
                 Repeat.ONLY_BEFORE_STEP, is_live=True),
    Precondition(OthersHealthy.check, (OthersHealthy,), check_others_healthy,
                 Repeat.ONLY_BEFORE_STEP, is_live=True),
    Precondition(CanLead.check, (CanLead,), check_can_lead, Repeat.ONLY_BEFORE_STEP, is_live=True),
    # -- by the arguments that a step lists: members
    Precondition(EndpointsStay.check, (EndpointsStay,), check_endpoints_stay, Repeat.NEVER, is_slow=_always),
    Precondition(EtcdAllows.check, (EtcdAllows,), check_etcd_allows, Repeat.ONLY_BEFORE_STEP, is_live=True),
    Precondition(QuorumAfterChange.check, (QuorumAfterChange,), check_quorum_after_change,
                 Repeat.ONLY_BEFORE_STEP, is_live=True),
    Precondition(VotersAsPlanned.check, (VotersAsPlanned,), check_voters_as_planned,
                 Repeat.ONLY_BEFORE_STEP, is_live=True),
    Precondition(QuorumIfCutOff.check, (QuorumIfCutOff,), check_quorum_if_cut_off,
                 Repeat.ONLY_BEFORE_STEP, is_live=True),
    Precondition(HoldsNoVote.check, (HoldsNoVote,), check_holds_no_vote,
                 Repeat.ONLY_BEFORE_STEP, is_live=True),
    Precondition(NoMember.check, (NoMember,), check_no_member, Repeat.ONLY_BEFORE_STEP, is_live=True),
    # -- by the arguments that a step lists: versions
    Precondition(CanUpgrade.check, (CanUpgrade,), check_can_upgrade, Repeat.ONLY_BEFORE_STEP, is_live=True),
    Precondition(CanDowngrade.check, (CanDowngrade,), check_can_downgrade,
                 Repeat.ONLY_BEFORE_STEP, is_live=True),
    Precondition(CanSwitchBack.check, (CanSwitchBack,), check_can_switch_back,
                 Repeat.BEFORE_STEP, is_live=True),
    # -- by the arguments that a step lists: maintenance, keys and users
    Precondition(RevisionExists.check, (RevisionExists,), check_revision_exists,
                 Repeat.ONLY_BEFORE_STEP, is_live=True),
    Precondition(CanDefragment.check, (CanDefragment,), check_can_defragment,
                 Repeat.ONLY_BEFORE_STEP, is_live=True),
    Precondition(AlarmCauseResolved.check, (AlarmCauseResolved,), check_alarm_cause_resolved,
                 Repeat.ONLY_BEFORE_STEP, is_live=True),
    Precondition(WritesAccepted.check, (WritesAccepted,), check_writes_accepted,
                 Repeat.ONLY_BEFORE_STEP, is_live=True),
    Precondition(UndeleteFits.check, (UndeleteFits,), check_undelete_fits,
                 Repeat.ONLY_BEFORE_STEP, is_live=True),
    Precondition(PurgeIsSafe.check, (PurgeIsSafe,), check_purge_is_safe,
                 Repeat.ONLY_BEFORE_STEP, is_live=True),
    Precondition(RevokeIsSafe.check, (RevokeIsSafe,), check_revoke_is_safe,
                 Repeat.ONLY_BEFORE_STEP, is_live=True),
    Precondition(CanChangeUsers.check, (CanChangeUsers,), check_can_change_users,
                 Repeat.ONLY_BEFORE_STEP, is_live=True),
    # -- by the arguments that a step lists: recovery
    Precondition(QuorumLost.check, (QuorumLost,), check_quorum_lost, Repeat.ONLY_BEFORE_STEP, is_live=True),
    Precondition(NoQuorum.check, (NoQuorum,), check_no_quorum, Repeat.ONLY_BEFORE_STEP, is_live=True),
    Precondition(SalvageNeeded.check, (SalvageNeeded,), check_salvage_needed,
                 Repeat.ONLY_BEFORE_STEP, is_live=True),
    # -- by the arguments that a step lists: bootstrap
    Precondition(NoOtherCluster.check, (NoOtherCluster,), check_no_other_cluster,
                 Repeat.ONLY_BEFORE_STEP, is_live=True),
    Precondition(ServesNobody.check, (ServesNobody,), check_serves_nobody,
                 Repeat.ONLY_BEFORE_STEP, is_live=True),
    Precondition(NameTyped.check, (NameTyped,), check_name_typed, Repeat.ONLY_BEFORE_STEP, is_live=True),
    # -- by the arguments that a step lists: risks that are part of the plan
    Precondition(DataIsOlder.check, (DataIsOlder,), check_data_is_older, Repeat.BEFORE_STEP, is_live=True),
    Precondition(HaltIsCertain.check, (HaltIsCertain,), check_halt_is_certain,
                 Repeat.BEFORE_STEP, is_live=True),
    Precondition(SnapshotOfCluster.check, (SnapshotOfCluster,), check_snapshot_of_cluster,
                 Repeat.ONLY_BEFORE_STEP, is_live=True),
    Precondition(OnlyControlPlane.check, (OnlyControlPlane,), check_only_control_plane,
                 Repeat.ONLY_BEFORE_STEP, is_live=True),
    Precondition(ClientsKeepAccess.check, (ClientsKeepAccess,), check_clients_keep_access,
                 Repeat.ONLY_BEFORE_STEP, is_live=True),
    Precondition(CertificateDiffers.check, (CertificateDiffers,), check_certificate_differs,
                 Repeat.ONLY_BEFORE_STEP, is_live=True),
)  # fmt: skip


def all_preconditions() -> Table:
    """Return the table, with the preconditions that other code has registered with `@guard`."""
    return (*PRECONDITIONS, *GUARDS.values())

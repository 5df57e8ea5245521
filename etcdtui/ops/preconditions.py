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
from etcdtui.ops.actions.reboot.checks import check_files_survive, check_same_minor, check_session_survives
from etcdtui.ops.actions.recovery.rebuilt_nodes import check_rebuilt_nodes
from etcdtui.ops.actions.recovery.salvage import check_salvage_needed
from etcdtui.ops.actions.settings.new_settings import check_new_settings
from etcdtui.ops.actions.settings.v2_default import check_v2_stays_on
from etcdtui.ops.actions.tls.plain_clients import check_no_plain_clients
from etcdtui.ops.actions.undelete.plan import check_undelete_fits
from etcdtui.ops.arguments.access import CanChangeUsers, ClientsKeepAccess, EnableAuth
from etcdtui.ops.arguments.backups import SnapshotOfCluster, UndeleteFits
from etcdtui.ops.arguments.bootstrap import NameTyped, NoOtherCluster, ServesNobody
from etcdtui.ops.arguments.certs import CertificateDiffers, RecordRound, ReplaceLocalFiles
from etcdtui.ops.arguments.cleanup import RemoveLeftovers
from etcdtui.ops.arguments.cluster import OnlyControlPlane, OnlyCopy, SameCluster, Settled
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
    KillNode,
    NodeNotBack,
    NodeRunning,
    NodeStopped,
    QuorumAfterLoss,
    RestartNode,
    StartAll,
    StartNode,
    StopAll,
    StopNode,
)
from etcdtui.ops.arguments.reboot import RebootHost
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
    SwitchVersion,
)
from etcdtui.ops.arguments.settings import EndpointsStay, Reconfigure
from etcdtui.ops.arguments.tls import NoPlainClients
from etcdtui.ops.engine.answers import ROOM_FOR_RESTORE, WRITES_KEPT
from etcdtui.ops.engine.preconditions import Precondition, Repeat, check_harms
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
    Precondition(Settled.name, _ALL_STEPS, check_settled, Repeat.NEVER, is_live=True),
    Precondition(OnlyCopy.name, _ALL_STEPS, check_only_copy, Repeat.BEFORE_STEP, is_live=True),
    Precondition(SameCluster.name, _ALL_STEPS, check_identity, Repeat.BEFORE_STEP, is_live=True),
    Precondition(DataIsOlder.name, (StartNode,), check_has_member, Repeat.NEVER, is_live=True),
    Precondition("no-corrupt-alarm", (StartNode, KillNode), check_no_corrupt_alarm,
                 Repeat.NEVER, is_live=True),
    # -- by the type of step: these only refuse without a review, so they come before the slow reads
    Precondition(OthersHealthy.name, _ALL_STEPS, check_healthy_to_scale, Repeat.NEVER),
    Precondition("reaches-members", (AddMember, SetSize), check_pods_reach_members, Repeat.NEVER),
    Precondition("stays-learner", (UpdatePeerUrls,), check_stays_learner, Repeat.BEFORE_STEP),
    Precondition("learner-stays-up", (PromoteMember,), check_learner_stays_up, Repeat.BEFORE_STEP),
    Precondition("pod-returns", (StopNode, RestartNode, KillNode), check_pod_has_its_turn, Repeat.NEVER),
    Precondition("can-archive", (ArchiveOldData,), check_can_archive, Repeat.NEVER, is_slow=_always),
    Precondition("one-cluster", (StartNode, StartAll), check_start_all, Repeat.NEVER, is_slow=_always),
    Precondition(ClientsKeepAccess.name, (Reconfigure,), check_kubeadm_ca_is_trusted, Repeat.NEVER),
    # -- by the type of step: these may read the nodes
    Precondition(SameCluster.name, _ALL_STEPS, check_same_member, Repeat.NEVER, is_slow=_always),
    Precondition(ClientsKeepAccess.name, (Reconfigure,), check_new_settings, leads=True),
    Precondition(ClientsKeepAccess.name, (EnableAuth,), check_auth_admits_clients, Repeat.NEVER, leads=True),
    Precondition(ClientsKeepAccess.name, (RecordRound,), check_round_keeps_clients,
                 Repeat.NEVER, is_slow=_always),
    Precondition(CanUpgrade.name, _CHANGE_VERSION, check_version_change, is_slow=_always, leads=True),
    Precondition(CanUpgrade.name, _CHANGE_VERSION, check_v2_stays_on, is_slow=_always, leads=True),
    Precondition(CanUpgrade.name, _CHANGE_VERSION, check_removal_marks, Repeat.NEVER, is_slow=_always),
    Precondition("shared-binary", _CHANGE_VERSION, check_shared_binary, is_slow=_always, leads=True),
    Precondition("restarts", (StopNode, RestartNode, RestartWithVersion, Reconfigure), check_restarts,
                 is_slow=_always),
    Precondition("session-survives", (RebootHost,), check_session_survives, Repeat.NEVER),
    Precondition("files-survive", (RebootHost,), check_files_survive),
    Precondition("same-minor-version", (RebootHost,), check_same_minor),
    Precondition("root-role", NEED_ROOT_ROLE, check_root_role, Repeat.NEVER, is_slow=_always),
    Precondition("same-snapshot", (StageRestore, RestoreNode), check_snapshot_unchanged, Repeat.NEVER),
    Precondition("rebuilt-nodes", (ArchiveData, RestoreNode), check_rebuilt_nodes,
                 Repeat.NEVER, is_slow=_always),
    Precondition("reclaim-policy", (RemoveLeftovers, AbandonVolume, *DELETE_VOLUMES), show_reclaim_policies,
                 Repeat.NEVER, leads=True),
    Precondition(WRITES_KEPT, TAKE_DATA_OUT_OF_SERVICE, check_writes_kept,
                 Repeat.BEFORE_STEP, is_slow=_on_pods, leads=True),
    Precondition(WRITES_KEPT, (RemoveLeftovers,), check_deletions, Repeat.BEFORE_STEP, leads=True),
    Precondition(WRITES_KEPT, DELETE_VOLUMES, check_deletions,
                 Repeat.BEFORE_STEP, is_slow=_always, leads=True),
    Precondition(WRITES_KEPT, (RemoveLeftovers,), check_staged_data, Repeat.BEFORE_STEP),
    Precondition("wal-of-member", ARCHIVE_WAL, check_wal_of_member, Repeat.NEVER, is_slow=_always),
    Precondition("not-needed", (RemoveLeftovers,), check_not_needed, Repeat.BEFORE_STEP),
    Precondition(ROOM_FOR_RESTORE, (StageRestore,), check_restore_space, Repeat.NEVER),
    Precondition(ROOM_FOR_RESTORE, (PrepareNode, Defragment), check_database_space),
    Precondition(QuorumAfterLoss.name, (StopNode, StopAll), check_stops, Repeat.NEVER),
    Precondition("used-last", (StartNode,), check_last_use, Repeat.NEVER, is_slow=_always),
    Precondition("remembered-command", (StartNode,), check_remembered_commands,
                 Repeat.NEVER, is_slow=_always),
    Precondition("remembered-command", _START_PROCESS, check_secrets, Repeat.NEVER),
    Precondition("proposed-command", (StartNode,), show_proposals, Repeat.NEVER),
    Precondition("complete-leader", (StartNode,), check_election, Repeat.NEVER),
    Precondition("one-cluster", (AddMember,), check_growth, Repeat.NEVER, is_slow=_always),
    Precondition("has-quorum", (AddMember, PromoteMember, RemoveMember), check_quorum_returns, Repeat.NEVER),
    Precondition("join-is-certain", (SetSize, ReplaceVolume), check_pods_join),
    Precondition("pod-returns", _ALL_STEPS, check_comeback, is_slow=_always),
    Precondition(DataIsOlder.name, (StartNode, StartAll), check_volumes_used_last,
                 Repeat.NEVER, is_slow=_always),
    Precondition("hold", _START_PODS, check_hold_can_end, Repeat.NEVER),
    Precondition("owner-paused", _ALL_STEPS, check_owner_paused, Repeat.NEVER),
    Precondition("owner-reverted", _ALL_STEPS, check_not_reverted, Repeat.BEFORE_STEP),
    Precondition("as-expected", _ALL_STEPS, check_expectations, Repeat.BEFORE_STEP),
    Precondition("as-expected", (Reconfigure, ReplaceLocalFiles), check_restored_files,
                 Repeat.NEVER, is_slow=_always),
    Precondition("tools", _ALL_STEPS, check_tools, Repeat.NEVER, is_slow=_always),
    # It uses the detections that the rows above have refreshed.
    Precondition("same-start", _ALL_STEPS, check_starts),
    Precondition("records-readable", _ALL_STEPS, check_records_readable, Repeat.NEVER),
    # -- by the arguments that a step lists: nodes
    Precondition(NodeRunning.name, (NodeRunning,), check_node_running,
                 Repeat.ONLY_BEFORE_STEP, is_live=True),
    Precondition(NodeStopped.name, (NodeStopped,), check_node_stopped,
                 Repeat.ONLY_BEFORE_STEP, is_live=True),
    Precondition(NodeNotBack.name, (NodeNotBack,), check_node_not_back,
                 Repeat.ONLY_BEFORE_STEP, is_live=True),
    Precondition(QuorumAfterLoss.name, (QuorumAfterLoss,), check_quorum_after_loss,
                 Repeat.ONLY_BEFORE_STEP, is_live=True),
    Precondition(OthersHealthy.name, (OthersHealthy,), check_others_healthy,
                 Repeat.ONLY_BEFORE_STEP, is_live=True),
    Precondition(CanLead.name, (CanLead,), check_can_lead, Repeat.ONLY_BEFORE_STEP, is_live=True),
    # -- by the arguments that a step lists: members
    Precondition(EndpointsStay.name, (EndpointsStay,), check_endpoints_stay, Repeat.NEVER, is_slow=_always),
    Precondition(NoPlainClients.name, (NoPlainClients,), check_no_plain_clients,
                 Repeat.NEVER, is_slow=_always),
    Precondition(EtcdAllows.name, (EtcdAllows,), check_etcd_allows, Repeat.ONLY_BEFORE_STEP, is_live=True),
    Precondition(QuorumAfterChange.name, (QuorumAfterChange,), check_quorum_after_change,
                 Repeat.ONLY_BEFORE_STEP, is_live=True),
    Precondition(VotersAsPlanned.name, (VotersAsPlanned,), check_voters_as_planned,
                 Repeat.ONLY_BEFORE_STEP, is_live=True),
    Precondition(QuorumIfCutOff.name, (QuorumIfCutOff,), check_quorum_if_cut_off,
                 Repeat.ONLY_BEFORE_STEP, is_live=True),
    Precondition(HoldsNoVote.name, (HoldsNoVote,), check_holds_no_vote,
                 Repeat.ONLY_BEFORE_STEP, is_live=True),
    Precondition(NoMember.name, (NoMember,), check_no_member, Repeat.ONLY_BEFORE_STEP, is_live=True),
    # -- by the arguments that a step lists: versions
    Precondition(CanUpgrade.name, (CanUpgrade,), check_can_upgrade, Repeat.ONLY_BEFORE_STEP, is_live=True),
    Precondition(CanDowngrade.name, (CanDowngrade,), check_can_downgrade,
                 Repeat.ONLY_BEFORE_STEP, is_live=True),
    Precondition(CanSwitchBack.name, (CanSwitchBack,), check_can_switch_back,
                 Repeat.BEFORE_STEP, is_live=True),
    # -- by the arguments that a step lists: maintenance, keys and users
    Precondition(RevisionExists.name, (RevisionExists,), check_revision_exists,
                 Repeat.ONLY_BEFORE_STEP, is_live=True),
    Precondition(CanDefragment.name, (CanDefragment,), check_can_defragment,
                 Repeat.ONLY_BEFORE_STEP, is_live=True),
    Precondition(AlarmCauseResolved.name, (AlarmCauseResolved,), check_alarm_cause_resolved,
                 Repeat.ONLY_BEFORE_STEP, is_live=True),
    Precondition(WritesAccepted.name, (WritesAccepted,), check_writes_accepted,
                 Repeat.ONLY_BEFORE_STEP, is_live=True),
    Precondition(UndeleteFits.name, (UndeleteFits,), check_undelete_fits,
                 Repeat.ONLY_BEFORE_STEP, is_live=True),
    Precondition(PurgeIsSafe.name, (PurgeIsSafe,), check_purge_is_safe,
                 Repeat.ONLY_BEFORE_STEP, is_live=True),
    Precondition(RevokeIsSafe.name, (RevokeIsSafe,), check_revoke_is_safe,
                 Repeat.ONLY_BEFORE_STEP, is_live=True),
    Precondition(CanChangeUsers.name, (CanChangeUsers,), check_can_change_users,
                 Repeat.ONLY_BEFORE_STEP, is_live=True),
    # -- by the arguments that a step lists: recovery
    Precondition(QuorumLost.name, (QuorumLost,), check_quorum_lost, Repeat.ONLY_BEFORE_STEP, is_live=True),
    Precondition(NoQuorum.name, (NoQuorum,), check_no_quorum, Repeat.ONLY_BEFORE_STEP, is_live=True),
    Precondition(SalvageNeeded.name, (SalvageNeeded,), check_salvage_needed,
                 Repeat.ONLY_BEFORE_STEP, is_live=True),
    # -- by the arguments that a step lists: bootstrap
    Precondition(NoOtherCluster.name, (NoOtherCluster,), check_no_other_cluster,
                 Repeat.ONLY_BEFORE_STEP, is_live=True),
    Precondition(ServesNobody.name, (ServesNobody,), check_serves_nobody,
                 Repeat.ONLY_BEFORE_STEP, is_live=True),
    Precondition(NameTyped.name, (NameTyped,), check_name_typed, Repeat.ONLY_BEFORE_STEP, is_live=True),
    # -- by the arguments that a step lists: risks that are part of the plan
    Precondition(DataIsOlder.name, (DataIsOlder,), check_data_is_older, Repeat.BEFORE_STEP, is_live=True),
    Precondition(HaltIsCertain.name, (HaltIsCertain,), check_halt_is_certain,
                 Repeat.BEFORE_STEP, is_live=True),
    Precondition(SnapshotOfCluster.name, (SnapshotOfCluster,), check_snapshot_of_cluster,
                 Repeat.ONLY_BEFORE_STEP, is_live=True),
    Precondition(OnlyControlPlane.name, (OnlyControlPlane,), check_only_control_plane,
                 Repeat.ONLY_BEFORE_STEP, is_live=True),
    Precondition(ClientsKeepAccess.name, (ClientsKeepAccess,), check_clients_keep_access,
                 Repeat.ONLY_BEFORE_STEP, is_live=True),
    Precondition(CertificateDiffers.name, (CertificateDiffers,), check_certificate_differs,
                 Repeat.ONLY_BEFORE_STEP, is_live=True),
)  # fmt: skip

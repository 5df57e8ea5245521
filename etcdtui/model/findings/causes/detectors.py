"""The table of detectors. They run from top to bottom, and a member keeps its first cause."""

from enum import IntEnum

from etcdtui.model.findings.causes import (
    addresses,
    broken_files,
    disks,
    exits,
    gateway,
    handshakes,
    latch,
    limits,
    membership,
    network,
    odd_one,
    paths,
    rejections,
    reported,
    settings,
    starts,
    units,
    unknown,
    variables,
)
from etcdtui.model.findings.causes.pods import advice as pod_advice
from etcdtui.model.findings.causes.pods import probes as pod_probes
from etcdtui.model.findings.causes.pods import services as pod_services
from etcdtui.model.findings.causes.pods import starting as pod_starting
from etcdtui.model.findings.causes.search import CauseDetector, OfCluster, OfMember, When


class Priority(IntEnum):
    """The weight of a detector's evidence, the strongest first. The urgency of a finding is in its `Rule`."""

    PLATFORM = 1
    """A mount, an address or the membership is missing, or Kubernetes does not let etcd run."""
    SURROUNDINGS = 2
    """Limits and disks, whose errors often look like damaged data or a wrong setting."""
    OWN_FILES = 3
    """The node's files and settings, which weigh more than a log message or a single certificate."""
    DIFFERENCES = 4
    """Other facts, mostly differences between the members."""
    EXIT_ERROR = 5
    """The error of etcd or of its unit, and the setting that may be behind it."""
    NETWORK = 6
    """The paths between the members that run, from the lowest layer up."""
    SYMPTOMS = 7
    """Signs that any of the causes above can produce."""
    CLIENTS = 8
    """Members that serve, but not all of their clients."""


BY_PRIORITY: dict[Priority, tuple[CauseDetector, ...]] = {
    Priority.PLATFORM: (
        OfMember(reported.missing_mount),
        OfMember(units.failed_dependency, When.STOPPED),
        OfMember(addresses.old_member_list),
        OfMember(reported.changed_address),
        OfMember(membership.not_a_member),
        OfMember(pod_starting.not_created),
        OfMember(pod_starting.unbound_claim),
        OfMember(pod_starting.not_scheduled),
        OfMember(pod_starting.not_started),
        OfMember(pod_probes.wrong_probe),
        OfMember(pod_services.earlier_address),
    ),
    Priority.SURROUNDINGS: (
        OfMember(limits.frozen),
        OfMember(limits.oom_killed),
        OfMember(disks.failed_file_system),
        OfMember(disks.unusable_disk),
        OfMember(limits.reached_limit),
        OfMember(latch.interrupted_move, When.STOPPED | When.DESPITE_DATA_LOSS),
        OfMember(pod_advice.known_error),
    ),
    Priority.OWN_FILES: (
        OfMember(broken_files.broken_binary),
        OfMember(broken_files.broken_configuration),
        OfMember(settings.set_twice),
        OfMember(settings.moved_data, When.DESPITE_DATA_LOSS),
        OfMember(broken_files.lost_wal),
        OfMember(odd_one.default_identity),
        OfMember(odd_one.other_member),
        OfMember(odd_one.loopback_peer_url),
        OfMember(membership.not_added),
        OfMember(membership.shared_name, When.STOPPED),
        OfMember(rejections.wrong_identity, When.STOPPED),
        OfMember(settings.forced_new_cluster),
        OfMember(settings.rejected_setting),
        OfMember(addresses.foreign_listen_address, When.STOPPED),
        OfMember(paths.data_beside, When.STOPPED),
        OfMember(broken_files.denied_file),
        OfMember(paths.closed_directory, When.STOPPED),
        OfMember(disks.denied_by_policy),
    ),
    Priority.DIFFERENCES: (
        OfMember(odd_one.other_version),
        OfMember(rejections.rejected, When.STOPPED),
        OfMember(odd_one.other_ca),
        OfMember(odd_one.outdated_ca),
        OfMember(handshakes.rejected_pod, When.RUNNING),
        OfMember(settings.wrong_advertised_url),
        OfMember(settings.wrong_listener),
        OfMember(odd_one.other_cluster),
        OfMember(odd_one.never_formed),
        OfMember(settings.low_limit),
        OfMember(pod_starting.deadlock),
        OfMember(pod_services.unresolved_peers),
        OfMember(network.blocked_join),
        OfMember(variables.proxy, When.RUNNING | When.CONFIRMED),
        OfMember(limits.throttled, When.RUNNING | When.CONFIRMED),
        OfMember(variables.proxy, When.STOPPED),
        OfMember(exits.refuted, When.STOPPED),
        OfMember(exits.shortened_wal, When.STOPPED),
        OfMember(exits.rejoined_as_new, When.STOPPED),
        OfCluster(network.mtu_causes),
        OfCluster(odd_one.other_clocks),
    ),
    Priority.EXIT_ERROR: (
        OfMember(reported.specific_finding),
        OfMember(units.failed_unit, When.STOPPED),
        OfMember(settings.unusual_setting, When.STOPPED),
        OfMember(reported.any_finding),
        OfMember(exits.missing_address),
        OfMember(exits.nothing_to_join),
        OfMember(exits.exited),
        OfMember(pod_advice.exiting_container),
        OfMember(unknown.hanging),
    ),
    Priority.NETWORK: (
        OfMember(network.unreachable_peers, When.RUNNING),
        OfCluster(network.dns_causes),
        OfCluster(network.tcp_causes),
        OfCluster(network.client_causes),
        OfMember(settings.unusual_setting, When.RUNNING | When.NOT_WAITING),
        OfMember(settings.tls_restriction, When.RUNNING | When.NOT_WAITING),
        OfMember(variables.unusual_variable, When.RUNNING | When.NOT_WAITING),
        OfMember(handshakes.rejected_peer, When.RUNNING | When.NOT_WAITING),
        OfCluster(network.tls_causes, When.NOT_WAITING),
    ),
    Priority.SYMPTOMS: (
        OfMember(pod_probes.never_ready),
        OfMember(pod_starting.failing_sidecar),
        OfMember(pod_starting.evicted),
        OfMember(pod_services.client_service),
        OfCluster(pod_starting.add_held_back),
        OfCluster(pod_probes.impatient_probes),
        OfMember(variables.proxy, When.RUNNING | When.NOT_WAITING),
        OfMember(limits.throttled, When.RUNNING | When.NOT_WAITING),
        OfMember(disks.slow_disk, When.RUNNING | When.NOT_WAITING),
        OfMember(starts.outdated_settings, When.RUNNING | When.NOT_WAITING),
        OfMember(units.failed_unit, When.RUNNING | When.NOT_WAITING),
        OfMember(unknown.unknown, When.NOT_WAITING),
    ),
    Priority.CLIENTS: (
        OfCluster(starts.restored_snapshot),
        OfMember(gateway.failing),
        OfMember(gateway.hanging),
        OfMember(gateway.disabled),
        OfMember(settings.loopback_client_url),
    ),
}

DETECTORS = [detector for detectors in BY_PRIORITY.values() for detector in detectors]

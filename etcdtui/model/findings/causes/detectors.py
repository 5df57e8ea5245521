"""The table of detectors. They run from top to bottom, and a member keeps its first cause."""

from __future__ import annotations

from enum import IntEnum

from etcdtui.model.findings import rules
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
from etcdtui.model.findings.causes.search import CauseDetector, MemberDetector, OfCluster
from etcdtui.model.findings.rules import When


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
        MemberDetector(reported.missing_mount),
        MemberDetector(units.failed_dependency, When.STOPPED),
        MemberDetector(addresses.old_member_list),
        MemberDetector(reported.changed_address),
        MemberDetector(membership.not_a_member),
        MemberDetector(pod_starting.not_created),
        MemberDetector(pod_starting.unbound_claim),
        MemberDetector(pod_starting.not_scheduled),
        MemberDetector(pod_starting.not_started),
        MemberDetector(pod_probes.wrong_probe),
        MemberDetector(pod_services.earlier_address),
    ),
    Priority.SURROUNDINGS: (
        MemberDetector(limits.frozen),
        MemberDetector(limits.oom_killed),
        MemberDetector(disks.failed_file_system),
        MemberDetector(disks.unusable_disk),
        MemberDetector(limits.reached_limit),
        MemberDetector(latch.interrupted_move, When.STOPPED | When.DESPITE_DATA_LOSS),
        MemberDetector(pod_advice.known_error),
    ),
    Priority.OWN_FILES: (
        MemberDetector(broken_files.broken_binary),
        MemberDetector(broken_files.broken_configuration),
        MemberDetector(settings.set_twice),
        MemberDetector(settings.moved_data, When.DESPITE_DATA_LOSS),
        MemberDetector(broken_files.lost_wal),
        MemberDetector(odd_one.default_identity),
        MemberDetector(odd_one.other_member),
        MemberDetector(odd_one.loopback_peer_url),
        MemberDetector(membership.not_added),
        MemberDetector(rejections.wrong_identity, When.STOPPED),
        MemberDetector(settings.forced_new_cluster),
        MemberDetector(settings.rejected_setting),
        MemberDetector(addresses.foreign_listen_address, When.STOPPED),
        MemberDetector(paths.data_beside, When.STOPPED),
        MemberDetector(broken_files.denied_file),
        MemberDetector(paths.closed_directory, When.STOPPED),
        MemberDetector(disks.denied_by_policy),
    ),
    Priority.DIFFERENCES: (
        MemberDetector(odd_one.other_version),
        MemberDetector(rejections.rejected, When.STOPPED),
        MemberDetector(odd_one.other_ca),
        MemberDetector(odd_one.outdated_ca),
        MemberDetector(handshakes.rejected_pod, When.RUNNING),
        MemberDetector(settings.wrong_advertised_url),
        MemberDetector(settings.wrong_listener),
        MemberDetector(odd_one.other_cluster),
        MemberDetector(odd_one.never_formed),
        MemberDetector(settings.low_limit),
        MemberDetector(pod_starting.deadlock),
        MemberDetector(pod_services.unresolved_peers),
        MemberDetector(network.blocked_join),
        MemberDetector(variables.proxy, When.RUNNING | When.CONFIRMED),
        MemberDetector(limits.throttled, When.RUNNING | When.CONFIRMED),
        MemberDetector(variables.proxy, When.STOPPED),
        MemberDetector(exits.refuted, When.STOPPED),
        MemberDetector(exits.shortened_wal, When.STOPPED),
        MemberDetector(exits.rejoined_as_new, When.STOPPED),
        OfCluster(network.mtu_causes),
        OfCluster(odd_one.other_clocks),
    ),
    Priority.EXIT_ERROR: (
        MemberDetector(reported.specific_finding),
        MemberDetector(units.failed_unit, When.STOPPED),
        MemberDetector(settings.unusual_setting, When.STOPPED),
        MemberDetector(reported.any_finding),
        MemberDetector(exits.missing_address),
        MemberDetector(exits.nothing_to_join),
        MemberDetector(exits.exited),
        MemberDetector(pod_advice.exiting_container),
        MemberDetector(unknown.hanging),
    ),
    Priority.NETWORK: (
        MemberDetector(network.unreachable_peers, When.RUNNING),
        OfCluster(network.dns_causes),
        OfCluster(network.tcp_causes),
        OfCluster(network.client_causes),
        MemberDetector(settings.unusual_setting, When.RUNNING | When.NOT_WAITING),
        MemberDetector(settings.tls_restriction, When.RUNNING | When.NOT_WAITING),
        MemberDetector(variables.unusual_variable, When.RUNNING | When.NOT_WAITING),
        MemberDetector(handshakes.rejected_peer, When.RUNNING | When.NOT_WAITING),
        OfCluster(network.tls_causes, When.NOT_WAITING),
    ),
    Priority.SYMPTOMS: (
        MemberDetector(pod_probes.never_ready),
        MemberDetector(pod_starting.failing_sidecar),
        MemberDetector(pod_starting.evicted),
        MemberDetector(pod_services.client_service),
        OfCluster(pod_starting.add_held_back),
        OfCluster(pod_probes.impatient_probes),
        MemberDetector(variables.proxy, When.RUNNING | When.NOT_WAITING),
        MemberDetector(limits.throttled, When.RUNNING | When.NOT_WAITING),
        MemberDetector(disks.slow_disk, When.RUNNING | When.NOT_WAITING),
        MemberDetector(starts.outdated_settings, When.RUNNING | When.NOT_WAITING),
        MemberDetector(units.failed_unit, When.RUNNING | When.NOT_WAITING),
        MemberDetector(unknown.unknown, When.NOT_WAITING),
    ),
    Priority.CLIENTS: (
        OfCluster(starts.restored_snapshot),
        MemberDetector(gateway.failing),
        MemberDetector(gateway.hanging),
        MemberDetector(gateway.disabled),
        MemberDetector(settings.loopback_client_url),
    ),
}


def in_order() -> list[CauseDetector]:
    """Return all detectors, including any that the recipe of an earlier release has added to a `Rule`."""
    places: dict[CauseDetector, int] = {}
    for priority, detectors in BY_PRIORITY.items():
        for position, detector in enumerate(detectors):
            places[detector] = 100 * priority + min(5 * position, 99)

    for named in rules.detectors(rules.Member, rules.Cluster):
        kind = OfCluster if isinstance(named, rules.Cluster) else MemberDetector
        places.setdefault(kind(named.load(), named.when), named.place)

    return sorted(places, key=lambda detector: places[detector])

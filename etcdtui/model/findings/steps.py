"""The step that repairs each kind of problem, wherever it was found.

A check gives its finding a `manual` only if it has read something that makes the step more exact, such as
the file and the value. The steps here lose no data, because they also follow a fix that was refused.
"""

from collections.abc import Iterable
from dataclasses import replace

from etcdtui.model.findings.codes import Code
from etcdtui.model.health import Finding, Instruction, Step
from etcdtui.model.state.events import Severity
from etcdtui.suggestions import Command


class _OnNodes(str):
    """A step that is done on the nodes that the finding names."""


_BY_STEP: dict[Step, tuple[Code, ...]] = {
    # Data and membership.
    "finish or undo the operation, from the machine that has started it":
        (Code.OPERATION_UNFINISHED, Code.OPERATION_OUTDATED),
    _OnNodes("mount the data disk, and start etcd with the data that it has"):
        (Code.DISK_NOT_MOUNTED, Code.RUNNING_WITHOUT_MOUNT),
    "save a snapshot while etcd runs, then move its data to a persistent disk or volume":
        (Code.DATA_LOST_AT_STOP, Code.DATA_IN_MEMORY, Code.EPHEMERAL_DATA, Code.STATEFULSET_DELETED),
    "bring back the disk, the volume or the directory that has the missing data, and start etcd with it":
        (Code.ALL_COPIES_LOST, Code.ONE_COPY_LEFT, Code.NEWER_DATA_ELSEWHERE, Code.STARTED_WITHOUT_WAL,
         Code.VOLUME_NEVER_JOINED, Code.MEMBER_DATA_LOST, Code.JOINS_WITHOUT_DATA, Code.PVC_LOST,
         Code.PVC_RECREATED),
    "repair its disk; if its files stay damaged, replace the member while the others have a quorum":
        (Code.WAL_DAMAGED, Code.DATABASE_DAMAGED, Code.DATA_UNREADABLE),
    "save a snapshot from each side, and let the members of one side join the other as new members":
        (Code.REVISION_GAP, Code.HASH_MISMATCH, Code.ALARM_CORRUPT, Code.DUPLICATE_MEMBER_ID,
         Code.SPLIT_BRAIN, Code.MEMBER_LISTS_DIFFER, Code.COPIED_WAL, Code.FORCED_NEW_CLUSTER,
         Code.OTHER_CLUSTER, Code.CLUSTER_NEVER_FORMED, Code.PVC_FOREIGN),
    "keep its data, and add a new member on this node while the others have a quorum; or remove the node":
        (Code.MEMBER_REMOVED, Code.MEMBER_NOT_ADDED, Code.NODE_WITHOUT_MEMBER, Code.POD_WITHOUT_MEMBER,
         Code.PVC_LEFT_OVER),
    "restart all clients with watches or caches that ran before the restore": (Code.REVISION_WENT_BACK,),
    "once it responds and has caught up, run `etcdctl member promote` with its ID":
        (Code.LEARNER_NOT_PROMOTED,),
    "add or remove one voter": (Code.EVEN_VOTERS,),
    "add a member on another machine, then remove one of these; use at least three machines":
        (Code.VOTERS_SHARE_MACHINE,),
    # Members that do not serve.
    "bring back the machines or the network of the missing members; start none that has lost its data":
        (Code.MEMBER_WAITING, Code.MEMBER_NEVER_STARTED, Code.MEMBER_WITHOUT_NODE,
         Code.QUORUM_LOST, Code.LEADER_UNKNOWN, Code.POD_NODE_LOST, Code.POD_STOPPED),
    "repair the route, the login or the TLS settings; if it is slow, raise --timeout; "
    "start its etcd only if it still has its data":
        (Code.MEMBER_DOWN,),
    "bring back any missing voter; a cluster needs three voters to survive the loss of one":
        (Code.NO_FAILURE_TOLERANCE,),
    "repair the route or the firewall from here to the client URLs, or connect with --ssh or --context":
        (Code.MEMBER_UNREACHABLE, Code.MEMBER_LIST_UNREADABLE, Code.QUORUM_UNKNOWN, Code.CLIENT_URL_SILENT),
    "give the profile a user or a client certificate that etcd accepts": (Code.MEMBER_NOT_PERMITTED,),
    _OnNodes("resume etcd with `kill -CONT`"): (Code.MEMBER_FROZEN,),
    "wait until it ends; do not restart it": (Code.DEFRAGMENTING,),
    _OnNodes("repair what the error names, or undo the last change; keep the data directory"):
        (Code.START_FAILED, Code.CRASHED, Code.NOT_SERVING, Code.PROCESS_NOT_RESPONDING, Code.READ_FAILED,
         Code.STATUS_ERROR, Code.DATA_DIR_INVALID, Code.POD_FAILING, Code.POD_CONTAINER_FAILS,
         Code.POD_NOT_JOINED),
    _OnNodes("remove what has ended etcd, such as a memory limit, a failing probe or the quoted error"):
        (Code.MEMBER_RESTARTED,),
    # Settings, files and limits.
    _OnNodes("correct that setting, and restart etcd, one member at a time"):
        (Code.SETTING_BLOCKS_START, Code.SETTING_BLOCKS_RESTART, Code.SETTING_BREAKS_MEMBER,
         Code.DATA_DIR_CHANGED, Code.LIMIT_TOO_LOW, Code.INITIAL_CLUSTER_WRONG, Code.REJECTED_BY_SETTINGS,
         Code.HTTP_API_FAILS, Code.HTTP_API_HANGS, Code.HTTP_API_DISABLED),
    "set the same value on all members, and restart them one at a time":
        (Code.QUOTAS_DIFFER, Code.TIMEOUTS_DIFFER),
    _OnNodes("make the unit, its settings and the running etcd agree"): (Code.HOST_MISMATCH,),
    _OnNodes("correct that in etcd's unit, and run `systemctl daemon-reload`"):
        (Code.UNIT_FAILS, Code.UNIT_STOPS_ETCD),
    _OnNodes("restore that file from a backup, its package or your configuration management"):
        (Code.SETTINGS_FILE_EMPTY, Code.CONFIG_FILE_BROKEN, Code.BINARY_BROKEN),
    _OnNodes("let etcd's account use that path"):
        (Code.FILE_ACCESS_DENIED, Code.PERMISSION_DENIED, Code.CERTIFICATE_UNREADABLE),
    _OnNodes("run `chmod go-w` on that file"): (Code.FILE_WRITABLE,),
    _OnNodes("stop the other process"): (Code.PORT_IN_USE, Code.DATA_DIR_LOCKED),
    _OnNodes("raise the memory limit, or stop the clients that read very large ranges"):
        (Code.MEMORY_NEAR_LIMIT, Code.OOM_KILLED),
    _OnNodes("raise that limit"): (Code.RESOURCE_LIMIT,),
    "stop the client that leaks connections, or raise the limit (LimitNOFILE)":
        (Code.OPEN_FILES_HIGH, Code.OPEN_FILES_EXHAUSTED),
    _OnNodes("set initial-cluster-state=existing"): (Code.NOT_HARDENED,),
    _OnNodes("synchronize the clock with NTP (`timedatectl set-ntp true`, or chrony)"):
        (Code.CLOCK_SKEW, Code.CERTIFICATE_NOT_YET_VALID),
    # Certificates and access.
    "renew the certificate, and restart the programs that use it, one at a time":
        (Code.CERTIFICATE_EXPIRING, Code.CERTIFICATE_EXPIRED, Code.KUBEADM_CERTIFICATES_EXPIRY,
         Code.TLS_EXPIRY_ERROR, Code.TLS_EXPIRY_LOGGED),
    _OnNodes("install a certificate from the cluster's CA, with the member's names and both key usages"):
        (Code.CERTIFICATE_UNTRUSTED, Code.CERTIFICATE_LACKS_ADVERTISED_NAME, Code.CERTIFICATE_BREAKS_GATEWAY,
         Code.CERTIFICATE_INVALID, Code.CA_DIFFERS, Code.TLS_FAILS),
    "grant the role root to the user in the API server's certificate": (Code.REJECTED_BY_AUTH,),
    _OnNodes("correct the API server's flags or its kubelet, and restart it"):
        (Code.API_SERVER_DISCONNECTED, Code.API_SERVER_NOT_READY),
    Instruction(
        "turn on TLS, one member at a time, with", (Command("certs enable"),),
        otherwise="turn on TLS with client certificates, or let only members and clients reach the ports",
    ): (Code.OPEN_TO_NETWORK,),
    # Disks and the database.
    _OnNodes("free space or enlarge the disk, but delete none of etcd's files"):
        (Code.DISK_SPACE_LOW, Code.DISK_FULL),
    _OnNodes("repair the data disk or its file system; `dmesg -T` shows its errors"):
        (Code.DISK_FAILING, Code.STATUS_TIMEOUT, Code.STALE_RAFT_TERM),
    _OnNodes("stop other workloads on its data disk, or move its data to a faster disk"): (Code.SLOW_DISK,),
    _OnNodes("give etcd more CPU time or a faster disk, or reduce the load of its clients"):
        (Code.MEMBER_SLOW, Code.SLOW_APPLIES, Code.APPLY_LAG, Code.RAFT_LAG, Code.REQUESTS_FAILING),
    "delete the keys that are not needed, compact and defragment; or raise quota-backend-bytes":
        (Code.ALARM_NOSPACE, Code.QUOTA_ALMOST_FULL, Code.DATABASE_GROWING),
    "run `etcdctl alarm disarm`": (Code.ALARM_UNKNOWN,),
    "while all members are healthy, run `etcdctl defrag` on one at a time": (Code.DATABASE_FRAGMENTED,),
    "set the same auto-compaction-retention on all members, and restart them one at a time":
        (Code.NOT_COMPACTED, Code.COMPACTION_NEVER_RUNS, Code.COMPACTION_DIFFERS),
    # The network.
    "repair the network and the firewalls between the peer URLs":
        (Code.NO_LEADER, Code.SEVERAL_LEADERS, Code.CUT_OFF_FROM_LEADER, Code.LEADERS_DIFFER,
         Code.TERMS_DIFFER, Code.PEERS_DISCONNECTED, Code.PEERS_UNREACHABLE, Code.PEER_CONNECTION_FLAPS,
         Code.PEER_MESSAGES_LOST, Code.TCP_FAILS),
    "repair the slow disk or link, or raise heartbeat-interval and election-timeout on all members":
        (Code.FREQUENT_ELECTIONS, Code.PEER_LATENCY),
    "while all members are healthy, restart the one that marks its peer as inactive":
        (Code.PEER_MARKED_INACTIVE,),
    "give all hosts and the links between them the same MTU": (Code.LARGE_PACKETS_LOST,),
    "make the members' names resolve on every node": (Code.DNS_FAILS, Code.POD_NAMES_UNRESOLVED),
    _OnNodes("add the members' addresses to NO_PROXY"): (Code.PROXY_IN_PATH,),
    "give the host its address back, or put the new one into its settings and the member list":
        (Code.PEER_URL_MISMATCH, Code.ADDRESS_CHANGED, Code.ADDRESS_UNAVAILABLE),
    "set --advertise-client-urls to an address that other machines can reach": (Code.LOOPBACK_ADVERTISED,),
    # Clients.
    "correct the client whose requests are refused":
        (Code.REQUESTS_TOO_LARGE, Code.REQUESTS_REFUSED, Code.HANDSHAKES_REFUSED),
    "make the clients send fewer or smaller requests":
        (Code.FREQUENT_LOGINS, Code.LARGE_READS, Code.WATCH_FAN_OUT, Code.SLOW_METHOD),
    "if those keys are not wanted, stop their writer first, then delete them, compact and defragment":
        (Code.PREFIX_FLOOD, Code.WRITE_FLOOD),
    "restart the client that holds them, and make it close them": (Code.HELD_GROWING, Code.HELD_MANY),
    "restart the client that has stopped reading its watch, or let it watch fewer keys":
        (Code.WATCHERS_BEHIND,),
    # Versions.
    "upgrade etcd where it is oldest, one minor version at a time":
        (Code.VERSION_HAS_ISSUES, Code.VERSIONS_TOO_FAR_APART),
    "finish the upgrade or the downgrade, one member at a time": (Code.VERSIONS_DIFFER,),
    "finish it, or cancel it: etcdctl downgrade cancel": (Code.DOWNGRADE_UNFINISHED,),
    _OnNodes("install the etcd version that it last ran, or that the other members run"):
        (Code.VERSION_INCOMPATIBLE, Code.BINARY_VERSION_WRONG),
    # Kubernetes.
    "raise the replicas to the number of members": (Code.SCALED_DOWN,),
    "correct that in the StatefulSet's template, or in the object that the pod needs":
        (Code.POD_REJECTED, Code.PODS_WAIT_IN_ORDER, Code.POD_UNSCHEDULABLE, Code.POD_MOUNT_FAILS,
         Code.POD_SANDBOX_FAILS, Code.POD_IMAGE_UNAVAILABLE, Code.POD_CONTAINER_INVALID, Code.POD_EVICTED,
         Code.POD_NOT_STARTING, Code.POD_WOULD_NOT_RETURN, Code.PROBE_KILLS, Code.PROBE_FAILS,
         Code.SERVICE_MISSES_PODS),
    "give the PVC a StorageClass or a volume that can bind it": (Code.POD_VOLUME_UNBOUND, Code.PVC_UNBOUND),
    "restart the kubelet on its node, or the controller of the pod's finalizer": (Code.POD_NOT_TERMINATING,),
    "remove any partition of the updateStrategy, and restart the pods one at a time": (Code.POD_OUTDATED,),
    "stop the autoscaler from changing this StatefulSet": (Code.AUTOSCALER,),
    "cover etcd's pods with exactly one PodDisruptionBudget, whose minAvailable is the quorum":
        (Code.BUDGET_MISSING, Code.BUDGET_UNSAFE, Code.BUDGETS_OVERLAP),
    # etcdtui itself.
    Instruction("remove it as shown by", (Command("cleanup"),)):
        (Code.FENCE_LEFT, Code.GATE_LEFT, Code.STRATEGY_LEFT),
    Instruction("repair what keeps it from saving snapshots, or start", (Command("record"),)):
        (Code.NO_SNAPSHOT, Code.SNAPSHOT_OVERDUE),
    "correct that target of `on_finding` in the profile": (Code.ALERT_NOT_DELIVERED,),
    "give etcdtui the access or the tool that the message names":
        (Code.LOGIN_FAILED, Code.PERMISSION_MISSING, Code.TOOL_MISSING, Code.RESTORE_UNAVAILABLE),
    "remove the obstacle that the message names": (Code.CHECK_FAILED,),
}  # fmt: skip
STEPS: dict[str, Step] = {code: step for step, codes in _BY_STEP.items() for code in codes}


def step_for(code: str, members: Iterable[str] = ()) -> Step:
    """Return the step for a problem of these members. Empty for a check that has no codes."""
    step = STEPS.get(code, "")
    if isinstance(step, _OnNodes):
        return Instruction(str(step), nodes=tuple(filter(None, dict.fromkeys(members))))
    return step


def with_step(finding: Finding) -> Finding:
    """Give a problem or a tip the step of its code, unless it has a more exact one or is a consequence."""
    needs_step = finding.is_problem or finding.severity is Severity.ADVICE
    if not needs_step or finding.manual or finding.follows or finding.code not in STEPS:
        return finding
    return replace(finding, manual=(step_for(finding.code, finding.members),))


def has_general_step(finding: Finding) -> bool:
    """Return whether a finding's manual fix is only the step of its code."""
    return finding.manual == (step_for(finding.code, finding.members),)

"""Every label of etcd's counter ``grpc_server_handled_total``: the methods and the codes.

Sources: ``/metrics`` of etcd 3.4.23, 3.5.36, 3.6.17 and 3.7.4, and ``server/etcdserver/api/v3rpc`` of 3.5 to
3.7. The causes of a code are in `etcdtui.model.findings.grpc_causes`.
"""

from enum import Enum, auto
from typing import NamedTuple


class CallOutcome(Enum):
    SUCCESS = auto()
    MISTAKE = auto()
    """A refusal that no healthy client causes again and again."""
    EXPIRED = auto()
    """A refusal that stays until the client renews its token or lease."""
    REFUSAL = auto()
    ABANDONED = auto()
    FAILURE = auto()
    """etcd's own alerts treat the code as a failure."""


CODES = {
    "OK": CallOutcome.SUCCESS,
    "InvalidArgument": CallOutcome.MISTAKE,
    "PermissionDenied": CallOutcome.MISTAKE,
    # etcd does not count a call of a method that its version lacks, so a client may probe for one.
    "Unimplemented": CallOutcome.MISTAKE,
    "Unauthenticated": CallOutcome.EXPIRED,
    "NotFound": CallOutcome.EXPIRED,
    "OutOfRange": CallOutcome.REFUSAL,
    "Canceled": CallOutcome.ABANDONED,
    "DeadlineExceeded": CallOutcome.FAILURE,
    "FailedPrecondition": CallOutcome.FAILURE,
    "ResourceExhausted": CallOutcome.FAILURE,
    "Unavailable": CallOutcome.FAILURE,
    "DataLoss": CallOutcome.FAILURE,
    "Unknown": CallOutcome.FAILURE,
    # No error of etcd has the remaining codes, so they have no remedy.
    "Internal": CallOutcome.FAILURE,
    "AlreadyExists": CallOutcome.REFUSAL,
    "Aborted": CallOutcome.REFUSAL,
}


class MethodUse(Enum):
    DATA = auto()
    """Applications call it, and it returns at once."""
    STREAM = auto()
    LOCK = auto()
    """It counts all of etcd's own errors as Unknown."""
    MONITORING = auto()
    """Any user may call it. etcdtui's polls do."""
    MAINTENANCE = auto()
    """It needs the role root. Before 3.6, a refused user is counted as Unknown."""
    ADMINISTRATION = auto()
    """It needs the role root."""
    HEALTH = auto()
    """gRPC's health service says nothing about the requests of applications, so its counters are not read."""


class Method(NamedTuple):
    use: MethodUse
    normal: tuple[str, ...] = ()
    """The error codes that healthy clients cause. They are never shown."""
    harmless: tuple[str, ...] = ()
    """The error codes that healthy clients may cause again and again. They are evidence, but no finding."""


_TIMED_OUT = ("Canceled", "DeadlineExceeded", "Unavailable", "Unknown")
_CLIENT_LEFT = (*_TIMED_OUT, "Internal")
_GAVE_UP = ("Canceled", "DeadlineExceeded")
_POLLED = Method(MethodUse.MONITORING, _TIMED_OUT, ("FailedPrecondition",))
"""A poll ends with its process, or fails with its member. A learner refuses most polls."""
_ACCOUNTS = Method(MethodUse.ADMINISTRATION, harmless=("FailedPrecondition",))
"""Provisioning tools look up, add and delete users and roles whether or not they exist."""

METHODS = {
    **dict.fromkeys(("Range", "Put", "DeleteRange", "Txn"), Method(MethodUse.DATA)),
    **dict.fromkeys(("LeaseGrant", "LeaseTimeToLive"), Method(MethodUse.DATA)),
    "Compact": Method(MethodUse.DATA, ("OutOfRange",)),  # another client has compacted first
    "LeaseRevoke": Method(MethodUse.DATA, ("NotFound",)),  # the lease has expired first
    "Authenticate": Method(
        MethodUse.DATA, ("FailedPrecondition",)
    ),  # a password, while authentication is off
    **dict.fromkeys(("Watch", "LeaseKeepAlive", "Observe"), Method(MethodUse.STREAM, _CLIENT_LEFT)),
    "RangeStream": Method(MethodUse.STREAM, (*_GAVE_UP, "Unavailable")),
    "Snapshot": Method(MethodUse.STREAM, (*_GAVE_UP, "Unavailable")),
    **dict.fromkeys(("Lock", "Campaign"), Method(MethodUse.LOCK, _GAVE_UP)),  # a standby stops waiting
    **dict.fromkeys(("Unlock", "Proclaim", "Resign"), Method(MethodUse.LOCK)),
    "Leader": Method(MethodUse.LOCK, ("Unknown",)),  # nobody is elected
    **dict.fromkeys(("MemberList", "Alarm", "LeaseLeases"), _POLLED),
    # Some versions answer these only for root, and their callers do without.
    **dict.fromkeys(("Status", "AuthStatus"), _POLLED._replace(harmless=("PermissionDenied",))),
    **dict.fromkeys(("Defragment", "Hash", "MoveLeader", "Downgrade"), Method(MethodUse.MAINTENANCE)),
    "HashKV": Method(MethodUse.MAINTENANCE, harmless=("OutOfRange",)),  # a compaction came first
    **dict.fromkeys(("MemberAdd", "MemberRemove", "MemberUpdate"), Method(MethodUse.ADMINISTRATION)),
    "MemberPromote": Method(
        MethodUse.ADMINISTRATION, ("FailedPrecondition",)
    ),  # retried until the learner is ready
    **dict.fromkeys(("AuthEnable", "AuthDisable"), Method(MethodUse.ADMINISTRATION)),
    **dict.fromkeys(("UserAdd", "UserGet", "UserList", "UserDelete", "UserChangePassword"), _ACCOUNTS),
    **dict.fromkeys(("UserGrantRole", "UserRevokeRole", "RoleAdd", "RoleGet", "RoleList"), _ACCOUNTS),
    **dict.fromkeys(("RoleDelete", "RoleGrantPermission", "RoleRevokePermission"), _ACCOUNTS),
    **dict.fromkeys(("Check", "List"), Method(MethodUse.HEALTH)),
}
_OF_A_LATER_VERSION = Method(MethodUse.ADMINISTRATION)


def method_of(name: str) -> Method:
    return METHODS.get(name, _OF_A_LATER_VERSION)


def methods_for(*uses: MethodUse) -> frozenset[str]:
    return frozenset(name for name, method in METHODS.items() if method.use in uses)


def codes_for(*outcomes: CallOutcome) -> frozenset[str]:
    return frozenset(code for code, outcome in CODES.items() if outcome in outcomes)


def is_error(method: str, code: str) -> bool:
    """Return False for a success, and for the codes that healthy clients cause."""
    return code != "OK" and code not in method_of(method).normal

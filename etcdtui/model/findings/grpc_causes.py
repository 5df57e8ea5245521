"""The causes of each gRPC code. etcd's metrics have the code of a failed call, but not its message.

Sources: ``api/v3rpc/rpctypes/error.go`` and ``server/etcdserver/api/v3rpc`` of etcd 3.5.36, 3.6.17
and 3.7.4. Each error of ``error.go`` has a row in `REASONS` or `NEVER_COUNTED`.
"""

from collections.abc import Callable, Collection
from functools import partial
from typing import NamedTuple

from etcdtui.model.health import Instruction, Step
from etcdtui.model.monitoring.grpc_api import METHODS, MethodUse, methods_for
from etcdtui.model.monitoring.traffic import Traffic
from etcdtui.suggestions import Command

DEFAULT_REQUEST_BYTES = 3 << 19
MAX_REQUEST_BYTES = 10 << 20
DEFAULT_TXN_OPS = 128
GRPC_OVERHEAD = 1 << 19
"""gRPC drops a request that exceeds the limit by more than this, and etcd does not count it."""
MAX_STANDBY_RATE = 1.0
"""Attempts per second of a client that waits for a lock."""
LOCKS = methods_for(MethodUse.LOCK)
_PUTS = ("Put", "Txn")
_READS = ("Range", "RangeStream", "Txn")
_KEYS = (*_PUTS, *_READS, "DeleteRange")
_WRITES = (*_PUTS, "DeleteRange", "Compact", "LeaseGrant", "LeaseRevoke")
_MAINTENANCE = methods_for(MethodUse.MAINTENANCE) | {"Snapshot"}
_FOR_ROOT = _MAINTENANCE | methods_for(MethodUse.ADMINISTRATION) | {"Status", "AuthStatus", "Alarm"}
_ONCE_OPEN = frozenset(("MemberList", "Status", "Alarm", "LeaseLeases"))
"""These need a login in 3.5.36, but not in 3.4.23."""
_WITH_USER = METHODS.keys() - _ONCE_OPEN - {"Authenticate"}
_USER_CHANGES = ("UserGet", "UserDelete", "UserChangePassword", "UserGrantRole", "UserRevokeRole")
_ROLE_CHANGES = ("RoleGet", "RoleDelete", "RoleGrantPermission", "RoleRevokePermission", "UserGrantRole")
_MEMBER_CHANGES = ("MemberAdd", "MemberRemove", "MemberUpdate", "MemberPromote")


class MemberFacts(NamedTuple):
    """The facts about a member that rule causes out. The defaults rule out nothing."""

    version: tuple[int, ...] | None = None
    may_have_users: bool = True
    may_be_learner: bool = True
    may_be_large: bool = True
    """Whether it has received enough bytes for the failed calls to exceed the limit."""
    max_request_bytes: int = DEFAULT_REQUEST_BYTES
    max_txn_ops: int = DEFAULT_TXN_OPS


class Reason(NamedTuple):
    error: str
    """A part of the message that the client gets."""
    codes: tuple[str, ...]
    text: str
    step: Step | Callable[[MemberFacts], Step]
    methods: Collection[str] = ()
    """Empty for all methods."""
    needs: Callable[[MemberFacts], bool] = lambda _: True
    earlier: tuple[tuple[int, ...], str] | None = None
    """A version, and the code that versions before it may count instead."""
    also: tuple[str, ...] = ()
    """Parts of other messages with the same cause and step."""
    passes: bool = False
    """Whether it comes and goes with elections, load or an alarm, so that a few errors prove no problem."""

    def cause(self, facts: MemberFacts) -> str:
        return self.text.format_map(facts._asdict())

    def fix(self, facts: MemberFacts) -> Step:
        return self.step(facts) if callable(self.step) else self.step

    def conditional_fix(self, facts: MemberFacts) -> Step:
        condition = f'on "{self.error}", ' if self.error else "on any other error, "
        step = self.fix(facts)
        if isinstance(step, str):
            return condition + step
        return step._replace(text=condition + step.text, otherwise=condition + step.otherwise)


def higher_request_limit(facts: MemberFacts) -> str:
    limit = facts.max_request_bytes
    return f"max-request-bytes={max(limit + GRPC_OVERHEAD, min(2 * limit, MAX_REQUEST_BYTES))}"


def _or_set(step: str, setting: str) -> Step:
    otherwise = f"{step}, or set {setting} and restart the members one at a time"
    return Instruction(f"{step}, or run", (Command.action("settings set", settings=setting),), (), otherwise)


def _users(facts: MemberFacts) -> bool:
    return facts.may_have_users


TOO_LARGE = Reason(
    "request is too large", ("InvalidArgument",),
    "The requests are larger than max-request-bytes={max_request_bytes}.",
    lambda facts: _or_set("store smaller values", higher_request_limit(facts)),
    _PUTS, lambda facts: facts.may_be_large,
)  # fmt: skip
EXPIRED_TOKEN = Reason(
    "invalid auth token", ("Unauthenticated",),
    "The client keeps using an auth token that has expired, or that a restart has invalidated.",
    "restart the client so that it logs in again, and make it renew its token", needs=_users,
)  # fmt: skip
GAVE_UP = Reason(
    "context deadline exceeded", ("Canceled", "DeadlineExceeded"),
    "The clients give up before etcd responds.",
    "raise the timeout of the client, or reduce the load on the member",
    earlier=((3, 6), "Unknown"), also=("request canceled",), passes=True,
)  # fmt: skip
_OLD_TOKEN = Reason(
    "auth store is old", ("InvalidArgument",),
    "The client's JWT token is older than the last change of a user or a role.",
    "make the client log in again", _WITH_USER - _FOR_ROOT, _users,
)  # fmt: skip
_NO_USER = Reason(
    "user name is empty", ("InvalidArgument",),
    "The client sends no user, although authentication is enabled.",
    "give the client a user and its password", _WITH_USER, _users,
)  # fmt: skip
_NOT_ROOT = Reason(
    "permission denied", ("PermissionDenied",),
    "The client's user lacks the role root.",
    "stop these requests, or give a trusted client the role root",
    _FOR_ROOT, _users,
)  # fmt: skip
REASONS = (
    TOO_LARGE,
    Reason("authentication failed", ("InvalidArgument",), "The user or its password is wrong.",
           "correct the user or the password of the client", ["Authenticate"]),
    Reason("no password user", ("Unknown",), "The client sends a password for a user that has none.",
           "make the client log in with its certificate", ["Authenticate"], _users),
    _NO_USER,
    _NO_USER._replace(
        text='The client asks without a login, and gets "user name is empty". Older versions of etcd '
        "answered this method without one.",
        step="give the client a user and its password. If it has one, upgrade the client so that it logs in "
        "before it asks",
        methods=_ONCE_OPEN,
    ),
    _OLD_TOKEN,
    _OLD_TOKEN._replace(error="header is old", codes=(), methods=_KEYS, earlier=((3, 5, 2), "Unknown")),
    Reason("too many operations", ("InvalidArgument",),
           "The transactions have too many operations, more than max-txn-ops={max_txn_ops}.",
           lambda facts: _or_set("split the transactions", f"max-txn-ops={8 * facts.max_txn_ops}"), ["Txn"]),
    Reason("duplicate key", ("InvalidArgument",), "A transaction writes a key twice.",
           "write each key once", ["Txn"]),
    Reason("", ("InvalidArgument",), "The request is malformed, such as an empty key or an invalid option.",
           "correct the request in the application", _KEYS,
           also=("key is not provided", "key not found", "value is provided", "lease is provided",
                 "invalid sort option")),
    Reason("RangeStream does not support", ("Unimplemented",),
           "The client asks RangeStream for a custom sort order, or for a filter on the create or mod "
           "revision. Only Range supports those.",
           "make the client use Range for these reads, or sort and filter the keys itself", ["RangeStream"]),
    Reason("permission denied", ("PermissionDenied",),
           "The client's user does not exist, or its roles lack the permission for these keys. "
           "Without a password, the user is the common name of the client's certificate.",
           "add the user if it is missing, and grant it a role with the permission for the keys, "
           "or correct the application's prefix", METHODS.keys() - _FOR_ROOT, _users),
    _NOT_ROOT,
    EXPIRED_TOKEN,
    *(reason._replace(codes=(), text=text, methods=_MAINTENANCE, needs=lambda facts: facts.may_have_users,
                      earlier=((3, 6), "Unknown"))
      for reason, text in ((_NO_USER, "The client sends no user."), (_NOT_ROOT, _NOT_ROOT.text),
                           (EXPIRED_TOKEN, "Its token has expired."))),
    Reason("", ("Unknown",), "The database file is not usable, or the client has left.",
           "read the error in the log of the member", _MAINTENANCE - {"MoveLeader", "Downgrade"}),
    Reason("lease not found", ("NotFound",),
           "The client keeps using a lease that has expired or was revoked.",
           "restart the client so that it gets a new lease, and make it do so whenever its lease is lost",
           (*_PUTS, "Lock", "Campaign", "Proclaim", "LeaseRevoke")),
    Reason("has been compacted", ("OutOfRange",), "The client asks for a revision that was compacted.",
           "restart the client so that it reads the current revision, or raise auto-compaction-retention",
           (*_READS, "HashKV", "Compact")),
    Reason("future revision", ("OutOfRange",),
           "The client asks for a revision that does not exist, as after a restore.",
           "restart the client", (*_READS, "HashKV", "Compact")),
    Reason("too large lease TTL", ("OutOfRange",), "The TTL of the lease is above 9,000,000,000 s.",
           "give the TTL in seconds", ["LeaseGrant"]),
    Reason("lease already exists", ("FailedPrecondition",), "The client grants a lease ID that exists.",
           "let etcd choose lease IDs", ["LeaseGrant"]),
    Reason("not supported for learner", ("FailedPrecondition",), "The member is a learner.",
           "give the client only the endpoints of voters", needs=lambda facts: facts.may_be_learner,
           earlier=((3, 6), "Unavailable")),
    Reason("database space exceeded", ("ResourceExhausted",), "The database is at its quota.",
           "free space in the database", (*_PUTS, "Lock", "Campaign", "LeaseGrant"), passes=True),
    GAVE_UP,
    # The server returns the client's form of this error, which has no gRPC code.
    Reason("too many requests", ("Unknown",), "The member is too slow to apply the writes that it gets.",
           "write less, or give the member a faster disk", _WRITES, passes=True),
    Reason("no leader", ("Unavailable",), "The member has no leader, or the leader has changed.",
           "repair the network between the members", also=("leader changed",), passes=True),
    Reason("request timed out", ("Unavailable",), "A quorum does not confirm the requests in time.",
           "reduce the load, or give the members faster disks", passes=True),
    Reason("corrupt cluster", ("DataLoss",), "The alarm CORRUPT is active.", "resolve that alarm", _KEYS,
           passes=True),
    Reason("election: not leader", ("Unknown",), "The client has lost the election that it had won.",
           "make the client campaign again", ["Proclaim"]),

    Reason("Peer URLs already exists", ("FailedPrecondition",), "The member list already has this member.",
           "start the member that was added, instead of adding it again", ("MemberAdd", "MemberUpdate"),
           also=("member ID already exist",)),
    Reason("member URLs are invalid", ("InvalidArgument",), "A peer URL is invalid.",
           "give each peer URL a scheme, a host and a port", ("MemberAdd", "MemberUpdate")),
    Reason("member not found", ("NotFound",), "The client names a member ID that is not in the member list.",
           "make the client read the current member list", _MEMBER_CHANGES),
    # The server returns the client's form of this error too.
    Reason("not enough started members", ("Unknown",),
           "Too few members would be running for a quorum after the change.",
           "start the members that were added, before the next change", ("MemberAdd", "MemberRemove")),
    Reason("", ("Unknown",), "etcd returns another error that has no gRPC code.",
           "read the error in the log of the member", (*_MEMBER_CHANGES, "Proclaim")),
    Reason("unhealthy cluster", ("Unavailable",),
           "etcd refuses the change, because members are down or have only just connected.",
           "bring all members back, and retry after 5 s", ("MemberAdd", "MemberRemove"), passes=True),
    Reason("too many learner members", ("FailedPrecondition",), "The cluster allows no further learner.",
           "promote or remove a learner first", ["MemberAdd"]),
    Reason("can only promote a learner", ("FailedPrecondition",),
           "The learner has not caught up yet, or is already a voter.",
           "retry until the member is a voter", ["MemberPromote"], passes=True),
    Reason("not leader", ("FailedPrecondition",), "The client asks a follower to hand over the leadership.",
           "send the request to the leader", ["MoveLeader"]),
    Reason("bad leader transferee", ("FailedPrecondition",), "The new leader is a learner, or no member.",
           "name a voter as the new leader", ["MoveLeader"]),
    Reason("downgrade target version", ("InvalidArgument",), "etcd cannot be downgraded to this version.",
           "name the previous minor version", ["Downgrade"]),
    Reason("downgrade job", ("FailedPrecondition",),
           "The client enables a downgrade that is in progress, or cancels one that is not.",
           "make the client check the state of the downgrade first", ["Downgrade"]),
    Reason("cluster version not found", ("FailedPrecondition",), "The cluster has no version yet.",
           "retry when all members run", ["Downgrade"], earlier=((3, 6), "Unavailable"), passes=True),

    Reason("root user does not", ("FailedPrecondition",), "There is no user root with the role root.",
           "add the user root and grant it the role root, before authentication is enabled", ["AuthEnable"]),
    Reason("authentication is not enabled", ("FailedPrecondition",),
           "The client logs in, although authentication is disabled.",
           "remove the user from the client's settings", ["Authenticate"]),
    Reason("name already exists", ("FailedPrecondition",), "The user or the role exists.",
           "make the client look it up first", ("UserAdd", "RoleAdd")),
    Reason("user name not found", ("FailedPrecondition",), "The user does not exist.",
           "add the user, or correct its name", _USER_CHANGES),
    Reason("role name not found", ("FailedPrecondition",), "The role does not exist.",
           "add the role, or correct its name", _ROLE_CHANGES),
    Reason("is not granted", ("FailedPrecondition",),
           "The client revokes a role or a permission that was not granted.",
           "make the client look it up first", ("UserRevokeRole", "RoleRevokePermission")),
    Reason("role name is empty", ("InvalidArgument",), "The new role has no name.",
           "name the role", ["RoleAdd"]),
    Reason("permission not given", ("InvalidArgument",), "The grant has no permission.",
           "name the keys and the permission", ["RoleGrantPermission"]),
    Reason("invalid auth management", ("InvalidArgument",),
           "The change would take root away while authentication is enabled, or its key range is invalid.",
           "keep the user root and its role, or correct the range",
           ("UserDelete", "UserRevokeRole", "RoleDelete", "RoleGrantPermission")),
)  # fmt: skip
NEVER_COUNTED = {
    "watch canceled": "a closed watch, which is normal",
    "server stopped": "the counters end with the process",
    "not capable": "a new member returns it only until it knows the version of the cluster",
    "cluster ID mismatch": "only peers get it, over HTTP",
    "invalid client api version": "it needs a header that is not UTF-8, which no client library sends",
}
"""The errors that have no remedy, because they explain no lasting count."""


class Excuse(NamedTuple):
    """Errors of healthy clients, which other counters tell from those of a failing client."""

    methods: Collection[str]
    code: str
    applies: Callable[[Traffic, int, MemberFacts], bool]
    """Gets the period and the number of the errors."""
    is_shown: bool = True
    """Whether the errors are still evidence."""


def _has_logins(period: Traffic, errors: int, _: MemberFacts) -> bool:
    return period.calls("Authenticate").codes.get("OK", 0) >= errors / 2


def _is_retried(period: Traffic, errors: int, facts: MemberFacts, method: str) -> bool:
    calls = period.calls(method)
    return _has_logins(period, errors, facts) and calls.count + calls.open >= 2 * errors


def _is_health_check(period: Traffic, errors: int, facts: MemberFacts) -> bool:
    if (facts.version or (3, 5)) < (3, 5):
        return _has_logins(period, errors, facts)
    return period.calls("Alarm").count >= errors / 2


def _is_standby(period: Traffic, errors: int, facts: MemberFacts) -> bool:
    # With authentication, etcd fails to delete the key. Only the rate then shows that the calls have waited.
    has_waited = period.deleted >= errors / 2 or (
        facts.may_have_users and period.rate(errors) <= MAX_STANDBY_RATE
    )
    return (facts.version or ()) < (3, 6) and has_waited


EXCUSES = (
    # A standby that stops waiting deletes its key, while a refused call never had one.
    Excuse(("Lock", "Campaign"), "Unknown", _is_standby, is_shown=False),
    # The token of an idle client expires. The client logs in again, and its next attempt succeeds.
    *(Excuse([method], "Unauthenticated", partial(_is_retried, method=method), is_shown=False)
      for method in METHODS),
    # etcdtui on another machine asks before it logs in, because a login needs a quorum.
    Excuse(["Status"], "InvalidArgument", _has_logins),
    # `etcdctl endpoint health` takes this refusal as a success. It logs in, and since 3.5 lists the alarms.
    Excuse(["Range"], "PermissionDenied", _is_health_check),
    # A few of kube-apiserver's paged lists outlast a compaction.
    Excuse(_READS, "OutOfRange", lambda period, errors, _: errors < period.calls("Range").count / 100),
)  # fmt: skip


def excuse_for(method: str, code: str, period: Traffic, facts: MemberFacts) -> Excuse | None:
    """Return the row by which healthy clients explain a method's errors in a period."""
    errors = period.calls(method).codes.get(code, 0)
    listed = (excuse for excuse in EXCUSES if code == excuse.code and method in excuse.methods)
    return next((excuse for excuse in listed if excuse.applies(period, errors, facts)), None)


def possible_reasons(method: str, code: str, facts: MemberFacts) -> list[Reason]:
    """Return the reasons for a code that the method, the version and the other facts leave possible."""

    def has_code(reason: Reason) -> bool:
        if method in LOCKS and reason is not GAVE_UP and code == "Unknown":
            return True
        version, earlier_code = reason.earlier or ((), "")
        return code in reason.codes or (code == earlier_code and (facts.version or ()) < version)

    listed = [item for item in REASONS if (not item.methods or method in item.methods) and has_code(item)]
    listed.sort(key=lambda item: not item.error)
    # Old versions do not report whether there are users, but PermissionDenied proves it.
    return [reason for reason in listed if reason.needs(facts)] or [
        item for item in listed if item.needs is _users
    ]


def meaning_of(method: str, code: str) -> str:
    """List etcd's errors with this code, or explain the only one."""
    reasons = possible_reasons(method, code, MemberFacts())
    if not reasons:
        return ""
    if len(reasons) == 1:
        return reasons[0].cause(MemberFacts())
    return "One of: " + ", ".join(reason.error or "a malformed request" for reason in reasons)

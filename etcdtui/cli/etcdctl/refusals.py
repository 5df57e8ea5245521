"""Replaces a refusal of etcdtui by etcd's answer if etcd would have refused as well.

The request is not sent to get that answer, because etcd might carry out what a safety check has refused.
"""

import contextlib
from collections.abc import Callable, Iterator

from etcdtui.cli.etcdctl.cluster import reason
from etcdtui.cli.etcdctl.lines import BAD_CONNECTION, ERROR, LineError
from etcdtui.errors import EtcdtuiError, GuardRefused, LoginRefused, NotPermitted, UsageError
from etcdtui.exit_codes import REFUSED
from etcdtui.model.cluster import ClusterState, EndpointRow, State
from etcdtui.model.releases.versions import minor_version
from etcdtui.model.state import membership
from etcdtui.ops.actions.members.checks import etcd_allows, predict
from etcdtui.ops.arguments.members import EtcdAllows
from etcdtui.ops.engine.executors import CALL_TIMEOUT
from etcdtui.runtime.session import Session

BAD_TRANSFEREE = "etcdserver: bad leader transferee"
_FUTURE_REVISION = 1 << 62
_RAW_PREFIX = "auth: "
"""Before 3.6, HashKV and Defragment return the auth store's errors as they are. Other calls convert them."""


def _denial(session: Session, row: EndpointRow) -> str:
    """Return a member's error for a request that needs the root role; empty if it is not denied.

    For the hash of a future revision, etcd checks the role first, and then has nothing to read.
    Raises LineError if the login is rejected.
    """
    try:
        session.reader(row.endpoint).hash_kv(CALL_TIMEOUT, revision=_FUTURE_REVISION)
    except LoginRefused as error:
        raise LineError(reason(error), BAD_CONNECTION) from None
    except EtcdtuiError as error:
        return reason(error) if isinstance(error, NotPermitted) else ""
    return ""


def denial_of_defrag(session: Session, row: EndpointRow) -> str:
    """Return the error that etcdctl prints if a member denies its defragmentation. Raises LineError."""
    message = _denial(session, row)
    return f"rpc error: code = Unknown desc = {message}" if message.startswith(_RAW_PREFIX) else message


def _require_root(session: Session) -> None:
    """Raise LineError with etcd's answer if it denies the requests that need the root role."""
    state = session.state()
    row = state.leader_row or next((row for row in state.rows if row.state is State.NOT_PERMITTED), None)
    if row is not None and (message := _denial(session, row)):
        raise LineError(message.replace(_RAW_PREFIX, "etcdserver: ", 1), ERROR)


def predicted(change: EtcdAllows, state: ClusterState) -> str:
    """Return etcd's error for a membership change; empty unless it is certain."""
    answer = etcd_allows(change, state)
    # A member that etcdtui cannot reach may still be connected to its peers.
    is_certain = not answer.ok and not answer.overridable and bool(state.answers)
    return predict(change, state).message if is_certain else ""


@contextlib.contextmanager
def of_member_change(session: Session, error_of: Callable[[ClusterState], str]) -> Iterator[None]:
    """Report a refusal in the block as etcd does, which checks the user first.

    Args:
        error_of: returns etcd's error for a permitted user; empty if etcd might accept the change.
    """
    try:
        yield
    except (LineError, GuardRefused, UsageError) as error:
        is_refusal = error.exit_code == REFUSED or isinstance(error, UsageError)
        if is_refusal or error.exit_code == ERROR:
            _require_root(session)
        state = session.state()
        if is_refusal and state.members_known and (message := error_of(state)):
            raise LineError(message, ERROR) from None
        if isinstance(error, UsageError):
            # Its exit code would mean a failed connection.
            raise LineError(str(error), ERROR) from None
        raise


@contextlib.contextmanager
def of_maintenance(session: Session) -> Iterator[None]:
    """Report a failed MoveLeader or Alarm as denied if the user lacks the root role. 3.4 needs no role."""
    try:
        yield
    except LineError as error:
        state = session.state()
        needs_no_role = state.members_known and minor_version(membership.leader_version(state)) < (3, 5)
        if error.exit_code == ERROR and not needs_no_role:
            _require_root(session)
        raise

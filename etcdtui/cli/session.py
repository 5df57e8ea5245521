"""Opens the selected cluster for a command and waits for its first complete state."""

from __future__ import annotations

import argparse
import contextlib
import gc
import time
from collections.abc import Iterator
from importlib import import_module

from etcdtui.cli.command_signals import deferred_signals
from etcdtui.cli.results import Output
from etcdtui.cli.target import ask_password, choose, read_config, settings_for, terminal_prompter
from etcdtui.config.profiles import Config, Profile, UiSettings
from etcdtui.errors import ProviderError
from etcdtui.model.cluster import ClusterState, RunState, State
from etcdtui.model.quorum import is_settled
from etcdtui.model.text import sanitize
from etcdtui.providers.base import Connectable, Provider
from etcdtui.providers.factory import open_provider
from etcdtui.runtime.session import PENDING_WAIT, Session

GRPC_PACKAGE = "etcdtui.etcd.rpc"
_POLL_INTERVAL = 0.02


@contextlib.contextmanager
def opened(
    args: argparse.Namespace,
    config: Config | None = None,
    *,
    read_only: bool = True,
    patient: bool = False,
) -> Iterator[tuple[Session, float]]:
    """Yield a running session for the cluster named in the arguments, and its timeout.

    Args:
        config: the configuration, if it has already been read.
        read_only: whether to disable all changes, regardless of the configuration.
        patient: whether to continue if no host or API server is reachable yet.
    """
    config = config or read_config(args)
    profile = choose(args, config)
    settings = settings_for(args, config, profile)
    # Bootstrapping sets this password for root, so it must be confirmed.
    new = getattr(args, "action", "") == "bootstrap" and not args.dry_run
    provider = open_provider(profile, ask=ask_password(new=new), prompter=terminal_prompter())
    Output.cluster = provider.name
    with running(provider, profile, settings, read_only=read_only, patient=patient) as session:
        yield session, settings.timeout


@contextlib.contextmanager
def running(
    provider: Provider,
    profile: Profile,
    settings: UiSettings,
    *,
    read_only: bool = True,
    patient: bool = False,
) -> Iterator[Session]:
    """Connect a provider and yield a running session for it. See `opened` for the arguments."""
    # Import before the timeout starts, because on a busy machine the import can exceed the poll timeout.
    with deferred_signals():
        import_module(GRPC_PACKAGE)
    _connect(provider, patient=patient)
    session = Session.of(provider, profile, settings, read_only=read_only)
    gc.freeze()
    gc.enable()
    try:
        session.start()
        yield session
    finally:
        session.close()


HOSTS_CONNECT_TIMEOUT = 20.0


def _connect(provider: Provider, *, patient: bool) -> None:
    """Connect a provider that needs a connection. Raises ProviderError unless `patient`."""
    if not isinstance(provider, Connectable):
        return
    try:
        provider.connect(HOSTS_CONNECT_TIMEOUT)
    except BaseException as error:
        if patient and isinstance(error, ProviderError):
            return
        provider.close()
        raise


def wait_for_snapshot(session: Session, timeout: float) -> ClusterState:
    """Wait until the member list and every endpoint have been polled and no election is in progress.

    Args:
        timeout: seconds for one poll. This function may take twice as long, or longer while a host is being
            probed or this machine is overloaded. It stops waiting if no endpoint responds, unless the nodes
            are running and the connection is slow.
    """
    began = last_pending = time.monotonic()
    left = usual = 2 * timeout + 0.5
    while True:
        state = session.fresh(left)
        pending, now = state.is_pending, time.monotonic()
        # The member list can only be read once no poll is pending, so restart the timeout until then.
        last_pending = now if pending else last_pending
        left = (began + max(usual, PENDING_WAIT) if pending else last_pending + usual) - now
        # Wait out an election: it is brief and must not be reported as a lost quorum.
        settled = _complete(state) and is_settled(state) and not pending
        settled = settled and not (session.connects_first and _may_still_respond(state))
        # Do not start a poll that cannot finish, or healthy members would be reported as unknown.
        if settled or left < timeout + _POLL_INTERVAL:
            return state
        time.sleep(_POLL_INTERVAL)


def readable(args: argparse.Namespace, stack: contextlib.ExitStack, *, read_only: bool = True) -> Session:
    """Return a session whose keys can be read, open until the stack is closed. Raises NothingAnswers."""
    from etcdtui.runtime.keys.revisions import NothingAnswers

    session, timeout = stack.enter_context(opened(args, read_only=read_only))
    rows = wait_for_snapshot(session, timeout).rows
    # A user who may not read the status may still be allowed to read keys.
    if not any(row.reading.answered or row.state is State.NOT_PERMITTED for row in rows):
        reasons = dict.fromkeys(sanitize(row.reading.reason) for row in rows if row.reading.reason)
        raise NothingAnswers("no endpoint answers", "; ".join(reasons))
    return session


def _may_still_respond(state: ClusterState) -> bool:
    """Return whether a running member has not responded yet, possibly because its connection is slow."""
    return any(
        row.endpoint
        and row.state in (State.DOWN, State.UNKNOWN)
        and row.node is not None
        and row.node.run_state is RunState.RUNNING
        and not row.reading.denied
        for row in state.rows
    )


def _complete(state: ClusterState) -> bool:
    if any(row.endpoint and row.reading.read_at is None for row in state.rows):
        return False
    if not any(row.reading.answered for row in state.rows):
        return True
    known = state.members_known or state.members_denied
    return known and (state.alarms is not None or bool(state.alarms_error))

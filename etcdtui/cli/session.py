"""Opens the selected cluster for a command, and waits for its first complete snapshot."""

from __future__ import annotations

import argparse
import contextlib
import gc
import time
from collections.abc import Iterator
from importlib import import_module

from etcdtui.cli.command_signals import held_back
from etcdtui.cli.results import Output
from etcdtui.cli.target import ask_password, choose, read_config, settings_for, terminal_prompter
from etcdtui.config.profiles import Config, Profile, UiSettings
from etcdtui.errors import ProviderError
from etcdtui.model.cluster import ClusterSnapshot, RunState, State
from etcdtui.model.quorum import is_settled
from etcdtui.model.text import sanitize
from etcdtui.providers.base import Connectable, Provider
from etcdtui.providers.factory import open_provider
from etcdtui.runtime.session import PENDING_WAIT, Session

LIBRARY = "etcdtui.etcd.rpc"
"""The package that imports gRPC."""
_PAUSE = 0.02
"""Seconds between two checks whether the snapshot is complete."""


@contextlib.contextmanager
def opened(
    args: argparse.Namespace,
    config: Config | None = None,
    *,
    read_only: bool = True,
    patient: bool = False,
) -> Iterator[tuple[Session, float]]:
    """Yield a running session for the cluster in the arguments, and its timeout.

    Args:
        config: the configuration, if it has been read already.
        read_only: whether to disable all changes, whatever the configuration says.
        patient: whether to go on if no host or API server can be reached yet.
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
    """Connect a provider and yield a running session for it; the arguments are those of `opened`."""
    # Imported before the timeout starts: on a busy machine it takes longer than a reading may.
    with held_back():
        import_module(LIBRARY)
    _connect(provider, patient=patient)
    session = Session.of(provider, profile, settings, read_only=read_only)
    gc.freeze()
    gc.enable()
    try:
        session.start()
        yield session
    finally:
        session.close()


CONNECT = 20.0
"""Seconds to connect to all hosts."""


def _connect(provider: Provider, *, patient: bool) -> None:
    """Connect a provider that needs a connection. Raises ProviderError unless `patient`."""
    if not isinstance(provider, Connectable):
        return
    try:
        provider.connect(CONNECT)
    except BaseException as error:
        if patient and isinstance(error, ProviderError):
            return
        provider.close()
        raise


def wait_for_snapshot(session: Session, timeout: float) -> ClusterSnapshot:
    """Return a snapshot with the member list and a reading of every endpoint, after an election.

    Args:
        timeout: seconds for one reading; this function may take twice that, and longer while a host is
            being examined or this machine is too busy. It stops waiting if no endpoint responds, except
            over slow connections to running nodes.
    """
    began = time.monotonic()
    left = usual = 2 * timeout + 0.5
    while True:
        snapshot = session.fresh(left)
        pending = snapshot.is_pending
        left = began + (max(usual, PENDING_WAIT) if pending else usual) - time.monotonic()
        # An election is not a lost quorum: it ends within moments.
        settled = _complete(snapshot) and is_settled(snapshot) and not pending
        settled = settled and not (session.far and _on_its_way(snapshot))
        # With less time than a reading takes, healthy members would be reported as unknown.
        if settled or left < timeout + _PAUSE:
            return snapshot
        time.sleep(_PAUSE)


def readable(args: argparse.Namespace, stack: contextlib.ExitStack, *, read_only: bool = True) -> Session:
    """Return a session whose keys can be read, open until the stack is closed. Raises NothingAnswers."""
    from etcdtui.runtime.moments import NothingAnswers

    session, timeout = stack.enter_context(opened(args, read_only=read_only))
    rows = wait_for_snapshot(session, timeout).rows
    # Who may not read a status may still read keys.
    if not any(row.reading.answered or row.state is State.NOT_PERMITTED for row in rows):
        reasons = dict.fromkeys(sanitize(row.reading.reason) for row in rows if row.reading.reason)
        raise NothingAnswers("no endpoint answers", "; ".join(reasons))
    return session


def _on_its_way(snapshot: ClusterSnapshot) -> bool:
    """Return whether a member is running and may still answer over a slow connection."""
    return any(
        row.endpoint
        and row.state in (State.DOWN, State.UNKNOWN)
        and row.node is not None
        and row.node.run_state is RunState.RUNNING
        and not row.reading.denied
        for row in snapshot.rows
    )


def _complete(snapshot: ClusterSnapshot) -> bool:
    if any(row.endpoint and row.reading.read_at is None for row in snapshot.rows):
        return False
    if not any(row.reading.answered for row in snapshot.rows):
        return True
    known = snapshot.members_known or snapshot.members_denied
    return known and (snapshot.alarms is not None or bool(snapshot.alarms_error))

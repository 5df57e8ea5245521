"""Opens the selected cluster for a command."""

import argparse
import contextlib
import os
import sys
import time
from collections.abc import Iterator
from functools import partial

from etcdtui.cli.command_signals import deferred_signals
from etcdtui.cli.output.printing import print_error
from etcdtui.cli.output.results import Output
from etcdtui.cli.target import (
    ask_password,
    choose,
    profile_instead,
    read_config,
    settings_for,
    terminal_prompter,
)
from etcdtui.config.profiles import Config, Profile, UiSettings
from etcdtui.config.record_names import take_announcement
from etcdtui.debug_log import log_error, suppress
from etcdtui.errors import EtcdtuiError, NoHostAnswers, ProviderError
from etcdtui.imports import resume_collecting
from etcdtui.model.cluster import State
from etcdtui.model.state.availability import reason_of
from etcdtui.model.state.events import UNSHARED
from etcdtui.model.text import sanitize
from etcdtui.providers.base import Provider
from etcdtui.providers.factory import connect_and_import, create_provider, open_provider
from etcdtui.runtime import lost_terminal
from etcdtui.runtime.session import Session
lazy from etcdtui.cli.variable_target import require_one_cluster
lazy from etcdtui.runtime.keys.revisions import NothingAnswers

CONNECT_TIMEOUT = 20.0


@contextlib.contextmanager
def opened(
    args: argparse.Namespace,
    config: Config | None = None,
    *,
    read_only: bool = True,
    patient: bool = False,
    judging: bool = False,
    quick: bool = False,
) -> Iterator[Session]:
    """Yield a running session for the cluster named in the arguments.

    Args:
        config: the configuration, if it has already been read.
        read_only: whether to disable all changes, regardless of the configuration.
        patient: whether to continue if no host or API server is reachable yet.
        judging: whether to continue if all hosts are off, because the command reports that as an outage.
        quick: whether the command only needs one settled state; see `Session`.
    """
    config = config or read_config(args)
    profile = choose(args, config)
    settings = settings_for(args, config, profile)
    # Bootstrapping sets this password for root, so it must be confirmed.
    new = getattr(args, "action", "") == "bootstrap" and not args.dry_run
    ask = ask_password(new=new)
    provider = create_provider(profile, os.environ, ask, terminal_prompter())
    Output.cluster = provider.name
    Output.shortens_cluster = provider.is_ad_hoc and bool(set(",/@") & set(provider.name))
    # A timer's command must not use up a result that is meant for the operator.
    if sys.stderr.isatty() or args.command == "plans":
        for result in lost_terminal.take_missed(provider.name):
            for line in (result.heading, *result.lines):
                print_error(line)

    run = partial(
        running, settings=settings, read_only=read_only, patient=patient, judging=judging, quick=quick
    )
    with contextlib.ExitStack() as stack:
        try:
            session = stack.enter_context(run(provider, profile))
        except ProviderError as error:
            if (other := profile_instead(error)) is None:
                raise
            session = stack.enter_context(
                run(open_provider(other, ask=ask, prompter=terminal_prompter()), other)
            )
        if not session.read_only and args.command != "plans":
            require_one_cluster(args, config, session)
        yield session


@contextlib.contextmanager
def running(
    provider: Provider,
    profile: Profile,
    settings: UiSettings,
    *,
    read_only: bool = True,
    patient: bool = False,
    judging: bool = False,
    quick: bool = False,
) -> Iterator[Session]:
    """Connect a provider and yield a running session for it. See `opened` for the arguments."""
    with contextlib.ExitStack() as on_failure:
        on_failure.callback(provider.close)
        with deferred_signals():
            connect_and_import(provider, profile)
            session = Session.of(provider, profile, settings, read_only=read_only, quick=quick)
        on_failure.pop_all()
    with contextlib.closing(session):
        resume_collecting()
        began = time.monotonic()
        try:
            provider.observer.connect(session.state().scaled(CONNECT_TIMEOUT))
        except ProviderError as error:
            is_tolerated = patient or (judging and isinstance(error, NoHostAnswers))
            if not is_tolerated or profile_instead(error):
                raise
            log_error("connect", error)
        _print_warnings(provider)
        session.start(began)
        yield session
    for event in session.events():
        if event.kind == UNSHARED:
            print_error(f"warning: {event.text}")
    if text := take_announcement(session.profile):
        print_error(f"warning: {text}")


def _print_warnings(provider: Provider) -> None:
    # A provider that cannot connect has reported its error already.
    with suppress(EtcdtuiError):
        for text in provider.observer.warnings():
            print_error(f"warning: {text}")


def readable(args: argparse.Namespace, stack: contextlib.ExitStack, *, read_only: bool = True) -> Session:
    """Return a session whose keys can be read, open until the stack is closed. Raises NothingAnswers."""
    session = stack.enter_context(opened(args, read_only=read_only))
    state = session.settled()
    rows = state.rows
    # A user who may not read the status may still be allowed to read keys.
    if not any(row.reading.answered or row.state is State.NOT_PERMITTED for row in rows):
        reasons = dict.fromkeys(sanitize(reason_of(state, row)) for row in rows if row.reading.reason)
        raise NothingAnswers("no endpoint answers", "; ".join(reasons))
    return session

"""The `record` command, which runs a console's background tasks while no console is open.

It records a cluster's history, saves scheduled snapshots, sends alerts, and defragments if asked to.
"""

from __future__ import annotations

import argparse
import contextlib
import threading

from etcdtui import exit_codes
from etcdtui.cli import command_signals
from etcdtui.cli.fleet import Reply, Stop, run_on_each
from etcdtui.cli.session import opened
from etcdtui.cli.target import choose_several, read_config
from etcdtui.config.profiles import Config, Profile
from etcdtui.config.record_names import SPLIT_EVENT
from etcdtui.debug_log import suppress
from etcdtui.errors import UsageError
from etcdtui.model.state.events import Event, Severity
from etcdtui.model.text import si_bytes
from etcdtui.runtime.monitoring import alerts
from etcdtui.runtime.monitoring.defrag_schedule import schedule_defrag
from etcdtui.runtime.monitoring.history import History
from etcdtui.runtime.session import Session

METRICS_INTERVAL = 5.0


_Sessions = dict[str, Session | None]


def record(args: argparse.Namespace) -> int:
    config = read_config(args)
    profiles = choose_several(args, config)
    sessions: _Sessions = {profile.name: None for profile in profiles or ()}

    with contextlib.ExitStack() as stack:
        if args.listen:
            from etcdtui.runtime.monitoring.exporter import exporting

            stack.enter_context(exporting(sessions, *args.listen))

        if profiles:
            return _record_several(args, profiles, sessions)
        return _record_one(args, config, sessions)


def _record_several(args: argparse.Namespace, profiles: tuple[Profile, ...], sessions: _Sessions) -> int:
    stop = Stop()

    def keep(session: Session) -> Reply:
        history = _start_recording(session, args)
        sessions[session.profile] = session
        while not history.trouble and not stop.wait(1):
            pass
        return Reply(exit_codes.INVALID, history.trouble) if history.trouble else Reply(0, _summary(history))

    read_only = args.defrag_every is None
    return run_on_each(
        profiles, args, keep, at_once=len(profiles), read_only=read_only, patient=True, stop=stop
    )


def _record_one(args: argparse.Namespace, config: Config, sessions: _Sessions) -> int:
    with opened(args, config, read_only=args.defrag_every is None, patient=True) as session:
        history = _start_recording(session, args)
        sessions[session.profile] = session
        try:
            while not history.trouble:
                # `time.sleep` fails under faketime, with which schedules are tested.
                threading.Event().wait(1)
        except command_signals.Stopped:
            print(_summary(history))
            return 0
        raise UsageError(history.trouble)


def _start_recording(session: Session, args: argparse.Namespace) -> History:
    """Start recording a cluster and print the path of the history file. Raises UsageError."""
    if args.defrag_every is not None and session.read_only:
        raise UsageError(f"--defrag-every: {session.profile} is read-only")
    session.read_metrics(METRICS_INTERVAL)
    session.keep_history()
    if session.history is None:
        raise UsageError(session.events()[-1].text)
    # Print the line and its newline in one write, so that output from several clusters does not interleave.
    line = f"recording {session.profile} in {session.history.file}; press Ctrl+C to stop\n"
    print(line, end="", flush=True)

    def log(text: str) -> None:
        print(f"{session.profile}: {text}\n", end="", flush=True)

    def log_event(event: Event) -> None:
        # A closed stdout must not stop the thread that delivers alerts.
        with suppress(OSError):
            # A refused login stops the backups, so the operator has to learn about it.
            is_refusal = event.kind == "provider" and event.severity is Severity.CRITICAL
            if event.kind in (alerts.EVENT_KIND, SPLIT_EVENT) or is_refusal:
                log(event.text)

    session.subscribe_events(log_event)
    for event in session.events():
        log_event(event)
    session.start_background_tasks(log)
    if args.defrag_every is not None:
        schedule_defrag(session, args.defrag_every, log)
    return session.history


def _summary(history: History) -> str:
    return f"recorded: {si_bytes(history.size())} for the last day"

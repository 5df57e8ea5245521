"""The `wait` command, which exits once a cluster is healthy, has quorum or has a leader."""

import argparse
import threading
from collections.abc import Callable
from functools import partial

from etcdtui import exit_codes
from etcdtui.cli import command_signals
from etcdtui.cli.fleet import Reply, Stop, run_on_each
from etcdtui.cli.output.printing import print_error
from etcdtui.cli.output.results import print_outcome
from etcdtui.cli.output.verdict import problems
from etcdtui.cli.session import opened
from etcdtui.cli.target import choose_several, read_config
from etcdtui.model.cluster import ClusterState, State
from etcdtui.model.text import sanitize
from etcdtui.model.verdict import judge
from etcdtui.runtime.session import Session

_POLL_INTERVAL = 0.3
"""Seconds between two checks."""


def _without_quorum(state: ClusterState) -> list[str]:
    verdict = judge(state)
    return [] if verdict.serves else [verdict.seen]


def _without_leader(state: ClusterState) -> list[str]:
    led = state.quorum_confirmed or any(row.state is State.LEADER for row in state.rows)
    # A leader that has lost its followers takes a moment to step down.
    return (
        [] if led and not judge(state).service.is_outage else [sanitize(state.provider_error) or "no leader"]
    )


CONDITIONS: dict[str, Callable[[ClusterState], list[str]]] = {
    "healthy": problems,
    "quorum": _without_quorum,
    "leader": _without_leader,
}
"""The conditions by name. Each function returns the problems that still prevent its condition."""


def wait(args: argparse.Namespace) -> int:
    config = read_config(args)
    if profiles := choose_several(args, config):
        stop = Stop()
        work = partial(_reply, args.condition, stop)
        # A wait can take any time, so all clusters must run in parallel.
        return run_on_each(profiles, args, work, at_once=len(profiles), patient=True, stop=stop)
    missing = ["not read yet"]
    try:
        with opened(args, config, patient=True) as session:
            state = _until(args.condition, session, missing, threading.Event())
    except command_signals.Stopped as stopped:
        text = f"{stopped}: not {args.condition}: {'; '.join(missing)}"
        if args.output == "json":
            print_outcome("cancelled", text)
        print_error(text)
        return exit_codes.after_signal(stopped.number)
    text = f"{args.condition}: {judge(state).seen}"
    if args.output == "json":
        print_outcome("done", text, state=state)
    else:
        print(text)
    return 0


def _until(
    condition: str,
    session: Session,
    missing: list[str],
    stop: threading.Event,
    name: str = "",
) -> ClusterState:
    """Return a cluster state that meets the condition, or the last state once `stop` is set.

    Args:
        missing: updated in place with the problems that still prevent the condition.
        name: the cluster's prefix for messages; empty if there is only one cluster.
    """
    reported = False
    while True:
        state = session.settled(fresh=True)
        missing[:] = CONDITIONS[condition](state)
        if condition == "healthy" and (not missing or state.data_loss):
            missing[:] = problems(session.check_data(state))
        if not missing:
            return state
        if not reported:
            print_error(f"{name}waiting: {'; '.join(missing)}")
        reported = True
        if stop.wait(_POLL_INTERVAL):
            return state


def _reply(condition: str, stop: threading.Event, session: Session) -> Reply:
    missing: list[str] = []
    state = _until(condition, session, missing, stop, f"{sanitize(session.state().short_name)}: ")
    if missing:
        return Reply(exit_codes.INTERRUPTED, f"not {condition}: {'; '.join(missing)}")
    return Reply(0, f"{condition}: {judge(state).seen}")

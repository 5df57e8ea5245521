"""Runs a command on several clusters in parallel and prints one line or JSON object per cluster."""

import argparse
import math
import signal
import threading
import time
from collections import deque
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import AbstractContextManager, closing
from dataclasses import dataclass, field, replace
from queue import Empty, SimpleQueue
from types import FrameType
from typing import Any

from etcdtui import exit_codes
from etcdtui.cli import command_signals
from etcdtui.cli.output.printing import print_error
from etcdtui.cli.output.results import print_json
from etcdtui.cli.output.table import Heading, print_table
from etcdtui.cli.output.verdict import exit_code, problems
from etcdtui.cli.session import running
from etcdtui.cli.target import choose_several, read_config, settings_for, target_arguments
from etcdtui.config.profiles import Config, Profile
from etcdtui.debug_log import suppress
from etcdtui.errors import EtcdtuiError
from etcdtui.imports import resolve_lazy_imports
from etcdtui.model.text import plural, sanitize
from etcdtui.model.views.fleet import COLUMNS, ClusterSummary, FleetCondition, sheet, summarize
from etcdtui.paths import save_crash
from etcdtui.providers.factory import environ_among, import_provider, open_provider
from etcdtui.runtime import lost_terminal
from etcdtui.runtime.session import Session
from etcdtui.suggestions import WORDING
from etcdtui.tasks import Tasks

DEFAULT_PARALLELISM = 8
"""The number of clusters that a command processes at once, unless ``--parallel`` is given."""
_STATUS_PARALLELISM = 16
_SIGNAL_CHECK_INTERVAL = 0.5
"""Seconds between wakeups of the main thread, so that it handles signals delivered to other threads."""
_BY_URGENCY = (
    exit_codes.NO_QUORUM,
    exit_codes.UNKNOWN,
    exit_codes.FAILED,
    exit_codes.REFUSED,
    exit_codes.INVALID,
    exit_codes.WARNINGS,
    exit_codes.DONE,
)


@dataclass(frozen=True, slots=True)
class Reply:
    """The result of a command for one cluster."""

    code: int
    """The exit code that the command would have for this cluster alone."""
    text: str
    """A one-line summary."""
    details: Mapping[str, Any] = field(default_factory=dict)
    """Additional fields for the cluster's JSON object."""


class Stop(threading.Event):
    """An event that is set on a signal, to stop the work on each cluster gracefully.

    Args:
        timeout: seconds to wait for the work to stop.
        ignores_hangup: whether the work continues without a terminal.
    """

    def __init__(self, timeout: float = 10.0, *, ignores_hangup: bool = False) -> None:
        super().__init__()
        self.ignores_hangup = ignores_hangup
        self.timeout = timeout


Work = Callable[[Session], Reply]
"""A function that runs a command on a session."""


def worst(codes: Sequence[int]) -> int:
    """Return the most urgent of these exit codes."""
    others = [code for code in codes if code not in _BY_URGENCY]
    return others[0] if others else min(codes, key=_BY_URGENCY.index, default=0)


def run_on_each(
    profiles: Sequence[Profile],
    args: argparse.Namespace,
    work: Work,
    *,
    at_once: int = DEFAULT_PARALLELISM,
    read_only: bool = True,
    patient: bool = False,
    judging: bool = False,
    stop: Stop | None = None,
) -> int:
    """Run a command on several clusters, reporting each as it finishes, and return the exit code.

    Args:
        read_only: whether to disable all changes, regardless of the configuration.
        patient: whether to continue with a cluster that is not reachable yet.
        judging: see `opened`.
        stop: set on the first signal, so that unfinished work can return INTERRUPTED. A second signal exits
            immediately. Without `stop`, the first signal does.
    """
    run = _in_session(args, work, read_only=read_only, patient=patient, judging=judging)
    return run_on_profiles(profiles, args, run, at_once=at_once, stop=stop)


def run_on_profiles(
    profiles: Sequence[Profile],
    args: argparse.Namespace,
    work: Callable[[Profile], Reply],
    *,
    at_once: int,
    stop: Stop | None,
) -> int:
    """Like `run_on_each`, for work that opens its cluster itself."""
    as_json = getattr(args, "output", "") in ("json", "report")
    replies = dict[str, Reply]()
    at_once = getattr(args, "parallel", None) or at_once
    for name, reply in _replies(profiles, args, work, at_once, stop):
        replies[name] = reply
        if not as_json:
            _print_reply(name, reply)
    if as_json:
        print_json(
            [
                {"name": name, "exit_code": reply.code, "message": sanitize(reply.text), **reply.details}
                for name, reply in sorted(replies.items())
            ]
        )
    if bad := sorted(name for name, reply in replies.items() if reply.code):
        # Include the reasons, because the mail from a cron job or timer may contain only this line.
        reasons = "; ".join(f"{name}: {sanitize(replies[name].text, 200)}" for name in bad)
        print_error(f"{len(bad)} of {plural(len(replies), 'cluster')}: {reasons}")
    return worst([reply.code for reply in replies.values()])


def _print_reply(name: str, reply: Reply) -> None:
    """A lost terminal is no error, because other clusters may be in the middle of a plan."""
    try:
        print(f"{sanitize(name)}: {sanitize(reply.text)}", flush=True)
    except OSError as error:
        if not lost_terminal.explains(error):
            raise
        lost_terminal.hang_up()


def opened_among_several(
    args: argparse.Namespace,
    config: Config,
    profile: Profile,
    *,
    read_only: bool = True,
    patient: bool = False,
    judging: bool = False,
) -> AbstractContextManager[Session]:
    """Like `opened`, but without any prompt."""
    settings = settings_for(args, config, profile)
    provider = open_provider(profile, environ=environ_among(choose_several(args, config) or ()))
    return running(provider, profile, settings, read_only=read_only, patient=patient, judging=judging)


def _in_session(
    args: argparse.Namespace,
    work: Work,
    *,
    read_only: bool = True,
    patient: bool = False,
    judging: bool = False,
) -> Callable[[Profile], Reply]:
    config = read_config(args)

    def run(profile: Profile) -> Reply:
        with opened_among_several(
            args, config, profile, read_only=read_only, patient=patient, judging=judging
        ) as session:
            return work(session)

    return run


def _replies(
    profiles: Sequence[Profile],
    args: argparse.Namespace,
    work: Callable[[Profile], Reply],
    at_once: int,
    stop: Stop | None = None,
) -> Iterator[tuple[str, Reply]]:
    """Yield each cluster's name and reply as it finishes, or when a signal stops the command."""

    def run(profile: Profile) -> Reply:
        target = target_arguments(args, profile.name, with_timeout=False)
        WORDING.set(lambda command, _as_step: f"`{command.line(target)}`")
        try:
            return work(profile)
        except EtcdtuiError as error:
            # The line of each cluster starts with its name already.
            return Reply(error.exit_code, str(error).removeprefix(f"{profile.name}: "))  # text of profiles
        except Exception as error:  # noqa: BLE001  # top of the thread
            return Reply(exit_codes.CRASHED, save_crash(error))

    waiting = deque(profiles)
    done = SimpleQueue[tuple[str, Reply] | int]()

    def serve() -> None:
        for profile in _drained(waiting):
            done.put((profile.name, run(profile)))

    with command_signals.handling(_Signals(done, stop).handle), closing(Tasks("")) as tasks:
        # The workers open the providers and the sessions, which would import these.
        with command_signals.deferred_signals():
            for profile in profiles:
                import_provider(profile)
            resolve_lazy_imports("etcdtui")
        for _ in range(min(at_once, len(profiles))):
            tasks.spawn("cluster", serve)
        pending = {profile.name for profile in profiles}
        code = 0
        reason = ""
        deadline = math.inf
        while pending and (wait := deadline - time.monotonic()) > 0:
            try:
                item = done.get(timeout=min(wait, _SIGNAL_CHECK_INTERVAL))
            except Empty:
                continue
            if isinstance(item, int):
                code = exit_codes.after_signal(item)
                reason = command_signals.SIGNALS[signal.Signals(item)]
                deadline = time.monotonic()
                if stop is not None:
                    stop.set()
                    # Take the clusters that have not started off the queue, so that no thread picks them up.
                    not_started = {profile.name for profile in _drained(waiting)}
                    yield from ((name, Reply(code, reason)) for name in sorted(not_started))
                    pending -= not_started
                    deadline += stop.timeout
                continue
            name, reply = item
            pending.discard(name)
            if code and reply.code == exit_codes.INTERRUPTED:
                reply = replace(reply, code=code, text=f"{reason}: {reply.text}")
            yield name, reply
        yield from ((name, Reply(code, reason)) for name in sorted(pending))


def _drained(waiting: deque[Profile]) -> Iterator[Profile]:
    with suppress(IndexError):
        while True:
            yield waiting.popleft()


class _Signals:
    """Queues the first signal without interrupting anything. The second signal raises Stopped."""

    def __init__(self, queue: SimpleQueue[Any], stop: Stop | None = None) -> None:
        self._ignores_hangup = stop is not None and stop.ignores_hangup
        self._queue = queue
        self._received = False

    def handle(self, number: int, frame: FrameType | None) -> None:
        """Handle a signal. The deadline and a hangup repeat automatically, so their repeats are ignored."""
        if number == signal.SIGHUP:
            lost_terminal.hang_up()
            if self._ignores_hangup:
                return
        if not self._received:
            self._received = True
            self._queue.put(number)
        elif number not in (command_signals.DEADLINE, signal.SIGHUP):
            command_signals.stop_at_once(number, frame)


# -- status -----------------------------------------------------------------------------------


def status_of(profiles: Sequence[Profile], args: argparse.Namespace) -> int:
    """Print one line per cluster, worst first, and return the most urgent exit code."""
    summaries = list[ClusterSummary]()
    codes = list[int]()
    for name, reply in _replies(
        profiles, args, _in_session(args, _status, judging=True), _STATUS_PARALLELISM
    ):
        closed = FleetCondition.CLOSED if reply.code == exit_codes.INVALID else FleetCondition.UNREACHABLE
        summaries.append(
            reply.details.get("summary") or ClusterSummary(name, closed, finding=sanitize(reply.text))
        )
        codes.append(reply.code)
    summaries.sort(key=lambda summary: summary.rank)
    if args.output == "json":
        print_json([summary.object() for summary in summaries])
    else:
        rows = [cells[1:] for _, cells in sheet(summaries, {}).rows]
        print_table(args, [*map(Heading.of, COLUMNS[1:])], rows)
    if bad := [summary for summary in summaries if summary.condition is not FleetCondition.HEALTHY]:
        print_error("unhealthy: " + ", ".join(f"{s.name} ({s.condition.value})" for s in bad))
    return worst(codes)


def _status(session: Session) -> Reply:
    state = session.check_data(session.settled())
    code = exit_code(problems(state), state)
    return Reply(code, "", {"summary": summarize(session.profile, state)})

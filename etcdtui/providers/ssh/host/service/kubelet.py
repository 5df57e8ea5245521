"""Makes a host's kubelet start the containers of static pods without delay.

After repeated exits, the kubelet waits up to five minutes before it starts a container again. It keeps that
back-off in memory, so a restart of the kubelet ends it. Running containers are not affected by that restart.
"""

import re
import time
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from functools import partial
from typing import NamedTuple

from etcdtui.debug_log import suppress
from etcdtui.errors import NodeError
from etcdtui.model.text import sanitize
from etcdtui.polling import attempts, wait_until
from etcdtui.providers.certs.parse import load
from etcdtui.providers.operation import Operation
from etcdtui.providers.progress import report_progress
from etcdtui.providers.script import Script, script, script_file
from etcdtui.providers.ssh.connection.commands.shell import HostCommand, checked
from etcdtui.providers.ssh.host.detect.pod_name import POD_LOGS, PodName
from etcdtui.providers.ssh.host.detect.probe import ARGUMENTS, ProbedProcess, parse_probe
from etcdtui.providers.ssh.host.host import Host
from etcdtui.suggestions import Command

POLL = 0.25
_RESTART = ("systemctl", "restart", "kubelet")
REACTION_TIMEOUT = 3.0
"""Seconds within which a kubelet starts a container, unless it is blocked or backs off."""
STARTUP_TIME = 8.0
"""Like `REACTION_TIMEOUT`, counted from the start of the kubelet itself."""
START_TIMEOUT = 330.0
"""Seconds to wait for a running kubelet. This outlasts its longest back-off, and most image pulls."""
GRACE_PERIOD = 5.0
"""Seconds between SIGTERM and SIGKILL. An API server would wait a minute for its watchers."""
BACK_OFF_TTL = 600.0
"""Seconds after which the kubelet forgets that it has restarted a container."""
_COMM_LENGTH = 15

LIST_PROCESSES = Script(
    ARGUMENTS,
    r"""
grep -lsxF "$1" /proc/[0-9]*/comm | while read -r p; do
    p=${p%/comm}
    echo "proc ${p#/proc/}"
    grep -aE '^(Name|State|Uid):|^[0-9]+:[[:print:]]*$' "$p/status" "$p/cgroup" /proc/1/cgroup
    arguments "$p/cmdline"
done
shift
""",
)
"""Prints processes in the format of the probe. Consumes the first argument: their names, one per line."""
# A line of a container's log starts with the time. With Docker, it ends with it.
_RUNS = Script(
    LIST_PROCESSES,
    r"""
logs=$1; shift
while [ $# -gt 1 ]; do
    for log in "$logs/$1"-*/"$2"/*.log; do
        read -r at 2>/dev/null < "$log" || continue
        case $at in '{'*) at=${at##*'"time":"'}; at=${at%%'"'*};; *) at=${at%% *};; esac
        printf 'run %s %s\n' "$log" "$at"
    done
    shift 2
done
""",
)
_KILL = Script('kill "$@"')
_UNIT = Script(
    script_file(__name__, "kubelet_unit.sh"), needs="base64 cat cut date grep sed", optional="systemctl"
)
_LAST_ERROR = Script(
    r"""
journalctl --no-pager -q -o cat -u kubelet --since="-$2s" | grep -E "$1" | tail -n 1 |
    sed 's/^[EF][0-9][^]]*\] //'
""",
    needs="grep sed tail",
    optional="journalctl",
)


@dataclass(frozen=True, slots=True)
class Unit:
    """The state of ``kubelet.service``. Distributions such as RKE2 run the kubelet without that unit."""

    exists: bool
    is_running: bool
    has_failed: bool
    pid: int
    now: float
    """The time on the host's clock."""
    age: float
    """Seconds since the kubelet started."""
    obstacle: str
    """The reason why a running kubelet would not start again, or an empty string."""

    @property
    def is_new(self) -> bool:
        return self.is_running and 0 <= self.age < STARTUP_TIME

    @property
    def reaction_time(self) -> float:
        return max(REACTION_TIMEOUT, STARTUP_TIME - self.age) if self.is_new else REACTION_TIMEOUT

    @property
    def can_restart(self) -> bool:
        return self.exists and not (self.is_running and self.obstacle)


def read_unit(host: Host) -> Unit:
    result = host.shell.run_privileged(script(_UNIT))
    values = {name: value for name, _, value in (line.partition("=") for line in result.text.splitlines())}

    def number(name: str) -> float:
        text = values.get(name, "")
        return float(text) if text.replace(".", "", 1).isdecimal() else 0.0

    obstacle = "swap is enabled" if "Swap" in values else ""
    if any(cert.not_valid_after_utc.timestamp() < number("Now") for cert in load(result.out)[:1]):
        obstacle = "its client certificate has expired"
    return Unit(
        exists=values.get("LoadState") == "loaded",
        is_running=values.get("ActiveState") == "active",
        has_failed=values.get("SubState") in ("auto-restart", "failed"),
        pid=int(number("MainPID")),
        now=number("Now"),
        age=number("Uptime") - number("ExecMainStartTimestampMonotonic") / 1e6,
        obstacle=obstacle,
    )


def require_working(host: Host) -> Unit:
    """Return the kubelet's unit. Raises NodeError if the kubelet fails to start."""
    unit = read_unit(host)
    if unit.has_failed:
        reason = unit.obstacle or _last_error(host, "command failed|^F[0-9]|^Error") or "it exits at startup"
        raise NodeError(
            f"{host.name}: the kubelet is not running, so static pods cannot start: {reason}",
            f"repair the kubelet first; see {Command('diagnose')} and `journalctl -u kubelet`",
        )
    return unit


def _last_error(host: Host, pattern: str, seconds: float = 60) -> str:
    argv = script(_LAST_ERROR, pattern, str(int(seconds)))
    return sanitize(host.shell.run_privileged(argv).text.strip(), 300)


def restart_command(host: Host) -> HostCommand:
    return HostCommand(host.shell, _RESTART, timeout=100)


def restart_if(condition: str) -> str:
    """Describe a restart that may not be needed. A review lists only the commands that run in any case."""
    return f"run `{' '.join(_RESTART)}` if the kubelet {condition}"


def restart_kubelet(host: Host) -> bool:
    """Restart the kubelet. Return False, and leave it alone, if it has no unit or would not start again."""
    if not read_unit(host).can_restart:
        return False
    checked(restart_command(host).call(), f"{host.name}: systemctl restart kubelet")
    return True


def require_restart(host: Host) -> None:
    """Like `restart_kubelet`, but raise NodeError if the kubelet is left alone."""
    if not restart_kubelet(host):
        reason = read_unit(host).obstacle or "there is no kubelet.service"
        raise NodeError(f"{host.name}: the kubelet was not restarted, because {reason}")


class ContainerRun(NamedTuple):
    """A container that has written a log. It may have exited."""

    program: str
    is_restart: bool
    started: float


@dataclass(frozen=True, slots=True)
class Pods:
    """The containers of some static pods, each named after its binary."""

    processes: tuple[ProbedProcess, ...]
    runs: frozenset[ContainerRun]

    def is_running(self, program: str) -> bool:
        return any(process.comm == program[:_COMM_LENGTH] for process in self.processes)

    def has_run_since(self, before: Pods, program: str) -> bool:
        return any(run.program == program for run in self.runs - before.runs)

    def will_back_off(self, unit: Unit, *programs: str) -> bool:
        """Return whether the kubelet has restarted one of the containers recently. This only saves a wait."""
        since = unit.now - min(unit.age, BACK_OFF_TTL)
        return any(run.program in programs and run.is_restart and run.started > since for run in self.runs)

    @property
    def pids(self) -> set[int]:
        return {process.pid for process in self.processes}


def list_processes(host: Host, name: str) -> list[ProbedProcess]:
    return parse_probe(host.shell.run_privileged(script(LIST_PROCESSES, name)).text).processes


def read_pods(host: Host, programs: Sequence[str]) -> Pods:
    names = "\n".join(program[:_COMM_LENGTH] for program in programs)
    pods = {name: host.etcd.pod if name == "etcd" else PodName(name, name) for name in programs}
    places = (word for pod in pods.values() for word in (f"{pod.namespace}_{pod.name}", pod.container))
    text = host.shell.run_privileged(script(_RUNS, names, POD_LOGS, *places)).text
    return Pods(
        tuple(process for process in parse_probe(text).processes if process.in_pod),
        frozenset(_runs(text, pods)),
    )


def _runs(text: str, pods: Mapping[str, PodName]) -> Iterator[ContainerRun]:
    started = dict(re.findall(r"^run (\S+) (\S+)$", text, re.MULTILINE))
    for program, pod in pods.items():
        for log in pod.logs_among(started):
            with suppress(ValueError):
                yield ContainerRun(
                    program, log.restarts > 0, datetime.fromisoformat(started[log.path]).timestamp()
                )


def send_signal(host: Host, name: str, pids: Iterable[int]) -> None:
    """Signal processes that may have exited already."""
    if targets := [str(pid) for pid in pids]:
        host.shell.sudo(script(_KILL, f"-{name}", *targets))


def await_start(
    host: Host,
    programs: Sequence[str],
    has_started: Callable[[], bool],
    *,
    delay: float,
    unblock: Callable[[], object] = lambda: None,
) -> str:
    """Wait until the kubelet has started containers, and return a note if it had to be restarted for that.

    Args:
        delay: seconds to wait before the kubelet is restarted.
        unblock: runs before that restart.

    Raises NodeError if the kubelet fails, or does not start the containers.
    """
    what = ", ".join(programs)
    waiting = f"waiting for the kubelet of {host.name} to start {what}"

    def check() -> bool:
        report_progress(waiting)
        return has_started()

    if delay and wait_until(check, delay, POLL):
        return ""
    unblock()
    restarted = restart_kubelet(host)
    if restarted:
        waiting = f"restarted the kubelet of {host.name}; waiting for it to start {what}"
    elif obstacle := read_unit(host).obstacle:
        waiting += f", for up to 5 minutes. The kubelet is not restarted, because {obstacle}"
    prefix = waiting
    began = time.monotonic()
    for _ in attempts(START_TIMEOUT, 0):
        if wait_until(check, STARTUP_TIME, POLL):
            return " after a restart of the kubelet" if restarted else ""
        require_working(host)
        about = f"(Error syncing pod|manifest file).*/({'|'.join(programs)})[-.]"
        error = _last_error(host, about, time.monotonic() - began)
        waiting = f"{prefix}: {error}" if error else prefix
    raise NodeError(f"timed out after {START_TIMEOUT:g} s: {waiting}", "see `journalctl -u kubelet`")


def plan_restart_pods(host: Host, programs: Sequence[str]) -> Operation:
    """Restart the containers of static pods. They may have exited again when the operation ends."""
    summary = (
        f"send SIGTERM to {', '.join(programs)}, and SIGKILL after {GRACE_PERIOD:g} s; "
        f"{restart_if('delays the start')}"
    )
    return host.shell.operation(summary, partial(_restart_pods, host, programs))


def _restart_pods(host: Host, programs: Sequence[str]) -> str:
    unit = require_working(host)
    before = read_pods(host, programs)
    is_prompt = all(map(before.is_running, programs)) and not before.will_back_off(unit, *programs)

    def old() -> set[int]:
        return read_pods(host, programs).pids & before.pids

    for name in ("TERM", "KILL"):
        send_signal(host, name, old())
        if wait_until(lambda: not old(), GRACE_PERIOD, POLL):
            note = _await_pods(host, programs, before, unit.reaction_time if is_prompt else 0)
            return f"{host.name}: restarted {', '.join(programs)}{note}"
    raise NodeError(f"{host.name}: {', '.join(programs)} did not exit after SIGKILL", "check its disk")


def start_pods(host: Host, programs: Sequence[str]) -> str:
    """End the back-off of the static pods that are not running. They may exit again at once."""
    unit = read_unit(host)
    note = _await_pods(host, programs, read_pods(host, programs), unit.reaction_time if unit.is_new else POLL)
    return f"{host.name}: started {', '.join(programs)}{note}"


def _await_pods(host: Host, programs: Sequence[str], before: Pods, delay: float) -> str:
    def has_started() -> bool:
        now = read_pods(host, programs)
        return all(now.is_running(program) or now.has_run_since(before, program) for program in programs)

    return await_start(host, programs, has_started, delay=delay)

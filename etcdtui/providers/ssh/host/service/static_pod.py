"""etcd as a static pod.

Moving the manifest is not enough, because the kubelet depends on the API server, which depends on this etcd.
See docs/decisions/0015-static-pods.md.
"""

import re
from collections.abc import Callable, Iterable, Sequence
from urllib.parse import urlsplit

from etcdtui.debug_log import suppress
from etcdtui.errors import CannotPlan, NodeError
from etcdtui.etcd.log_formats import container_lines
from etcdtui.model.settings.arguments import parse_flags
from etcdtui.model.settings.effective import ReadFile
from etcdtui.model.settings.environment import of_environment, parse_variables
from etcdtui.model.settings.setting import Changes, variable_of
from etcdtui.model.state.advertised import parse_ip
from etcdtui.model.text import sanitize
from etcdtui.polling import wait_until
from etcdtui.providers.operation import Operation
from etcdtui.providers.script import Script, script, script_file
from etcdtui.providers.settings.node_files import FileEdit
from etcdtui.providers.ssh.connection.commands.shell import HostCommand
from etcdtui.providers.ssh.host.detect.detection import (
    ServiceManager,
    member_process,
)
from etcdtui.providers.ssh.host.detect.manifest import command_in, read_pod
from etcdtui.providers.ssh.host.detect.pod_name import LIST_LOGS, POD_LOGS
from etcdtui.providers.ssh.host.detect.probe import ProbedProcess, ProbeResult, stopped_manifest
from etcdtui.providers.ssh.host.detect.supervision import HostAction
from etcdtui.providers.ssh.host.host import FULL_PROBE_TIMEOUT, Host
from etcdtui.providers.ssh.host.kubeadm.control_plane import API_SERVER, ControlPlane, uses_etcd
from etcdtui.providers.ssh.host.service import kubelet
from etcdtui.providers.ssh.host.service.change import PROBE_WAIT, unknown_if_disconnected
from etcdtui.providers.ssh.host.service.manager import (
    Control,
    ExitLog,
    Manager,
    NextStart,
    ServiceState,
)
from etcdtui.providers.ssh.host.settings.file_edits import (
    changed_manifest,
)
from etcdtui.providers.ssh.host.settings.pod_probes import with_moved_probes
from etcdtui.providers.ssh.host.settings.source import SettingsSource
from etcdtui.suggestions import Command

POLL = 0.05
FAILURE_WINDOW = 1.5
"""Seconds to watch a newly started etcd for an immediate failure."""
TEARDOWN_TIMEOUT = 3.0
"""Seconds within which the kubelet removes the rest of a pod after etcd has exited."""
RESCAN_TIMEOUT = 30.0
"""Like `TEARDOWN_TIMEOUT`, for a kubelet that cannot be restarted. It lists its manifests every 20 s."""

_MOVE = Script(script_file(__name__, "static_pod_move.sh"), needs="ln mv readlink rm")
# After SIGTERM, etcd accepts no new requests, but waits 7 s for the API server's watches, which never finish.
# So close the client connections once pending requests are answered. Not every kernel supports that.
_TERMINATE = Script(
    r"""
pid=$1; shift
kill -TERM "$pid" && kill -CONT "$pid" || exit 0
sleep 0.1
for filter; do ss -K -t state established "$filter"; done >/dev/null 2>&1
:
""",
    needs="sleep",
    optional="ss",
)
# Prints the cgroup directory of the pod of a process. The kubelet deletes it when it has dropped the pod.
_POD_CGROUP = Script(
    r"""
sed -n "s|^[0-9]*:\([^:]*\):\(.*pod$2[^/]*\).*|\1 \2|p" "/proc/$1/cgroup" | while read -r first second; do
    case $first in /*) folder=$first;; pids) folder=/pids$second;; *) continue;; esac
    if [ -d "/sys/fs/cgroup$folder" ]; then echo "/sys/fs/cgroup$folder"; break; fi
done
""",
    needs="sed",
)
_STOPPING = "send SIGTERM to etcd and close its client connections"
_UNBLOCKING = f"kill {API_SERVER} if it blocks the kubelet; {kubelet.restart_if('delays the start')}"


def socket_filters(listen_urls: str) -> list[str]:
    """Return the filters for ``ss`` that select the connections to these URLs."""
    filters = []
    for url in listen_urls.split(","):
        with suppress(ValueError):
            parts = urlsplit(url)
            address = parse_ip("127.0.0.1" if parts.hostname == "localhost" else parts.hostname or "")
            if address is not None and parts.port and "%" not in url:
                source = f"[{address}]" if address.version == 6 else str(address)
                filters.append(
                    f"sport = :{parts.port}" + ("" if address.is_unspecified else f" and src {source}")
                )
    return filters


class StaticPod(Manager):
    restarts_in_place = True
    kills_by_pid = True
    has_manifest = True

    def __init__(self, host: Host) -> None:
        super().__init__(host)
        self._manifest = host.etcd.manifest
        self._stopped_manifest = stopped_manifest(host.etcd.manifest)
        self._listen_urls = host.etcd.settings.get("listen-client-urls", "")
        self._move_in = HostCommand(host.shell, script(_MOVE, self._stopped_manifest, self._manifest))
        self._move_out = HostCommand(host.shell, script(_MOVE, self._manifest, self._stopped_manifest))

    def _command(self, action: HostAction, pid: int | None) -> Control:
        return Control(self._move_in) if action is HostAction.START else self._signal(action, pid)

    def plan_start(self, perform: Callable[..., str], pid: int | None) -> Operation:
        self.host.require(HostAction.START)
        summary = f"move {self._stopped_manifest} to {self._manifest}; {_UNBLOCKING}"
        return self.host.shell.operation(summary, perform, self._move_in)

    def plan_stop(self, perform: Callable[[], str], pid: int | None) -> Operation:
        self.host.require(HostAction.STOP)
        summary = (
            f"move {self._manifest} to {self._stopped_manifest}; {_STOPPING}; "
            f"{kubelet.restart_if('keeps the pod')}"
        )
        return self.host.shell.operation(summary, perform, self._move_out)

    def plan_restart(self, perform: Callable[[], str]) -> Operation:
        self.host.require(HostAction.STOP)
        return self.host.shell.operation(f"{_STOPPING}; {_UNBLOCKING}", perform)

    def is_started(self, status: ServiceState) -> bool:
        """A pod without a process may be waiting for the kubelet's back-off."""
        return status.state.has_process and status.pid is not None

    def require_data(self) -> None:
        # The start depends on nothing that a full probe reads, and the Kubernetes API is down now.
        if self.host.probe(PROBE_WAIT).data != "present":
            super().require_data()

    def start(self, log: ExitLog, control: Control) -> str:
        self.host.require(HostAction.START)
        with unknown_if_disconnected(self.host, "the start"):
            return self._start_pod(log)

    def stop(self, status: ServiceState, timeout: float) -> str:
        self.host.require(HostAction.STOP)
        with unknown_if_disconnected(self.host, "the stop"):
            return self._stop_pod(timeout)

    def _start_pod(self, log: ExitLog) -> str:
        host = self.host
        unit = kubelet.read_unit(host)
        before = kubelet.read_pods(host, ("etcd", API_SERVER))
        servers = [p.pid for p in before.processes if p.comm == API_SERVER and self._is_only_etcd_of(p)]
        # An API server that a new kubelet has just started has never served it, and does not block it.
        blocking = [pid for pid in servers if not (unit.is_new and pid > unit.pid)]
        is_down = bool(blocking) or not (unit.is_new or before.is_running(API_SERVER))
        delay = 0 if is_down and before.will_back_off(unit, API_SERVER) else unit.reaction_time
        kubelet.send_signal(host, "KILL", blocking)
        self._move_in.run()
        host.note_manifest("present")
        return f"{host.name}: started{self._await_etcd(log, before, delay)}"

    def restart(self, log: ExitLog, timeout: float) -> str:
        """Restart only the container. The pod stays the same, so the kubelet does not need the API server."""
        host = self.host
        host.shell.unlock()
        if host.probe(full=True).manifest != "present":
            raise NodeError(
                f"{host.name}: {self._manifest} is missing, so etcd would not start again", "put it back"
            )
        wal = host.etcd.wal_dir or f"{host.etcd.data_dir}/member/wal"
        if host.etcd.data_dir.startswith("/") and not host.exists(wal):
            problem = f"{host.name}: {sanitize(wal, 200)} is missing, so etcd would start without its data"
            raise NodeError(
                problem, "save a snapshot if it still responds, then run", command=Command("diagnose")
            )
        unit = kubelet.require_working(host)
        before = kubelet.read_pods(host, ("etcd",))
        process = self._process()
        if process is not None:
            self._terminate(process, timeout)
        delay = 0 if process is None or before.will_back_off(unit, "etcd") else unit.reaction_time
        return f"{host.name}: restarted{self._await_etcd(log, before, delay)}"

    def _stop_pod(self, timeout: float) -> str:
        """Stop etcd, and make sure that the kubelet does not start it again."""
        host = self.host
        note = ""
        host.shell.unlock()
        has_manifest = host.probe(full=True).manifest not in ("absent", "aside")
        process = self._process()
        if not has_manifest and process is None:
            return f"{host.name}: not running"
        cgroup = self._cgroup_of(process)
        if has_manifest:
            self._move_out.run()
            host.note_manifest("aside")
        if process is not None:
            self._terminate(process, timeout)
        # The kubelet may have ignored the removal, or may be blocked in the middle of starting the container.
        if not (cgroup and wait_until(lambda: self._is_gone(cgroup), TEARDOWN_TIMEOUT, POLL)):
            unit = kubelet.read_unit(host)
            if unit.is_running and kubelet.restart_kubelet(host):
                note = "; restarted the kubelet, so that it drops the pod"
            elif process is not None and (unit.is_running or not unit.exists):
                self._require_dropped(cgroup, unit.obstacle or "there is no kubelet.service")
            # The runtime completes a start that the kubelet has already requested.
            wait_until(self._process, 1.0, POLL)
        if self._process() is not None:
            # Only a full probe can tell this etcd from the pod of another cluster that has just started.
            host.probe(full=True)
            if (late := self._process()) is not None:
                self._terminate(late, timeout)
        return f"{host.name}: stopped" + (f" (pid {process.pid})" if process else "") + note

    def _end_processes(self, timeout: float) -> None:
        """Stop etcd, and first an API server that has no other etcd. The kubelet must be stopped."""
        host = self.host

        def api_servers() -> list[int]:
            running = kubelet.read_pods(host, (API_SERVER,)).processes
            return [server.pid for server in running if self._is_only_etcd_of(server)]

        for name in ("TERM", "KILL"):
            kubelet.send_signal(host, name, api_servers())
            wait_until(lambda: not api_servers(), kubelet.GRACE_PERIOD, kubelet.POLL)
        if (process := self._process()) is not None:
            self._terminate(process, timeout)

    def _process(self) -> ProbedProcess | None:
        host = self.host
        return member_process(host.probe(FULL_PROBE_TIMEOUT), host.configured, host.etcd)

    def _has_exited(self, process: ProbedProcess) -> bool:
        return (current := self._process()) is None or current.pid != process.pid

    def _terminate(self, process: ProbedProcess, timeout: float) -> None:
        host = self.host
        HostCommand(
            host.shell, script(_TERMINATE, str(process.pid), *socket_filters(self._listen_urls))
        ).run()
        if not wait_until(lambda: self._has_exited(process), timeout, POLL):
            raise NodeError(
                f"{host.name}: pid {process.pid} is still running after {timeout:g} s", "wait, or kill it"
            )

    def _cgroup_of(self, process: ProbedProcess | None) -> str:
        """Return the cgroup directory of a process's pod, or an empty string.

        The pod's processes do not show whether the kubelet still has it, because CRI-O runs no sandbox.
        """
        if process is None or not process.pod_uid:
            return ""
        return self.host.shell.sudo(script(_POD_CGROUP, str(process.pid), process.pod_uid)).text.strip()

    def _is_gone(self, cgroup: str) -> bool:
        return self.host.shell.sudo(["test", "!", "-d", cgroup]).code == 0

    def _require_dropped(self, cgroup: str, obstacle: str) -> None:
        """Raise NodeError if the kubelet keeps the pod. Without a cgroup, only etcd's return shows that."""

        def is_decided() -> bool:
            return self._is_gone(cgroup) if cgroup else self._process() is not None

        if wait_until(is_decided, RESCAN_TIMEOUT, kubelet.POLL) != bool(cgroup):
            raise NodeError(
                f"{self.host.name}: the kubelet keeps the pod without its manifest, and starts etcd again. "
                f"It was not restarted, because {obstacle}",
                "stop or restart the kubelet",
            )

    def _is_only_etcd_of(self, api_server: ProbedProcess) -> bool:
        """Return whether an API server has no other etcd, and so cannot work while this one is stopped."""
        urls = [*self._listen_urls.split(","), *self.host.etcd.client_urls]
        servers = parse_flags(api_server.argv).get("etcd-servers", "").split(",")
        return all(uses_etcd({"etcd-servers": server}, urls) for server in servers)

    def _unblock(self) -> None:
        """Kill an API server that has lost etcd, so that the kubelet's requests fail instead of hanging."""
        host = self.host
        for server in kubelet.read_pods(host, (API_SERVER,)).processes:
            if self._is_only_etcd_of(server) or any(
                dependent.run == str(server.pid) and dependent.is_disconnected
                for dependent in ControlPlane(host, host.etcd.client_urls).dependents()
            ):
                kubelet.send_signal(host, "KILL", [server.pid])

    def _await_etcd(self, log: ExitLog, before: kubelet.Pods, delay: float) -> str:
        """Wait for a new etcd process. Raises NodeError with etcd's last error if it exits right away."""
        host = self.host

        def has_started() -> bool:
            return bool(self._process()) or kubelet.read_pods(host, ("etcd",)).has_run_since(before, "etcd")

        note = kubelet.await_start(host, ("etcd",), has_started, delay=delay, unblock=self._unblock)
        process = self._process()
        if process is None or wait_until(lambda: self._has_exited(process), FAILURE_WINDOW, kubelet.POLL):
            reason = log.last_error()
            raise NodeError(
                f"{host.name}: etcd exited right after starting" + (f": {reason}" if reason else "")
            )
        return f" (pid {process.pid}){note}"

    def _pod_files(self) -> list[str]:
        """Return the logs of the runs of the static pod's container, oldest first. Raises NodeError."""
        host = self.host
        process = member_process(host.probe(FULL_PROBE_TIMEOUT), host.configured, host.etcd)
        pod = host.etcd.pod
        listing = host.shell.run_privileged(
            script(LIST_LOGS, POD_LOGS, pod.namespace, pod.name, pod.container)
        )
        if files := pod.current_logs(listing.text.splitlines(), process.pod_uid if process else ""):
            return files
        name = sanitize(f"{pod.namespace}/{pod.name}", 200)
        raise NodeError(f"{host.name}: {POD_LOGS} has no readable log of the static pod {name}")

    def log_file(self) -> str:
        return self._pod_files()[-1]

    def log_history(self, lines: int) -> list[str]:
        return ["tail", "-q", "-n", str(lines), "--", *self._pod_files()]

    def plain_lines(self, lines: Iterable[str]) -> Iterable[str]:
        return (text for _, text in container_lines(lines))

    def dated_lines(self, lines: Iterable[str]) -> Iterable[str]:
        return (f"{time}: {text}" for time, text in container_lines(lines))

    def log_advice(self) -> str:
        return super().log_advice() or "crictl logs --tail 100 $(crictl ps -a -q --latest --name etcd)"

    def next_start(self, probe: ProbeResult, read: ReadFile) -> NextStart:
        if not self._manifest:
            return super().next_start(probe, read)
        argv, env, _ = command_in(read_pod(self._manifest, read))
        where = self._stopped_manifest if probe.manifest == "aside" else self._manifest
        return NextStart(argv, where, of_environment(env, where))

    def next_argv(self) -> tuple[str, ...]:
        reason = sanitize(f"the image in {self._manifest} determines the etcd version")
        raise NodeError(f"{self.host.name}: {reason}", "change it there")

    def read_source(self, probe: ProbeResult) -> SettingsSource:
        text = self.host.text(self._manifest if probe.manifest == "present" else self._stopped_manifest)
        return SettingsSource(
            ServiceManager.STATIC_POD, self.host.etcd.argv, manifest=self._manifest, manifest_text=text
        )

    @staticmethod
    def changed_files(source: SettingsSource, changes: Changes) -> dict[str, str]:
        try:
            return {stopped_manifest(source.manifest): changed_manifest(source.manifest_text, changes)}
        except ValueError as error:
            raise NodeError(f"{source.manifest}: {error}", "fix the file on the host") from None

    def edits(self, source: SettingsSource, changes: Changes) -> list[FileEdit]:
        text = source.manifest_text
        if not source.config_file:
            _require_plain_flags(self.host, source, changes)
            (text,) = self.changed_files(source, changes).values()
        return [_manifest_edit(self.host, source, text, changes)]

    def plan_retire(self) -> tuple[str, Sequence[HostCommand]]:
        return f"mark {self._stopped_manifest} as retired", ()

    def own_files(self, source: SettingsSource, probe: ProbeResult) -> list[str]:
        return [self._stopped_manifest]


def _manifest_edit(host: Host, source: SettingsSource, text: str, changes: Changes) -> FileEdit:
    """Return the edit that writes `text` with updated probes. Raises CannotPlan if they would fail."""
    try:
        text = with_moved_probes(text, source.settings, changes)
    except ValueError as error:
        raise CannotPlan(
            sanitize(f"{host.name}: {source.manifest}: {error}"),
            "keep an http URL in listen-metrics-urls, such as http://127.0.0.1:2381",
        ) from None
    return FileEdit(source.manifest, source.manifest_text, text, needs_stop=True)


def _require_plain_flags(host: Host, source: SettingsSource, changes: Changes) -> None:
    variables = parse_variables(command_in(source.manifest_text).env)
    if held := sorted(changes.keys() & variables.keys()):
        reason = f"sets {variable_of(held[0])} as a variable"
    elif re.search(r"""^\s*- ["']?-\w*c["']?\s*$|, *["']?-c["']?,""", source.manifest_text, re.MULTILINE):
        reason = "starts etcd in a script"
    else:
        return
    raise NodeError(
        f"{host.name}: {source.manifest} {reason}, which etcdtui does not edit", "edit it manually"
    )

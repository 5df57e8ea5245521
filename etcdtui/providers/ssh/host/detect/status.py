"""Describes the state of a host's etcd, including mismatches between its unit, process and data."""

from typing import NamedTuple

from etcdtui.model.cluster import RunState
from etcdtui.model.state.space import low_disks
from etcdtui.model.text import plural, sanitize
from etcdtui.providers.ssh.host.detect.containers import REMOVED, UNLISTED, Container
from etcdtui.providers.ssh.host.detect.detection import (
    DetectedService,
    ServiceManager,
    ServiceSettings,
    member_process,
    unit_process,
)
from etcdtui.providers.ssh.host.detect.probe import OtherEtcd, ProbedProcess, ProbeResult

_STATES = {
    "active": RunState.RUNNING,
    "reloading": RunState.RUNNING,
    "activating": RunState.STARTING,
    "deactivating": RunState.RUNNING,
    "inactive": RunState.STOPPED,
    "failed": RunState.FAILED,
}


class SystemdExit(NamedTuple):
    """A step at which systemd can fail before it runs a command."""

    name: str
    meaning: str
    directives: str = ""
    """The properties of the unit that control the step, separated by spaces."""

    def sentence(self, status: str) -> str:
        return f"{self.meaning} ({status}/{self.name})"


SYSTEMD_EXITS = {
    "200": SystemdExit("CHDIR", "its working directory is missing or inaccessible", "WorkingDirectory"),
    "201": SystemdExit("NICE", "its priority cannot be set", "Nice"),
    "202": SystemdExit("FDS", "its file descriptors cannot be set up"),
    "203": SystemdExit("EXEC", "its binary cannot be executed", "ExecStart"),
    "204": SystemdExit("MEMORY", "the host is out of memory"),
    "205": SystemdExit("LIMITS", "its resource limits cannot be set", "LimitNOFILE LimitNPROC LimitMEMLOCK"),
    "206": SystemdExit("OOM_ADJUST", "its OOM score cannot be set", "OOMScoreAdjust"),
    "207": SystemdExit("SIGNAL_MASK", "its signal mask cannot be set"),
    "208": SystemdExit("STDIN", "its input cannot be opened", "StandardInput"),
    "209": SystemdExit("STDOUT", "its output file cannot be opened", "StandardOutput"),
    "210": SystemdExit("CHROOT", "its root directory cannot be entered", "RootDirectory RootImage"),
    "211": SystemdExit("IOPRIO", "its I/O priority cannot be set", "IOSchedulingClass IOSchedulingPriority"),
    "212": SystemdExit("TIMERSLACK", "its timer slack cannot be set", "TimerSlackNSec"),
    "213": SystemdExit("SECUREBITS", "its secure bits cannot be set", "SecureBits"),
    "214": SystemdExit("SETSCHEDULER", "its CPU scheduling cannot be set", "CPUSchedulingPolicy"),
    "215": SystemdExit("CPUAFFINITY", "its CPU affinity cannot be set", "CPUAffinity"),
    "216": SystemdExit("GROUP", "its group does not exist", "Group SupplementaryGroups"),
    "217": SystemdExit("USER", "its user does not exist", "User"),
    "218": SystemdExit("CAPABILITIES", "its capabilities cannot be set", "AmbientCapabilities"),
    "219": SystemdExit("CGROUP", "its cgroup cannot be set up", "Slice"),
    "220": SystemdExit("SETSID", "its process session cannot be created"),
    "221": SystemdExit("CONFIRM", "its start was declined on the console"),
    "222": SystemdExit("STDERR", "its error output cannot be opened", "StandardError"),
    "224": SystemdExit("PAM", "its PAM session cannot be opened", "PAMName"),
    "225": SystemdExit("NETWORK", "its network namespace cannot be set up", "PrivateNetwork"),
    "226": SystemdExit(
        "NAMESPACE",
        "its sandbox cannot be set up",
        "ReadWritePaths ReadOnlyPaths InaccessiblePaths BindPaths PrivateTmp ProtectSystem",
    ),
    "227": SystemdExit("NO_NEW_PRIVILEGES", "its privileges cannot be limited", "NoNewPrivileges"),
    "228": SystemdExit("SECCOMP", "its SystemCallFilter cannot be applied"),
    "229": SystemdExit("SELINUX_CONTEXT", "its SELinux context cannot be set", "SELinuxContext"),
    "230": SystemdExit("PERSONALITY", "its execution domain cannot be set", "Personality"),
    "231": SystemdExit("APPARMOR", "its AppArmor profile cannot be set", "AppArmorProfile"),
    "232": SystemdExit("ADDRESS_FAMILIES", "its sockets cannot be restricted", "RestrictAddressFamilies"),
    "233": SystemdExit("RUNTIME_DIRECTORY", "its runtime directory cannot be set up", "RuntimeDirectory"),
    "235": SystemdExit("CHOWN", "the owner of its socket cannot be set"),
    "236": SystemdExit("SMACK_PROCESS_LABEL", "its SMACK label cannot be set", "SmackProcessLabel"),
    "237": SystemdExit("KEYRING", "its kernel keyring cannot be set up", "KeyringMode"),
    "238": SystemdExit("STATE_DIRECTORY", "its state directory cannot be set up", "StateDirectory"),
    "239": SystemdExit("CACHE_DIRECTORY", "its cache directory cannot be set up", "CacheDirectory"),
    "240": SystemdExit("LOGS_DIRECTORY", "its log directory cannot be set up", "LogsDirectory"),
    "241": SystemdExit(
        "CONFIGURATION_DIRECTORY", "its directory in /etc cannot be set up", "ConfigurationDirectory"
    ),
    "242": SystemdExit("NUMA_POLICY", "its NUMA policy cannot be set", "NUMAPolicy NUMAMask"),
    "243": SystemdExit("CREDENTIALS", "its LoadCredential files cannot be read"),
    "244": SystemdExit("BPF", "its BPF restrictions cannot be applied", "RestrictFileSystems"),
    "245": SystemdExit("KSM", "its merging of memory pages cannot be set", "MemoryKSM"),
    "246": SystemdExit("MEMORY_THP", "its use of huge pages cannot be set", "MemoryTHP"),
}
"""By exit status, as ``systemd-analyze exit-status`` of systemd 252 lists them. 245 and 246 are newer.

255/EXCEPTION is no step of systemd: any command can exit with it.
"""


class Mismatch(str):
    """A status text that reports a mismatch between the unit, the process and the data."""


def describe(
    probe: ProbeResult, detected: DetectedService, configured: ServiceSettings, trouble: str
) -> tuple[RunState, str, int | None]:
    """Return the run state, a description and the PID.

    Args:
        trouble: the reason why the member did not respond. Empty if it responded.
    """
    state, parts, process = _status(probe, detected, configured, trouble)
    return state, sanitize("; ".join(filter(None, parts))), process.pid if process else None


def mismatches(
    probe: ProbeResult, detected: DetectedService, configured: ServiceSettings, trouble: str
) -> tuple[str, ...]:
    """Return the mismatches between unit, process and data. Takes the same arguments as `describe`."""
    parts = _status(probe, detected, configured, trouble)[1]
    return tuple(sanitize(word) for word in parts if isinstance(word, Mismatch))


def _status(
    probe: ProbeResult, detected: DetectedService, configured: ServiceSettings, trouble: str
) -> tuple[RunState, list[str], ProbedProcess | None]:
    if detected.manager is ServiceManager.UNKNOWN:
        return RunState.UNKNOWN, [detected.why], None
    if detected.container is not None:
        state, parts, process = _container(detected.container, member_process(probe, configured, detected))
        parts += (
            Mismatch(f"its data in {path} is on no volume or bind mount, and is deleted with the container")
            for path in detected.inner_dirs
            if detected.container.status != REMOVED and not detected.container.mount_point_of(path)
        )
    else:
        state, parts, process = _DESCRIBE[detected.manager](probe, detected, configured)
    if process is not None and process.frozen:
        state = RunState.FROZEN
        stopped = f"pid {process.pid} is stopped by a signal; kill -CONT {process.pid} resumes it"
        parts = [stopped, *parts[1:]]
    if probe.data == "absent" and detected.data_dir:
        # A member must not restart without its data, because it would no longer be the same member.
        parts.append(Mismatch(f"its data directory {detected.data_dir} is missing"))
    pods = [OtherEtcd("", pod.pid, pod.argv, pod.data_dir) for pod in probe.strangers if pod.in_pod]
    parts += [other.sentence() for other in (*pods, *probe.others)]
    parts += [text for _, text in low_disks(probe.space)]
    if state is RunState.RUNNING and trouble:
        parts.append(f"it is running but not responding: {trouble}")
    return state, parts, process


def _systemd(
    probe: ProbeResult, detected: DetectedService, configured: ServiceSettings
) -> tuple[RunState, list[str], ProbedProcess | None]:
    del configured
    unit = probe.unit
    active = unit.get("ActiveState", "")
    sub = unit.get("SubState", "")
    process = unit_process(probe)
    if unit.get("LoadState") == "not-found" or not active:
        why = f"unit {detected.unit} not found" if unit else f"systemctl does not show {detected.unit}"
        return _outside_unit(probe, detected, RunState.UNKNOWN, [why])
    state = _STATES.get(active, RunState.UNKNOWN)
    if sub == "auto-restart":
        state = RunState.FAILED
    elif sub == "exited" and process is None:
        # The start script exited successfully, and the etcd that it started has exited too.
        state = RunState.STOPPED
    elif state is RunState.STARTING and process is not None:
        # A Type=notify unit stays in "activating" until there is a quorum, although etcd is running.
        state = RunState.RUNNING
    elif state.has_ended and unit.get("Job", "0") not in ("", "0"):
        # The job is waiting for other units, or systemd is busy.
        return RunState.STARTING, [f"{detected.unit} {active} ({sub}): queued by systemd"], None
    since = unit.get("StateChangeTimestamp", "")
    parts = [f"pid {process.pid}" if process and state is RunState.RUNNING else ""]
    parts.append(f"{detected.unit} {active} ({sub})" + (f" since {since}" if since else ""))
    if state is RunState.FAILED:
        code = unit.get("ExecMainStatus", "")
        known = SYSTEMD_EXITS.get(code)
        result = unit.get("Result", "")
        ending = f"killed by signal {code}" if result in ("signal", "core-dump") else f"exit status {code}"
        parts.append(known.sentence(code) if known else f"{result}, {ending}")
    if (restarts := unit.get("NRestarts", "0")) not in ("", "0"):
        parts.append(f"restarted {plural(int(restarts), 'time')} by systemd" if restarts.isdecimal() else "")
    if state is RunState.RUNNING and process is None and not probe.hides_processes:
        if detected.server is not None and active != "deactivating":
            state = RunState.STARTING
        parts.append(Mismatch("the unit is active but has no etcd process"))
    if unit.get("UnitFileState") in ("disabled", "masked"):
        parts.append(Mismatch(f"the unit is {unit['UnitFileState']}: it does not start at boot"))
    if state.has_ended:
        return _outside_unit(probe, detected, state, parts)
    return state, parts, process


def _outside_unit(
    probe: ProbeResult, detected: DetectedService, state: RunState, parts: list[str]
) -> tuple[RunState, list[str], ProbedProcess | None]:
    """Return the state of a stopped unit. It counts as running if an etcd outside the unit uses its data."""
    # If an etcd in another unit has an unknown data directory, assume that it belongs to another cluster.
    outside = [
        p
        for p in probe.processes
        if not p.in_pod and (p.data_dir == detected.data_dir or not (p.data_dir or p.unit))
    ]
    if outside:
        parts.append(Mismatch(f"an etcd runs on its data outside of the unit, pid {outside[0].pid}"))
        return RunState.RUNNING, parts, outside[0]
    return state, parts, None


def _static(
    probe: ProbeResult, detected: DetectedService, configured: ServiceSettings
) -> tuple[RunState, list[str], ProbedProcess | None]:
    process = member_process(probe, configured, detected)
    parts = [f"pid {process.pid}" if process else "", f"static pod {detected.manifest}".rstrip()]
    if probe.manifest == "hidden":
        parts.append("reading the manifest directory requires root")
    if detected.unit:
        return _rke2(probe, detected.unit, process, parts)
    if process is not None:
        if detected.manifest and probe.manifest in ("absent", "aside"):
            parts.append("its manifest was moved out: the kubelet is stopping it")
        return RunState.RUNNING, parts, process
    if probe.manifest == "present":
        parts.append("its manifest exists, but etcd is not running: check the kubelet")
        return RunState.STARTING, parts, None
    return RunState.STOPPED, [*parts, _MANIFEST.get(probe.manifest, "")], None


def is_service_down(probe: ProbeResult) -> bool:
    """Return whether the probed unit is stopped, has failed or waits for its restart."""
    is_queued = probe.unit.get("Job", "0") not in ("", "0")
    has_ended = probe.unit.get("ActiveState") in ("inactive", "failed") and not is_queued
    return has_ended or probe.unit.get("SubState") == "auto-restart"


def is_stopping(probe: ProbeResult, detected: DetectedService) -> bool:
    """Return whether systemd or the kubelet has been told to end a running etcd."""
    if detected.is_pod:
        return bool(detected.manifest) and not detected.unit and probe.manifest in ("absent", "aside")
    active = probe.unit.get("ActiveState")
    # The job of an active unit is a stop or a restart that waits for other units, as in a shutdown.
    return active == "deactivating" or (active == "active" and probe.unit.get("Job", "0") not in ("", "0"))


def restarted_by(probe: ProbeResult, detected: DetectedService) -> str:
    """Return `Node.restarted_by`."""
    if detected.is_pod:
        return "the kubelet"
    if probe.unit.get("Restart") in ("always", "on-failure", "on-abnormal", "on-abort"):
        return "systemd"
    return "its supervisor" if detected.respawns else ""


def is_restarting(probe: ProbeResult, detected: DetectedService) -> bool:
    """Return whether etcd has failed, and systemd or its container's engine is about to start it again."""
    container = detected.container
    return container.is_restarting if container else probe.unit.get("SubState") == "auto-restart"


def _rke2(
    probe: ProbeResult, unit: str, process: ProbedProcess | None, parts: list[str]
) -> tuple[RunState, list[str], ProbedProcess | None]:
    """The manifest says nothing: it stays while the unit is stopped, and every start writes it again."""
    active = probe.unit.get("ActiveState", "unknown")
    sub = probe.unit.get("SubState", "")
    parts.append(f"{unit} {active} ({sub})")
    if process is not None:
        if is_service_down(probe):
            parts.append(Mismatch(f"{unit} is down, so no kubelet would start etcd again"))
        return RunState.RUNNING, parts, process
    if not is_service_down(probe):
        return RunState.STARTING, [*parts, "its kubelet has not started etcd"], None
    return (RunState.STOPPED if active == "inactive" else RunState.FAILED), parts, None


def _container(
    container: Container, process: ProbedProcess | None
) -> tuple[RunState, list[str], ProbedProcess | None]:
    name = f"{container.tool.replace('nerdctl', 'containerd')} container {container.name}"
    restarts = f"restarted {plural(container.restarts, 'time')}" if container.restarts else ""
    ended = "OOM-killed" if container.was_oom_killed else f"exit status {container.exit_code}"
    if container.is_restarting:
        return RunState.FAILED, [f"{name} is in a restart loop", ended, restarts], None
    if process is not None:
        paused = f" is paused: `{container.tool} unpause` resumes it" if container.status == "paused" else ""
        return RunState.RUNNING, [f"pid {process.pid}", name + paused, restarts], process
    if container.status == UNLISTED:
        return (
            RunState.UNKNOWN,
            [f"{container.tool} does not list its containers, and etcd is not running"],
            None,
        )
    if container.status == REMOVED:
        return RunState.STOPPED, [f"{name} has been removed"], None
    if container.is_up:
        return RunState.STARTING, [f"{name} is running, but etcd is not", restarts], None
    # 137 and 143 stand for SIGKILL and SIGTERM, with which the engine stops a container.
    if container.was_oom_killed or container.error or container.exit_code not in (0, 137, 143):
        return RunState.FAILED, [f"{name} has exited", container.error or ended], None
    return RunState.STOPPED, [f"{name} is stopped"], None


def _process(
    probe: ProbeResult, detected: DetectedService, configured: ServiceSettings
) -> tuple[RunState, list[str], ProbedProcess | None]:
    process = member_process(probe, configured, detected)
    row = detected.supervisor
    supervised = f"{row.name} {detected.label or detected.service}".rstrip() if row is not None else ""
    if process is not None:
        unmanaged = "in a container" if detected.contained else "started manually"
        how = f"pid file {configured.pid_file}" if configured.pid_file else supervised or unmanaged
        return RunState.RUNNING, [f"pid {process.pid}", how], process
    others = [p for p in probe.processes if detected.data_dir and p.data_dir == detected.data_dir]
    if others:
        wrong = Mismatch(f"the pid file {configured.pid_file} points to another process")
        return RunState.RUNNING, [f"pid {others[0].pid}", wrong], others[0]
    if probe.hides_pidfile and (probe.processes or probe.strangers):
        return RunState.UNKNOWN, [f"the pid file {configured.pid_file} cannot be read"], None
    if probe.pidfile is not None:
        return RunState.STOPPED, [f"pid {probe.pidfile} of {configured.pid_file} is gone"], None
    if detected.respawns:
        return RunState.STARTING, [f"{supervised} is started, but etcd is not running"], None
    if supervised:
        return RunState.STOPPED, [f"{supervised} is stopped"], None
    if detected.found is not None:
        directories = detected.data_dir or ", ".join(detected.found.directories)
        return RunState.STOPPED, [f"no unit; data in {directories}"], None
    unknown = "" if detected.argv else ", and its command line is unknown"
    return RunState.STOPPED, [f"no process was found{unknown}"], None


_MANIFEST = {"aside": "its manifest was moved out", "absent": Mismatch("its manifest is missing")}
_DESCRIBE = {
    ServiceManager.SYSTEMD: _systemd,
    ServiceManager.STATIC_POD: _static,
    ServiceManager.PROCESS: _process,
    ServiceManager.SUPERVISED: _process,
}

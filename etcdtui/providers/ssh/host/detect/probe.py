"""The probe script that inspects etcd on a host, and the parser for its output."""

import re
from collections.abc import Mapping
from dataclasses import dataclass, field
from pathlib import PurePosixPath

from etcdtui.model.settings.arguments import parse_flags
from etcdtui.model.settings.environment import parse_variables
from etcdtui.providers.preludes import EXISTS
from etcdtui.providers.script import NAMED_INPUTS, Script, named, script_file
from etcdtui.providers.ssh.host.detect.containers import Container, parse_container
from etcdtui.providers.ssh.host.detect.shell_command import SHELLS, may_start_etcd
from etcdtui.providers.ssh.host.detect.unit import shown_commands

UNIT_PROPERTIES = (
    "Id", "LoadState", "ActiveState", "SubState", "MainPID", "NRestarts", "StateChangeTimestamp", "Result",
    "ExecMainStatus", "UnitFileState", "ExecStart", "Environment", "EnvironmentFiles", "Restart", "User",
    "FragmentPath", "DropInPaths", "Job", "MemoryMax", "ExecMainPID", "RestartUSec",
    "WorkingDirectory", "StandardOutput", "StandardError", "BindPaths",
)  # fmt: skip

ARGUMENTS = Script(
    r"""
arguments() { # CMDLINE...: prints "FILE:ARGUMENT" lines
    found=$(grep -azH '' "$@" 2>/dev/null | tr '\000-\037' '\n ')
    # Alpine's grep has no -z.
    [ -n "$found" ] ||
        found=$(for file; do tr '\000-\037' '\n ' 2>/dev/null < "$file" | sed "s|^|$file:|"; echo; done)
    printf '%s\n' "$found"
}
""",
    needs="grep sed tr",
)
# This runs every second, so it starts a small, fixed number of processes and avoids the slow pgrep.
PROBE = Script(
    ARGUMENTS,
    EXISTS,
    NAMED_INPUTS,
    script_file(__name__, "probe.sh"),
    needs="dirname stat",
    optional="systemctl",
)


K3S_PROCESS = "k3s-server"
_CONTAINER = re.compile("docker|libpod|kubepods|lxc")
_HIERARCHY = re.compile(r"^\d+:[^:]*:")
_STATIC_POD = re.compile(r"/(?!user\.slice)([^/.]+(\.slice)?/)*[^/]*pod[0-9a-f]{32}\b")


@dataclass(slots=True)
class Parent:
    """An ancestor of a process."""

    pid: int
    name: str = ""
    folder: str = ""


@dataclass(slots=True)
class UnitProcess:
    """A process in the control group of a unit."""

    pid: int
    program: str
    """The name of the executable. For a script, this is the shell."""
    name: str
    cgroup: str = ""


@dataclass(slots=True)
class ProbedProcess:
    """A process named etcd."""

    pid: int
    argv: tuple[str, ...] = ()
    comm: str = "etcd"
    """The process name from the kernel."""
    state: str = ""
    """The state from /proc, for example ``S (sleeping)`` or ``T (stopped)``."""
    uid: int = -1
    groups: tuple[int, ...] = ()
    """The IDs of the primary group, and then of the supplementary groups."""
    ppid: int = -1
    cgroup: str = ""
    in_systemd_tree: bool = False
    """Whether `cgroup` comes from the cgroup v1 ``name=systemd`` hierarchy."""
    env: dict[str, str] = field(default_factory=dict)
    exe: str = ""
    on_path: str = ""
    """The name of `exe` in the process's own PATH. It may be a symlink, which an upgrade changes."""
    out: str = ""
    """The regular file that gets its standard error, or else its standard output, if that could be read."""
    main: int = 0
    """The main PID of the process's unit, if probed."""
    cwd: str = ""
    contained: bool = False
    """Whether the process has its own root directory, so that its paths are not valid on the host."""
    above: list[Parent] = field(default_factory=list)
    """The ancestors, parent first, if probed."""
    container: str = ""
    """The container's runtime, ID, auto-remove flag, name and swarm service."""
    pod: str = ""
    """The pod's namespace, name, node and ID, as they appear in the name of its log directory."""
    mounts: dict[str, str] = field(default_factory=dict)
    """Maps mount points in the container to directories on the host."""
    runner: str = ""
    """The unit that runs the container."""
    isolated: bool = False
    """Whether its container has a network of its own."""

    def runs_in(self, container: Container) -> bool:
        return container.id in f"{self.cgroup} {self.container}"

    @property
    def unit(self) -> str:
        """The systemd system service of the process; empty if there is none or it is a user service."""
        return unit_of(self.cgroup)

    def on_host(self, settings: Mapping[str, str]) -> dict[str, str]:
        return (
            with_host_paths(settings, self.mounts) if self.contained and not self.in_pod else dict(settings)
        )

    @property
    def in_pod(self) -> bool:
        """Whether the process runs in a static pod, whose ID is a hash. Other, untrusted pods have a UUID."""
        return self.unit == "kubelet.service" or bool(_STATIC_POD.match(self.cgroup))

    @property
    def pod_uid(self) -> str:
        """The UID of the process's static pod, or an empty string."""
        return "".join(re.findall(r"pod([0-9a-f]{32})\b", self.cgroup)[:1])

    @property
    def data_dir(self) -> str:
        """The data directory from the flags or environment; empty if not found there."""
        return parse_flags(self.argv).get("data-dir") or parse_variables(self.env).get("data-dir", "")

    @property
    def frozen(self) -> bool:
        """Whether the process is stopped by a signal."""
        return self.state[:1] in ("T", "t")


@dataclass(frozen=True, slots=True)
class OtherEtcd:
    """A unit, a process or a remembered command on a host that is not the host's member."""

    unit: str
    pid: int | None
    argv: tuple[str, ...]
    data_dir: str
    cluster_id: int = 0
    """0 if it is unknown."""
    is_ruled_out: bool = False
    """False if it has only been seen beside the process that is taken for the member."""

    def sentence(self) -> str:
        text = (
            f"another etcd (pid {self.pid}, {self.unit})" if self.unit else f"another etcd (pid {self.pid})"
        )
        cluster = f"cluster {self.cluster_id:x}" if self.cluster_id else "another cluster"
        return f"{text} serves {cluster} from {self.data_dir or 'other data'}"


@dataclass(slots=True)
class ProbeResult:
    processes: list[ProbedProcess] = field(default_factory=list)
    has_podman: bool = False
    """Whether Podman was asked for its containers. It lists only those of the account that asks."""
    has_searched: bool = False
    """Whether the search for processes has finished."""
    hides_processes: bool = False
    """Whether /proc hides the processes of other accounts."""
    hides_pidfile: bool = False
    unlisted: str = ""
    """The tool that has failed to list the units or the containers, if any."""
    unit: dict[str, str] = field(default_factory=dict)
    manifest: str = ""
    """``present``, ``aside`` (moved away by etcdtui), ``absent`` or ``hidden`` (unreadable directory).

    Empty if not probed.
    """
    pidfile: int | None = None
    data: str = ""
    """Whether the data directory exists: ``present``, ``absent``, ``hidden``; empty when not probed."""
    owner: int = -1
    """The user ID of the data directory's owner."""
    space: tuple[tuple[int, int], ...] = ()
    """Free and total bytes of the file systems of the data directory and of a separate WAL directory."""
    strangers: list[ProbedProcess] = field(default_factory=list)
    """Processes named etcd that are probably not the host's member."""
    others: dict[OtherEtcd, ProbedProcess] = field(default_factory=dict)
    """The processes that are known to have other data. The detection acts as if they did not run."""
    host: str = ""
    machine_id: str = ""
    candidates: dict[str, bool] = field(default_factory=dict)
    """Units whose ExecStart runs etcd, and whether they start at boot."""
    active: set[str] = field(default_factory=set)
    """The candidate units and OpenRC services that are active."""
    beside: list[UnitProcess] = field(default_factory=list)
    """The processes of the units that were probed."""
    pods: list[str] = field(default_factory=list)
    """The manifests in the kubelet's static pod directory that mention etcd."""
    containers: list[Container] = field(default_factory=list)
    """The running and stopped containers that may run etcd."""
    pids: frozenset[int] = frozenset()
    """The IDs of all processes named etcd, including other members."""
    services: dict[str, dict[str, str]] = field(default_factory=dict)
    """The properties of the units that may run k3s, RKE2 or k0s."""
    init_scripts: dict[str, bool] = field(default_factory=dict)
    """The OpenRC services that run one of those, and whether they start at boot."""
    dropins: list[str] = field(default_factory=list)
    """The paths of additional configuration files of k3s and RKE2."""
    texts: dict[str, str] = field(default_factory=dict)
    """The files that were read to interpret this probe, by path."""
    embedded: list[ProbedProcess] = field(default_factory=list)
    """The k3s servers that root runs on the host itself. They may have another datastore than etcd."""


def host_path(path: str, mounts: Mapping[str, str]) -> str:
    """Translate a path in a container, given the host directory of each mount point. Empty if unmounted."""
    inside = PurePosixPath(path)
    nearest = max(filter(inside.is_relative_to, mounts), key=len, default=None)
    return str(mounts[nearest] / inside.relative_to(nearest)) if nearest and mounts[nearest] else ""


def with_host_paths(settings: Mapping[str, str], mounts: Mapping[str, str]) -> dict[str, str]:
    """Translate a container's data and WAL directories. Both are dropped unless the host has both."""
    paths = {key: host_path(settings[key], mounts) for key in ("data-dir", "wal-dir") if settings.get(key)}
    others = {key: value for key, value in settings.items() if key not in paths}
    return others | paths if all(paths.values()) else others


def unit_of(cgroup: str) -> str:
    """Return the system service in a cgroup path; empty if there is none or it is a user service."""
    # Use only the first unit. Deeper names, for example inside a container, are chosen by its processes.
    parts = cgroup.strip("/").split("/")
    name = next((part for part in parts if not part.endswith(".slice")), "")
    return name if name.endswith(".service") and parts[0] != "user.slice" else ""


def bus_path(unit: str) -> str:
    """Return the last part of a unit's D-Bus object path (``bus_label_escape``)."""
    name = unit if "." in unit else f"{unit}.service"
    return re.sub(r"[^A-Za-z0-9]|^[0-9]", lambda match: f"_{ord(match[0]):02x}", name)


def probe_arguments(
    unit: str, manifest: str, pidfile: str, data: str, wal: str, *, full: bool, known_units: str = "",
    wants_container: bool = False,
) -> list[str]:  # fmt: skip
    """Return the arguments for `PROBE`. Empty values are not probed.

    Args:
        known_units: the usual units of distributions, which may start them through a wrapper.
        wants_container: whether to list the containers even if an etcd runs outside of them.
    """
    survey = {
        "bus_path": bus_path(unit) if unit else "",
        "known_units": known_units,
        "wants_container": "1" if wants_container else "",
    }
    return named(
        unit=unit,
        # systemd 219 takes one property for each -p.
        unit_properties=" ".join(f"-p{name}" for name in UNIT_PROPERTIES),
        manifest=manifest,
        stopped_manifest=stopped_manifest(manifest) if manifest else "",
        pidfile=pidfile,
        data=data,
        wal=wal,
        full="1" if full else "0",
        **(survey if full else {}),
    )


def stopped_manifest(path: str) -> str:
    """Return the path that a manifest is moved to in order to stop its pod.

    It is next to the manifest directory, so that it stays on the same file system.
    """
    whole = PurePosixPath(path)
    return str(whole.parent.parent / f"{whole.name}.stopped-by-etcdtui")


_ETCD_UNIT_NAME = re.compile(r"etcd(2|-member|-server)?(@.*)?\.service")
"""Unit names that are assumed to run etcd, regardless of their ExecStart."""
_PROCESS_LINE = re.compile(
    r"/proc/(\d+)/(?:status:(Name|State|Uid|Gid|Groups|PPid):\t|(cgroup|cmdline):)(.*)"
)
"""A line of probe output about a process: a status field, an argument or a cgroup (the last one wins)."""


def parse_probe(text: str) -> ProbeResult:
    """Parse the output of a probe; unknown lines are skipped."""
    probe = ProbeResult()
    init = ""
    units: dict[str, list[dict[str, str]]] = {"likely": [], "server": []}
    engines: dict[str, list[tuple[str, str]]] = {"inspected": [], "volume": []}
    process: ProbedProcess | None = None
    # Avoid splitlines(): an argument may contain other characters that it treats as line breaks.
    for line in text.split("\n"):
        word, _, rest = line.partition(" ")
        if match := _PROCESS_LINE.fullmatch(line):
            pid, status, other, value = match.groups()
            if (pid, other) == ("1", "cgroup"):
                init = _HIERARCHY.sub("", value).removesuffix("/init.scope").rstrip("/")
            for entry in probe.processes:
                if entry.pid == int(pid):
                    _set_property(entry, status or other, value)
        elif word == "proc" and rest.isdecimal():
            process = next((p for p in probe.processes if p.pid == int(rest)), None)
            if process is None:
                process = ProbedProcess(int(rest))
                probe.processes.append(process)
        elif word == "unit":
            key, _, value = rest.partition("=")
            # A unit may have several environment files, one line each.
            probe.unit[key] = f"{probe.unit[key]}\n{value}" if key in probe.unit else value
        elif word == "manifest":
            probe.manifest = rest
        elif word == "searched":
            probe.has_searched = True
        elif word == "podman":
            probe.has_podman = True
        elif word == "unlisted":
            probe.unlisted = rest
        elif word == "hidepid":
            probe.hides_processes = True
        elif word == "pidfile":
            probe.hides_pidfile = rest == "hidden"
            probe.pidfile = int(rest) if rest.strip().isdecimal() else None
        elif word == "data":
            probe.data = rest
        elif word == "owner":
            probe.owner = int(rest) if rest.isdecimal() else -1
        elif word == "space" and len(sizes := [int(n) for n in rest.split() if n.isdecimal()]) == 3:
            free, blocks, size = sizes
            probe.space = (*probe.space, (free * size, blocks * size))
        elif word == "host":
            probe.host = rest
        elif word == "machine":
            probe.machine_id = rest
        elif word in units:
            key, _, value = rest.partition("=")
            if not key or not units[word]:
                units[word].append({})
            unit = units[word][-1]
            unit[key] = f"{unit[key]}\n{value}" if key in unit else value
        elif word == "init":
            name, _, state = rest.partition(" ")
            probe.init_scripts[name] = state.startswith("enabled")
            probe.active |= {name} if state.endswith("started") else set()
        elif word == "dropin":
            probe.dropins.append(rest)
        elif word == "beside" and len(parts := rest.split(" ", 2)) == 3 and parts[0].isdecimal():
            probe.beside.append(UnitProcess(int(parts[0]), parts[1], parts[2]))
        elif word == "within" and probe.beside:
            probe.beside[-1].cgroup = _HIERARCHY.sub("", rest).removeprefix(init)
        elif word in engines:
            tool, _, value = rest.partition(" ")
            engines[word].append((tool, value))
        elif word == "pod" and rest.startswith("/"):
            probe.pods.append(rest)
        elif process is not None:
            _set_property(process, word, rest)
    probe.services = {
        unit["Id"]: unit for unit in units["server"] if unit.get("Id") and unit.get("ExecStart")
    }
    for unit in units["likely"]:
        commands = list(shown_commands(unit.get("ExecStart", "")))
        name = unit.get("Id", "")
        if name and (_ETCD_UNIT_NAME.fullmatch(name) or not commands or any(map(may_start_etcd, commands))):
            probe.candidates[name] = unit.get("UnitFileState", "").startswith("enabled")
            if unit.get("ActiveState") in ("active", "reloading"):
                probe.active.add(name)
    for entry in probe.processes:
        entry.cgroup = entry.cgroup.removeprefix(init)
    probe.processes = [entry for entry in probe.processes if _is_alive(entry)]
    probe.pids = frozenset(entry.pid for entry in probe.processes)
    for tool, value in engines["inspected"]:
        container = parse_container(
            tool, value, [name for engine, name in engines["volume"] if engine == tool]
        )
        # `docker` may be a wrapper for Podman.
        if container is not None and all(container.id != other.id for other in probe.containers):
            probe.containers.append(container)
    probe.embedded = [
        entry
        for entry in probe.processes
        if entry.comm == K3S_PROCESS
        and entry.uid == 0
        and not (entry.contained or _CONTAINER.search(entry.cgroup))
    ]
    return probe


def _is_alive(process: ProbedProcess) -> bool:
    """Return whether the process is alive and is not just a shell script named etcd."""
    # A zombie is still listed under its name. A process that exited during the probe has no state.
    gone = process.state.startswith("Z") or not (process.state or process.uid >= 0)
    return not gone and PurePosixPath(*process.argv[:1]).name not in SHELLS


def _set_property(process: ProbedProcess, word: str, rest: str) -> None:
    if word == "cmdline":
        # Arguments may be empty, but argv[0] may not.
        process.argv += (rest,) if rest or process.argv else ()
    elif word == "Name":
        process.comm = rest
    elif word == "State":
        process.state = rest
    elif word == "Uid":
        real = rest.split("\t")[0]
        process.uid = int(real) if real.isdecimal() else -1
    elif word in ("Gid", "Groups"):
        # The kernel lists Gid first, with the real ID before three others.
        numbers = rest.split()[:1] if word == "Gid" else rest.split()
        process.groups += tuple(int(number) for number in numbers if number.isdecimal())
    elif word == "PPid":
        process.ppid = int(rest) if rest.isdecimal() else -1
    elif word == "cgroup":
        # Prefer the v1 name=systemd hierarchy, because older container runtimes do not use cgroup v2.
        if not process.in_systemd_tree:
            process.in_systemd_tree = ":name=systemd:" in rest
            process.cgroup = _HIERARCHY.sub("", rest)
    elif word == "main":
        process.main = int(rest) if rest.isdecimal() else 0
    elif word in ("exe", "on_path", "out", "cwd", "container", "runner"):
        setattr(process, word, rest)
    elif word in ("contained", "isolated"):
        setattr(process, word, True)
    elif word == "mount":
        source, _, target = rest.partition(" ")
        process.mounts[target] = source
    elif word == "called":
        process.pod = rest
    elif word == "above":
        pid, _, name = rest.partition(" ")
        process.above.append(Parent(int(pid) if pid.isdecimal() else -1, name))
    elif word == "folder" and process.above:
        process.above[-1].folder = rest
    elif word == "env":
        key, _, value = rest.partition("=")
        process.env[key] = value.replace("\x01", "\n")

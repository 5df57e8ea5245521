"""The surroundings of an etcd process: variables, limits, file systems and the kernel's messages."""

import ipaddress
import re
from collections.abc import Mapping
from dataclasses import dataclass, field
from enum import StrEnum
from typing import NamedTuple

from etcdtui.model.state.advertised import parse_ip

_PROXY = re.compile(r"(?i)https?_proxy")
_NO_PROXY = re.compile(r"(?i)no_proxy")
_RUNTIME = re.compile(r"GO(MAXPROCS|MEMLIMIT|GC|DEBUG)")


class Resource(StrEnum):
    """The values are used in messages."""

    OPEN_FILES = "open files"
    FILE_SIZE = "file size"
    PROCESSES = "processes"
    ADDRESS_SPACE = "address space"
    DATA_SIZE = "data size"
    TASKS = "tasks"
    MEMORY = "memory"
    CPU = "CPU"
    DISK_IO = "disk I/O"
    HOST_FILES = "open files of the host"
    CONNECTIONS = "tracked connections"


class Limit(NamedTuple):
    """A limit that is set. For `Resource.CPU`, `value` is in percent of one CPU."""

    resource: Resource
    value: int
    used: int | None = None
    """None if it is unknown. For `Resource.CPU`, the percentage of periods in which etcd was throttled."""
    where: str = ""
    """The file, command, cgroup or sysctl that sets it. Empty if the process has inherited it."""


class FileSystem(NamedTuple):
    """The file system of a directory that etcd uses."""

    point: str
    options: frozenset[str]
    """The mount options, and the type as in ``type=ext4``."""
    free: int
    size: int
    free_inodes: int
    inodes: int
    """0 if the file system allocates inodes on demand."""

    @property
    def is_in_memory(self) -> bool:
        return not self.options.isdisjoint({"type=tmpfs", "type=ramfs"})


class OomKill(NamedTuple):
    """The kernel's report about an etcd process that it has killed."""

    time: float
    is_own: bool
    """Whether the PID is this member's. Otherwise the PIDs cannot be compared."""
    used: int
    limit: Limit | None
    """None if the whole host was out of memory."""


class UnitFailure(NamedTuple):
    """The reason why the last run of a systemd unit has failed. Times are from the host's clock."""

    unit: str
    meaning: str
    """systemd's reason. Untrusted text."""
    values: Mapping[str, str]
    """The directives that can be at fault."""
    paths: tuple[str, ...] = ()
    """The paths in `values` that must exist."""
    kind: str = "setup"
    """The key of its row in `UNIT_RESULTS`."""
    files: tuple[tuple[str, str], ...] = ()
    """Each directive that is set, with the unit file or drop-in that sets it."""
    sources: tuple[str, ...] = ()
    """The unit file, and then the other paths that an edit of the unit changes."""
    is_loaded: bool = True
    """False if systemd has not read the last edit."""
    times: int = 1
    """The number of runs in a row that have ended in this way. 0 if the current run will be the first."""
    began_at: float = 0.0
    ended_at: float = 0.0
    is_rate_limited: bool = False
    """Whether systemd has refused a start because of its start limit."""


class FailedDependency(NamedTuple):
    """A unit or mount without which systemd does not start etcd's unit."""

    unit: str
    state: str
    """``failed``, or a load state such as ``not-found``."""
    last_line: str = ""
    """The last line that it has logged. Untrusted text."""


@dataclass(slots=True)
class Surroundings:
    """A process that has exited has only the variables and limits that its next start declares."""

    variables: dict[str, str] = field(default_factory=dict)
    """See `public_variables`."""
    defined_in: dict[str, str] = field(default_factory=dict)
    """The file that sets a variable or a systemd directive, by its name."""
    limits: list[Limit] = field(default_factory=list)
    unlimited: set[Resource] = field(default_factory=set)
    """The resources that are known to have no limit."""
    resident: int = 0
    """The resident memory of the process in bytes."""
    frozen_by: str = ""
    """The file of the cgroup that is frozen."""
    file_systems: dict[str, FileSystem] = field(default_factory=dict)
    """By the path that was asked for."""
    broken_links: dict[str, str] = field(default_factory=dict)
    """The symlink without a target on the way to such a path, as ``LINK -> TARGET``."""
    oom_kills: list[OomKill] = field(default_factory=list)
    has_killed: Limit | None = None
    """The memory limit of a cgroup that has counted an OOM kill."""
    kernel: list[tuple[float, str]] = field(default_factory=list)
    """The kernel's recent errors about disks and denied access, each with its time."""
    listeners: dict[int, str] = field(default_factory=dict)
    """The process that listens on each port. It is read only if etcd does not run."""
    mtu: dict[str, int] = field(default_factory=dict)
    """By network interface."""


def public_variables(variables: Mapping[str, str]) -> dict[str, str]:
    """Return all names, but only the values that cannot be secret. A proxy keeps its host and port."""

    def public(name: str, value: str) -> str:
        if _PROXY.fullmatch(name):
            return re.split(r"[/?#\s]", value.rpartition("@")[2].rpartition("://")[2])[0]
        return value if _NO_PROXY.fullmatch(name) or _RUNTIME.fullmatch(name) else ""

    return {name: public(name, value) for name, value in variables.items() if re.fullmatch(r"\w+", name)}


def proxy_variable(variables: Mapping[str, str], scheme: str, host: str, port: int) -> str:
    """Return the variable that makes Go connect to a URL through a proxy; empty for a direct connection."""
    name, exempt = (
        next(filter(variables.get, (variable.upper(), variable)), "")
        for variable in (f"{scheme}_proxy", "no_proxy")
    )
    address = parse_ip(host)
    if host == "localhost" or (address is not None and address.is_loopback):
        return ""
    entries = (entry.strip() for entry in variables.get(exempt, "").lower().split(","))
    return "" if any(_exempts(entry, host.lower(), port) for entry in entries if entry) else name


def _exempts(entry: str, host: str, port: int) -> bool:
    """An entry of NO_PROXY is ``*``, a network, an address or a domain. The last two may have a port."""
    if match := re.fullmatch(r"(?:\[(.*)\]|([^:]*)):(\d+)", entry):
        return match[3] == str(port) and _exempts(match[1] or match[2] or "", host, port)
    if entry == "*":
        return True
    if address := parse_ip(host):
        try:
            return address in ipaddress.ip_network(entry, strict=False)
        except ValueError:
            return False
    domain = entry.removeprefix("*") if entry.startswith("*.") else entry
    return host.endswith(domain) if domain.startswith(".") else f".{host}".endswith(f".{domain}")

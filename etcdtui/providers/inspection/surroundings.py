"""Reads the surroundings of a node's etcd. The script is a part of the one in `node`."""

import re
from collections.abc import Iterator, Mapping, Sequence

from etcdtui.model.observed.surroundings import (
    FileSystem,
    Limit,
    OomKill,
    Resource,
    Surroundings,
    public_variables,
)
from etcdtui.providers.inspection import NodeAccess
from etcdtui.providers.script import Script, script_file

# The values of the variables stay on the node, except for those that `public_variables` keeps.
SURROUNDINGS = Script(
    script_file(__name__, "surroundings.sh"),
    needs="awk cat grep head ls readlink sed stat tail tr wc",
    optional="dmesg ip ss systemctl",
)
_RLIMITS = {
    Resource.OPEN_FILES: ("nofile", "n", 1),
    Resource.FILE_SIZE: ("fsize", "f", 1024),
    Resource.PROCESSES: ("nproc", "u", 1),
    Resource.ADDRESS_SPACE: ("as", "v", 1024),
    Resource.DATA_SIZE: ("data", "d", 1024),
}
"""The names of each limit for prlimit and for ulimit, and ulimit's unit."""
_DIRECTIVES = {
    **{resource: (f"Limit{names[0].upper()}",) for resource, names in _RLIMITS.items()},
    Resource.TASKS: ("TasksMax",),
    Resource.MEMORY: ("MemoryMax", "MemoryLimit"),
    Resource.CPU: ("CPUQuota",),
    Resource.DISK_IO: ("IOWriteIOPSMax", "IOWriteBandwidthMax"),
}
_NO_LIMIT = 1 << 62
"""cgroup v1 and old versions of systemd print a huge number instead of a word."""
_INITIAL_PID_NAMESPACE = "pid:[4026531836]"
_FLAGS = re.MULTILINE | re.ASCII


def parse_surroundings(output: str, access: NodeAccess, now: float) -> Surroundings:
    """Parse the output of `SURROUNDINGS`. `now` is the time on the node."""
    surroundings = Surroundings(defined_in=dict(re.findall(r"^defines (\w+) (.+)", output, _FLAGS)))
    surroundings.variables = public_variables(
        dict(re.findall(r"^variable (\w+)=(.*)", output, _FLAGS)) or access.variables
    )
    for name in surroundings.variables.keys() & {word.partition("=")[0] for word in access.command}:
        surroundings.defined_in[name] = "its start command"
    numbers = re.findall(r"^(open|threads|Vm\w+):?\s+(\d{1,15})\b", output, _FLAGS)
    used = {name: int(value) * 1024 if name.startswith("Vm") else int(value) for name, value in numbers}
    surroundings.resident = used.get("VmRSS", 0)
    unit = dict(re.findall(r"^unit (\w+)=(.*)", output, _FLAGS))
    _add_rlimits(surroundings, output, access, used, unit)
    groups: dict[str, dict[str, list[str]]] = {}
    for group, file, line in re.findall(r"^cgroup (/.*?)/(\w+\.[\w.]+):(.*)", output, _FLAGS):
        groups.setdefault(group, {}).setdefault(file, []).extend(line.split())
    for group, files in groups.items():
        limits = [_placed(surroundings, limit) for limit in _cgroup_limits(group, files)]
        surroundings.limits += limits
        events = " ".join(files.get("memory.events") or files.get("memory.oom_control", ()))
        if re.search(r"oom_kill [1-9]", events) and not surroundings.has_killed:
            surroundings.has_killed = next(
                (limit for limit in limits if limit.resource is Resource.MEMORY), None
            )
        for file in ("cgroup.freeze", "freezer.state"):
            if files.get(file) in (["1"], ["FROZEN"], ["FREEZING"]):
                surroundings.frozen_by = f"{group}/{file}"
    surroundings.limits += _host_limits(output)
    pattern = r"^filesystem (\S+) (\S+)" + r" (\d{1,20})" * 5 + " (.+)"
    for point, options, *texts, path in re.findall(pattern, output, _FLAGS):
        free, size, block, free_inodes, inodes = map(int, texts)
        surroundings.file_systems[path] = FileSystem(
            point, frozenset(options.split(",")), free * block, size * block, free_inodes, inodes
        )
    surroundings.broken_links = dict(re.findall(r"^dangling (.+)\t(.+)", output, _FLAGS))
    surroundings.mtu = {
        name: int(size) for name, size in re.findall(r"^mtu (\S+) (\d{1,6})$", output, _FLAGS)
    }
    for port, name, pid in re.findall(
        r'^listener .*?:(\d{1,5}) .*?\(\("(.*?)",(?:pid=)?(\d+)', output, _FLAGS
    ):
        surroundings.listeners[int(port)] = f"{name} (pid {pid})"
    _add_kernel(surroundings, output, access, now)
    if unit.get("Result") == "oom-kill" and not any(kill.is_own for kill in surroundings.oom_kills):
        limit = next((limit for limit in surroundings.limits if limit.resource is Resource.MEMORY), None)
        surroundings.oom_kills.append(OomKill(now, is_own=True, used=0, limit=limit))
    return surroundings


def _number(text: str) -> int | None:
    return int(text) if re.fullmatch(r"\d{1,20}", text, re.ASCII) and int(text) < _NO_LIMIT else None


def _placed(surroundings: Surroundings, limit: Limit) -> Limit:
    """Name the unit's directive instead of the cgroup or the process, if a file has one."""
    is_soft = limit.where.endswith("/memory.high")  # text of the kernel
    for name in ("MemoryHigh",) if is_soft else _DIRECTIVES[limit.resource]:
        if name in surroundings.defined_in:
            return limit._replace(where=f"{name} in {surroundings.defined_in[name]}")
    return limit


def _add_rlimits(
    surroundings: Surroundings,
    output: str,
    access: NodeAccess,
    used: Mapping[str, int],
    unit: Mapping[str, str],
) -> None:
    actual = dict(re.findall(r"^Max (\w+(?: \w+)*)  +(\w+) ", output, _FLAGS))
    keys = {"nofile": "open", "nproc": "threads", "as": "VmSize", "data": "VmData"}
    for resource, directives in _DIRECTIVES.items():
        text = unit.get(directives[0], "")
        where = ""
        name = _RLIMITS.get(resource, ("",))[0]
        if text:
            where = f"systemd's default for {directives[0]}"
        if name and (declared := _in_command(access.command, resource)):
            text, where = declared
        if actual:
            text = actual.get(resource, "") if name else ""
        if (value := _number(text)) is not None:
            surroundings.limits.append(
                _placed(surroundings, Limit(resource, value, used.get(keys.get(name, "")), where))
            )
        elif text:
            surroundings.unlimited.add(resource)


def _in_command(command: Sequence[str], resource: Resource) -> tuple[str, str] | None:
    """Return the value that prlimit or ulimit sets in a start command, and the place for a message."""
    text, (name, letter, unit) = " ".join(command), _RLIMITS[resource]
    if match := re.search(rf"\bprlimit .*?(?:--{name}=|-{letter}=?)(\d+|unlimited)", text, re.ASCII):
        return match[1], f"prlimit --{name} in its start command"
    if match := re.search(rf"\bulimit (?:-[SH] )*-[SH]*{letter} (\d{{1,15}})", text, re.ASCII):
        return str(int(match[1]) * unit), f"ulimit -{letter} in its start command"
    return None


def _cgroup_limits(group: str, files: Mapping[str, Sequence[str]]) -> Iterator[Limit]:
    def number(file: str, position: int = 0) -> int | None:
        return _number("".join(files.get(file, ())[position : position + 1]))

    def statistic(file: str, *keys: str) -> int | None:
        words = files.get(file, ())
        return next((number(file, words.index(key) + 1) for key in keys if key in words), None)

    for file in ("memory.max", "memory.high", "memory.limit_in_bytes"):
        if value := number(file):
            # The page cache counts too, but the kernel reclaims it.
            used = statistic("memory.stat", "anon", "total_rss")
            yield Limit(Resource.MEMORY, value, used, f"{group}/{file}")
    if value := number("pids.max"):
        yield Limit(Resource.TASKS, value, number("pids.current"), f"{group}/pids.max")
    file = "cpu.max" if "cpu.max" in files else "cpu.cfs_quota_us"
    if (quota := number(file)) and (period := number("cpu.max", 1) or number("cpu.cfs_period_us")):
        periods, throttled = (statistic("cpu.stat", key) or 0 for key in ("nr_periods", "nr_throttled"))
        share = throttled * 100 // periods if periods >= 10 else None
        yield Limit(Resource.CPU, max(1, quota * 100 // period), share, f"{group}/{file}")
    for file in ("io.max", "blkio.throttle.write_iops_device", "blkio.throttle.write_bps_device"):
        values = (_number(re.sub("^w(io|b)ps=", "", word)) for word in files.get(file, ()))
        if value := min(filter(None, values), default=0):
            yield Limit(Resource.DISK_IO, value, None, f"{group}/{file}")


def _host_limits(output: str) -> Iterator[Limit]:
    if files := re.search(r"^fs/file-nr:(\d{1,20})\s+\d+\s+(\d{1,18})$", output, _FLAGS):
        yield Limit(Resource.HOST_FILES, int(files[2]), int(files[1]), "sysctl fs.file-max")
    values = dict(re.findall(r"^net/netfilter/nf_conntrack_(\w+):(\d{1,18})$", output, _FLAGS))
    if limit := int(values.get("max", 0)):
        where = "sysctl net.netfilter.nf_conntrack_max"
        yield Limit(Resource.CONNECTIONS, limit, int(values.get("count", 0)), where)


def _add_kernel(surroundings: Surroundings, output: str, access: NodeAccess, now: float) -> None:
    uptime = re.search(r"^uptime (\d{1,11})", output, _FLAGS)
    # In a container, the kernel logs the PID that the process has outside.
    can_compare = access.last_pid and f"namespace {_INITIAL_PID_NAMESPACE}" in output
    limit: Limit | None = None
    groups = re.findall(r"^group \d+:(?:memory)?:(/.+)", output, _FLAGS)
    is_in_group = False
    lines = re.findall(r"^kernel (?:<\d+>)?\[ *(\d{1,11}\.\d+)\] ?(.*)", output, _FLAGS)
    if not uptime:
        return

    for stamp, text in lines:
        time = now - int(uptime[1]) + float(stamp)
        if usage := re.match(r"memory: usage (\d{1,16})kB, limit (\d{1,16})kB", text):
            limit = Limit(Resource.MEMORY, int(usage[2]) << 10, int(usage[1]) << 10)
        elif limit and (group := re.search(r"oom_memcg=([^,]*)", text)):
            limit = _placed(surroundings, limit._replace(where=f"the cgroup {group[1]}"))
            is_in_group = group[1] in groups
        elif killed := re.search(r"Killed process (\d+) \((.*?)\).*?anon-rss:(\d{1,16})kB", text):
            is_own = bool(can_compare) and killed[1] == str(access.last_pid)
            is_own |= is_in_group and killed[2] == "etcd"
            if is_own or (killed[2] == "etcd" and not (can_compare and access.pid is None)):
                surroundings.oom_kills.append(OomKill(time, is_own, int(killed[3]) << 10, limit))
            limit = None
            is_in_group = False
        elif "oom-kill:" not in text:
            surroundings.kernel.append((time, text))

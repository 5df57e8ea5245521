"""Compares each limit of a member's process, cgroup and host with its use."""

import re
from collections.abc import Iterator
from dataclasses import replace

from etcdtui.model.cluster import EndpointRow
from etcdtui.model.findings.base import on_node
from etcdtui.model.findings.causes.incident import Cause, Incident, is_running
from etcdtui.model.findings.causes.unknown import frequent_error
from etcdtui.model.findings.codes import Code
from etcdtui.model.findings.metrics import MEMORY_SHARE
from etcdtui.model.health import Finding
from etcdtui.model.monitoring.measures import TREND_WINDOW
from etcdtui.model.observed.surroundings import Limit, OomKill, Resource
from etcdtui.model.text import si_bytes

THROTTLED_PERCENT, THROTTLED_PERCENT_IF_SLOW = 80, 30
"""The share of periods in which a CPU quota is used up, for a member without and with symptoms."""
RESERVED_FILES = 150
"""etcd keeps this many file descriptors for itself, and silently stops accepting clients before."""
_ERRORS = {
    r"too many open files in system": (Resource.HOST_FILES,),
    r"too many open files|file descriptor limit|(epollcreate|eventfd|pipe) failed with 24": (
        Resource.OPEN_FILES,
    ),
    r"file too large|File size limit exceeded|XFSZ": (Resource.FILE_SIZE,),
    r"new OS thread|newosproc|pthread_create failed": (
        Resource.TASKS, Resource.PROCESSES, Resource.ADDRESS_SPACE, Resource.DATA_SIZE,
    ),
    r"cannot allocate memory|failed to (reserve|map segment)|out of memory": (
        Resource.ADDRESS_SPACE, Resource.DATA_SIZE,
    ),
}  # fmt: skip
"""The errors of the kernel and the Go runtime, and the limits that can cause them. The first match counts."""
_MOST_NEEDED = {Resource.TASKS: 1000, Resource.PROCESSES: 1000, Resource.ADDRESS_SPACE: 64 << 30}
"""etcd does not reach a higher limit, such as a default of the host."""
_SIZES = (Resource.FILE_SIZE, Resource.ADDRESS_SPACE, Resource.DATA_SIZE, Resource.MEMORY)
_CODES = {Resource.OPEN_FILES: Code.OPEN_FILES_EXHAUSTED, Resource.MEMORY: Code.MEMORY_NEAR_LIMIT}
_EFFECTS = {
    Resource.CONNECTIONS: "The kernel drops new connections while its conntrack table is full.",
    Resource.OPEN_FILES: f"etcd reserves {RESERVED_FILES} for itself, and accepts no client beyond the rest.",
}
_SLOWNESS = ("disk latency", "slow requests", "elections", "stuck member", "index lag")
_CLOCK_MARGIN = 3.0


def reached_limit(incident: Incident, row: EndpointRow) -> Cause | None:
    """Report a limit that is set, and that the process has reached."""
    node = incident.node(row)
    runs = is_running(row)
    error = frequent_error(incident, row) if runs else node.exit_error
    suspects = next((resources for pattern, resources in _ERRORS.items() if re.search(pattern, error)), ())
    for limit in sorted(_with_use(incident, row), key=lambda limit: limit.value):
        is_small = limit.value <= _MOST_NEEDED.get(limit.resource, limit.value)
        is_named = limit.resource in suspects and (limit.used is None or not runs) and is_small
        if _is_full(incident, row, limit):
            return _reached(incident, row, limit, error if limit.resource in suspects else "")
        if is_named:
            # The request that has failed, such as the allocation of a WAL file, is not a part of the use.
            return _reached(incident, row, limit._replace(used=None), error)
    if runs or not suspects or row.node is None:
        return None
    lack = "memory" if suspects[0] is Resource.ADDRESS_SPACE else "threads" if suspects[1:] else suspects[0]
    unread = [resource for resource in suspects if resource not in node.surroundings.unlimited]
    return Cause(
        _CODES.get(suspects[0], Code.RESOURCE_LIMIT),
        lack,
        (row,),
        f"{row.name} ran out of {lack}: {error}",
        "Its process is gone, and its start command sets no such limit. It may inherit one from its parent."
        if unread
        else "etcd has no limit of its own for that, so the host may have run out.",
        (on_node(row.name, f"give etcd more {lack}"),),
        needs_restart=True,
        explains=_related(incident, row),
        verify=on_node(row.name, "run `ulimit -a` where etcd is started" if unread else "run `free -m`"),
    )


def _with_use(incident: Incident, row: EndpointRow) -> Iterator[Limit]:
    node = incident.node(row)
    for limit in node.surroundings.limits:
        if limit.resource is Resource.FILE_SIZE:
            sizes = (file.size for path, file in node.files.items() if file and path != node.binary)
            limit = limit._replace(used=max(sizes, default=None))
        yield limit


def _is_full(incident: Incident, row: EndpointRow, limit: Limit) -> bool:
    resource, value, used, _ = limit
    if used is None or resource is Resource.CPU:
        return False
    if resource is Resource.MEMORY:
        # The cgroup may have other processes, as a login session does.
        return used > value * MEMORY_SHARE and incident.node(row).surroundings.resident * 2 > used
    if resource is Resource.OPEN_FILES and not row.reading.answered and is_running(row):
        return used >= value - RESERVED_FILES
    return used >= value - max(resource is Resource.OPEN_FILES, value // 100)


def _related(incident: Incident, row: EndpointRow) -> tuple[Finding, ...]:
    findings = incident.problems("open files", "memory", *_SLOWNESS)
    return tuple(finding for finding in findings if row.name in finding.members)


def _amount(resource: Resource, value: int) -> str:
    return si_bytes(value) if resource in _SIZES else str(value)


def _raise(limit: Limit) -> str:
    place = f"({limit.where})" if limit.where else "in the script or the session that starts etcd"
    return f"raise the limit of {limit.resource} {place}"


def _reached(incident: Incident, row: EndpointRow, limit: Limit, error: str) -> Cause:
    resource, value, used, where = limit
    if used is None and resource is Resource.OPEN_FILES:
        used = value
    numbers = f"{_amount(resource, used)} of" if used is not None else "needs more than"
    numbers += f" {_amount(resource, value)}, {f'set by {where}' if where else 'inherited from its parent'}"
    step = _raise(limit)
    if resource is Resource.OPEN_FILES and is_running(row):
        step = f"find the client with the most connections (`ss -tn`) and stop it on its host, or {step}"
    return Cause(
        _CODES.get(resource, Code.RESOURCE_LIMIT),
        resource,
        (row,),
        f"{row.name} has reached its limit of {resource} ({numbers}){error and f': {error}'}",
        _EFFECTS.get(resource, ""),
        (on_node(row.name, step),),
        needs_restart=not is_running(row) or resource in _SIZES[:3],
        explains=_related(incident, row),
        is_warning=incident.serves(row) and resource not in _CODES,
    )


def oom_killed(incident: Incident, row: EndpointRow) -> Cause | None:
    """Report the OOM kill that has ended the last run, or that caused a recent restart."""
    node = incident.node(row)
    runs = is_running(row)
    if row.node is None or (not runs and (node.was_shut_down or node.exit_error)):
        return None
    kills = node.surroundings.oom_kills
    if runs:
        if not kills and (limit := node.surroundings.has_killed):
            # Without the kernel's log there is only the cgroup's counter, which has no time.
            kills = [OomKill(node.started, is_own=False, used=0, limit=limit._replace(used=None))]
        now = incident.state.wall_time + (node.clock or (0, 0))[0]
        # A kill just before a restart by the service manager has probably caused that restart.
        kills = [
            event
            for event in kills
            if now - event.time < TREND_WINDOW
            if event.is_own or (row.node.restarts and -_CLOCK_MARGIN < node.started - event.time < 60)
        ]
    else:
        kills = [
            event for event in kills if event.is_own or event.time > node.last_logged - _CLOCK_MARGIN > 0
        ]
    kill = max(kills, key=lambda event: event.is_own, default=None)
    if kill is None and not runs and row.node.was_oom_killed:
        size = row.node.memory_limit
        where = "resources.limits.memory of its pod"
        pod_limit = Limit(Resource.MEMORY, size, None, where) if size else None
        kill = OomKill(time=0, is_own=True, used=0, limit=pod_limit)
    if kill is None:
        return None
    text = f"{row.name} ran out of memory and was killed by the OOM killer"
    if limit := kill.limit:
        used = f"{si_bytes(limit.used)} of " if limit.used else ""
        text += (
            f" at its memory limit ({used}{si_bytes(limit.value)}{limit.where and f', set by {limit.where}'})"
        )
    else:
        text += ": its host had no memory left"
        if kill.used:
            text += f", and etcd used {si_bytes(kill.used)}"
    if kill.time:
        text += f",{incident.ago(row, kill.time)}"
    step = _raise(limit) if limit else "free memory on the host, or add some"
    cause = Cause(
        Code.OOM_KILLED,
        "OOM",
        (row,),
        text,
        "" if limit else "etcd has no memory limit of its own that it has reached.",
        (on_node(row.name, step),),
        needs_restart=not runs and not row.node.is_restarting,
        explains=tuple(finding for finding in incident.problems("memory") if row.name in finding.members),
        is_warning=incident.serves(row),
    )
    return cause if kill.is_own else replace(cause, verify=on_node(row.name, "run `dmesg -T | grep -i oom`"))


def frozen(incident: Incident, row: EndpointRow) -> Cause | None:
    file = incident.node(row).surroundings.frozen_by
    if not file or row.reading.answered:
        return None
    thaw = f"echo {0 if file.endswith('.freeze') else 'THAWED'} > {file}"
    return Cause(
        Code.MEMBER_FROZEN,
        "cgroup",
        (row,),
        f"{row.name} is frozen: its cgroup is paused ({file})",
        "Backup tools, `docker pause` and `systemctl freeze` can do that.",
        (on_node(row.name, f"resume it with the tool that paused it, or run `{thaw}`"),),
    )


def throttled(incident: Incident, row: EndpointRow) -> Cause | None:
    """Report a CPU quota that is used up, or a limit of disk I/O on a member that is slow."""
    if not is_running(row):
        return None

    slow = [finding for finding in incident.problems(*_SLOWNESS, "network") if row.name in finding.members]
    has_symptoms = bool(slow) or not incident.serves(row)
    for limit in incident.node(row).surroundings.limits:
        cause = Cause(
            Code.RESOURCE_LIMIT,
            limit.resource,
            (row,),
            "",
            steps=(on_node(row.name, _raise(limit)),),
            explains=(*slow, *incident.problems("elections")),
            is_warning=incident.serves(row),
        )
        threshold = THROTTLED_PERCENT_IF_SLOW if has_symptoms else THROTTLED_PERCENT
        if limit.resource is Resource.CPU and (limit.used or 0) >= threshold:
            text = f"its CPU limit of {limit.value} % (set by {limit.where}) in {limit.used} % of all periods"
            cause = replace(cause, message=f"{row.name} is throttled at {text}")
            if (limit.used or 0) < THROTTLED_PERCENT:
                # The counters are as old as the cgroup, so the throttling may be over.
                return replace(cause, verify=on_node(row.name, "run `top -b -n 2`"))
            return cause
        if limit.resource is Resource.DISK_IO and any(finding.check != "network" for finding in slow):
            text = f"{row.name} is slow, and its disk writes are throttled to {limit.value} per second"
            verify = on_node(row.name, "run `iostat -x 1 5`")
            return replace(cause, message=f"{text} (set by {limit.where})", verify=verify)
    return None

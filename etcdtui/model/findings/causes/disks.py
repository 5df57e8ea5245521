"""Checks that the file systems of a member are writable, and have free blocks and inodes."""

import re
import shlex
from collections.abc import Iterator
from dataclasses import replace
from functools import partial

from etcdtui.model.cluster import EndpointRow
from etcdtui.model.findings.base import names, on_node, problem
from etcdtui.model.findings.causes.differences import DATA_SETTINGS
from etcdtui.model.findings.causes.incident import Cause, Incident, is_running, mentions
from etcdtui.model.findings.codes import Code
from etcdtui.model.findings.leftovers import LIST_ARCHIVES
from etcdtui.model.findings.mounts import storage_of
from etcdtui.model.health import Finding
from etcdtui.model.state.events import Severity
from etcdtui.model.text import si_bytes

MIN_FREE_INODES = 4
"""etcd creates a file for each WAL segment and each snapshot."""
MIN_FREE_BYTES = 1 << 20
"""On such a disk, etcd's log may end without an error, or with one that looks like damage."""
_SANDBOX = ("ReadOnlyPaths", "ReadOnlyDirectories", "ProtectSystem", "ProtectHome", "DynamicUser")
_DISK_ERROR = re.compile(r"I/O error|-fs error|read-only|XFS")
_FILE_SYSTEM_ERROR = re.compile(
    r"(Input/output|I/O) error|Structure needs cleaning|Stale (NFS )?file handle|not connected"
)
_CANNOT_RENAME = re.compile(r"resource busy|cross-device link")


def failed_file_system(incident: Incident, row: EndpointRow) -> Cause | None:
    """Report a data directory that cannot be listed. etcd's log may be on the same disk, and say nothing."""
    error = storage_of(incident.state, row).data_error
    if incident.serves(row) or not _FILE_SYSTEM_ERROR.search(error):  # text of stat
        return None
    step = "unmount the file system, repair it if the kernel log asks for that, and mount it again"
    return Cause(
        Code.DISK_FAILING,
        "unreadable",
        (row,),
        f"{row.name}: the file system of its data directory has failed: {error}",
        "Do not replace the member before the disk has been checked.",
        (on_node(row.name, f"stop etcd, {step}" if is_running(row) else step),),
        needs_restart=True,
        verify=on_node(row.name, "run `dmesg -T`"),
    )


def slow_disk(incident: Incident, row: EndpointRow) -> Cause | None:
    """Blame the disk if a member has logged slow writes, and nothing else explains its silence."""
    slow = [finding for finding in incident.with_code(Code.SLOW_DISK) if row.name in finding.members]
    if row.reading.answered or not slow:
        return None
    return Cause(
        Code.SLOW_DISK,
        "",
        (row,),
        slow[0].message,
        "Requests wait for the disk until they time out, and leases expire. A restart does not help.",
        explains=tuple(slow),
        verify=on_node(row.name, "run `iostat -x 1 5`"),
    )


def data_in_memory(incident: Incident) -> Iterator[Finding]:
    """Yield one tip for all serving members whose data would not survive a reboot."""
    rows = []
    for row in incident.rows:
        paths = map(incident.settings(row).get, DATA_SETTINGS)
        disks = filter(None, map(incident.node(row).surroundings.file_systems.get, paths))
        if incident.serves(row) and any(disk.is_in_memory for disk in disks):
            rows.append(row)
    if rows:
        text = f"a reboot loses the data of {names(rows)}: it is in memory (tmpfs or ramfs)"
        yield problem(Severity.ADVICE, Code.DATA_IN_MEMORY, text)


def unusable_disk(incident: Incident, row: EndpointRow) -> Cause | None:
    node = incident.node(row)
    error = incident.exit_error(row)
    surroundings = node.surroundings
    quoted = error and f": {error}"
    related = tuple(each for each in incident.problems("disk space") if row.name in each.members)
    cause = partial(Cause, rows=(row,), needs_restart=not is_running(row), explains=related)
    binary = surroundings.file_systems.get(node.binary)
    if binary and "noexec" in binary.options and not is_running(row):
        text = (
            f"{row.name} does not start: {binary.point} is mounted noexec, and has the binary {node.binary}"
        )
        step = on_node(row.name, f"run `mount -o remount,exec {shlex.quote(binary.point)}`")
        return cause(Code.BINARY_BROKEN, "noexec", message=text, steps=(step,))
    for setting in DATA_SETTINGS:
        path = incident.settings(row).get(setting)
        if (link := surroundings.broken_links.get(path)) and not is_running(row):
            text = f"{row.name}: its {setting} is behind the symlink {link}, whose target does not exist"
            step = on_node(row.name, "mount or restore the target, or correct the symlink")
            return cause(Code.DISK_NOT_MOUNTED, "symlink", message=text, steps=(step,))
        if (disk := surroundings.file_systems.get(path)) is None:
            continue
        if disk.point == path.rstrip("/") and _CANNOT_RENAME.search(error) and mentions(error, disk.point):
            text = f"{row.name} does not start: {setting}={path} is a mount point{quoted}"
            step = on_node(row.name, f"set {setting} to a directory below {disk.point}")
            reason = "etcd creates its WAL directory under another name, and then renames it."
            return cause(Code.SETTING_BREAKS_MEMBER, setting, message=text, reason=reason, steps=(step,))
        if disk.inodes and disk.free_inodes < MIN_FREE_INODES:
            numbers = f"{disk.inodes - disk.free_inodes} of {disk.inodes} used"
            step = on_node(row.name, f"delete files that are not etcd's from {disk.point} (`du --inodes -x`)")
            return cause(
                Code.DISK_SPACE_LOW if is_running(row) else Code.DISK_FULL,
                "inodes",
                message=f"{row.name}: the file system {disk.point} has no inodes left ({numbers}){quoted}",
                reason="etcd cannot create files, even if the disk has free space.",
                steps=(step,),
            )
        if "emergency_ro" in disk.options or "shutdown" in disk.options:
            # Since Linux 6.12, ext4 keeps the option rw after an error, and cannot be remounted.
            if not incident.serves(row):
                return _stopped_by_kernel(incident, row, disk.point, quoted)
        elif (
            "ro" not in disk.options
            and "errors=remount-ro" in disk.options
            and "read-only file system" in error
        ):
            # Linux 6.12 to 6.14 have no option for that state, so only the kernel's log can show it.
            logged = [
                text for _, text in surroundings.kernel if re.search("(?i)remounting.* read-only", text)
            ]
            if logged or not any(map(surroundings.defined_in.get, _SANDBOX)):
                stopped = _stopped_by_kernel(incident, row, disk.point, quoted)
                return replace(stopped, verify=on_node(row.name, "run `dmesg -T`"))
        is_sandboxed = "ro" not in disk.options and "read-only file system" in error
        if is_sandboxed and (name := next(filter(surroundings.defined_in.get, _SANDBOX), "")):
            where = surroundings.defined_in[name]
            text = f"{row.name}: {name} in {where} makes {path} read-only for etcd{quoted}"
            step = on_node(
                row.name, f"add `ReadWritePaths={path}` to the unit, and run `systemctl daemon-reload`"
            )
            sandbox = cause(Code.DISK_FAILING, "sandbox", message=text, steps=(step,))
            if (
                any(_DISK_ERROR.search(text) for _, text in surroundings.kernel)
                or "errors=remount-ro" in disk.options
            ):
                reason = "If the kernel has logged an error of this file system, that is the cause instead."
                return replace(sandbox, reason=reason, verify=on_node(row.name, "run `dmesg -T`"))
            return replace(sandbox, proof=f"{disk.point} is mounted writable outside of the unit")
        # The data directory of a process that serves may be a path in a container, or hidden by a mount.
        if "ro" in disk.options and not incident.serves(row):
            logged = [text for _, text in surroundings.kernel if _DISK_ERROR.search(text)][-1:]
            remount = f"run `mount -o remount,rw {shlex.quote(disk.point)}`"
            step = on_node(row.name, f"repair the disk if `dmesg` shows errors, then {remount}")
            return cause(
                Code.DISK_FAILING,
                "read-only",
                message=f"{row.name}: the file system {disk.point} is mounted read-only{quoted}",
                reason=f"The kernel has logged: {logged[0][:200]}" if logged else "",
                steps=(step,),
            )
        if disk.size and disk.free < MIN_FREE_BYTES and not is_running(row):
            numbers = f"{si_bytes(disk.free)} free of {si_bytes(disk.size)}"
            return cause(
                Code.DISK_FULL,
                "space",
                message=f"{row.name}: its disk is full: {disk.point} has {numbers}{quoted}",
                steps=(
                    on_node(row.name, f"free space on {disk.point}, but delete none of etcd's files"),
                    LIST_ARCHIVES,
                ),
            )
    return None


def _stopped_by_kernel(incident: Incident, row: EndpointRow, point: str, quoted: str) -> Cause:
    step = f"unmount {point}, repair it with fsck, and mount it again"
    return Cause(
        Code.DISK_FAILING,
        "file system error",
        (row,),
        f"{row.name}: the kernel has stopped all writes to the file system {point} after an error{quoted}",
        "The mount keeps the option rw, and a remount does not help.",
        (on_node(row.name, f"stop etcd, {step}" if is_running(row) else step),),
        needs_restart=True,
        explains=tuple(finding for finding in incident.problems("disk space") if row.name in finding.members),
    )


def denied_by_policy(incident: Incident, row: EndpointRow) -> Cause | None:
    """Report an access that SELinux or AppArmor has denied at the time of etcd's exit."""
    node = incident.node(row)
    error = incident.exit_error(row)
    kernel = (text for time, text in node.surroundings.kernel if abs(time - node.last_logged) < 30)
    denials = [text for text in kernel if re.search(r'apparmor="DENIED"|avc: +denied.*permissive=0', text)]
    if not denials or "permission denied" not in error.lower():
        return None
    policy = "AppArmor" if "apparmor" in denials[-1] else "SELinux"
    return Cause(
        Code.PERMISSION_DENIED,
        policy,
        (row,),
        f"{row.name}: {policy} denies etcd an access: {error}",
        "The owner and the mode of the file are not the cause.",
        (on_node(row.name, f"allow that access in the {policy} policy, or correct the file's label"),),
        needs_restart=True,
        proof=f"the kernel has logged: {denials[-1]}",
    )

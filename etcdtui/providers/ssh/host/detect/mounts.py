"""Compares a host's fstab and mount units with its real mounts, for etcd's data and WAL directories."""

import posixpath
import re
import shlex
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from functools import partial
from typing import NamedTuple

from etcdtui.errors import GuardRefused, NodeError
from etcdtui.model.observed.mounts import MissingMount, NodeStorage, refuse_missing
from etcdtui.model.unknown import PRESENT
from etcdtui.providers.offline.fence import IS_FENCE
from etcdtui.providers.offline.wal_dir import FIND_WAL
from etcdtui.providers.preludes import LISTABLE
from etcdtui.providers.script import Script, script, script_file
from etcdtui.providers.ssh.connection.commands.shell import checked
from etcdtui.providers.ssh.host.detect.supervision import SUPERVISORS
from etcdtui.providers.ssh.host.host import Host

FSTAB = "/etc/fstab"
UNIT_DIRECTORIES = ("/etc/systemd/system", "/run/systemd/system", "/usr/local/lib/systemd/system")
"""Highest precedence first. The operating system's own units, such as tmp.mount, are no data disks."""
_TABLES = Script(
    LISTABLE,
    IS_FENCE,
    FIND_WAL,
    script_file(__name__, "mounts_tables.sh"),
    needs="cut sed",
    optional="systemctl",
)
# `readlink -f` fails if a link's target is on the missing disk, and BusyBox has no `readlink -m`.
_RESOLVE = Script(script_file(__name__, "mounts_resolve.sh"), needs="readlink stat")
_ON_DEMAND = frozenset({"noauto", "x-systemd.automount"})
_NO_DATA_DISK = re.compile(
    r"iso9660|udf|vfat|exfat|msdos|ntfs.*|squashfs|tmpfs|ramfs|proc|sysfs|dev.*|cgroup2?|(usb|debug|hugetlb)fs"
    r"|mqueue|nfs.*|cifs|smb.*|fuse.*|davfs|vboxsf"
)
"""Removable media, the kernel's own file systems, and network shares, which usually have only backups."""
_SYSTEM_PLACES = ("/boot", "/efi", "/proc", "/sys", "/run", "/snap")
_Run = Callable[[Sequence[str]], str]


class Declared(NamedTuple):
    """An entry of fstab, or a mount unit."""

    point: str
    file: str
    command: str
    is_automatic: bool
    """Whether it is mounted at boot."""
    bound_from: str = ""
    """The source directory of a bind mount."""
    is_data_disk: bool = True
    """Whether somebody might have moved etcd's data there."""


class _Path(NamedTuple):
    real: str
    inode: str = ""
    """The device and the inode. Empty if the path does not exist, or was not looked up."""


def host_storage(host: Host) -> NodeStorage:
    """Read the storage of the host's member, without a prompt. Raises ProviderError or OutcomeUnknown."""
    if not host.probed:
        host.probe()
    if not host.etcd.settings and not host.etcd.contained:
        # The files that name the data directory may be on the missing disk too.
        config = host.etcd.config_file
        usual = [config] if config.startswith("/") else [row.data for row in SUPERVISORS if row.data]
        storage = NodeStorage(read_storage(_runner(host), "/var/lib/etcd", others=usual).mounts)
    else:
        storage = read_storage(_runner(host), host.etcd.data_dir, host.etcd.wal_dir, host.etcd.unit)
    if storage.data is not PRESENT and (unread := host.unread_settings()):
        return NodeStorage(storage.mounts, unchecked=unread.reason)
    return storage


def missing_mounts(host: Host) -> tuple[tuple[MissingMount, ...], tuple[MissingMount, ...]]:
    """Return the missing mounts above the member's data, and those of all data disks."""
    storage, disks = read_mounts(_runner(host), host.etcd.data_dir, host.etcd.wal_dir, host.etcd.unit)
    return storage.missing(), disks


def require_mounted(host: Host, data_dir: str, wal_dir: str = "") -> None:
    """Raise GuardRefused if a later mount would hide the data that is written to these directories."""
    if missing := read_storage(_runner(host), data_dir, wal_dir, host.etcd.unit).missing():
        raise GuardRefused(*refuse_missing(host.name, missing))


def _runner(host: Host) -> _Run:
    return lambda argv: checked(host.shell.run_privileged(argv), host.name).text


def read_storage(
    run: _Run, data_dir: str, wal_dir: str = "", unit: str = "", others: Sequence[str] = ()
) -> NodeStorage:
    """Return the missing mounts below which these directories lie. `run` returns a command's output."""
    return read_mounts(run, data_dir, wal_dir, unit, others)[0]


def read_mounts(
    run: _Run, data_dir: str, wal_dir: str = "", unit: str = "", others: Sequence[str] = ()
) -> tuple[NodeStorage, tuple[MissingMount, ...]]:
    """Like `read_storage`, and also return all data disks that should have been mounted at boot."""
    if not data_dir.startswith("/"):
        return NodeStorage(), ()
    wal = wal_dir if wal_dir.startswith("/") else f"{data_dir}/member/wal"
    database = f"{data_dir}/member/snap/db"
    lines = _read_tables(run, unit, wal, database)
    values = partial(_values, lines)

    has_data = next((state == "present" for state in values("data")), None)
    storage = NodeStorage(
        has_data=has_data, data_error="".join(values("unread")), is_fenced=bool(values("fenced"))
    )
    if not (mounted := visible_mounts(values("mounted"))):
        raise NodeError("the mount table cannot be read")
    # A path that is mounted needs no lookup, which could hang on a network file system.
    suspects = [mount for mount in _declared(lines) if mount.bound_from or mount.point not in mounted]
    if not suspects:
        return storage, ()
    named = (path for mount in suspects for path in (mount.point, mount.bound_from) if path)
    resolved = _resolve(run, (database, wal, *others, *named))
    own = tuple(_missing([database, wal, *others], suspects, mounted, resolved))
    points = [mount.point for mount in suspects if mount.is_automatic and mount.is_data_disk]
    disks = tuple(mount for mount in _missing(points, suspects, mounted, resolved) if mount.is_required)
    return storage._replace(mounts=own), disks


def read_declared(run: _Run, unit: str) -> list[Declared]:
    """Return the entries of fstab and the mount units."""
    return _declared(_read_tables(run, unit, "", ""))


def real_paths(run: _Run, paths: Iterable[str]) -> dict[str, str]:
    """Resolve the links in absolute paths, which need not exist."""
    return {path: found.real for path, found in _resolve(run, paths).items()}


def _read_tables(run: _Run, unit: str, wal: str, database: str) -> list[tuple[str, str]]:
    output = run(script(_TABLES, FSTAB, unit, wal, database, *UNIT_DIRECTORIES))
    return [(word, rest) for word, _, rest in (line.partition(" ") for line in output.split("\n"))]


def _values(lines: Iterable[tuple[str, str]], key: str) -> list[str]:
    return [rest for word, rest in lines if word == key]


def _declared(lines: Sequence[tuple[str, str]]) -> list[Declared]:
    """A mount that etcd's unit requires counts as automatic."""
    needed = " ".join(_values(lines, "needs")).split()
    return [
        mount._replace(
            is_automatic=mount.is_automatic or any(_is_below(path, mount.point) for path in needed)
        )
        for mount in (*_units(lines, _values(lines, "enabled")), *parse_fstab(_values(lines, "fstab")))
    ]


def _resolve(run: _Run, wanted: Iterable[str]) -> dict[str, _Path]:
    paths = list(dict.fromkeys(wanted))
    fields = run(script(_RESOLVE, *paths)).split("\0")[:-1]
    if len(fields) != 2 * len(paths):
        raise NodeError("unexpected output while reading the mounts")
    return dict(zip(paths, map(_Path, fields[::2], fields[1::2], strict=True), strict=True))


def _missing(
    paths: Sequence[str], declared: Sequence[Declared], mounted: set[str], resolved: Mapping[str, _Path]
) -> Iterator[MissingMount]:
    """Yield the missing mounts above the paths, each after the mounts that it depends on."""
    # Of several declarations for one directory, an automatic one counts, and otherwise the first.
    ordered = sorted(declared, key=lambda entry: not entry.is_automatic)
    by_point = {resolved[entry.point].real: entry for entry in reversed(ordered)}
    for point in sorted(by_point):
        if not any(_is_below(resolved[path].real, point) or _is_below(path, point) for path in paths):
            continue
        mount, source = by_point[point], resolved.get(by_point[point].bound_from, _Path(""))
        others = [other for other in declared if resolved[other.point].real != point]
        before = list(_missing([mount.bound_from], others, mounted, resolved)) if mount.bound_from else []
        inode = resolved[mount.point].inode
        if point not in mounted:
            create = "" if inode else f"mkdir -p {shlex.quote(point)} && "
            yield from before
            yield MissingMount(mount.point, mount.file, create + mount.command, mount.is_automatic)
        elif before or (source.inode and source.inode != inode):
            # A bind mount that was made before its source was mounted keeps showing the directory below.
            is_below = source.inode == inode
            yield from (mount._replace(is_required=mount.is_required and is_below) for mount in before)
            yield MissingMount(
                mount.point, mount.file, f"umount {shlex.quote(point)} && {mount.command}", is_required=False
            )


def _is_below(path: str, directory: str) -> bool:
    return f"{path}/".startswith(f"{directory}/")


def unescape(field: str) -> str:
    """fstab and mountinfo write a space, a tab and a backslash as three octal digits."""
    return re.sub(r"\\([01][0-7]{2})", lambda match: chr(int(match[1], 8)), field)


def _mount_point(text: str) -> str:
    """Return the normalized path. Empty for the root directory, and for the placeholders of swap."""
    return posixpath.normpath(f"/{text.lstrip('/')}").rstrip("/") if re.fullmatch("/[^\0]*", text) else ""


def visible_mounts(lines: Iterable[str]) -> set[str]:
    """Return the mount points in lines of ``ID PARENT POINT``, unless a later mount covers them."""
    mounts = {(fields[1], unescape(fields[2])) for fields in map(str.split, lines) if len(fields) == 3}
    return {
        point
        for parent, point in mounts
        if not any((parent, point[:at]) in mounts for at, char in enumerate(point) if char == "/")
    }


def parse_fstab(lines: Iterable[str]) -> Iterator[Declared]:
    for line in lines:
        source, place, kind, options, *_ = (*map(unescape, re.findall(r"[^ \t\r]+", line)), "", "", "", "")
        if (point := _mount_point(place)) and not source.startswith("#") and kind not in ("swap", "ignore"):
            is_automatic = _ON_DEMAND.isdisjoint(options.split(","))
            command = f"mount {shlex.quote(point)}"
            is_disk = _is_data_disk(point, kind, options)
            yield Declared(point, FSTAB, command, is_automatic, _bound(source, options), is_disk)


def _is_data_disk(point: str, kind: str, options: str) -> bool:
    is_system = any(_is_below(point, place) for place in _SYSTEM_PLACES)
    # These options let any user mount a removable medium.
    is_for_reading_or_users = not {"ro", "user", "users"}.isdisjoint(options.split(","))
    return not (is_system or is_for_reading_or_users or any(map(_NO_DATA_DISK.fullmatch, kind.split(","))))


def _bound(source: str, options: str) -> str:
    return _mount_point(source) if {"bind", "rbind"} & set(options.split(",")) else ""


def _units(lines: Iterable[tuple[str, str]], enabled: Sequence[str]) -> Iterator[Declared]:
    files: dict[str, dict[str, str]] = {}
    settings: dict[str, str] = {}
    for word, rest in lines:
        if word == "unit":
            settings = files[rest] = {}
        elif word == "setting":
            key, _, value = rest.partition("=")
            settings[key.strip()] = value.strip().replace("%%", "%")
    # The first file of a name counts. An empty one masks the others.
    for name, file in {posixpath.basename(file): file for file in reversed(files)}.items():
        settings = files[file]
        command = f"systemctl start {shlex.quote(name)}"
        if point := _mount_point(settings.get("Where", "")):
            options = settings.get("Options", "")
            source = _bound(settings.get("What", ""), options)
            is_disk = _is_data_disk(point, settings.get("Type", ""), options)
            yield Declared(point, file, command, name in enabled, source, is_disk)

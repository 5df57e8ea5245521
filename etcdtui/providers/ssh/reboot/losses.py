"""Finds the files of a host's etcd that a reboot would erase, or leave on a disk that is not mounted."""

import posixpath
import re
from collections.abc import Iterator, Mapping, Sequence
from pathlib import PurePosixPath
from typing import NamedTuple

from etcdtui.errors import NodeError
from etcdtui.model.observed.data_use import Disposal
from etcdtui.model.settings.tls import FILE_KINDS
from etcdtui.providers.parts.machines import RebootLoss
from etcdtui.providers.script import Script, script, script_file
from etcdtui.providers.ssh.connection.commands.shell import checked
from etcdtui.providers.ssh.host.detect.mounts import Declared, read_declared, real_paths, unescape
from etcdtui.providers.ssh.host.detect.probe import host_path
from etcdtui.providers.ssh.host.detect.unit import environment_files
from etcdtui.providers.ssh.host.host import Host

_VOLATILE = Script(script_file(__name__, "volatile.sh"), needs="sed", optional="systemd-tmpfiles")
_TMP = Disposal("/tmp", "/tmp is emptied at boot")  # noqa: S108
_REMOVAL = re.compile(r"""\s*[DR]\S*\s+["']?(/[^\s"']+)""")
"""The rules of tmpfiles.d(5) that empty or remove a directory at boot."""
_IN_MEMORY = re.compile(r"(tmpfs|ramfs|devtmpfs) .*|\S+ /dev/z?ram\d+")
_MOUNTED_BY_SYSTEM = ("/", "/usr", "/etc")
"""Without these, the host would not boot at all."""
_DATA = ("data", "WAL")
_MOVE = "move it to a lasting place first"


class Storage(NamedTuple):
    """The facts that decide whether a path is the same after a reboot. All paths are real ones."""

    mounted: Mapping[str, str]
    """The type and the source of each mount point, separated by a space."""
    declared: Sequence[Declared]
    disposals: Sequence[Disposal]
    automounts: Sequence[str] = ()


def read_losses(host: Host) -> tuple[RebootLoss, ...]:
    """Raises ProviderError. It asks for root, because the reboot needs that too."""

    def run(argv: Sequence[str]) -> str:
        return checked(host.shell.sudo(argv), host.name).text

    storage = parse_volatile(run(script(_VOLATILE)))
    files = list(_needed_files(host))
    declared = read_declared(run, host.etcd.unit)

    # A path that is mounted needs no lookup, which could hang on a network file system.
    points = [mount.point for mount in declared if mount.point not in storage.mounted]
    sources = [mount.bound_from for mount in declared if mount.bound_from]
    real = real_paths(run, [*(path for _, path in files), *points, *sources])
    declared = [
        mount._replace(point=real.get(mount.point, mount.point), bound_from=real.get(mount.bound_from, ""))
        for mount in declared
    ]

    losses: dict[str, RebootLoss] = {}
    for what, path in files:
        # A link needs its own place as well as its target.
        for place in (real[path], path):
            if loss := find_loss(what, place, storage._replace(declared=declared)):
                losses.setdefault(loss.cause, loss)
    return tuple(losses.values())


def _needed_files(host: Host) -> Iterator[tuple[str, str]]:
    """Yield a description and the path on the host of each file that a start needs, the data first."""
    unit = host.probe(full=True).unit
    etcd = host.etcd
    if unread := host.unread_settings():
        raise NodeError(unread.reason)
    if not etcd.data_dir.startswith("/") and etcd.container is None:
        raise NodeError(f"{host.name}: its data directory is unknown")

    named = [
        ("configuration", etcd.config_file),
        *(
            (name, settings.get(name, ""))
            for settings in (etcd.settings, etcd.next_settings)
            for name in FILE_KINDS
        ),
    ]
    if mounts := etcd.container.mounts if etcd.container else etcd.mounts:
        named = [(what, host_path(path, mounts)) for what, path in named]
    if not etcd.has_image:
        named[:0] = [("binary", etcd.program if "/" in etcd.program else ""), ("working directory", etcd.cwd)]

    units = f"{unit.get('FragmentPath', '')} {unit.get('DropInPaths', '')}".split()
    files = [
        ("data", etcd.data_dir and f"{etcd.data_dir}/member/snap/db"),
        ("WAL", etcd.wal_dir or (etcd.data_dir and f"{etcd.data_dir}/member/wal")),
        *named,
        ("manifest", etcd.manifest),
        # A generator writes its units again at each boot, and so do the services that fill /run.
        *(("unit file", path) for path in units if not path.startswith("/run/systemd/generator")),
        *(("configuration", path) for path in environment_files(unit) if not path.startswith("/run/")),
    ]
    for what, path in files:
        if (absolute := posixpath.join(etcd.cwd, path)).startswith("/") and path:
            yield what, posixpath.normpath(absolute)


def parse_volatile(output: str) -> Storage:
    mounted: dict[str, str] = {}
    automounts = []
    disposals = [_TMP]
    for word, _, rest in (line.partition(" ") for line in output.split("\n")):
        place, _, device = (part.split(" ") for part in rest.partition(" - "))
        if word == "mountinfo" and len(place) > 4:
            # A later mount covers an earlier one.
            mounted[point := unescape(place[4])] = " ".join(device[:2])
            automounts += [point] if device[0] == "autofs" else []
        elif word == "tmpfiles" and (rule := _REMOVAL.match(rest)):
            disposals.append(Disposal(rule[1].rstrip("/"), f"systemd-tmpfiles empties {rule[1]} at boot"))
    if not mounted:
        raise NodeError("the mount table cannot be read")
    return Storage(mounted, (), disposals, automounts)


def find_loss(what: str, path: str, storage: Storage) -> RebootLoss | None:
    """Judge one absolute path, and the sources of the bind mounts above it."""

    def loss(cause: str, remedy: str, *, is_certain: bool) -> RebootLoss:
        return RebootLoss(what, path, cause, remedy, is_certain, what in _DATA)

    above = [str(place) for place in (PurePosixPath(path), *PurePosixPath(path).parents)]
    points = [point for point in above if point in storage.mounted]
    for disposal in storage.disposals:
        if disposal.includes(path):
            return loss(disposal.cause, _MOVE, is_certain=True)
    if points and _IN_MEMORY.fullmatch(storage.mounted[points[0]]):
        return loss(f"{points[0]} is in memory", _MOVE, is_certain=True)
    if not set(above).isdisjoint(storage.automounts):
        return None

    at_boot = {mount.point: mount for mount in storage.declared if mount.is_automatic}
    for point in above:
        mount = at_boot.get(point)
        if point not in points:
            if mount is not None:
                cause = f"{mount.file} mounts another disk over it, at {point}"
                return loss(cause, "remove that entry, or move the files to that disk", is_certain=False)
        elif mount is None and not _is_mounted_by_system(point, storage.mounted[point]):
            cause = f"{point} is not mounted at boot, by /etc/fstab or by a mount unit"
            return loss(cause, "add it to /etc/fstab", is_certain=False)
        elif mount is not None and mount.bound_from:
            others = storage._replace(declared=[other for other in storage.declared if other is not mount])
            if mount.bound_from != point and (
                found := find_loss(what, mount.bound_from + path.removeprefix(point), others)
            ):
                return found
    return None


def _is_mounted_by_system(point: str, device: str) -> bool:
    """ZFS keeps its mount points in the pool."""
    return point in _MOUNTED_BY_SYSTEM or device.startswith("zfs ")

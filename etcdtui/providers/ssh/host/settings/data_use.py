"""Finds where the next start of a host's running etcd looks for its data, and what removes files before."""

import posixpath
import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from glob import escape
from typing import NamedTuple

from etcdtui.model.observed.data_use import DataUse, Disposal, OpenFile
from etcdtui.model.settings.effective import Launch, resolve
from etcdtui.providers.preludes import EXISTS
from etcdtui.providers.script import Script, script_file
from etcdtui.providers.ssh.host.detect.detection import DetectedService
from etcdtui.providers.ssh.host.detect.probe import ProbedProcess, ProbeResult, host_path
from etcdtui.providers.ssh.host.detect.removals import removals
from etcdtui.providers.ssh.host.detect.servers import next_etcd_dir
from etcdtui.providers.ssh.host.detect.shell_command import is_server
from etcdtui.providers.ssh.host.detect.unit import shown_commands, start_of
from etcdtui.providers.ssh.host.settings.sandbox import write_block

DATA_USE = Script(EXISTS, script_file(__name__, "data_use.sh"), needs="head ls sed", optional="systemctl")
Section = tuple[str, str]
"""The status and the text that the script prints for one request."""
_HOOKS = ("ExecStartPre", "ExecStop", "ExecStopPost")
_PRIVATE = ("/tmp", "/var/tmp")  # noqa: S108
_VOLUME = re.compile(r"""\s(?:-v|--volume)[ =]+["']?(/[^:\s$%]+):(/[^:\s"'$%]+)""")
_ANONYMOUS_VOLUME = re.compile(r"/.*/volumes/[0-9a-f]{64}/_data")
_CREATES_CONTAINER = re.compile(r"\b(docker|podman|nerdctl|ctr)\b.*\srun\s")


class Running(NamedTuple):
    """A running etcd, and the sources of its next start."""

    service: DetectedService
    process: ProbedProcess
    launch: Launch
    cwd: str
    probe: ProbeResult
    texts: Mapping[str, str]
    """The files that were read, by path."""

    @property
    def unit(self) -> Mapping[str, str]:
        return self.probe.unit

    def read(self, path: str) -> str:
        return self.texts.get(path, "")

    @property
    def start_text(self) -> str:
        """The command of the unit, and the scripts in it."""
        commands = list(shown_commands(self.unit.get("ExecStart", "")))
        scripts = (self.read(words[0]) for words in commands)
        return "\n".join((*map(" ".join, commands), *scripts))


def next_place(running: Running) -> DataUse:
    """Return the directories of the next start, as paths at which root finds them now."""
    data_dir, wal_dir, mounts = _configured(running)
    if not data_dir.startswith("/"):
        return DataUse(unread="the data directory of its next start is unknown")

    service = running.service
    is_inside = service.contained and not service.is_pod
    doubt = _doubt(running)
    disposals = []
    places = []
    for path in map(posixpath.normpath, (data_dir, wal_dir or f"{data_dir}/member/wal")):
        place = _bound(path, running.unit) if mounts is None else host_path(path, mounts)
        is_fleeting = not place or (service.contained and _ANONYMOUS_VOLUME.match(place))
        if is_fleeting and (cause := _end_of_container(running, path)):
            disposals.append(Disposal(escape(place or path), cause))
        elif not place and is_inside and service.container is None:
            doubt = "its data is in a container that the next start may replace"
        places.append(place or (f"/proc/{running.process.pid}/root{path}" if is_inside else path))
    return DataUse(places[0], places[1], disposals=tuple(disposals), unread=doubt)


def _configured(running: Running) -> tuple[str, str, Mapping[str, str] | None]:
    """Return the data and WAL directories, with the mounts of their container; None for paths of the host."""
    service, process, launch = running.service, running.process, running.launch
    if service.server is not None:
        return next_etcd_dir(service.server, running.probe, running.read), service.wal_dir, None
    if service.container is not None:
        data_dir, wal_dir, *_ = (*service.inner_dirs, "", "")
        return data_dir, wal_dir, service.container.mounts

    mounts: Mapping[str, str] | None = None
    if service.is_pod:
        mounts = service.mounts
    elif service.contained:
        mounts = process.mounts | {point: source for source, point in _VOLUME.findall(running.start_text)}

    settings = launch.effective()
    runs_etcd = bool(launch.argv) and is_server(launch.argv[0])
    if runs_etcd or (service.is_pod and launch.is_complete):
        default = f"{settings.get('name') or 'default'}.etcd" if settings.is_complete else ""
        data_dir, wal_dir = settings.get("data-dir") or default, settings.get("wal-dir")
        return data_dir and posixpath.join(running.cwd, data_dir), _within(running.cwd, wal_dir), mounts
    if (data_dir := service.next_settings.get("data-dir", "")).startswith("/") and not service.config_file:
        return data_dir, _within(running.cwd, service.next_settings.get("wal-dir", "")), mounts
    if service.data_dir:
        # A script starts etcd, so only the running process shows the result.
        return service.data_dir, service.wal_dir, None
    return process.data_dir, "", mounts


def _bound(path: str, unit: Mapping[str, str]) -> str:
    """Translate a path that a unit's ``BindPaths`` provides."""
    binds = (entry.removeprefix("-").split(":") for entry in unit.get("BindPaths", "").split())
    return host_path(path, {bind[1]: bind[0] for bind in binds if len(bind) > 1}) or path


def _within(cwd: str, path: str) -> str:
    return path and posixpath.join(cwd, path)


def _doubt(running: Running) -> str:
    """A script may or may not pass on a variable that has changed since etcd started."""
    service, process, launch = running.service, running.process, running.launch
    if launch.is_complete or not service.unit or service.server or service.config_file:
        return ""
    if service.next_settings.get("data-dir", "").startswith("/"):
        return ""
    declared = resolve(launch.given).get("data-dir")
    if declared != process.data_dir and process.data_dir and (declared or service.next_settings):
        return f"{service.unit} does not name the data directory of its running etcd"
    return ""


def _end_of_container(running: Running, path: str) -> str:
    """Return what removes a path that is on no lasting mount of a container. Empty if nothing is known to."""
    service, container = running.service, running.service.container
    if service.is_pod:
        # Without mounts, the manifest may not have been readable.
        return "the end of its pod, which has no hostPath for it," if service.mounts else ""
    if container is None:
        is_new = _CREATES_CONTAINER.search(running.start_text.replace("\\\n", " "))
        return "the end of its container, which has no lasting volume for it," if is_new else ""
    if container.is_temporary:
        return "the end of its container, which was started with --rm,"
    return "the end of the tmpfs in its container" if container.is_in_memory(path) else ""


def requests(place: DataUse, unit: str) -> list[tuple[str, str]]:
    """Return the kinds and values to inspect. `with_results` takes their results."""
    directories = [("open", f"{place.data_dir}/member/snap"), ("open", place.wal_dir)]
    return [*directories, *([("unit", unit)] if unit else [])] if place.data_dir else []


def with_results(place: DataUse, running: Running, sections: Sequence[Section]) -> DataUse:
    if not sections:
        return place
    (snap_status, in_snap), (wal_status, in_wal), *of_unit = sections
    use = place.with_open(_open_files(in_snap, "/db"), _open_files(in_wal, ".wal"))
    use = _with_unit(use, running, of_unit[0]) if of_unit else use
    if "missing" in (snap_status, wal_status):
        return replace(use, unread="its etcd has just exited")
    if "hidden" in (snap_status, wal_status):
        return replace(use, unread="only root can see the files that its etcd has open")

    if running.service.is_pod and use.wal and use.is_in_place:
        # The host has the very files of the pod, so they are on a hostPath.
        return replace(use, disposals=use.disposals[len(place.disposals) :])
    return use


def _open_files(text: str, suffix: str) -> Iterator[OpenFile]:
    for word, _, target in (line.partition(" ") for line in text.split("\n")):
        file = OpenFile.of_link(target, is_in_place=word == "same")
        if word in ("same", "other") and file.path.endswith(suffix):
            yield file


def _with_unit(use: DataUse, running: Running, section: Section) -> DataUse:
    status, text = section
    unit = running.service.unit
    if status != "ok":
        return replace(use, unread=f"systemctl does not show {unit}")

    properties: dict[str, str] = {}
    scripts: dict[str, str] = {}
    edited = ""
    for word, _, rest in (line.partition(" ") for line in text.split("\n")):
        if word == "property":
            name, _, value = rest.partition("=")
            properties[name] = f"{properties[name]}\n{value}" if name in properties else value
        elif word == "script":
            scripts[rest] = ""
        elif word == "line" and scripts:
            scripts[next(reversed(scripts))] += f"{rest}\n"
        elif word == "edited":
            edited = rest

    known = (running.process.data_dir, use.data_dir, running.service.next_settings.get("data-dir", ""))
    if edited.startswith("/") and edited.rstrip("/") not in (path.rstrip("/") for path in known):
        use = replace(use, unread=f"{unit} names {edited}, but systemd has not loaded that change")
    return replace(
        use,
        disposals=(*use.disposals, *_unit_disposals(running, properties, scripts)),
        required_mounts=tuple(properties.get("RequiresMountsFor", "").split()),
        write_block=_write_block(use, running, properties),
    )


def _write_block(use: DataUse, running: Running, properties: Mapping[str, str]) -> str:
    """The open files give the real paths, in case the configured ones are links."""
    service = running.service
    if use.database is None or not use.wal or service.contained or service.has_image:
        return ""
    for directory, file in ((use.data_dir, use.database), (use.wal_dir, use.wal[0])):
        if setting := write_block(properties, (directory, file.path)):
            return f"{setting} of {service.unit} keeps its next start from writing to {directory}"
    return ""


def _unit_disposals(
    running: Running, properties: Mapping[str, str], scripts: Mapping[str, str]
) -> Iterator[Disposal]:
    service = running.service
    unit = service.unit
    # The value ``restart`` is no help: etcdtui stops the unit, and then starts it.
    if properties.get("RuntimeDirectoryPreserve") != "yes":
        for name in properties.get("RuntimeDirectory", "").split():
            yield Disposal(escape(f"/run/{name.partition(':')[0]}"), f"RuntimeDirectory of {unit}")
    if properties.get("PrivateTmp", "no") != "no" and not (
        service.has_image or running.unit.get("BindPaths")
    ):
        yield from (Disposal(path, f"PrivateTmp of {unit}") for path in _PRIVATE)

    variables = start_of(running.unit, running.read).env
    commands = {hook: properties.get(hook, "") for hook in _HOOKS}
    commands["ExecStart"] = running.unit.get("ExecStart", "")
    for hook, shown in commands.items():
        for words in shown_commands(shown):
            script = scripts.get(words[0]) or running.read(words[0])
            for pattern, is_certain in removals(words, script, variables, running.cwd):
                yield Disposal(pattern, f"{hook} of {unit}", is_certain)

"""Finds the members of other clusters that share TLS files with a host's member."""

import posixpath
from collections.abc import Iterator, Mapping

from etcdtui.config.remote import SshHost
from etcdtui.model.settings.effective import read_settings
from etcdtui.model.settings.tls import FILE_KINDS
from etcdtui.providers.certs.neighbors import Neighbor
from etcdtui.providers.script import Script, script
from etcdtui.providers.ssh.host.detect.detection import running_process
from etcdtui.providers.ssh.host.detect.probe import ProbeResult
from etcdtui.providers.ssh.host.detect.supervision import HostAction
from etcdtui.providers.ssh.host.etcd_host import EtcdHost

_RESOLVE = Script('for path; do readlink -f -- "$path" || printf "%s\\n" "$path"; done', needs="readlink")


def neighbor_host(host: EtcdHost, unit: str) -> EtcdHost:
    """Return a view of the host whose member is the etcd of another unit. It shares the connection."""
    view = EtcdHost(host.name, host.connection, host.shell, SshHost(unit=unit))
    view.probe(full=True)
    return view


def find_neighbors(host: EtcdHost, probe: ProbeResult | None = None) -> Iterator[Neighbor]:
    """Without the result of a full probe, the host is probed."""
    member_paths = _tls_paths(host.etcd.settings, host.etcd.cwd)
    if not member_paths:
        return

    for other in _other_members(host, probe or host.probe(full=True)):
        paths = [*member_paths.values(), *other.paths.values()]
        resolved = host.shell.run_privileged(script(_RESOLVE, *paths)).text.splitlines()
        real = dict(zip(paths, resolved, strict=False))

        ours = {real.get(path, path): path for path in member_paths.values()}
        theirs = {name: ours.get(real.get(path, path), path) for name, path in other.paths.items()}
        if set(theirs.values()) & set(member_paths.values()):
            yield other._replace(paths=theirs)


def _other_members(host: EtcdHost, probe: ProbeResult) -> Iterator[Neighbor]:
    member_process = running_process(probe, host.configured, host.etcd)
    # Any user can run a binary named etcd, and must not be able to block a rotation with it.
    processes = [*probe.processes, *probe.others.values()]
    processes += (p for p in probe.strangers if p.in_pod or p.main == p.pid)
    processes = [process for process in processes if process is not member_process]

    units = {name for name, at_boot in probe.candidates.items() if at_boot or name in probe.active}
    units |= host.other_units | {p.runner or p.unit for p in processes if p.runner or p.main == p.pid}

    for unit in sorted(units - {host.etcd.unit, ""}):
        view = neighbor_host(host, unit)
        is_running = view.unit_property("MainPID") not in ("", "0")
        paths = _tls_paths(view.etcd.settings, view.unit_property("WorkingDirectory").removeprefix("!"))
        yield Neighbor(
            unit, paths, _peer_url(view.etcd.settings), is_running, view.etcd.refusal(HostAction.STOP)[0]
        )

    for process in processes:
        if units.isdisjoint({process.unit, process.runner} - {""}):
            settings = read_settings(process.argv, process.env, host.text, process.cwd)
            name = f"the etcd with pid {process.pid}"
            paths = _tls_paths(settings, process.cwd)
            yield Neighbor(
                name, paths, _peer_url(settings), is_running=True, refusal="it is not a systemd unit"
            )


def _peer_url(settings: Mapping[str, str]) -> str:
    return settings.get("initial-advertise-peer-urls", "").split(",")[0]


def _tls_paths(settings: Mapping[str, str], cwd: str) -> dict[str, str]:
    names = (name for name, kind in FILE_KINDS.items() if kind != "crl" and settings.get(name))
    return {name: posixpath.join(cwd or "/", settings[name]) for name in names}

"""Keeps a host's member apart from any other etcd there, such as the empty etcd of a package."""

from collections.abc import Iterator, Mapping, Sequence
from urllib.parse import urlsplit

from etcdtui.model.settings.arguments import without_force_new
from etcdtui.model.settings.urls import valid_urls
from etcdtui.model.state.advertised import is_loopback, parse_ip
from etcdtui.providers.ssh.host.detect.probe import OtherEtcd, ProbeResult

DEFAULT_CLIENT_URL = "http://localhost:2379"
_CLUSTER_SETTINGS = ("initial-advertise-peer-urls", "initial-cluster", "discovery", "discovery-srv")


def is_standalone(settings: Mapping[str, str]) -> bool:
    """Return whether these settings name no peer URL and no cluster, as in a fresh package."""
    return "data-dir" in settings and not any(settings.get(name) for name in _CLUSTER_SETTINGS)


def is_local_only(settings: Mapping[str, str]) -> bool:
    """Return whether a standalone etcd advertises and accepts peers on loopback only."""
    urls = [settings.get(name, "") for name in ("advertise-client-urls", "listen-peer-urls")]
    return is_standalone(settings) and all(map(is_loopback, valid_urls(",".join(urls))))


def listening_urls(settings: Mapping[str, str]) -> tuple[str, ...]:
    """Return the URLs at which an etcd without ``advertise-client-urls`` is reached on its own host."""
    return tuple(_connectable(valid_urls(settings.get("listen-client-urls") or DEFAULT_CLIENT_URL)))


def _connectable(listeners: Sequence[str]) -> Iterator[str]:
    for listener in listeners:
        parts = urlsplit(listener)
        address = parse_ip(parts.hostname or "")
        if address is not None and address.is_unspecified:
            yield f"{parts.scheme}://localhost:{parts.port}"
        elif parts.scheme in ("http", "https"):
            yield listener


def set_aside(probe: ProbeResult, others: Sequence[OtherEtcd]) -> None:
    """Move the processes of other etcds to `ProbeResult.others`, and drop their units."""
    for other in others:
        probe.candidates.pop(other.unit, None)
        for process in (*probe.processes, *probe.strangers):
            # After a reboot, the member may have that PID.
            if process.pid == other.pid and without_force_new(process.argv) == other.argv:
                probe.others[other] = process

    pids = {process.pid for process in probe.others.values()}
    probe.processes = [process for process in probe.processes if process.pid not in pids]
    probe.strangers = [process for process in probe.strangers if process.pid not in pids]

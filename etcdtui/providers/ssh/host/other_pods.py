"""Excludes static pods that belong to other etcd clusters, such as Kubernetes' separate events cluster."""

from __future__ import annotations

from collections.abc import Container

from etcdtui.providers.ssh.host.detect import (
    DetectedService,
    ServiceManager,
    ServiceSettings,
    is_configured,
    served_by,
)
from etcdtui.providers.ssh.host.flags import ReadFile, read_settings
from etcdtui.providers.ssh.host.manifest import (
    USUAL_PORT,
    client_urls,
    find_manifest,
    read_pod,
    settings_in,
)
from etcdtui.providers.ssh.host.probe import ProbeResult, Process


def exclude_others(
    probe: ProbeResult, configured: ServiceSettings, known: DetectedService, read: ReadFile
) -> None:
    """Mark other clusters' static pods as strangers, so that they are not mistaken for a stopped member.

    Args:
        probe: the result of a full probe.
    """
    pods = [] if is_configured(configured) else [process for process in probe.processes if process.in_pod]
    _exclude(
        probe, {process.pid for process in pods if _belongs_to_other_cluster(process, probe, known, read)}
    )


def exclude_known_others(probe: ProbeResult, before: ProbeResult) -> None:
    """Mark as strangers the pods that an earlier full probe assigned to other clusters."""
    _exclude(probe, {process.pid for process in before.strangers if process.in_pod})


def _exclude(probe: ProbeResult, pids: Container[int]) -> None:
    probe.strangers += [process for process in probe.processes if process.pid in pids]
    probe.processes = [process for process in probe.processes if process.pid not in pids]


def _belongs_to_other_cluster(
    process: Process, probe: ProbeResult, known: DetectedService, read: ReadFile
) -> bool:
    own = find_manifest(probe.pods, process.argv, read, process.pod)
    data = read_settings(process.argv, process.env, read).get("data-dir", "")
    elsewhere = "" not in (data, known.data_dir) and data != known.data_dir
    if known.manager is ServiceManager.STATIC_POD:
        return own != known.manifest and elsewhere
    if known.manager is ServiceManager.SYSTEMD:
        return elsewhere and probe.unit.get("LoadState") != "not-found"
    if known.manager is not ServiceManager.UNKNOWN or USUAL_PORT in (served_by(process, read) or USUAL_PORT):
        return False
    # The profile does not name the member. Prefer the pod on the default port, or a unit enabled at boot.
    preferred = find_manifest(probe.pods, (), read)
    on_default_port = USUAL_PORT in client_urls(settings_in(read_pod(preferred, read), read))
    return (on_default_port and preferred != own) or any(probe.candidates.values())

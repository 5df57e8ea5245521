"""Reduces the polled objects to the evidence on whether the pods come back. Sends no requests."""

import json
import posixpath
import time
from collections.abc import Iterable, Mapping
from dataclasses import replace

from etcdtui.model.cluster import ClusterState
from etcdtui.model.kubernetes.comeback import (
    IDENTITY,
    Evidence,
    Place,
    PodFacts,
    Start,
    VolumeClaim,
    judge_comeback,
)
from etcdtui.model.kubernetes.pods import Manifest
from etcdtui.model.kubernetes.statefulset import CLAIM
from etcdtui.model.settings.arguments import FORCE_NEW_CLUSTER
from etcdtui.model.settings.config_file import settings_of
from etcdtui.model.settings.environment import of_environment
from etcdtui.model.state.comeback import Comeback
from etcdtui.model.unknown import Unknown
from etcdtui.providers.kube.statefulset.bitnami.scripts import acting_hook
from etcdtui.providers.kube.statefulset.observe.resources import (
    POD,
    Json,
    command_settings,
    environment,
    expand_variables,
    mounts_of,
    options,
    resolve_container,
)
from etcdtui.providers.kube.statefulset.observe.spec import HOLD, EtcdSet, host_of
from etcdtui.providers.kube.statefulset.observe.state import (
    StatefulSetState,
    pod_state,
    started_at,
    timestamp_of,
)
from etcdtui.providers.kube.statefulset.observe.volumes import data_mount, directories, loss_of

_SETTINGS = (*IDENTITY, FORCE_NEW_CLUSTER, "data-dir")
_QUORUM_PATHS = ("/health", "/readyz")


def judge_all(evidence: Evidence, names: Iterable[str]) -> dict[str, Comeback]:
    now = time.time()
    return {name: judge_comeback(evidence, name, now) for name in names}


def polled_evidence(
    workload: StatefulSetState, cluster: ClusterState, used_dirs: Mapping[str, str] | None = None
) -> Evidence:
    """Return the evidence that needs no further read.

    Args:
        used_dirs: by pod, the data directory in its log. Its configuration file may have changed since.
    """
    etcd = workload.etcd
    pvcs = workload.pvcs
    return Evidence(
        Manifest(etcd.namespace, etcd.name, etcd.container, cluster=etcd.kubectl),
        etcd.selector,
        states={name: pod_state(pod, etcd.container) for name, pod in workload.pods.items()},
        pods={
            name: _pod_facts(workload, name, cluster, (used_dirs or {}).get(name, ""))
            for name in workload.pods
        },
        claims=pvcs if isinstance(pvcs, Unknown) else {name: _claim(pvc) for name, pvc in pvcs.items()},
        members=len(cluster.members) if cluster.members_known else etcd.size,
        outdated=workload.outdated,
        kept=etcd.wanted[: etcd.partition],
        gates=[gate for gate in etcd.gates if gate != HOLD],
        awaits_own_name=etcd.scripted or etcd.joins_itself,
        is_ready_without_quorum=not _needs_quorum(etcd.template.get("readinessProbe") or {}),
        unread_settings=workload.unread_files,
    )


def _needs_quorum(probe: Json) -> bool:
    command = " ".join((probe.get("exec") or {}).get("command") or ())
    return (probe.get("httpGet") or {}).get("path") in _QUORUM_PATHS or "endpoint health" in command


def _claim(pvc: Json) -> VolumeClaim:
    meta = pvc.get("metadata") or {}
    return VolumeClaim(
        (pvc.get("status") or {}).get("phase", ""),
        bool(meta.get("deletionTimestamp")),
        timestamp_of(meta.get("creationTimestamp")) or 0.0,
        any(owner.get("kind") == "Pod" for owner in meta.get("ownerReferences") or ()),
    )


def _pod_facts(workload: StatefulSetState, name: str, cluster: ClusterState, used_dir: str) -> PodFacts:
    etcd = workload.etcd
    pod = workload.pods[name]
    spec = pod["spec"]
    own = [container for container in spec["containers"] if container["name"] == etcd.container]
    as_template = _as_template(etcd, pod, {**spec, "containers": own or spec["containers"]})
    container = resolve_container(as_template)
    as_run = replace(etcd, mounts=mounts_of(as_template, container))
    running = _start(as_run, workload.config, name, container, used_dir)
    running = running._replace(service=spec.get("subdomain") or etcd.service)

    coming = running
    if name not in etcd.wanted[: etcd.partition] or name not in workload.outdated:
        container = resolve_container(_as_template(etcd, pod, {"containers": [etcd.template]}))
        coming = _start(etcd, workload.config, name, container)

    row = cluster.row_of_node(name)
    urls = row.member.peer_urls if row and row.member else etcd.peer_urls.replace(POD, name).split(",")
    pre_stop = "" if etcd.scripted or etcd.joins_itself else acting_hook(own[0] if own else {})
    return PodFacts(running, coming, tuple(map(host_of, urls)), started_at(pod, etcd.container), pre_stop)


def _as_template(etcd: EtcdSet, pod: Json, spec: Json) -> Json:
    """Return a StatefulSet with a spec. Variables can refer to the labels that only the pod has."""
    return {
        "metadata": {"namespace": etcd.namespace},
        "spec": {"template": {"metadata": pod["metadata"], "spec": spec}},
    }


def _start(etcd: EtcdSet, config: Mapping[str, str], name: str, container: Json, used_dir: str = "") -> Start:
    data_dir, wal_dir = (next(iter(options(container, flag)), "") for flag in ("data-dir", "wal-dir"))
    etcd = replace(etcd, data_dir=data_dir, wal_dir=wal_dir)
    paths = directories(etcd, config, name)
    if paths[0] and used_dir:
        paths[0] = used_dir

    if etcd.config_file:
        given = settings_of(config.get(etcd.config_file.format(pod=name), ""))
    else:
        listed = (*of_environment(environment(container), ""), *command_settings(container))
        # etcd ignores an empty variable, but a flag without a value is on.
        given = {setting.name: setting.value for setting in listed if setting.value or setting.is_flag}
    settings = {key: given[key].replace(POD, name) for key in _SETTINGS if key in given}
    return Start([_place(etcd, container, name, path) for path in paths], settings, etcd.service)


def _place(etcd: EtcdSet, container: Json, name: str, path: str) -> Place:
    loss = loss_of(etcd, path)
    if (mount := data_mount(etcd, path)) is None:
        return Place(path, loss=loss)

    folder = expand_variables(mount.sub_path, container).replace(POD, name)
    inside = posixpath.normpath(posixpath.join(folder, posixpath.relpath(path or mount.path, mount.path)))
    if mount.kind == CLAIM:
        source = mount.source.get("claimName") or f"{mount.volume}-{name}"
    else:
        source = mount.source.get("path") or json.dumps(mount.source, sort_keys=True)
    return Place(path, mount.kind, source, "" if inside == "." else inside, loss, mount.path)

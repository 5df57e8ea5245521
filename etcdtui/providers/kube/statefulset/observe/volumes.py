"""Locates the data directory of a StatefulSet pod and checks whether it survives the pod's deletion.

`config` is always the files in the StatefulSet's ConfigMap.
"""

from collections.abc import Mapping
from dataclasses import dataclass
from pathlib import PurePosixPath

from etcdtui.errors import NotOffered
from etcdtui.model.settings.config_file import settings_of
from etcdtui.model.text import sanitize
from etcdtui.providers.kube.statefulset.observe.resources import (
    POD,
    Json,
    Mount,
    expand_variables,
    resolve_container,
)
from etcdtui.providers.kube.statefulset.observe.spec import EtcdSet
from etcdtui.providers.offline.wal_dir import is_separate, layout_problem

HOST_PATH = "hostPath"
_POD_LIFETIME_VOLUMES = frozenset(
    {"emptyDir", "ephemeral", "csi", "configMap", "secret", "downwardAPI", "projected", "gitRepo", "image"}
)
"""Volume types that Kubernetes creates for each pod and deletes with the pod."""

_UNSAFE_DATA_VOLUMES = ("emptyDir", "ephemeral", HOST_PATH)
"""Volume types that can hold etcd data but may lose it when the pod is recreated."""


def mount_above(mounts: tuple[Mount, ...], path: str) -> Mount | None:
    """Return the mount that contains a path, or None if the path is on the container's file system."""
    above = [mount for mount in mounts if PurePosixPath(path).is_relative_to(mount.path)]
    return max(above, key=lambda mount: len(mount.path.rstrip("/")), default=None)


def data_dir_of(etcd: EtcdSet, config: Mapping[str, str], pod: str) -> str:
    """Return the data directory of a pod, or an empty string if it is not known yet."""
    first = etcd.pod(etcd.start)
    if etcd.own_file and pod != first and etcd.config_file.format(pod=pod) not in config:
        # The file of a removed pod is deleted, but its PVC is kept.
        return data_dir_of(etcd, config, first).replace(first, pod)
    # With a configuration file etcd ignores flags and environment variables.
    text = (
        settings_of(config.get(etcd.config_file.format(pod=pod), "")).get("data-dir", "")
        if etcd.config_file
        else ""
    )
    configured = text if etcd.config_file else etcd.data_dir.replace(POD, pod)
    path = configured if _is_resolved(configured) else etcd.known_data_dir.replace(POD, pod)
    return path if path.startswith("/") else ""


def wal_dir_of(etcd: EtcdSet, config: Mapping[str, str], pod: str) -> str:
    """Return a pod's ``wal-dir`` as it is written; empty if it is not set, or is etcd's default."""
    first = etcd.pod(etcd.start)
    if etcd.own_file and pod != first and etcd.config_file.format(pod=pod) not in config:
        return wal_dir_of(etcd, config, first).replace(first, pod)

    if etcd.config_file:
        path = settings_of(config.get(etcd.config_file.format(pod=pod), "")).get("wal-dir", "")
    else:
        path = etcd.wal_dir.replace(POD, pod)
    return path if is_separate(data_dir_of(etcd, config, pod), path) else ""


def _is_resolved(path: str) -> bool:
    return path.startswith("/") and "$" not in path


def directories(etcd: EtcdSet, config: Mapping[str, str], pod: str) -> list[str]:
    """Return `data_dir_of`, and a separate WAL directory if its path is known."""
    wal_dir = wal_dir_of(etcd, config, pod)
    return [data_dir_of(etcd, config, pod), *([wal_dir] if _is_resolved(wal_dir) else [])]


def data_mount(etcd: EtcdSet, path: str) -> Mount | None:
    """Return the mount that holds the data directory. If `path` is empty, return the most likely mount."""
    if path:
        return mount_above(etcd.mounts, path)
    persistent = [
        mount for mount in etcd.mounts if mount.kind not in _POD_LIFETIME_VOLUMES and mount.kind != HOST_PATH
    ]
    return next(
        iter((*persistent, *(mount for mount in etcd.mounts if mount.kind in _UNSAFE_DATA_VOLUMES))), None
    )


def loss_with_pod(etcd: EtcdSet, config: Mapping[str, str], pod: str) -> str:
    """Return the reason why deleting the pod may lose its data, or an empty string if the data persists."""
    reasons = (loss_of(etcd, path) for path in directories(etcd, config, pod))
    return next(filter(None, reasons), "")


def loss_of(etcd: EtcdSet, path: str) -> str:
    mount = data_mount(etcd, path)
    where = f"{path or 'the data directory'} is"
    if mount is None:
        return f"{where} in its container and not on a volume: the data is lost with the pod"
    if mount.kind in _POD_LIFETIME_VOLUMES:
        return f"{where} on {mount.kind} volume {sanitize(mount.volume)}: the data is lost with the pod"
    if mount.kind == HOST_PATH and not etcd.pinned:
        return f"{where} on the disk of its machine (hostPath): another machine does not have the data"
    return ""


def stays_with_volume(etcd: EtcdSet, config: Mapping[str, str], pod: str) -> str:
    """Return the reason why a recreated pod may still see its old data.

    Returns an empty string if the data is deleted with the pod or is on the pod's own PVC.
    """
    for path in directories(etcd, config, pod):
        mount = data_mount(etcd, path)
        if mount is not None and mount.kind not in _POD_LIFETIME_VOLUMES and mount.volume not in etcd.pvcs:
            where = f"{mount.kind} volume {sanitize(mount.volume)}"
            return f"{path or 'its data'} is on {where}, and a new pod may get the old data again"
    return ""


@dataclass(frozen=True, slots=True)
class DataPlace:
    """The location of a pod's data directory on the pod's own PVC."""

    data_dir: str
    mount: str
    """Mount path of the PVC, which is the data directory or one of its parents."""
    mounts: tuple[Json, ...]
    """The volume mounts of all PVCs of the pod."""
    wal_dir: str = ""
    """A WAL directory on one of these PVCs; empty for etcd's default."""


def place_of(data: Json, etcd: EtcdSet, config: Mapping[str, str], pod: str) -> DataPlace:
    """Return the location of a pod's data directory.

    Raises NotOffered if the directory is unknown or not on the pod's own PVC.
    """
    container = resolve_container(data)
    data_dir = data_dir_of(etcd, config, pod)
    if not data_dir:
        text = f"{pod}: found no absolute data-dir in its settings or in a running pod"
        raise NotOffered(text, "start the pods, or set data-dir")
    data_dir = str(PurePosixPath(data_dir))
    mount = _own_mount(etcd, data_dir, pod)

    if wal_dir := wal_dir_of(etcd, config, pod):
        if not _is_resolved(wal_dir):
            text = f"{pod}: the full path of its wal-dir is unknown ({sanitize(wal_dir, 80)})"
            raise NotOffered(text, "write it as an absolute path")
        wal_dir = str(PurePosixPath(wal_dir))
        _own_mount(etcd, wal_dir, pod)
        if problem := layout_problem(data_dir, wal_dir):
            raise NotOffered(f"{pod}: {sanitize(problem, 400)}")

    mounts = [_mount_of(m, container, pod) for m in container["volumeMounts"] if m["name"] in etcd.pvcs]
    return DataPlace(data_dir, str(PurePosixPath(mount.path)), tuple(mounts), wal_dir)


def _own_mount(etcd: EtcdSet, path: str, pod: str) -> Mount:
    """Return the mount of a directory. Raises NotOffered unless it is a PVC of the pod."""
    mount = mount_above(etcd.mounts, path)
    if mount is None or mount.volume not in etcd.pvcs:
        raise NotOffered(f"{pod}: {loss_of(etcd, path) or f'{path} is not on a PVC of its own'}")
    return mount


def _mount_of(mount: Json, container: Json, pod: str) -> Json:
    """Return a volume mount with ``subPathExpr`` expanded, because the helper pod has a different name."""
    out = dict(mount)
    if expression := out.pop("subPathExpr", ""):
        path = expand_variables(expression, container).replace(POD, pod)
        if "$" in path:
            raise NotOffered(
                f"{pod}: the path of its volume mount {sanitize(mount['name'])} is known only in the pod"
            )
        out["subPath"] = path
    return out

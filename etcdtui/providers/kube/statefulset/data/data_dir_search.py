"""Finds the etcd data directory when the pod template omits it, e.g. because a start script sets it."""

import re
from collections.abc import Iterator
from functools import partial
from typing import NamedTuple

from etcdtui.debug_log import suppress
from etcdtui.errors import NotOffered, ProviderError
from etcdtui.model.settings.config_file import load_or_empty, of_file
from etcdtui.model.settings.scripts import of_script
from etcdtui.model.text import sanitize
from etcdtui.model.unknown import Unknown, split
from etcdtui.providers.kube.connection.api import ApiError
from etcdtui.providers.kube.connection.websocket import execute
from etcdtui.providers.kube.statefulset.observe.resources import (
    POD,
    Json,
    expand_variables,
    resolve_container,
)
from etcdtui.providers.kube.statefulset.observe.state import StatefulSetState
from etcdtui.providers.kube.statefulset.observe.volumes import data_dir_of, wal_dir_of
from etcdtui.providers.kube.statefulset.pods.joining import config_maps_of
from etcdtui.providers.kube.statefulset.provider_base import KubeProviderBase
from etcdtui.providers.kube.statefulset.settings.node_config import config_map_data
from etcdtui.providers.script import Script, script

_OPEN_FILES = Script("ls -l /proc/[0-9]*/fd 2>/dev/null", needs="ls")
_DATABASE = "/member/snap/db"
_LOG = "/member/wal"
_LOG_HEAD_BYTES = 1 << 16
"""Number of bytes to read from the start of the etcd log, where etcd prints its directories."""
_TIMEOUT = 10.0


class Dirs(NamedTuple):
    """The storage directories of an etcd process."""

    data: str
    own_wal: bool
    """Whether the write-ahead log is in another directory."""


def with_data_dir(client: KubeProviderBase) -> StatefulSetState:
    """Return the state with the data directory filled in from the template, a pod or a ConfigMap.

    Raises:
        NotOffered: if only a script names a WAL directory, or the pods use different data directories.
        ProviderError: if no source names it, and one of them cannot be read.
    """
    state = client.state()
    if data_dir_of(state.etcd, state.config, state.etcd.pod(state.etcd.start)):
        return state
    reader = client.reader()
    by_pod, unread = split({pod: _dirs_from_pod(client, pod) for pod in state.pods})
    candidates = {dirs for dirs in by_pod.values() if dirs is not None}
    if not candidates:
        candidates = set(_dirs_from_config_maps(client, reader.api.get(reader.set_path)))
    is_declared = bool(wal_dir_of(state.etcd, state.config, state.etcd.pod(state.etcd.start)))
    if not is_declared and any(dirs.own_wal for dirs in candidates):
        text = (
            f"{state.etcd.name}: a script sets its wal-dir, so the path is unknown while the pods are stopped"
        )
        raise NotOffered(text, "move that setting to the pod template")
    if len(candidates) > 1:
        several = ", ".join(sorted(sanitize(dirs.data, 80) for dirs in candidates))
        raise NotOffered(f"{state.etcd.name}: its pods have different data directories: {several}")
    if not candidates:
        for pod, unknown in unread.items():
            raise ProviderError(f"{pod}: its data directory is unknown: {unknown.reason}")
        return state
    reader.known_data_dir = candidates.pop().data
    return client.refresh_all()


def _dirs_from_pod(client: KubeProviderBase, pod: str) -> Dirs | Unknown | None:
    """Detect a pod's directories from the files etcd has open, or else from the start of its log."""
    if problem := client.node_problem(pod):
        return Unknown(problem)
    dirs = None
    with suppress(ProviderError):
        dirs = dirs_from_open_files(execute(client.container(pod), script(_OPEN_FILES), _TIMEOUT).out)
    if dirs is None:
        try:
            dirs = dirs_in_log(client, pod)
        except ApiError as error:
            # The status is 400 if the container has not started, and so has no log.
            return None if error.status in (400, 404) else Unknown(error.message)
    # Replace the pod name with a placeholder, so that the path also applies to the other pods.
    return dirs and dirs._replace(data=re.sub(rf"(?<![\w-]){re.escape(pod)}(?![\w-])", POD, dirs.data))


def dirs_in_log(client: KubeProviderBase, pod: str) -> Dirs | None:
    """Read the directories that etcd has logged at its start. Raises ApiError."""
    reader = client.reader()
    query: dict[str, str | int] = {"container": client.state().etcd.container, "limitBytes": _LOG_HEAD_BYTES}
    lines = reader.api.lines(f"{reader.core}/pods/{pod}/log", query, _TIMEOUT)
    return dirs_from_log(b"\n".join(lines).decode(errors="replace"))


def dirs_from_open_files(listing: str) -> Dirs | None:
    """Parse the directories from an ``ls -l`` of open files.

    None unless exactly one etcd database is open.
    """
    files = re.findall(r" -> (/.*)$", listing, re.MULTILINE)
    databases = {file.removesuffix(_DATABASE) for file in files if file.endswith(_DATABASE)}
    if len(databases) != 1:
        return None
    (data,) = databases
    logs = {file.rpartition("/")[0] for file in files if file.endswith(".wal")}
    return Dirs(data, bool(logs - {data + _LOG}))


def dirs_from_log(text: str) -> Dirs | None:
    """Parse the directories from etcd's startup log. None if it has no absolute data directory."""
    data = re.search(r'"data-dir":"(/[^"]+)"|: data dir = (/.*)', text)
    wal = re.search(r'"wal-dir":"[^"]|: dedicated WAL dir = ', text)
    return Dirs((data[1] or data[2]).rstrip(), wal is not None) if data else None


def _dirs_from_config_maps(client: KubeProviderBase, data: Json) -> Iterator[Dirs]:
    """Yield the directories set in ConfigMaps, whether in scripts, files or environment variables."""
    container = resolve_container(data)
    read = partial(config_map_data, client)
    texts = [text for name in config_maps_of(data) for text in read(name).values()]
    for source in container.get("envFrom") or ():
        if name := (source.get("configMapRef") or {}).get("name"):
            texts += [f"{source.get('prefix') or ''}{key}={value}" for key, value in read(name).items()]
    given = [
        setting for text in texts for setting in (*of_file(load_or_empty(text), ""), *of_script(text, ""))
    ]
    wal = any(setting.name == "wal-dir" and setting.value for setting in given)
    for path in (
        expand_variables(setting.value, container) for setting in given if setting.name == "data-dir"
    ):
        if path.startswith("/") and "$" not in path:
            yield Dirs(path, wal)

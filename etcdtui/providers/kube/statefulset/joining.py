"""The settings with which etcd joins a cluster, in pods that have no configuration files of their own.

They are in the flags or variables of the StatefulSet's template, or in a file of a ConfigMap that all pods
share. etcd reads them only if it starts without data, so that the running members are not concerned.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from typing import Any

from etcdtui.errors import NotOffered
from etcdtui.model.membership import initial_cluster_flag
from etcdtui.model.text import sanitize
from etcdtui.providers.capabilities import NewNode
from etcdtui.providers.kube.connection import permissions
from etcdtui.providers.kube.connection.api import STRATEGIC_PATCH
from etcdtui.providers.kube.statefulset.picture import EtcdSet
from etcdtui.providers.kube.statefulset.provider_base import KubeProviderBase, short_call
from etcdtui.providers.kube.statefulset.resources import (
    POD,
    command_of,
    container_of,
    environment,
    etcd_container,
    options,
    program_of,
    starts_etcd,
)
from etcdtui.providers.kube.statefulset.scripts import Files, joins_by_script, member_scripts
from etcdtui.providers.kube.statefulset.variables import inserted, resolved

Json = Mapping[str, Any]
CLUSTER, STATE = "initial-cluster", "initial-cluster-state"


@dataclass(frozen=True, slots=True)
class Change:
    """What must change so that etcd starts with certain settings."""

    container: Json = field(default_factory=dict)
    """The changed fields of etcd's container in the template; empty for none."""
    files: Files = field(default_factory=dict)
    """The changed files."""

    def sentence(self) -> str:
        """Return where the settings are."""
        names = ", ".join(f"ConfigMap {sanitize(name)}" for name in self.files)
        return names or "the template of the StatefulSet"


def config_maps_of(data: Json) -> tuple[str, ...]:
    """Return the ConfigMaps in the volumes of a StatefulSet's pods."""
    found = [
        source["configMap"].get("name", "")
        for volume in data["spec"]["template"]["spec"].get("volumes") or ()
        for source in (volume, *((volume.get("projected") or {}).get("sources") or ()))
        if source.get("configMap")
    ]
    return tuple(dict.fromkeys(filter(None, found)))


def change_settings(data: Json, files: Files, settings: Mapping[str, str]) -> Change:
    """Return the change that gives these settings to the pods that are created from now on.

    Args:
        data: the StatefulSet's JSON.
        files: those of `config_maps_of`.
        settings: by the name of their flag.

    Raises NotOffered: scripts of the image decide how etcd joins, or the settings are not found.
    """
    container, name = container_of(data), sanitize(data["metadata"]["name"])
    if etcd_container(data["spec"]["template"]["spec"].get("containers") or []) is None:
        raise NotOffered(f"{name}: no container of its pods runs etcd itself", "change it by its own tools")
    if joins_by_script(container):
        raise NotOffered(
            f"{name}: scripts of its image decide how a member joins",
            "to replace one, set ETCD_INITIAL_CLUSTER_STATE to existing (Bitnami's initialClusterState), "
            "remove the member, and delete its PVC and pod: the script then adds a new member",
        )
    scripts = member_scripts(data, files)
    if scripts.at_start or scripts.at_end:
        raise NotOffered(f"{name}: its pods add and remove their members by themselves", "scale the cluster")
    text = " ".join(command_of(container))
    in_command = any(_replaced(text, each, "") is not None for each in settings)
    if in_command or (
        (program_of(container) == "" or starts_etcd(container)) and "--config-file" not in text
    ):
        return Change(_in_container(container, settings))
    found = {
        config_map: {key: text for key, text in entries.items() if _replaced(text, CLUSTER, "") is not None}
        for config_map, entries in files.items()
    }
    if sum(map(len, found.values())) != 1:
        raise NotOffered(
            f"{name}: {CLUSTER} is neither in its command or variables nor in one file of a ConfigMap, "
            "or that is immutable",
            "start etcd with --config-file=DIR/$(POD_NAME).yaml from a ConfigMap",
        )
    ((config_map, entries),) = ((name, entries) for name, entries in found.items() if entries)
    changed = {key: _in_text(text, settings) for key, text in entries.items()}
    return Change(files={config_map: changed} if changed != entries else {})


def value_of(data: Json, files: Files, name: str) -> str:
    """Return the present value of a setting; empty if there is none or only the pod knows it."""
    found = _text_of(data, files, name)
    return "" if "$" in found else found


def _text_of(data: Json, files: Files, name: str) -> str:
    """Return a setting as it is written, with ``{pod}`` for the pod's name; empty if there is none."""
    container = resolved(data)
    if given := options(container, name):
        return given[0]
    texts = (text for entries in files.values() for text in entries.values())
    found = next((match["value"] for text in texts if (match := setting_pattern(name).search(text))), "")
    return inserted(found, container)


def peer_url_of(data: Json, files: Files, etcd: EtcdSet) -> str:
    """Return the peer URL of a pod, with ``{pod}`` for its name; empty if additional pods cannot be named."""
    if value_of(data, files, "name") != POD:
        return ""
    given = etcd.peer_urls or _text_of(data, files, "initial-advertise-peer-urls")
    if POD in given and "$" not in given:
        return given
    # A script builds the URL from variables that only it knows.
    return f"{given.partition('://')[0]}://{etcd.host(POD)}:{etcd.peer_port}" if "://" in given else ""


def setting_pattern(name: str) -> re.Pattern[str]:
    """Return a pattern for a setting as a flag, a variable, or a line of a configuration file."""
    head = rf"(?<![\w-])--?{name}(?:=|\s+)|^[ \t]*{name}:[ \t]*|\b{_variable(name)}="
    return re.compile(rf"""(?P<head>{head})["']?(?P<value>(?:\$\([^)]*\)|[^\s"'\\])+)""", re.MULTILINE)


def _replaced(text: str, name: str, value: str) -> str | None:
    """Return a text with another value for a setting; None if the text does not have it."""
    if (found := setting_pattern(name).search(text)) is None:
        return None
    return text[: found.start("value")] + value + text[found.end("value") :]


def _in_text(text: str, settings: Mapping[str, str]) -> str:
    """Return a file with other values; it must have `CLUSTER`, beside which what is missing is added."""
    for name, value in settings.items():
        changed = _replaced(text, name, value)
        if changed is None and (beside := setting_pattern(CLUSTER).search(text)) is not None:
            head = beside["head"]
            if head.lstrip().startswith("-"):
                added = f"--{name}={value} "
            else:
                variable = f"{_variable(name)}={value} "
                indent = head[: len(head) - len(head.lstrip())]
                added = variable if head.startswith("ETCD_") else f"{indent}{name}: {value}\n"
            changed = text[: beside.start()] + added + text[beside.start() :]
        text = changed if changed is not None else text
    return text


def _variable(name: str) -> str:
    """Return the environment variable of a flag."""
    return f"ETCD_{name.upper().replace('-', '_')}"


def _in_container(container: Json, settings: Mapping[str, str]) -> Json:
    """Return the changed fields of a container: its command or arguments, or else its variables."""
    lists = {key: list(container.get(key) or ()) for key in ("command", "args")}
    variables = []
    for name, value in settings.items():
        if not any(_in_words(words, name, value) for words in lists.values()):
            variable = _variable(name)
            if environment(container).get(variable) != value:
                variables.append({"name": variable, "value": value, "valueFrom": None})
    changed = {key: words for key, words in lists.items() if words != list(container.get(key) or ())}
    return {**changed, **({"env": variables} if variables else {})}


def _in_words(words: list[str], name: str, value: str) -> bool:
    """Set a flag in a list of words; return whether the list has it."""
    for index, word in enumerate(words):
        if word in (f"--{name}", f"-{name}") and index + 1 < len(words):
            words[index + 1] = value
            return True
        if (changed := _replaced(word, name, value)) is not None:
            words[index] = changed
            return True
    return False


class Joining:
    """Changes the settings that all pods of a StatefulSet share."""

    def __init__(self, client: KubeProviderBase) -> None:
        self._client = client

    def propose(self, names: Iterable[str]) -> tuple[NewNode, ...]:
        """Return the nodes for new pods. Raises NotOffered if no pod can join, or its URLs are not known."""
        etcd, (data, files) = self._client.state().etcd, self._read()
        change_settings(data, files, {STATE: "existing"})
        if not (url := peer_url_of(data, files, etcd)):
            raise NotOffered(
                f"{etcd.name}: its settings do not name each member after its pod",
                "start etcd with --config-file=DIR/$(POD_NAME).yaml from a ConfigMap",
            )
        return tuple(NewNode(n, url.replace(POD, n), etcd.client_url(n)) for n in names)

    def describe(self) -> str:
        """Return the patch with which a new pod joins. Raises ProviderError if none can."""
        self._client.require_permissions(permissions.PATCH_SET)
        change = change_settings(*self._read(), {STATE: "existing"})
        path = self._client.reader().set_path
        if change.files:
            self._client.require_permissions(permissions.PATCH_FILES)
            path = self._path(next(iter(change.files)))
        return short_call("PATCH", path, f"{CLUSTER}, {STATE}: existing")

    def prepare(self, members: Mapping[str, str]) -> str:
        """Have new pods join these members, and return what was done.

        Args:
            members: by name, the peer URLs joined by commas.
        """
        data, files = self._read()
        known = {pair.partition("=")[2] for pair in value_of(data, files, CLUSTER).split(",")}
        wanted = {url for urls in members.values() for url in urls.split(",")}
        # etcd compares the URLs alone; with the present text the template changes as little as possible.
        cluster = {} if known == wanted else {CLUSTER: initial_cluster_flag(members)}
        return self._apply(change_settings(data, files, {**cluster, STATE: "existing"}), "a new pod joins")

    def describe_require_data(self) -> str:
        """Return the patch that `require_data` sends."""
        return short_call("PATCH", self._client.reader().set_path, f"{STATE}: new")

    def require_data(self) -> str:
        """Keep a member from joining without its data, and return what was done.

        etcd with the state ``new`` refuses to start without data once its cluster exists.
        """
        return self._apply(change_settings(*self._read(), {STATE: "new"}), "a new cluster starts")

    def close_again(self) -> None:
        """Take back the settings with which a pod would have joined that has not. Raises NotOffered."""
        if value_of(*self._read(), STATE) == "existing":
            self.require_data()

    def _apply(self, change: Change, what: str) -> str:
        reader = self._client.reader()
        for name, entries in change.files.items():
            reader.api.patch(self._path(name), {"data": dict(entries)})
        if change.container:
            containers = [{"name": self._client.state().etcd.container, **change.container}]
            # The other pods need not be replaced: etcd reads these settings only if it has no data.
            strategy = {"type": "OnDelete", "rollingUpdate": None}
            spec = {"updateStrategy": strategy, "template": {"spec": {"containers": containers}}}
            reader.api.patch(reader.set_path, {"spec": spec}, kind=STRATEGIC_PATCH)
        reader.invalidate()
        return f"{change.sentence()} says how {what}"

    def _read(self) -> tuple[Json, Files]:
        """Return the StatefulSet and the files in its ConfigMaps. Raises ProviderError."""
        reader = self._client.reader()
        data = reader.api.get(reader.set_path)
        return data, {
            name: {} if found.get("immutable") else found.get("data") or {}
            for name in config_maps_of(data)
            if (found := reader.api.find(self._path(name)))
        }

    def _path(self, config_map: str) -> str:
        return f"{self._client.reader().core}/configmaps/{config_map}"

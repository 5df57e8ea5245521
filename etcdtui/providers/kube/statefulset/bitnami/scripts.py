"""Detects pod scripts that change the member list, in the pod template, the image or ConfigMaps."""

import re
from collections.abc import Iterator, Mapping
from pathlib import PurePosixPath

from etcdtui.providers.kube.statefulset.observe.resources import Json, command_of, container_of, environment

Files = Mapping[str, Mapping[str, str]]
"""File contents by ConfigMap name and key."""
_PATH = re.compile(r"(?<![\w.$}])/[\w./{}-]+")
_MEMBER_CHANGE = re.compile(r"\bmember\b[^|;]*\b(add|remove)\b")
_ONLY_SLEEPS = re.compile(r"(\S*sh -c )?(\S*/)?sleep \d+s?")
BITNAMI_SCRIPTS = "/opt/bitnami/scripts"
MEMBER_ID = "member_id"
"""A file in the data directory. Bitnami's start script of 2022 fails if the cluster has no such member."""
REMOVAL_LOG = "member_removal.log"
"""A file next to the data directory. If it records a removal, Bitnami's start script deletes the data."""


def has_member_script(data: Json, files: Files | None, *, at_end: bool) -> bool:
    """Return whether a StatefulSet's pods run a script that adds or removes members.

    Args:
        files: the contents of `script_maps`; None if they have not been read yet.
        at_end: look at the preStop hook, instead of the init containers, the command and the postStart hook.
    """
    for pod, container, text in _texts(data, at_end=at_end):
        scripts = [(files or {}).get(name, {}).get(key) for name, key in _files_in(text, pod, container)]
        # Assume that an unreadable preStop script removes the member.
        unread = at_end and files is not None and None in scripts
        if unread or any(map(changes_members, (text, *filter(None, scripts)))):
            return True
    return False


def script_maps(data: Json) -> tuple[str, ...]:
    """Return the ConfigMaps that contain scripts run by the pods."""
    places = (place for end in (False, True) for place in _texts(data, at_end=end))
    names = (name for pod, container, text in places for name, _ in _files_in(text, pod, container))
    return tuple(dict.fromkeys(names))


def _texts(data: Json, *, at_end: bool) -> Iterator[tuple[Json, Json, str]]:
    """Yield the pod, container and command line of each command run at pod start, or at termination."""
    pod = data["spec"]["template"]["spec"]
    etcd = container_of(data)
    if at_end:
        yield pod, etcd, hook(etcd, "preStop")
        return
    yield pod, etcd, "\n".join(("\n".join(command_of(etcd)), hook(etcd, "postStart")))
    for container in pod.get("initContainers") or ():
        yield pod, container, "\n".join(command_of(container))


def _files_in(text: str, pod: Json, container: Json) -> Iterator[tuple[str, str]]:
    """Yield the ConfigMap name and key of each ConfigMap file that a command line refers to."""
    for path in paths_in(text):
        if all(source := file_at(path, pod, container)):
            yield source


def file_at(path: str, pod: Json, container: Json) -> tuple[str, str]:
    """Return the ConfigMap name and key behind a path in a container; both empty if there is none."""
    volumes = {volume["name"]: volume for volume in pod.get("volumes") or ()}
    for mount in container.get("volumeMounts") or ():
        top = PurePosixPath(mount.get("mountPath", ""))
        volume = volumes.get(mount.get("name"), {})
        if not PurePosixPath(path).is_relative_to(top):
            continue
        inner = str(PurePosixPath(mount.get("subPath", ""), PurePosixPath(path).relative_to(top)))
        for source in (volume, *((volume.get("projected") or {}).get("sources") or ())):
            if config_map := source.get("configMap"):
                keys = {item["path"]: item["key"] for item in config_map.get("items") or ()}
                if inner != "." and (inner in keys or not keys):
                    return str(config_map.get("name", "")), keys.get(inner, inner)
    return "", ""


def joins_by_script(container: Json) -> bool:
    """Return whether the image's scripts add the member when a pod has no data, as Bitnami's do."""
    variables = environment(container)
    words = (str(container.get("image", "")), *command_of(container), *variables.values())
    # Repackaged images have another name but keep Bitnami's paths, so search the command and variables too.
    return "ETCD_ON_K8S" in variables or any("bitnami" in word for word in words)


def hook(container: Json, name: str) -> str:
    """Return the command line of a lifecycle hook; empty if there is no such hook."""
    handler = (container.get("lifecycle") or {}).get(name) or {}
    return " ".join(str(word) for word in (handler.get("exec") or {}).get("command") or ())


def acting_hook(container: Json) -> str:
    """Return the preStop command, unless it only sleeps."""
    command = hook(container, "preStop")
    return "" if _ONLY_SLEEPS.fullmatch(command) else command


def paths_in(command: str) -> list[str]:
    """Return the absolute paths in a command line."""
    return _PATH.findall(command)


def code_of(script: str) -> str:
    """Return a script without its comment lines, and with continued lines joined."""
    lines = (line for line in script.splitlines() if not line.lstrip().startswith("#"))
    return "\n".join(lines).replace("\\\n", " ")


def changes_members(text: str) -> bool:
    """Return whether a script adds or removes members."""
    return any(map(_MEMBER_CHANGE.search, code_of(text).splitlines()))


def needs_removal_log(text: str) -> bool:
    """Return whether a script removes a member, but does no harm if it cannot open `REMOVAL_LOG`."""
    commands = re.split(r"[\n;|]|&&", code_of(text))
    removals = [command for command in commands if _MEMBER_CHANGE.search(command)]
    deletes_files = any(re.search(r"\b(rm|mv)\s", command) for command in commands)
    are_logged = all(REMOVAL_LOG in command.partition(">")[2] for command in removals)
    return bool(removals) and are_logged and not deletes_files


def initial_size(container: Json) -> int | None:
    """Return the first ordinal whose scripts add and remove its member; None if unknown."""
    text = environment(container).get("INITIAL_CLUSTER_SIZE", "")
    return int(text) if text.isdecimal() else None

"""Finds the manifest of etcd's static pod and extracts the etcd container and its flags."""

import posixpath
import re
from collections.abc import Iterable, Mapping
from functools import lru_cache
from typing import Any

from etcdtui.model.settings.arguments import parse_flags
from etcdtui.model.settings.config_file import load
from etcdtui.model.settings.effective import ReadFile, read_settings
from etcdtui.model.state.advertised import CLIENT_PORT
from etcdtui.providers.ssh.host.detect.pod_name import PodName
from etcdtui.providers.ssh.host.detect.probe import stopped_manifest
from etcdtui.providers.ssh.host.detect.shell_command import (
    StartCommand,
    is_server,
    runs_member,
    unwrap_command,
)

MANIFEST = "/etc/kubernetes/manifests/etcd.yaml"
"""kubeadm's default manifest path (``cmd/kubeadm/app/constants``)."""
USUAL_PORT = f":{CLIENT_PORT}"
_load = lru_cache(maxsize=32)(load)
"""Each full probe parses the same manifest several times. Do not modify the result."""


def command_of(container: Mapping[str, Any]) -> StartCommand:
    """Return a container's command, unwrapping any shell. Raises TypeError or AttributeError if malformed."""
    env: dict[str, str] = {}
    for variable in container.get("env") or ():
        if variable.get("value") is not None:
            env[str(variable.get("name"))] = _expanded(str(variable["value"]), env)
    words = [*(container.get("command") or ()), *(container.get("args") or ())]
    return unwrap_command([_expanded(str(word), env) for word in words], env, lambda _: "")


def _expanded(text: str, env: Mapping[str, str]) -> str:
    """Expand ``$(VARIABLE)`` references as the kubelet does. Unknown variables are left unchanged."""
    return re.sub(r"\$\$|\$\(([\w.-]+)\)", lambda m: "$" if m[1] is None else env.get(m[1], m[0]), text)


def etcd_container(pod: Any) -> dict[str, Any]:
    """Return the container of a pod that runs etcd. Raises ValueError if there is none."""
    try:
        containers = [entry for entry in pod["spec"]["containers"] if isinstance(entry, dict)]
        for container in containers:
            argv = command_of(container).argv
            if argv and is_server(argv[0]) and runs_member(argv):
                return container
        # The image's entrypoint may start etcd, in which case the manifest only has the flags.
        named = [entry for entry in containers if entry.get("name") == "etcd"]
        if named or len(containers) == 1:
            return (named or containers)[0]
    except KeyError, TypeError, AttributeError:
        pass
    raise ValueError("not the manifest of a pod with etcd")


def command_in(text: str) -> StartCommand:
    """Return the etcd command in a manifest, or an empty command if the pod does not run etcd."""
    try:
        return command_of(etcd_container(_load(text)))
    except ValueError, TypeError, AttributeError:
        return StartCommand((), {})


def mounts_in(text: str) -> dict[str, str]:
    """Return the host directory of each mount point of the etcd container in a manifest."""
    try:
        pod = _load(text)
        paths = {v["name"]: v["hostPath"]["path"] for v in pod["spec"]["volumes"] if "hostPath" in v}
        return {
            str(mount["mountPath"]): posixpath.join(paths[mount["name"]], mount.get("subPath") or "")
            for mount in etcd_container(pod)["volumeMounts"]
            if mount["name"] in paths
        }
    except ValueError, KeyError, TypeError, AttributeError:
        return {}


def pod_in(text: str, others: Iterable[str] = ()) -> PodName | None:
    """Return the etcd container in a manifest, if it has one. `others` are the texts of its neighbors."""
    try:
        pod = _load(text)
        about, container = pod["metadata"], str(etcd_container(pod)["name"])
        namespace, uid = str(about.get("namespace") or "default"), str(about.get("uid") or "")
        siblings = (other.name for other in map(pod_in, others) if other and other.namespace == namespace)
        return PodName(str(about["name"]), container, namespace, uid, tuple(siblings))
    except ValueError, KeyError, TypeError, AttributeError:
        return None


def has_annotation(text: str, name: str) -> bool:
    try:
        return name in _load(text)["metadata"]["annotations"]
    except ValueError, KeyError, TypeError:
        return False


def _name_match_length(text: str, pod: str) -> int:
    """Return the length of the pod name prefix that matches the manifest's name, or 0."""
    about = _load(text)["metadata"]
    name = f"{about.get('namespace') or 'default'}_{about['name']}-"
    return len(name) if pod.startswith(name) else 0


def client_urls(settings: Mapping[str, str]) -> str:
    """Return the advertise and listen client URLs in etcd's settings, concatenated."""
    return settings.get("advertise-client-urls", "") + settings.get("listen-client-urls", "")


def read_pod(path: str, read: ReadFile) -> str:
    """Return a manifest's text, even if it was moved away to stop the pod. Empty if it does not exist."""
    return read(path) or read(stopped_manifest(path))


def read_candidate(path: str, read: ReadFile) -> str:
    """Like `read_pod`, but save the round trip for kubeadm's API server, which only mentions etcd."""
    return "" if path.endswith("/kube-apiserver.yaml") else read_pod(path, read)


def settings_in(text: str, read: ReadFile) -> dict[str, str]:
    """Return the etcd settings in a manifest. Empty if the pod does not run etcd."""
    command, env, _ = command_in(text)
    return read_settings(command, env, read) | parse_flags(command) if command else {}


def find_manifest(paths: Iterable[str], argv: Iterable[str], read: ReadFile, pod: str = "") -> str:
    """Return the path of the manifest that best matches the running etcd, or an empty string.

    Args:
        argv: command line of the running etcd. If empty, prefers the manifest with the default port, then the
            first one.
        pod: pod name of the running etcd; see `Process`.
    """
    given = parse_flags(tuple(argv))
    best = ""
    most = (-1, -1, False)
    for path in dict.fromkeys(paths):
        text = read_candidate(path, read)
        if command_in(text).argv:
            there = settings_in(text, read)
            alike = sum(there.get(name) == value for name, value in given.items())
            rank = (_name_match_length(text, pod) if pod else 0, alike, USUAL_PORT in client_urls(there))
            best, most = (path, rank) if rank > most else (best, most)
    return best

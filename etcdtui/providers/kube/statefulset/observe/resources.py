"""Finds the etcd container and its settings in the JSON of a StatefulSet. Sends no requests."""

import posixpath
import re
from collections.abc import Callable, Collection, Mapping
from dataclasses import dataclass, field
from pathlib import PurePosixPath
from typing import Any

from etcdtui.model.kubernetes.statefulset import CLAIM
from etcdtui.model.settings.arguments import of_argv
from etcdtui.model.settings.environment import of_environment
from etcdtui.model.settings.scripts import changed_script, of_script
from etcdtui.model.settings.setting import Setting, variable_of
from etcdtui.providers.kube.statefulset.observe.commands import has_etcd_command, passes_etcd_command

Json = Mapping[str, Any]
POD = "{pod}"
JOIN_MARKER = "etcdtui-join"
"""The ``$0`` of the script in `join_command`. The container's original command follows it."""


def without_join_command(container: Json) -> Json:
    """Return a container as it was before `join_command` wrapped its command."""
    command = container.get("command") or []
    if command[3:4] != [JOIN_MARKER]:
        return container
    others = {key: value for key, value in container.items() if key != "command"}
    return {**others, "command": command[4:]} if command[4:] else others


def command_of(container: Json) -> list[str]:
    container = without_join_command(container)
    return [str(w) for w in (*(container.get("command") or ()), *(container.get("args") or ()))]


def environment(container: Json) -> dict[str, str]:
    """Return a container's environment variables that have a literal value."""
    return {e["name"]: str(e["value"]) for e in container.get("env") or () if e.get("value") is not None}


def command_settings(container: Json, where: str = "") -> tuple[Setting, ...]:
    """Return the settings in a container's arguments or inline script."""
    argv = command_of(container)
    is_direct = command_name_of(container) == "etcd"
    return of_argv(argv, where) if is_direct else tuple(of_script(" ".join(argv), where))


def options(container: Json, name: str) -> list[str]:
    """Return the values of a flag, or else of its variable. A script can have several."""
    given = (*of_environment(environment(container), ""), *command_settings(container))
    named = [setting for setting in given if setting.name == name and setting.value]
    return [setting.value for setting in named if setting.is_flag] or [setting.value for setting in named]


def startup_signature(container: Json, *, joining: bool) -> tuple[str, ...]:
    """Return a container's image, command and environment in a form that can be compared.

    Args:
        joining: whether to include the settings that etcd reads only when it starts without data.
    """
    text = " ".join((str(container.get("image", "")), *command_of(container)))
    variables = {str(variable["name"]): str(variable) for variable in container.get("env") or ()}
    if not joining:
        variables.pop(DISASTER_RECOVERY, None)
        for name in ("initial-cluster", "initial-cluster-state"):
            text = changed_script(text, name, None)
            variables.pop(variable_of(name), None)
    elif without_join_command(container) != container:
        text += JOIN_MARKER
    return text, *sorted(variables.values())


CLIENT = 2379
PEER = 2380
MANAGED_BY, MANAGER = "app.kubernetes.io/managed-by", "etcdtui"
"""The managed-by label and etcdtui's value for it, which is also the field manager for server-side apply."""
DISASTER_RECOVERY = "ETCD_DISASTER_RECOVERY"
"""The variable that lets Bitnami's start script restore a snapshot automatically."""
HELPER_POD_LABEL = "etcdtui/helper"
"""The label that marks helper pods. Its value is the name of the StatefulSet."""


def runs_etcd(data: Json) -> bool:
    """Return whether any container of a StatefulSet runs etcd or exposes etcd's ports."""
    containers = data["spec"]["template"]["spec"].get("containers") or []
    return etcd_container(containers) is not None


def container_of(data: Json) -> Json:
    """Return the etcd container of a StatefulSet's template, or the first container if none runs etcd."""
    containers = data["spec"]["template"]["spec"].get("containers") or [{}]
    return etcd_container(containers) or dict(containers[0])


def etcd_container(containers: list[Json]) -> Json | None:
    """Return the container that runs etcd; None if none does."""
    tests: tuple[Callable[[Json], bool], ...] = (
        lambda c: mentions_etcd(c) and {CLIENT, PEER} <= _port_numbers(c),
        starts_etcd,
        lambda c: _image_name(c) == "etcd",
        lambda c: mentions_etcd(c) and CLIENT in _port_numbers(c),
    )
    members = [container for container in containers if not _PROXY.search(" ".join(command_of(container)))]
    return next((c for test in tests for c in members if test(c)), None)


_PROXY = re.compile(r"\b(grpc-proxy|gateway)\s+start\b")
"""Matches the etcd subcommands that run a proxy instead of a member."""


def mentions_etcd(container: Json) -> bool:
    """Return whether a container mentions etcd. Ports are not enough: TiDB and others use the same ones."""
    return "etcd" in str(container).lower()


def starts_etcd(container: Json) -> bool:
    """Return whether a container's command starts etcd. An application's ``--registry etcd`` does not."""
    argv = tuple(command_of(container))
    # Without a command, a first argument `etcd` can be a subcommand of the image's entrypoint.
    is_subcommand = argv[:1] == ("etcd",) and not without_join_command(container).get("command")
    if is_subcommand and "etcd" not in _image_name(container):
        is_found = passes_etcd_command(argv)
    else:
        is_found = has_etcd_command(argv)

    # A script can hide the command, for example in a variable. Only a server listens for clients.
    return is_found or (names_etcd(container) and bool(options(container, "listen-client-urls")))


def names_etcd(container: Json) -> bool:
    """Return whether the command has the word etcd. That is enough for a container known to run a member."""
    script = " ".join(command_of(container)[1:])
    return command_name_of(container) == "etcd" or bool(re.search(r"(^|[\s/;&])etcd(\s|$)", script))


def _port_numbers(container: Json) -> set[int]:
    return {port.get("containerPort", 0) for port in container.get("ports") or ()}


def command_name_of(container: Json) -> str:
    """Return the name of the binary in a container's command; empty if it uses the image's entrypoint."""
    command = command_of(container)
    return PurePosixPath(command[0]).name if command else ""


def _image_name(container: Json) -> str:
    return str(container.get("image", "")).rpartition("/")[2].partition("@")[0].partition(":")[0]


def ports_of(container: Json) -> dict[str, int]:
    """Return the client and peer ports from the listen URLs, the container's ports or the advertised URL."""
    urls = {kind: options(container, f"listen-{kind}-urls") for kind in ("client", "peer")}
    ports = {kind: port for kind, texts in urls.items() if (port := port_in(",".join(texts)))}
    for port in container.get("ports") or ():
        number = port.get("containerPort", 0)
        name = str(port.get("name", ""))
        if number == CLIENT or "client" in name:
            ports.setdefault("client", number)
        elif number == PEER or "peer" in name or "server" in name:
            ports.setdefault("peer", number)
    if advertised := port_in(",".join(options(container, "advertise-client-urls"))):
        ports.setdefault("client", advertised)
    return ports


def has_second_etcd(pod_spec: Json) -> bool:
    containers = pod_spec.get("containers") or []
    first = etcd_container(containers)
    others = (container for container in containers if container is not first)
    return any(command_name_of(other) == "etcd" and etcd_container([other]) for other in others)


def port_in(urls: str) -> int:
    """Return the port of the first URL in a list, preferring non-loopback addresses; 0 if there is none."""
    ports = re.findall(r"://(\[[^\]]*\]|[^:,/\s]+):(\d+)", urls)
    remote = [port for host, port in ports if not re.match(r"localhost|127\.|\[::1\]", host)]
    return int((remote or [port for _, port in ports] or ["0"])[0])


def has_tls(container: Json) -> bool:
    """Return whether any client URL in the flags or environment variables uses TLS."""
    urls = (*options(container, "advertise-client-urls"), *options(container, "listen-client-urls"))
    return any("https://" in url for url in urls)


@dataclass(frozen=True, slots=True)
class Mount:
    """A volume mounted in the etcd container."""

    path: str
    volume: str
    kind: str
    """The volume source field, for example ``emptyDir``; `CLAIM` for a PVC template."""
    source: Json = field(default_factory=dict, compare=False)
    """The value of that field; empty for a PVC template."""
    sub_path: str = ""
    """Its ``subPath``, or its ``subPathExpr``."""


def mounts_of(data: Json, container: Json) -> tuple[Mount, ...]:
    spec = data["spec"]
    volumes = {volume["name"]: volume for volume in spec["template"]["spec"].get("volumes") or ()}
    # A PVC template overrides a volume with the same name.
    volumes |= {claim["metadata"]["name"]: {CLAIM: {}} for claim in spec.get("volumeClaimTemplates") or ()}

    mounts = []
    for mount in container.get("volumeMounts") or ():
        volume = volumes.get(mount["name"], {})
        kind = next((key for key in volume if key != "name"), "emptyDir")
        sub_path = mount.get("subPath") or mount.get("subPathExpr") or ""
        mounts.append(Mount(mount["mountPath"], mount["name"], kind, volume.get(kind) or {}, sub_path))
    return tuple(mounts)


def mount_at(statefulset: Json, path: str) -> Json:
    """Return the etcd container's volume mount that contains a path. Empty if there is none."""
    mounts = container_of(statefulset).get("volumeMounts") or ()
    above = [mount for mount in mounts if f"{path}/".startswith(mount["mountPath"].rstrip("/") + "/")]
    return max(above, key=lambda mount: len(mount["mountPath"]), default={})


def sources_at(statefulset: Json, path: str) -> list[tuple[str, str]]:
    """Return the objects, such as ``secret/NAME``, and their keys that may be mounted at a path."""
    if not (mount := mount_at(statefulset, path)):
        return []
    volumes = statefulset["spec"]["template"]["spec"].get("volumes") or ()
    volume: Json = next((volume for volume in volumes if volume["name"] == mount["name"]), {})
    relative = posixpath.relpath(path, mount["mountPath"])
    file = str(PurePosixPath(mount.get("subPath", ""), relative))
    sources = []
    for entry in (volume.get("projected") or {}).get("sources") or [volume]:
        for kind in ("secret", "configMap"):
            if source := entry.get(kind):
                keys = [item["key"] for item in source.get("items") or () if item["path"] == file]
                name = f"{kind.lower()}/{source.get('secretName') or source['name']}"
                sources += [(name, key) for key in (keys if source.get("items") else [file])]
    return sources


def referenced_objects(data: Json) -> tuple[str, ...]:
    """Return each ``configmaps/NAME`` and ``secrets/NAME`` in a StatefulSet's volumes and ``envFrom``."""
    sources = list(container_of(data).get("envFrom") or ())
    for volume in data["spec"]["template"]["spec"].get("volumes") or ():
        sources += (volume.get("projected") or {}).get("sources") or [volume]
    names = (
        f"{kind.lower()}s/{reference.get('secretName') or reference.get('name')}"
        for source in sources
        for kind in ("configMap", "secret")
        if (reference := source.get(kind) or source.get(f"{kind}Ref"))
    )
    return tuple(dict.fromkeys(names))


def selector_text(selector: Json | None) -> str:
    """Format a selector for the ``labelSelector`` query parameter, e.g. ``app=etcd,tier in (a,b)``."""
    selector = selector or {}
    parts = [f"{key}={value}" for key, value in (selector.get("matchLabels") or {}).items()]
    for rule in selector.get("matchExpressions") or ():
        key = rule["key"]
        values = ",".join(rule.get("values") or ())
        text = {"In": f"{key} in ({values})", "NotIn": f"{key} notin ({values})", "Exists": key}
        parts.append(text.get(rule["operator"], f"!{key}"))
    return ",".join(parts)


def matches(selector: Json | None, labels: Mapping[str, str]) -> bool:
    """Return whether labels match a selector. An empty selector matches everything, None matches nothing."""
    if selector is None:
        return False
    wanted = selector.get("matchLabels") or {}
    rules = selector.get("matchExpressions") or ()
    same = all(labels.get(key) == value for key, value in wanted.items())
    return same and all(_matches_expression(rule, labels.get(rule.get("key", ""))) for rule in rules)


def _matches_expression(rule: Json, value: str | None) -> bool:
    """Return whether a label value satisfies one ``matchExpressions`` entry."""
    listed = value in (rule.get("values") or ())
    match rule.get("operator"):
        case "In":
            return value is not None and listed
        case "NotIn":
            return value is None or not listed
        case "Exists":
            return value is not None
        case _:
            return value is None


_REFERENCE = re.compile(r"(?<!\$)\$(?:\((?P<inserted>[\w.-]+)\)|\{(?P<braced>\w+)\}|(?P<plain>\w+))")
_HOSTNAME = re.compile(r"\$\(hostname( -s| --short)?\)|`hostname( -s| --short)?`")
_LABELED = re.compile(r"metadata\.(annotations|labels)\['(.+)'\]")


def resolve_container(data: Json) -> Json:
    """Return the etcd container of a StatefulSet template with its variables expanded.

    The pod name becomes the placeholder ``{pod}``. Values that are only known at run time, such as the pod
    IP, stay unexpanded.
    """
    container = container_of(data)
    variables: list[Json] = []
    for entry in container.get("env") or ():
        value = _value_of(entry, data)
        expanded = (
            {**entry, "value": expand_variables(value, {"env": variables})} if value is not None else entry
        )
        variables.append(expanded)
    out = {**container, "env": variables}
    for key in ("command", "args"):
        out[key] = [expand_variables(str(word), out) for word in container.get(key) or ()]
    return out


def expand_variables(text: str, container: Json) -> str:
    """Expand the variable references in a text. `container` must be a result of `resolve_container`."""
    values = {"HOSTNAME": POD, **environment(container)}
    text = _HOSTNAME.sub(POD, text)
    return _REFERENCE.sub(lambda match: values.get(match[match.lastgroup or 0], match[0]), text)


def _value_of(entry: Json, data: Json) -> str | None:
    """Return the value of a variable, or None if it is only known inside the pod."""
    if entry.get("value") is not None:
        return str(entry["value"])
    path = ((entry.get("valueFrom") or {}).get("fieldRef") or {}).get("fieldPath", "")
    if path in ("metadata.name", "metadata.namespace"):
        return POD if path == "metadata.name" else str(data["metadata"]["namespace"])
    if (match := _LABELED.fullmatch(path)) is None:
        return None
    meta = data["spec"]["template"].get("metadata") or {}
    return str((meta.get(match[1]) or {}).get(match[2], ""))


def mounts_any(pod: Json, pvcs: Collection[str]) -> bool:
    """Return whether a pod has one of these PVCs among its volumes."""
    volumes = pod["spec"].get("volumes") or ()
    return any((volume.get("persistentVolumeClaim") or {}).get("claimName") in pvcs for volume in volumes)

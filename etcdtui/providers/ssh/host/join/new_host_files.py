"""Generates the files that start etcd on an additional host from the settings of a sibling host.

The files are never copied verbatim. Otherwise root on one host of the cluster could write arbitrary files on
the new host.
"""

import posixpath
import re
from collections.abc import Mapping
from typing import Any

from etcdtui.errors import NodeError
from etcdtui.model.settings.arguments import FORCE_NEW_CLUSTER, parse_flags
from etcdtui.model.settings.config_file import dump, load, regenerate_config
from etcdtui.model.settings.environment import parse_environment_file, read_environment_file
from etcdtui.model.settings.secret_values import is_credential
from etcdtui.model.settings.setting import Changes
from etcdtui.providers.ssh.host.detect.manifest import etcd_container
from etcdtui.providers.ssh.host.detect.probe import stopped_manifest
from etcdtui.providers.ssh.host.detect.unit import environment_files, start_of
from etcdtui.providers.ssh.host.service.managers import manager_type
from etcdtui.providers.ssh.host.settings.addresses import adapt_to_host
from etcdtui.providers.ssh.host.settings.file_edits import ADVERTISED, assignment, exec_start
from etcdtui.providers.ssh.host.settings.source import ADMIN_UNIT_DIR, SettingsSource
from etcdtui.suggestions import Option

_FILE = re.compile(r"/etc/(default|sysconfig|conf\.d|etcd[\w.-]*)(/[\w-][\w.-]*)*")
_SYSTEM_DIR = re.compile(
    r"/(etc|usr|bin|s?bin|lib\w*|boot|dev|proc|sys|run|root|var|var/lib|home|srv|opt|mnt)?"
)
_INSIDE_SYSTEM_DIR = re.compile(r"/(etc|usr|bin|sbin|lib\w*|boot|dev|proc|sys|run)/")
_CERT_DIRS = re.compile(r"/etc/(kubernetes/pki|pki|etcd[\w.-]*)(/[\w-][\w.-]*)*")
"""Certificate directories that a generated static pod is allowed to mount."""
_NOT_COPIED = frozenset({"config-file", "log-outputs", "log-output", FORCE_NEW_CLUSTER})
"""Settings that are not copied from the sibling. With log-outputs, etcd could write to any file."""

_UNIT_OPTION = re.compile(
    r"^(Restart|RestartSec|NotifyAccess|Limit[A-Z]+|Nice|IOScheduling\w+|OOMScoreAdjust)=([\w:.-]+)$",
    re.MULTILINE,
)
"""The options that are taken from the sibling's unit. None of them runs a command or names a file."""
_ETCDCTL_VARIABLE = re.compile(r"ETCDCTL_(API|ENDPOINTS|CACERT|(CA|CERT|KEY)(_FILE)?)=[\w./:,@\[\]-]+")

UNIT = """\
# Written by etcdtui.
[Unit]
Description={description}
Documentation=https://etcd.io/docs/
Wants=network-online.target
After=network-online.target

[Service]
# etcd says that it is ready once it has found a quorum, however long that takes.
Type=notify
TimeoutStartSec=0
{user}{start}
Restart=on-failure
RestartSec=5s
LimitNOFILE=65536
{limits}
[Install]
WantedBy=multi-user.target
"""
"""Unit template for added hosts and new clusters. `user` and `limits` must be complete lines."""


def kubespray_host(settings: Mapping[str, str]) -> str:
    """Return the inventory name in the certificate's path if that has kubespray's form. Otherwise empty."""
    match = re.fullmatch(r"(.*)/member-([\w.-]+)\.pem", settings.get("cert-file", ""))
    return match[2] if match and settings.get("trusted-ca-file") == f"{match[1]}/ca.pem" else ""


def adapt_name(text: str, swaps: Mapping[str, str]) -> str:
    """Replace a host's names also where they are part of a longer name, as in ``member-n1-key.pem``."""
    words = "|".join(map(re.escape, sorted(filter(None, swaps), key=len, reverse=True)))
    return re.sub(rf"(?<![^\W_])({words})(?![^\W_])", lambda match: swaps.get(match[0], ""), text)


def adapt_path(path: str, swaps: Mapping[str, str]) -> str:
    folder, name = posixpath.split(path)
    return posixpath.join(adapt_to_host(folder, swaps), adapt_name(name, swaps))


def files_like(
    pattern: SettingsSource,
    changes: Changes,
    unit: Mapping[str, str],
    name: str,
    swaps: Mapping[str, str] | None = None,
) -> dict[str, str]:
    """Return the files, by path, that make a host start etcd the same way as its sibling.

    Args:
        changes: settings that differ from the sibling's.
        unit: properties of the host's existing unit of the same name, e.g. from a package. Empty if none.
        name: the host name, for messages.
        swaps: the host's names and addresses for the sibling's.

    Raises:
        NodeError: if the sibling's setup is not supported.
    """
    flags = _flags_like(pattern, changes, name)
    if manager_type(pattern.manager).has_manifest:
        return {stopped_manifest(pattern.manifest): _manifest(pattern, flags, name)}
    out = config_like(pattern, changes, name)
    if unit:
        # Ignore the unit's environment files, because they are about to be rewritten.
        unit_argv = start_of(unit, lambda _: "").argv
        _require(
            unit_argv and _is_etcd(unit_argv[0]), name, f"{pattern.unit} runs something other than etcd there"
        )
        variables = {key: value for key, value in flags.items() if key not in parse_flags(unit_argv)}
        path = next(iter(environment_files(unit)), "")
        if path and not pattern.config_file:
            return {path: _environment(pattern, variables, swaps or {})}
    program = pattern.program
    _require(_is_etcd(program), name, f"its sibling starts {program or 'an unknown binary'}")
    args = [f"--config-file={pattern.config_file}"] if pattern.config_file else _flags(flags)
    start = exec_start([program, *args])
    if unit:
        path = pattern.drop_in_path
        text = f"# Written by etcdtui.\n[Service]\nExecStart=\n{start}\n"
    else:
        user = f"User={pattern.user}\n" if re.fullmatch(r"[\w.-]+", pattern.user) else ""
        path = f"{ADMIN_UNIT_DIR}/{posixpath.basename(pattern.unit)}"
        file = next((file for file, text in pattern.files.items() if parse_environment_file(text)), "")
        if _FILE.fullmatch(file) and not pattern.config_file:
            given = {
                key: value for key, value in flags.items() if key in pattern.given and not pattern.wrapped
            }
            out[file] = _environment(pattern, {k: v for k, v in flags.items() if k not in given}, swaps or {})
            start = f"EnvironmentFile={file}\n{exec_start([program, *_flags(given)])}"
        options = dict(_UNIT_OPTION.findall(pattern.unit_text))
        template = "".join(
            line for line in UNIT.splitlines(keepends=True) if line.partition("=")[0] not in options
        )
        limits = "".join(f"{key}={value}\n" for key, value in options.items())
        text = template.format(description="etcd", user=user, start=start, limits=limits)
    return {**out, path: text}


def _environment(pattern: SettingsSource, settings: Mapping[str, str], swaps: Mapping[str, str]) -> str:
    """Return an environment file with etcd's settings and the sibling's defaults for etcdctl."""
    theirs = "\n".join(pattern.files.values())
    is_plain = bool(theirs.strip()) and '"' not in theirs
    lines = [assignment(key, value, plain=is_plain) for key, value in settings.items()]
    for key, value in read_environment_file(theirs).items():
        adapted = adapt_path(value, swaps) if value.startswith("/") else value
        if _ETCDCTL_VARIABLE.fullmatch(line := f"{key}={adapted}"):
            lines.append(line)
    return "\n".join(["# Written by etcdtui.", *lines, ""])


def config_like(pattern: SettingsSource, changes: Changes, name: str) -> dict[str, str]:
    """Return the configuration file by its path, if the sibling has one. See `files_like`."""
    if not pattern.config_file:
        return {}
    _require(_FILE.fullmatch(pattern.config_file), name, f"etcdtui does not write {pattern.config_file}")
    return {pattern.config_file: regenerate_config(pattern.config_text, {**changes, "log-outputs": None})}


def command_like(pattern: SettingsSource, changes: Changes, name: str) -> list[str]:
    """Return the command line for a host whose sibling runs etcd as a manually started process.

    The arguments and errors are the same as for `files_like`.
    """
    flags = _flags_like(pattern, changes, name)
    program = pattern.program
    _require(program == "etcd" or _is_etcd(program), name, f"its sibling starts {program or 'nothing'}")
    return [program, *([f"--config-file={pattern.config_file}"] if pattern.config_file else _flags(flags))]


def image_of(pattern: SettingsSource, name: str) -> str:
    """Return the image that a sibling's static pod runs. Raises NodeError."""
    try:
        return str(etcd_container(load(pattern.manifest_text))["image"])
    except ValueError, KeyError:
        raise NodeError(
            f"{name}: {pattern.manifest} of its sibling is not a pod", _manual_setup_hint()
        ) from None


def log_like(path: str, data_dir: str) -> str:
    """Return a safe log path. A path that does not end in ``.log`` could be a file that a shell executes."""
    return path if re.fullmatch(r"/[^\0-\x1f]+\.log", path) else f"{data_dir}.log"


def _flags_like(pattern: SettingsSource, changes: Changes, name: str) -> dict[str, str]:
    """Return etcd's settings for the host. Raises NodeError if they would put data in a system directory."""
    settings = {**pattern.settings, **changes}
    data, wal = (str(settings.get(key) or "") for key in ("data-dir", "wal-dir"))
    for place in (data, *([wal] if wal else [])):
        # etcd deletes existing files in its WAL directory.
        if (
            posixpath.normpath(place) != place
            or _SYSTEM_DIR.fullmatch(place)
            or _INSIDE_SYSTEM_DIR.match(place)
        ):
            where = place or "an unknown directory"
            raise NodeError(f"{name}: {where} is not a safe location for etcd's data", _manual_setup_hint())
    # Credentials stay on their host. etcd needs them only for the discovery of a new cluster.
    return {
        key: value
        for key, value in settings.items()
        if value is not None
        and key not in _NOT_COPIED
        and re.fullmatch(r"[\w-]+", key)
        and not is_credential(key, str(value))
    }


def _manual_setup_hint() -> str:
    return f"set up etcd there yourself, and add the member with {Option('peer_urls')}"


def _require(true: object, host: str, why: str) -> None:
    if not true:
        raise NodeError(f"{host}: cannot be set up like the other members: {why}", _manual_setup_hint())


def _is_etcd(program: str) -> bool:
    return program.startswith("/") and posixpath.basename(program) == "etcd"


def _flags(settings: Mapping[str, Any]) -> list[str]:
    return [f"--{key}={value}" for key, value in settings.items()]


def _manifest(pattern: SettingsSource, flags: Mapping[str, str], name: str) -> str:
    """Return a static pod manifest that runs the sibling's image and mounts only etcd's own files."""
    image = image_of(pattern, name)
    files = {posixpath.dirname(str(v)) for k, v in flags.items() if k.endswith("-file") and v}
    for place in files:
        _require(_CERT_DIRS.fullmatch(place), name, f"{place} would be visible to the pod")
    places = {"etcd-data": str(flags["data-dir"]), **{f"files-{n}": p for n, p in enumerate(sorted(files))}}
    return dump({
        "apiVersion": "v1",
        "kind": "Pod",
        "metadata": {
            "name": "etcd", "namespace": "kube-system",
            "labels": {"component": "etcd", "tier": "control-plane"},
            "annotations": {ADVERTISED: flags.get("advertise-client-urls", "")},
        },
        "spec": {
            "hostNetwork": True,
            "priorityClassName": "system-node-critical",
            "containers": [
                {
                    "name": "etcd", "image": image, "command": ["etcd", *_flags(flags)],
                    "resources": {"requests": {"cpu": "100m", "memory": "100Mi"}},
                    "volumeMounts": [
                        {"name": n, "mountPath": p, "readOnly": n != "etcd-data"}
                        for n, p in places.items()
                    ],
                }
            ],
            "volumes": [
                {"name": n, "hostPath": {"path": p, "type": "DirectoryOrCreate"}}
                for n, p in places.items()
            ],
        },
    })  # fmt: skip

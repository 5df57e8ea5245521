"""A node's settings and the public parts of its TLS files."""

import re
from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass, field

from etcdtui.errors import EtcdtuiError
from etcdtui.model.observed.data_use import DataUse
from etcdtui.model.observed.facts import Defect
from etcdtui.model.releases.versions import parse_version
from etcdtui.model.settings.member import Flaw, MemberSettings, SettingProblem
from etcdtui.model.settings.setting import Setting, describe
from etcdtui.model.settings.temporary import UNKNOWN_SETTINGS
from etcdtui.model.settings.tls import FILE_KINDS
from etcdtui.model.settings.versions import REJECTS_TWICE_SINCE
from etcdtui.model.text import sanitize
from etcdtui.providers.certs.kubeadm import KubeadmPki

_VERSION = re.compile(r"etcd Version: (\S+)")
_FLAG_ERROR = re.compile(
    r"flag provided but not defined: .*|invalid .*value .* for .*|'.*' is not a valid flag"
    r"|flag needs an argument: .*|bad flag syntax: .*"
)


@dataclass(frozen=True, slots=True)
class TlsFile:
    """The public content of a certificate or key file."""

    pem: bytes = b""
    """The certificates in the file. For a key file, only the public key."""
    error: str = ""
    """The reason why etcd cannot use the file, such as ``does not exist``."""
    unchecked: str = ""
    """The reason why etcdtui could not read the file. It may be fine for etcd."""
    defect: Defect = Defect.INVALID
    """The kind of `error`."""


@dataclass(frozen=True, slots=True)
class NodeConfig:
    """Everything that the next start of a node's etcd depends on, except for the content of its data."""

    settings: MemberSettings
    files: Mapping[str, TlsFile] = field(default_factory=dict)
    """By the name of the setting, such as ``peer-cert-file``."""
    kubeadm: KubeadmPki | None = None
    """The certificates of the control plane on the same host, if kubeadm created one."""
    data_use: DataUse | None = None
    """None for a pod of a StatefulSet."""


def settings_or_unknown(read: Callable[[], NodeConfig]) -> MemberSettings:
    """Return a node's settings for a temporary etcd, which can also run without them."""
    try:
        return read().settings
    except EtcdtuiError:
        return UNKNOWN_SETTINGS


def tls_paths(settings: MemberSettings) -> dict[str, str]:
    return {name: path for name in FILE_KINDS if (path := settings.get(name))}


def flag_problems(output: str, where: str) -> tuple[SettingProblem, ...]:
    """Return the error in the output of ``etcd --version FLAGS``, which parses the flags and exits."""
    if (error := _FLAG_ERROR.search(output)) is None:
        return ()
    reason = sanitize(error[0], 200)
    return (SettingProblem(f"etcd rejects its flags ({sanitize(where, 120)}): {reason}", (), (reason,)),)


def without_tolerated(problems: Iterable[SettingProblem], output: str) -> list[SettingProblem]:
    """Drop the problems that do not stop the binary which has printed this output for ``--version``."""
    match = _VERSION.search(output)
    version = parse_version(match[1]) if match else None
    if version is None or version >= REJECTS_TWICE_SINCE:
        return list(problems)
    return [problem for problem in problems if problem.flaw is not Flaw.SET_TWICE]


def missing_address(address: str, setting: Setting, flaw: Flaw | None = None) -> SettingProblem:
    """Describe a listen URL whose IP address the host does not have."""
    text = f"{describe(setting)}: the host does not have the address {sanitize(address, 60)}"
    return SettingProblem(text, (setting,), (address,), flaw)

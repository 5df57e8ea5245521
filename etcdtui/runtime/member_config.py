"""Reads the members' settings and certificates for the commands and the panels that list them."""

import copy
from collections.abc import Iterator
from dataclasses import dataclass, field, replace
from typing import Any, NamedTuple

from etcdtui.errors import EtcdtuiError
from etcdtui.model.cluster import ClusterState, EndpointRow
from etcdtui.model.observed.facts import COMPARED_SETTINGS, ClusterFacts
from etcdtui.model.redaction import public_value
from etcdtui.model.releases.versions import minor_version
from etcdtui.model.settings.values import DEFAULT_QUOTA, MODE, QUOTA, RETENTION, TYPES, is_per_member, is_same
from etcdtui.model.text import name_list, sanitize
from etcdtui.ops.actions.certs.issuing import Rotation
from etcdtui.ops.actions.settings.new_settings import read_settings
from etcdtui.ops.shared.maintenance.executors import running_quota
from etcdtui.providers.base import Provider
from etcdtui.providers.certs.layout import TlsLayout
from etcdtui.providers.settings.facts import read_facts
from etcdtui.providers.settings.node_config import NodeConfig, TlsFile
from etcdtui.runtime.session import Session
from etcdtui.suggestions import Command

READ_TIMEOUT = 20.0
ONLY_QUOTA = "etcd's API reports only the quota; use an ssh or kube profile for the other settings"
_DEFAULT = {"value": None, "source": "default"}
TUNED = {
    QUOTA: str(DEFAULT_QUOTA),
    MODE: "periodic",
    RETENTION: "0",
    **COMPARED_SETTINGS,
    "snapshot-count": "",
    "max-request-bytes": "1572864",
    "max-txn-ops": "128",
    "log-level": "info",
}
"""The settings that operators tune most, with etcd's defaults. An empty default depends on the version."""


class SettingRow(NamedTuple):
    """The members that have one value of a setting from one source. All text is sanitized."""

    name: str
    value: str
    """Empty for a default that is not filled in."""
    running: str
    """The value of the running process, if that is another one."""
    members: tuple[str, ...]
    source: str
    label: str
    """The members for display; ``all`` if they have the same value."""

    def shown(self, width: int) -> str:
        """Return the configured and the running value, each shortened to `width`."""
        running = f" (running: {sanitize(self.running, width)})" if self.running else ""
        return sanitize(self.value or "(default)", width) + running


@dataclass(frozen=True, slots=True)
class SettingsReport:
    """The effective settings of all members."""

    members: dict[str, dict[str, dict[str, Any]]]
    """By member and setting: ``value``, ``source``, and ``running`` if the process has another value."""
    errors: dict[str, str]
    """The error for each member whose settings could not be read."""
    has_sources: bool
    defaults: dict[str, dict[str, str]] = field(default_factory=dict)
    """etcd's defaults for `TUNED`, by member. Empty if a part of its configuration could not be read."""

    @property
    def names(self) -> list[str]:
        return sorted({name for settings in self.members.values() for name in settings})

    @property
    def differences(self) -> list[str]:
        """The settings that should be equal on all members, and are not."""
        return [name for name in self.names if not is_per_member(name) and self._differs(name)]

    def _differs(self, name: str) -> bool:
        first, *others = (settings.get(name, _DEFAULT) for settings in self.members.values())
        return any(
            not is_same(name, first["value"], other["value"])
            or not is_same(name, first.get("running", first["value"]), other.get("running", other["value"]))
            for other in others
        )

    def rows(self) -> Iterator[SettingRow]:
        """Yield a row for each combination of setting, value and source."""
        for name in self.names:
            yield from self.rows_of(name)

    def rows_of(self, name: str, *, with_defaults: bool = False) -> Iterator[SettingRow]:
        """Yield a row for each value and source of one setting."""
        groups: dict[tuple[str, str, str], list[str]] = {}
        for member, settings in self.members.items():
            setting = settings.get(name, _DEFAULT)
            default = self.defaults.get(member, {}).get(name, "") if with_defaults else ""
            key = (setting["value"] or default, setting.get("running", ""), setting["source"])
            groups.setdefault(key, []).append(member)
        for (value, running, source), group in groups.items():
            label = "all" if len(group) > 1 and len(group) == len(self.members) else name_list(group)
            members = tuple(map(sanitize, group))
            yield SettingRow(
                sanitize(name, 60),
                sanitize(value),
                sanitize(running),
                members,
                sanitize(source),
                sanitize(label),
            )


def settings_report(session: Session, state: ClusterState) -> SettingsReport:
    """Read the settings of all members. Blocks."""
    report = SettingsReport({}, {}, session.provider.inspector.node_config is not None)
    for row in state.rows:
        if row.member is not None or not state.members_known:
            try:
                report.members[row.name], report.defaults[row.name] = _settings_of(session, row)
            except EtcdtuiError as error:
                report.errors[row.name] = error.message
    return report


def _defaults(row: EndpointRow) -> dict[str, str]:
    if (status := row.reading.status) is None:
        return TUNED
    return TUNED | {"snapshot-count": "10000" if minor_version(status.version) >= (3, 6) else "100000"}


def _settings_of(session: Session, row: EndpointRow) -> tuple[dict[str, dict[str, Any]], dict[str, str]]:
    """Return a member's entries for `SettingsReport.members` and `SettingsReport.defaults`."""
    provider = session.provider
    settings = dict[str, dict[str, Any]]()
    quota = running_quota(row, session.reader)
    if row.node is None or provider.inspector.node_config is None:
        if quota is None:
            raise EtcdtuiError(row.reading.reason or "it does not report its settings")
        return {QUOTA: {"value": str(quota), "source": "running process"}}, {}
    member_settings = read_settings(provider, row.node.name)
    for name, setting in member_settings.values.items():
        settings[name] = {
            "value": public_value(name, setting.value, "(hidden)"),
            "source": setting.where,
        }
    running = provider.inspector.running_settings(row.node.name) or {}
    if running and member_settings.is_complete:
        for name in {*member_settings.values, *running}:
            wanted = member_settings.get(name) or None
            if name in TYPES and not is_same(name, wanted, running.get(name) or None):
                settings[name] = {**settings.get(name, _DEFAULT), "running": running.get(name) or "(default)"}
    configured = member_settings.get(QUOTA, "0")
    if quota is not None and str(quota) != (str(DEFAULT_QUOTA) if configured == "0" else configured):
        settings[QUOTA] = {**settings.get(QUOTA, _DEFAULT), "running": str(quota)}
    return settings, _defaults(row) if member_settings.is_complete else {}


def certificate_facts(provider: Provider, state: ClusterState) -> ClusterFacts:
    """Read all certificates, including those in Secrets. Blocks."""
    return read_facts(_with_secrets(provider), state, state.scaled(READ_TIMEOUT))


def rotation_note(provider: Provider) -> str:
    """Return a reminder if a CA rotation that was started on this machine is unfinished."""
    try:
        rounds = Rotation.load(provider).rounds
    except EtcdtuiError as error:
        return error.message
    text = f"the CA rotation is unfinished: {Command('certs rotate-ca')} runs round {rounds + 1} next"
    return text if rounds else ""


def _with_secrets(provider: Provider) -> Provider:
    """Return a provider that also reads the TLS files of pods, which health checks leave alone."""
    tls_layout = provider.inspector.tls_layout
    read_config = provider.inspector.node_config
    if tls_layout is None or read_config is None:
        return provider

    def node_config(node: str) -> NodeConfig:
        config = read_config(node)
        if not config.files or not all(file.unchecked for file in config.files.values()):
            return config
        try:
            layout: TlsLayout = tls_layout(node)
        except EtcdtuiError as error:
            return replace(config, files=dict.fromkeys(config.files, TlsFile(unchecked=error.message)))
        return layout.config if layout.is_shared else config

    extended = copy.copy(provider)
    extended.inspector = provider.inspector._replace(node_config=node_config)
    return extended

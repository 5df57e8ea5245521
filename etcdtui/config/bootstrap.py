"""Converts between a profile's `bootstrap` section and a bootstrap plan."""

from collections.abc import Mapping
from dataclasses import replace
from typing import Any

import yaml

from etcdtui.config.yaml_tree import Tree, did_you_mean
from etcdtui.errors import UsageError
from etcdtui.model.bootstrap import plan as bootstrap
from etcdtui.model.bootstrap.fields import About, SettingKind, filled, settings_of
from etcdtui.model.bootstrap.plan import (
    BinarySource,
    HostsBootstrap,
    KubeBootstrap,
    MemberPlan,
    ReleasePlan,
    Setting,
    Tls,
    bare_host,
)
from etcdtui.model.settings.values import file_value


def keys_of(plan: Any, place: str = "") -> tuple[str, ...]:
    """Return the valid config keys of a plan, at the top level or in the nested mapping `place`."""
    if place == "release":
        return ("version", "sha256", *BinarySource)
    keys = [setting.key for setting, _ in settings_of(plan)]
    start = f"{place}." if place else ""
    return tuple(dict.fromkeys(k.removeprefix(start).partition(".")[0] for k in keys if k.startswith(start)))


def hosts_bootstrap(tree: Tree, hosts: tuple[str, ...], *, client: bool) -> HostsBootstrap:
    """Parse the plan for a new cluster on SSH hosts.

    Args:
        hosts: the profile's hosts. Each gets one member, unless the section has a `members` list.
        client: whether the profile has a client certificate.
    """
    places = _places(tree, HostsBootstrap())
    plan = _read(places, HostsBootstrap)
    release = _release(places["release"], plan.release) if "release" in places else plan.release
    return _checked(tree, replace(plan, members=_members(tree, hosts), release=release), client)


def kube_bootstrap(tree: Tree, *, client: bool) -> KubeBootstrap:
    """Parse the plan for a new StatefulSet. For `client`, see `hosts_bootstrap`."""
    return _checked(tree, _read(_places(tree, KubeBootstrap()), KubeBootstrap), client)


def _places[Plan: (HostsBootstrap, KubeBootstrap)](tree: Tree, plan: Plan) -> dict[str, Tree]:
    """Return the section and its nested mappings by key prefix. Raises ConfigError for unknown keys."""
    tree.only(keys_of(plan))
    places = {"": tree}
    for place in ("provided", "release"):
        if child := tree.child(place):
            child.only(keys_of(plan, place))
            places[place] = child
    return places


def _read[Plan: (HostsBootstrap, KubeBootstrap)](places: Mapping[str, Tree], plan: type[Plan]) -> Plan:
    """Build a plan from the settings in the file."""

    def value(setting: About) -> Any:
        place, _, key = setting.key.rpartition(".")
        return _value(places[place], key, setting) if place in places else setting.default

    section = places[""]
    return replace(filled(plan, value), settings=_settings(section), is_tls_implied=not section.has("tls"))


def _value(tree: Tree, key: str, setting: About) -> Any:
    """Parse the value of a key, or return its default."""
    if setting.kind is SettingKind.CHOICE:
        return type(setting.default)(tree.choice(key, setting.choices, setting.default))
    if setting.kind is SettingKind.BOOL:
        return tree.boolean(key)
    if setting.kind is SettingKind.INT:
        number = tree.integer(key, *setting.limits)
        return setting.default if number is None else number
    if setting.kind is SettingKind.FILE:
        return str(tree.path(key) or "")
    if setting.kind is SettingKind.ENDPOINTS:
        return tree.endpoints(key)
    if setting.kind is SettingKind.NAMES:
        names = tree.texts(key, setting.expected)
        if names and len(names) != len(setting.default):
            tree.fail(f"expected {setting.expected}", name=key)
        return names or setting.default
    if setting.kind is SettingKind.TEXT:
        text = tree.text(key, setting.expected, setting.default)
        return "" if text == setting.nothing else setting.clean(text)
    return setting.default


def _checked[Plan: (HostsBootstrap, KubeBootstrap)](tree: Tree, plan: Plan, client: bool) -> Plan:
    """Validate the plan and return it. Raises ConfigError."""
    if plan.tls is Tls.PROVIDED and not client:
        where = "tls or tls_secret" if isinstance(plan, KubeBootstrap) else "tls"
        text = f"members will verify client certificates: set {where} in the profile"
        tree.fail(text, name="tls")
    problem = bootstrap.first(bootstrap.problems(plan))
    if problem is not None:
        key = problem.where.partition(".")[0].partition("[")[0]
        tree.fail(problem.text, name=key, dotted=problem.where)
    return plan


def _members(tree: Tree, hosts: tuple[str, ...]) -> tuple[MemberPlan, ...]:
    if not tree.has("members"):
        return tuple(MemberPlan(host, bare_host(host)) for host in hosts)
    return tuple(_member(line, hosts) for line in tree.mappings("members", "a list of members"))


def _member(tree: Tree, hosts: tuple[str, ...]) -> MemberPlan:
    tree.only(keys_of(MemberPlan()))
    member = filled(MemberPlan, lambda setting: _value(tree, setting.key, setting))
    if not member.host:
        tree.fail("expected the key host")
    if member.host not in hosts:
        tree.fail(f"not in the profile's hosts{did_you_mean(member.host, hosts)}", name="host")
    return replace(member, name=member.name or bare_host(member.host))


def _release(tree: Tree, release: ReleasePlan) -> ReleasePlan:
    """Add the release source. In the file, the source's name is the key, and its path or URL is the value."""
    source = BinarySource(tree.one_of(*BinarySource) or BinarySource.INSTALLED)
    where = (
        str(tree.path(source) or "") if source is BinarySource.TARBALL else tree.text(source, "its location")
    )
    version = release.version or (
        "" if source is BinarySource.INSTALLED else bootstrap.version_in_name(where)
    )
    return replace(release, version=version, source=source, where=where)


def _settings(tree: Tree) -> dict[str, Setting]:
    """Parse the additional etcd settings into the types that etcd reads. Only scalar values are allowed."""
    section = tree.child("settings")
    if section is None:
        return {}
    out: dict[str, Setting] = {}
    for name, (_, node) in section.items.items():
        if not isinstance(node, yaml.ScalarNode) or not section.has(name):
            section.fail("expected text, a number, true or false", node, name, got=True)
        value = yaml.safe_load(yaml.serialize(node))
        if not isinstance(value, Setting):
            section.fail("expected text, an integer, true or false", node, name, got=True)
        try:
            out[name] = file_value(name, value)
        except UsageError as error:
            section.fail(error.hint, node, name)
    return out


# -- serialization -----------------------------------------------------------------------------


def section_of(plan: Any) -> dict[str, Any]:
    """Convert a plan or one of its members to a config mapping, omitting most default values."""
    values = {}
    for setting, value in settings_of(plan):
        is_implied = setting.key == "release.source" or (setting.key == "tls" and plan.is_tls_implied)
        if not is_implied and (setting.saved or value != setting.default):
            key = f"release.{plan.release.source}" if setting.key == "release.where" else setting.key
            values[key] = _plain(setting, value)
    return nested(values)


def _plain(setting: About, value: Any) -> Any:
    if setting.kind is SettingKind.CHOICE:
        return str(value)
    if isinstance(value, tuple):
        return [section_of(one) if isinstance(one, MemberPlan) else one for one in value]
    return value or setting.nothing or value


def nested(values: Mapping[str, Any]) -> dict[str, Any]:
    """Convert dotted keys to nested mappings."""
    out: dict[str, Any] = {}
    for key, value in values.items():
        place, _, name = key.rpartition(".")
        (out.setdefault(place, {}) if place else out)[name] = value
    return out

"""Converts YAML nodes to typed settings and profiles."""

import dataclasses
import re
from collections.abc import Callable, Mapping
from importlib.util import find_spec
from pathlib import Path
from typing import TypedDict
from urllib.parse import urlsplit

import yaml

from etcdtui.config.profiles import (
    DEMO,
    MAX_NODES,
    NAME,
    NAME_HAS,
    PLACEHOLDERS,
    RECORD_CHECK,
    SECRET_REFERENCE,
    SSH_TRANSPORTS,
    UNBOUND,
    ChangeLock,
    Config,
    EndpointsProfile,
    LocalProfile,
    OnFinding,
    OwnCommand,
    Profile,
    Profiles,
    Snapshots,
    TlsPaths,
    UiSettings,
)
from etcdtui.config.remote import HostTls, KubeProfile, SshHost, SshProfile
from etcdtui.config.yaml_tree import Tree, did_you_mean
from etcdtui.errors import ConfigError
from etcdtui.model.durations import parse_duration
from etcdtui.model.text import sanitize
from etcdtui.model.views.column_choice import STATUS_COLUMN_KEYS, is_column
from etcdtui.paths import install_command
lazy from etcdtui.config.bootstrap import hosts_bootstrap, kube_bootstrap
lazy from etcdtui.model.bootstrap.plan import HostsBootstrap, KubeBootstrap
lazy from etcdtui.model.findings.rules import RULES

Actions = Callable[[], Mapping[str, str]]
"""A function that returns each action's default keys by ID."""

TOP_KEYS = ("default", "profiles", "ui")
UI_KEYS = UiSettings._fields
COMMAND_KEYS = tuple(name for name in OwnCommand._fields if name != "name")
LOCK_KEYS = ChangeLock._fields
SNAPSHOTS_KEYS = Snapshots._fields
ON_FINDING_KEYS = OnFinding._fields
SSH_HOST_KEYS = tuple(f.name for f in dataclasses.fields(SshHost))
HOST_TLS_KEYS = tuple(f.name for f in dataclasses.fields(HostTls))
TLS_KEYS = tuple(name for name in TlsPaths._fields if name != "verify")


def profile_keys(profile: type[Profile]) -> tuple[str, ...]:
    return ("kind", *(f.name for f in dataclasses.fields(profile) if f.name not in ("name", "config_file")))


def parse(tree: Tree, file: Path, actions: Actions | None) -> Config:
    tree.only(TOP_KEYS)
    ui = tree.child("ui")
    errors: dict[str, ConfigError] = {}
    profiles_tree = tree.child("profiles", duplicates=errors)
    profiles = _profiles(profiles_tree, errors) if profiles_tree else {}
    default = tree.text("default", "the name of a profile")
    if default and default != DEMO and default not in profiles:
        suggestion = did_you_mean(default, {*profiles, DEMO})
        tree.fail(f"unknown profile {default!r}{suggestion}", name="default")
    settings = ui_settings(ui, actions) if ui else UiSettings()
    return Config(settings, profiles, default, file, tuple(tree.notes), errors)


def _profiles(tree: Tree, errors: dict[str, ConfigError]) -> Profiles:
    """Return the valid profiles. Errors are added to `errors`, which already lists duplicate profiles."""
    profiles = Profiles(errors)
    for name in [name for name in tree.items if name not in errors]:
        try:
            profiles[name] = profile(name, tree.entry(name))
        except ConfigError as error:
            errors[name] = error
    return profiles


def ui_settings(tree: Tree, actions: Actions | None) -> UiSettings:
    tree.only(UI_KEYS)
    defaults = UiSettings()
    keymap = tree.child("keymap")
    commands = tree.child("commands")
    default_keys = actions() if actions and (keymap or commands) else None
    keys = _keymap(keymap, default_keys) if keymap else {}
    own_commands = _commands(commands, dict(keys)) if commands else ()
    user_keys = {**keys, **{f"commands.{command.name}": command.key for command in own_commands}}
    keys = {**keys, **_without_own_keys(tree, default_keys or {}, user_keys)}
    return UiSettings(
        theme=tree.text("theme", "the name of a theme"),
        refresh=tree.seconds("refresh") or defaults.refresh,
        timeout=tree.seconds("timeout") or defaults.timeout,
        keymap=keys,
        commands=own_commands,
        columns=_columns(tree, tree.texts("columns", "a list of columns"), "columns"),
        sort="".join(_columns(tree, tree.texts("sort", "a column", one=True)[:1], "sort")),
        read_only=tree.boolean("read_only"),
    )


def _columns(tree: Tree, keys: tuple[str, ...], name: str) -> tuple[str, ...]:
    """Validate and return column keys of the endpoint table. Raises ConfigError for an unknown key."""
    for key in keys:
        if not is_column(key.removeprefix("-") if name == "sort" else key):
            tree.fail(f"unknown column {sanitize(key)!r}{did_you_mean(key, STATUS_COLUMN_KEYS)}", name=name)
    return keys


def _commands(tree: Tree, taken: dict[str, str]) -> tuple[OwnCommand, ...]:
    """Parse the user's custom commands.

    Args:
        taken: the keys that are already bound, by action ID.
    """
    commands = []
    for name, child in tree.children():
        child.only(COMMAND_KEYS)
        if not (run := child.command("run", "a list of a command and its arguments")):
            child.fail("expected the key run with a list of a command and its arguments")
        for word in re.findall(r"\{(\w+)\}", " ".join(run)):
            if word not in PLACEHOLDERS:
                child.fail(f"unknown {{{word}}}{did_you_mean(word, PLACEHOLDERS)}", name="run")
        key = _keys(child, "key") if child.has("key") else ""
        for other, others in taken.items():
            if both := set(key.split(",")) & set(others.split(",")) - {""}:
                child.fail(f"the key {min(both)} is already used by {other}", name="key")
        taken[name] = key
        commands.append(OwnCommand(name, key, run, child.boolean("wait"), child.boolean("read_only")))
    return tuple(commands)


def _keymap(tree: Tree, known: Mapping[str, str] | None) -> dict[str, str]:
    """Return the user's key bindings.

    Args:
        known: the default keys by ID; None accepts any ID.
    """
    if known is not None:
        tree.only(known, "action")
    bindings = {name: _keys(tree, name) for name in tree.items}
    for name, keys in bindings.items():
        for other, others in bindings.items():
            if other != name and (both := set(keys.split(",")) & set(others.split(",")) - {UNBOUND}):
                tree.fail(f"the key {min(both)} is already used by {other}", name=name)
    return bindings


def _without_own_keys(
    tree: Tree, defaults: Mapping[str, str], user_keys: Mapping[str, str]
) -> dict[str, str]:
    """Return the remaining keys of the actions whose default keys the user has bound to something else.

    New releases add default keys, and these must not invalidate an existing configuration.
    """
    users = {key: name for name, keys in user_keys.items() for key in keys.split(",") if key}
    remaining = {}
    for name, keys in defaults.items():
        taken = [key for key in keys.split(",") if key in users]
        if taken and name not in user_keys:
            remaining[name] = ",".join(key for key in keys.split(",") if key not in users) or UNBOUND
            reason = ", ".join(f"you bound {key} to {sanitize(users[key])}" for key in taken)
            tree.notes.append(f"{name} is on {remaining[name]}: {reason}" if remaining[name] != UNBOUND else
                              f"{name} has no key: {reason}")  # fmt: skip
    return remaining


def _keys(tree: Tree, name: str) -> str:
    node = tree.items[name][1]
    items = node.value if isinstance(node, yaml.SequenceNode) else [node]
    keys: list[str] = []
    for item in items:
        # A digit is a key too, so the scalar is taken as written, whatever its YAML type.
        names = item.value.split(",") if isinstance(item, yaml.ScalarNode) else [""]
        keys += [name.strip() for name in names]
    if not keys or any(not key or " " in key for key in keys):
        tree.fail("expected a key or a list of keys, such as ctrl+r or [q, f10]", name=name)
    return ",".join(keys)


EXPECTED_URL = "a URL such as http://prometheus:9090"


class _Common(TypedDict):
    name: str
    description: str
    groups: tuple[str, ...]
    former_names: tuple[str, ...]
    refresh: float | None
    timeout: float | None
    read_only: bool
    prometheus: str
    change_lock: ChangeLock
    snapshots: Snapshots
    on_finding: OnFinding
    config_file: Path


def profile(name: str, tree: Tree) -> Profile:
    if not re.fullmatch(NAME, name):
        tree.fail(f"expected a name of {NAME_HAS}")
    kind = tree.text("kind", "one of " + ", ".join(KINDS))
    if not kind:
        tree.fail(f"expected the key kind, one of {', '.join(KINDS)}")
    if kind not in KINDS:
        tree.fail(f"unknown kind{did_you_mean(kind, KINDS)}", name="kind")
    cls, build = KINDS[kind]
    tree.only(profile_keys(cls))
    common = _Common(
        name=name,
        description=tree.raw_text("description"),
        groups=tree.names("groups", "a group, or a list of them"),
        former_names=tree.texts("former_names", "a name, or a list of them", one=True),
        refresh=tree.seconds("refresh"),
        timeout=tree.seconds("timeout"),
        read_only=tree.boolean("read_only"),
        prometheus=_http_url(tree, "prometheus"),
        change_lock=_change_lock(lock) if (lock := tree.child("change_lock")) else ChangeLock(),
        snapshots=_snapshots(snapshots) if (snapshots := tree.child("snapshots")) else Snapshots(),
        on_finding=_on_finding(alerts) if (alerts := tree.child("on_finding")) else OnFinding(),
        config_file=Path(tree.file),
    )
    return build(tree, common)


def _http_url(tree: Tree, name: str) -> str:
    url = tree.text(name, EXPECTED_URL)
    if url:
        _check_http_url(tree, name, url)
    return url


def _check_http_url(tree: Tree, name: str, url: str) -> None:
    if not re.match(r"https?://[^/\s]+", url):
        tree.fail(f"expected {EXPECTED_URL}", name=name, got=True)
    try:
        _ = urlsplit(url).port
    except ValueError:
        tree.warn(name, "the host or port is invalid; in a password, write / ? # as %2F %3F %23")


def _change_lock(tree: Tree) -> ChangeLock:
    tree.only(LOCK_KEYS)
    defaults = ChangeLock()
    return ChangeLock(
        enabled=tree.boolean("enabled") if tree.has("enabled") else defaults.enabled,
        key=tree.text("key", "an etcd key", defaults.key),
        ttl=tree.integer("ttl", 2, 3600) or defaults.ttl,
    )


_DESTINATION_EXPECTED = "an address such as s3://bucket/folder/, or a directory"
_MAX_SECONDS = 99_999 * 86_400
"""A thread cannot wait much longer."""


def _snapshots(tree: Tree) -> Snapshots:
    tree.only(SNAPSHOTS_KEYS)
    to = tree.raw_text("to", _DESTINATION_EXPECTED)
    every = tree.text("every", "a time such as 6h")
    # A variable can hold the whole address, so expand it before checking for a scheme.
    to = tree.expand("to", to)
    seconds = parse_duration(every) or 0.0
    is_whole_minutes = every[-1:].isalpha() and seconds % 60 == 0
    if every and not (is_whole_minutes and 0 < seconds <= _MAX_SECONDS):
        tree.fail("expected a time such as 30m, 6h or 1d", name="every")
    return Snapshots(
        to=to if not to or "://" in to else str(tree.path("to")),
        keep=tree.integer("keep", 1, 10_000) or 0,
        every=seconds,
        recipient=tree.text("recipient", "an age or SSH public key"),
    )


def _on_finding(tree: Tree) -> OnFinding:
    tree.only(ON_FINDING_KEYS)
    return OnFinding(
        tree.command("command", "a command, or a list of a command and its arguments", one=True),
        _http_url(tree, "url"),
        _alertmanager_urls(tree),
        _apprise_urls(tree),
        _alert_durations(after) if (after := tree.child("after")) else (),
    )


def _alertmanager_urls(tree: Tree) -> tuple[str, ...]:
    urls = tree.texts("alertmanager", "a URL, or a list of URLs", one=True)
    for url in urls:
        _check_http_url(tree, "alertmanager", url)
    return urls


def _apprise_urls(tree: Tree) -> tuple[str, ...]:
    expected = "Apprise URLs such as discord://ID/TOKEN"
    urls = tree.texts("apprise", expected, one=True)
    if not all(re.match(r"\w+://", url) for url in urls):
        tree.fail(f"expected {expected}", name="apprise")
    if urls and find_spec("apprise") is None:
        tree.warn("apprise", f"these alerts cannot be sent until you run {install_command('apprise')}")
    return urls


def _alert_durations(tree: Tree) -> tuple[tuple[str, float], ...]:
    tree.only([*(rule.name for rule in RULES if rule.limit), RECORD_CHECK], "check")
    expected = "a time such as 0s, 90s, 10m or 1h"

    durations = []
    for check, (_, node) in tree.items.items():
        seconds = parse_duration(node.value) if isinstance(node.value, str) else None
        if seconds is None or seconds > _MAX_SECONDS:
            tree.fail(f"expected {expected}", name=check)
        durations.append((check, seconds))
    return tuple(durations)


def _local(tree: Tree, common: _Common) -> Profile:
    return LocalProfile(
        **common,
        directory=tree.path("directory"),
        nodes=tree.integer("nodes", 1, MAX_NODES),
        binary=tree.path("binary"),
        keep_running=tree.boolean("keep_running"),
    )


class _Client(TypedDict):
    tls: TlsPaths | None
    user: str
    password: str | None
    password_file: Path | None
    password_command: tuple[str, ...]


def _client(tree: Tree) -> _Client:
    tls = tree.child("tls")
    password_key = tree.one_of("password", "password_file", "password_command")
    if password_key and not tree.has("user"):
        tree.fail("requires user", name=password_key)
    return _Client(
        tls=_tls(tls) if tls else None,
        user=tree.text("user", "the name of an etcd user"),
        password=tree.text("password", "a password") or None,
        password_file=tree.path("password_file"),
        password_command=tree.command("password_command", "a list of a command and its arguments"),
    )


def _endpoints(tree: Tree, common: _Common) -> Profile:
    endpoints = tree.endpoints("endpoints")
    if not endpoints:
        tree.fail("expected the key endpoints with a list of host:port")
    return EndpointsProfile(**common, **_client(tree), endpoints=endpoints)


def _tls(tree: Tree) -> TlsPaths:
    tree.only(TLS_KEYS)
    _require_pair(tree)
    server_name = tree.text("server_name", "a host name")
    return TlsPaths(tree.path("ca"), tree.path("cert"), tree.path("key"), server_name)


JUMP_EXPECTED = "a jump host, or a list of them, as [user@]host[:port]"


def _ssh(tree: Tree, common: _Common) -> Profile:
    hosts = tree.texts("hosts", "a list of hosts")
    this_host = tree.boolean("this_host")
    if not hosts and not this_host:
        tree.fail("expected the key hosts with a list of hosts")
    if this_host and tree.has("bootstrap"):
        tree.fail("cannot be combined with bootstrap, which needs SSH", name="this_host")
    tls = tree.child("tls")
    host_tls = tree.child("host_tls")
    section = tree.child("bootstrap")
    tree.one_of("tls", "host_tls")
    tree.one_of("etcd_password_file", "etcd_password_command")
    settings = tree.child("host_settings")
    if settings and tls:
        for _, host in settings.children():
            if host.has("host_tls"):
                host.fail("expected either tls or host_tls in the profile, not both", name="host_tls")
    one = _ssh_host(tree)
    return SshProfile(
        **common,
        hosts=hosts,
        this_host=this_host,
        jump=one.jump or (),
        **{key: getattr(one, key) for key in SSH_HOST_KEYS if key not in ("address", "like", "jump")},
        identities_only=tree.boolean("identities_only"),
        known_hosts=tree.path("known_hosts"),
        strict_host_keys=tree.boolean("strict_host_keys") if tree.has("strict_host_keys") else None,
        ssh_config=tree.path("ssh_config"),
        ssh_transport=tree.choice("ssh_transport", SSH_TRANSPORTS, "auto"),
        connect_timeout=tree.seconds("connect_timeout"),
        alive_interval=tree.seconds("alive_interval"),
        host_settings={n: _ssh_host(c, single=True) for n, c in settings.children()} if settings else {},
        discover=tree.boolean("discover"),
        sudo=tree.boolean("sudo") if tree.has("sudo") else True,
        etcdctl=tree.boolean("etcdctl"),
        tls=_tls(tls) if tls else None,
        etcd_user=tree.text("etcd_user", "the name of an etcd user"),
        etcd_password_file=tree.path("etcd_password_file"),
        etcd_password_command=tree.command("etcd_password_command", "a list of a command and its arguments"),
        bootstrap=_hosts_bootstrap(section, hosts, client=bool(tls or host_tls)) if section else None,
    )


def _require_pair(tree: Tree) -> None:
    """Raise ConfigError for a certificate without its key, or a key without its certificate."""
    for one, other in (("cert", "key"), ("key", "cert")):
        if tree.has(one) and not tree.has(other):
            tree.fail(f"requires {other}", name=one)


def _ssh_host(tree: Tree, *, single: bool = False) -> SshHost:
    """Parse the settings of a single host, or the defaults for all hosts of a profile."""
    if single:
        tree.only(SSH_HOST_KEYS)
    empty = tree.has("jump") and isinstance(tree.items["jump"][1], yaml.SequenceNode)
    jump = () if empty and not tree.items["jump"][1].value else tree.names("jump", JUMP_EXPECTED)
    tree.one_of("unit", "manifest", "pid_file", "container")
    return SshHost(
        address=tree.text("address", "a host name or address") if single else "",
        like=tree.text("like", "a host, as in hosts") if single else "",
        user=tree.text("user", "a user name"),
        port=tree.integer("port", 1, 65535),
        identity_file=tree.path("identity_file"),
        certificate_file=tree.path("certificate_file"),
        jump=jump if tree.has("jump") else None,
        proxy_command=tree.raw_text("proxy_command", "a command"),
        unit=tree.text("unit", "the name of a systemd unit"),
        manifest=tree.text("manifest", "a path on the host"),
        pid_file=tree.text("pid_file", "a path on the host"),
        container=tree.names("container", "the name of a container or a Compose project, or a list of them"),
        command=tree.command("command", "a list of a command and its arguments", local=False),
        command_uid=tree.integer("command_uid", 0, 2**32 - 2),
        log_file=tree.text("log_file", "a path on the host"),
        host_tls=_host_tls(host_tls) if (host_tls := tree.child("host_tls")) else None,
    )


def _host_tls(tree: Tree) -> HostTls:
    tree.only(HOST_TLS_KEYS)
    _require_pair(tree)
    ca, cert, key = (tree.text(name, "a path on the host") for name in ("ca", "cert", "key"))
    return HostTls(ca, cert, key, tree.text("server_name", "a host name"))


def _kube(tree: Tree, common: _Common) -> Profile:
    has_certificate = bool(tree.one_of("tls", "tls_secret"))
    section = tree.child("bootstrap")
    if tree.boolean("static_pods") and (tree.has("statefulset") or section):
        tree.fail("static_pods cannot be combined with statefulset or bootstrap", name="static_pods")
    if tree.has("selector") and (tree.has("statefulset") or tree.boolean("static_pods") or section):
        tree.fail("selector cannot be combined with statefulset, static_pods or bootstrap", name="selector")
    client = _client(tree)
    if secret := tree.text("password_secret", "NAME or NAME/KEY of a Secret"):
        if not re.fullmatch(SECRET_REFERENCE, secret):
            tree.fail("expected NAME or NAME/KEY of a Secret", name="password_secret")
        if section or client["password"] or client["password_file"] or client["password_command"]:
            tree.fail("cannot be combined with another password or with bootstrap", name="password_secret")
        client["user"] = client["user"] or "root"
    return KubeProfile(
        **common,
        **client,
        password_secret=secret,
        context=tree.text("context", "the name of a kubeconfig context"),
        namespace=tree.text("namespace", "the name of a namespace"),
        statefulset=tree.text("statefulset", "the name of a StatefulSet"),
        static_pods=tree.boolean("static_pods"),
        selector=tree.text("selector", "a label selector, such as app=etcd"),
        kubeconfig=tree.path("kubeconfig"),
        tls_secret=tree.text("tls_secret", "the name of a Secret"),
        helper_image=tree.text("helper_image", "an image with a shell"),
        bootstrap=_kube_bootstrap(section, client=has_certificate) if section else None,
    )


def _hosts_bootstrap(section: Tree, hosts: tuple[str, ...], *, client: bool) -> HostsBootstrap:
    return hosts_bootstrap(section, hosts, client=client)


def _kube_bootstrap(section: Tree, *, client: bool) -> KubeBootstrap:
    return kube_bootstrap(section, client=client)


KINDS: dict[str, tuple[type[Profile], Callable[[Tree, _Common], Profile]]] = {
    "local": (LocalProfile, _local),
    "endpoints": (EndpointsProfile, _endpoints),
    "ssh": (SshProfile, _ssh),
    "kube": (KubeProfile, _kube),
}

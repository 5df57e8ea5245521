"""Reads and changes etcd's settings in units, config files and manifests, and adapts them to new hosts."""

from __future__ import annotations

import posixpath
import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from functools import partial
from urllib.parse import urlsplit, urlunsplit

from etcdtui.debug_log import suppress
from etcdtui.errors import NodeError
from etcdtui.model.settings.arguments import FORCE_NEW_CLUSTER, changed_flags, parse_flags
from etcdtui.model.settings.config_file import changed_file, dump, load
from etcdtui.model.settings.environment import environment_lines, parse_environment_file, parse_variables
from etcdtui.model.settings.setting import Changes, variable_of
from etcdtui.model.state.advertised import parse_ip
from etcdtui.providers.script import Script, script
from etcdtui.providers.ssh.host.detect.detection import ServiceManager
from etcdtui.providers.ssh.host.detect.manifest import etcd_container
from etcdtui.providers.ssh.host.detect.probe import ProbeResult, stopped_manifest
from etcdtui.providers.ssh.host.detect.supervision import Action
from etcdtui.providers.ssh.host.detect.unit import environment_files, start_of, unit_variables
from etcdtui.providers.ssh.host.files import Files
from etcdtui.providers.ssh.host.host import Host

_HOSTNAME = Script("hostname 2>/dev/null || uname -n", needs="uname", optional="hostname")
_ADDRESSES = Script(
    "PATH=$PATH:/sbin; ip -o addr show scope global | awk '{ print $4 }' | grep . || hostname -I",
    needs="awk grep",
    optional="hostname ip",
)

ADVERTISED = "kubeadm.kubernetes.io/etcd.advertise-client-urls"
"""kubeadm reads the client URLs from this annotation, not from the command line."""


def assignment(name: str, value: str, *, plain: bool = False) -> str:
    """Return the environment file line that sets a flag.

    Args:
        plain: omit the quotes if systemd does not need them.
    """
    if plain and re.fullmatch(r"[\w./:,=+@\[\]-]+", value):
        return f"{variable_of(name)}={value}"
    quoted = value.replace("\\", "\\\\").replace('"', '\\"')
    return f'{variable_of(name)}="{quoted}"'


def changed_environment(text: str, changes: Changes) -> str:
    """Apply changes to an environment file, keeping its other lines and comments."""
    out, left = [], dict(changes)
    # docker and other tools treat quotes as part of the value, so keep an unquoted file unquoted.
    set_to = partial(assignment, plain=bool(text.strip()) and '"' not in text)
    names = {variable_of(name): name for name in changes}
    for line, key, _ in environment_lines(text.replace("\r\n", "\n")):
        name = names.get(key)
        if name is None:
            out.append(line.rstrip("\n"))
        elif (value := left.pop(name, None)) is not None:
            out.append(set_to(name, value))
    out += [set_to(name, value) for name, value in left.items() if value is not None]
    return "\n".join(out) + "\n"


def changed_manifest(text: str, changes: Changes) -> str:
    """Apply flag changes to a static pod manifest. Raises ValueError if the manifest is invalid."""
    pod = load(text)
    container = etcd_container(pod)
    try:
        command = [str(word) for word in container.get("command") or []]
        if len(command) > 1 or not container.get("args"):
            container["command"] = changed_flags(command or ["etcd"], changes)
        else:
            container["args"] = changed_flags(["", *map(str, container["args"])], changes)[1:]
        notes = pod.get("metadata", {}).get("annotations") or {}
        if ADVERTISED in notes and changes.get("advertise-client-urls"):
            notes[ADVERTISED] = changes["advertise-client-urls"]
    except (TypeError, AttributeError):
        raise ValueError("not the manifest of a pod") from None
    edited = _edited(text, changes)
    with suppress(ValueError):
        if load(edited) == pod:
            return edited
    return dump(pod)


def _edited(text: str, changes: Changes) -> str:
    """Edit a manifest's flags line by line, keeping comments and formatting."""
    lines = text.splitlines(keepends=True)
    for name, value in changes.items():
        flags = [at for at, line in enumerate(lines) if re.match(r"\s*- --[\w-]+", line)]
        own = [at for at in flags if re.match(rf"\s*- --{re.escape(name)}(=|\s*$)", lines[at])]
        if name == "advertise-client-urls" and value:
            head = rf"(?<={re.escape(ADVERTISED)}: ).*"
            lines = [re.sub(head, value.replace("\\", ""), line) for line in lines]
        if value is None:
            lines = [line for at, line in enumerate(lines) if at not in own]
        elif flags and value:
            at = (own or flags)[-1]
            line = f"{lines[at].partition('--')[0]}--{name}={value}\n"
            lines[at : at + 1] = [line] if own else [lines[at], line]
    return "".join(lines)


def exec_start(argv: Sequence[str]) -> str:
    """Format a command line as an ``ExecStart`` line (systemd.service(5), systemd.syntax(7))."""
    return "ExecStart=" + " ".join(_quoted(word) for word in argv)


def _quoted(word: str) -> str:
    word = word.replace("%", "%%")
    if word and not re.search(r"""[\s"'\\;]""", word):
        return word
    return '"' + word.replace("\\", "\\\\").replace('"', '\\"') + '"'


def drop_in(argv: Sequence[str] | None, environment: Mapping[str, str]) -> str:
    """Return a systemd drop-in that overrides the command line, adds variables, or both."""
    lines = ["# Written by etcdtui; without this file the unit is as it was.", "[Service]"]
    if argv is not None:
        lines += ["ExecStart=", exec_start(argv)]
    lines += [f"Environment={_quoted(f'{key}={value}')}" for key, value in environment.items()]
    return "\n".join(lines) + "\n"


def adapt_to_host(value: str, names: Mapping[str, str]) -> str:
    """Adapt a setting to another host by replacing whole hostnames and addresses in it."""
    for old, new in names.items():
        if old and old != new:
            value = re.sub(rf"(?<![\w.-]){re.escape(old)}(?![\w-])", new.replace("\\", ""), value)
    return value


_HAS_EXEC_START = re.compile(r"^[ \t]*ExecStart[ \t]*=", re.MULTILINE)
ADMIN_UNIT_DIR = "/etc/systemd/system"
"""Directory of the administrator's systemd units, which override packaged units."""


@dataclass(frozen=True, slots=True)
class Source:
    """The files and command line from which a host's etcd gets its settings."""

    manager: ServiceManager
    argv: tuple[str, ...] = ()
    """The command line of the unit, process or container, exactly as written."""
    program: str = ""
    """The etcd binary that the command line starts."""
    given: Mapping[str, str] = field(default_factory=dict)
    """The flags that etcd receives, after variables and shell wrappers are resolved."""
    wrapped: bool = False
    """Whether a shell or another wrapper starts etcd. We never edit the flags inside a wrapper."""
    settings: Mapping[str, str] = field(default_factory=dict)
    unit: str = ""
    unit_file: str = ""
    """Path of the administrator's unit file if it defines the command line, otherwise empty."""
    unit_text: str = ""
    own_drop_in: str = ""
    """Contents of etcdtui's own drop-in file."""
    environment: Mapping[str, str] = field(default_factory=dict)
    """The ``ETCD_*`` variables in the unit's ``Environment``."""
    files: Mapping[str, str] = field(default_factory=dict)
    """Contents of the unit's environment files by path, in load order. A missing file is empty."""
    config_file: str = ""
    """Path from ``--config-file``. If it is set, etcd ignores all flags and variables."""
    config_text: str = ""
    manifest: str = ""
    manifest_text: str = ""
    user: str = ""
    enabled: bool = False

    @property
    def drop_in_path(self) -> str:
        return f"{ADMIN_UNIT_DIR}/{self.unit}.d/etcdtui.conf"


def read(host: Host, probe: ProbeResult | None = None) -> Source:
    """Read the sources of etcd's settings on a host. `probe` is a full probe that was just made.

    Raises ProviderError, or NodeError if none are detected.
    """
    probe, detected = probe or host.probe(full=True), host.etcd
    if detected.manager is ServiceManager.SYSTEMD:
        source = _of_unit(host, probe)
    elif detected.manager is ServiceManager.STATIC_POD:
        aside = stopped_manifest(detected.manifest)
        text = host.text(detected.manifest if probe.manifest == "present" else aside)
        source = Source(detected.manager, detected.argv, manifest=detected.manifest, manifest_text=text)
    elif detected.manager is ServiceManager.PROCESS or detected.manager is ServiceManager.SUPERVISED:
        source = Source(detected.manager, detected.argv)
    else:
        raise NodeError(f"{host.name}: cannot determine how etcd is started: {detected.why}")
    binary = source.program or (detected.argv[0] if detected.argv else "")
    given = source.given or parse_flags(detected.argv)
    source = replace(source, settings=dict(detected.settings), program=binary, given=given)
    env: dict[str, str] = dict(source.environment) or dict(detected.env)
    for text in source.files.values():
        env |= parse_environment_file(text)
    path = given.get("config-file") or env.get("ETCD_CONFIG_FILE", "")
    if not path:
        return source
    path = posixpath.join(detected.cwd or "/", path)
    return replace(source, config_file=path, config_text=host.text(path))


def _of_unit(host: Host, probe: ProbeResult) -> Source:
    unit, start = probe.unit, start_of(probe.unit, host.text)
    variables = {key: value for key, value in unit_variables(unit).items() if key.startswith("ETCD_")}
    source = Source(
        ServiceManager.SYSTEMD,
        start.written,
        program=start.program,
        given=parse_flags(start.argv),
        wrapped=start.wrapped,
        unit=host.etcd.unit,
        environment=variables,
        files={path: host.text(path) for path in environment_files(unit)},
        user=unit.get("User", ""),
        enabled=unit.get("UnitFileState") == "enabled",
    )
    paths = {source.drop_in_path, *unit.get("DropInPaths", "").split()}
    drop_ins = {path: host.text(path) for path in paths}
    file = f"{ADMIN_UNIT_DIR}/{source.unit}"
    # Edit the unit file only if it is not a shared template and no drop-in overrides its ExecStart.
    if unit.get("FragmentPath") == file and not any(map(_HAS_EXEC_START.search, drop_ins.values())):
        source = replace(source, unit_file=file, unit_text=host.text(file))
    return replace(source, own_drop_in=drop_ins[source.drop_in_path])


def changed(source: Source, changes: Changes) -> dict[str, str]:
    """Return the new file contents, by path, that apply the changes. Empty for a plain process.

    Raises NodeError if a config file or manifest is invalid.
    """
    try:
        if source.config_file:
            return {source.config_file: changed_file(source.config_text, changes)}
        if source.manager is ServiceManager.STATIC_POD:
            return {stopped_manifest(source.manifest): changed_manifest(source.manifest_text, changes)}
    except ValueError as error:
        raise NodeError(
            f"{source.config_file or source.manifest}: {error}", "fix the file on the host"
        ) from None
    return _changed_unit(source, changes) if source.manager is ServiceManager.SYSTEMD else {}


def _changed_unit(source: Source, changes: Changes) -> dict[str, str]:
    """Change each setting where it is defined: etcd rejects a setting that is both flag and variable."""
    given = source.given or parse_flags(source.argv)
    flags = {name: value for name, value in changes.items() if name in given}
    if source.wrapped:
        _require_variables(source, flags)
        flags, given = {}, {}
    rest = {name: value for name, value in changes.items() if name not in given}
    out: dict[str, str] = {}
    if rest and source.files:
        holding = [path for path, text in source.files.items() if parse_environment_file(text)]
        path = (holding or list(source.files))[-1]
        for other in holding:
            held = parse_variables(parse_environment_file(source.files[other]))
            mine = rest if other == path else {k: v for k, v in rest.items() if k in held}
            out[other] = changed_environment(source.files[other], mine)
        out.setdefault(path, changed_environment(source.files[path], rest))
    elif rest and not source.environment and not source.wrapped:
        flags |= rest
    environment = dict(source.environment) if "\nEnvironment=" in source.own_drop_in else {}
    if rest and not source.files and (source.environment or source.wrapped):
        lines = "".join(f"{key}={value}\n" for key, value in source.environment.items())
        environment = parse_environment_file(changed_environment(lines, rest))
    if flags and (text := _changed_exec_start(source.unit_text, flags)):
        # Prefer editing the unit file: a drop-in would override the administrator's later edits to it.
        out[source.unit_file], flags = text, {}
    argv = changed_flags(source.argv, flags) if flags or "\nExecStart=" in source.own_drop_in else None
    if argv is not None or environment:
        out[source.drop_in_path] = drop_in(argv, environment)
    return out


def _require_variables(source: Source, flags: Changes) -> None:
    """Raise NodeError if a flag that must change is hard-coded in a shell wrapper instead of a variable."""
    held = parse_variables(source.environment)
    for text in source.files.values():
        held |= parse_variables(parse_environment_file(text))
    for name, value in flags.items():
        if value != source.given[name] and held.get(name) != source.given[name]:
            raise NodeError(
                f"{source.unit}: --{name} is in the command line of {source.argv[0]}, "
                "which etcdtui does not edit",
                f"set {variable_of(name)} there instead, or change the flag manually",
            )


_EXEC_START = re.compile(r"^ExecStart=(?:.*\\\n)*.*\S", re.MULTILINE)


def _changed_exec_start(text: str, flags: Changes) -> str:
    """Apply flag changes to a unit file's ExecStart. Return an empty string if it is too complex to edit."""
    lines = _EXEC_START.findall(text)
    if len(lines) != 1 or re.search(r"\n\s*[#;]", lines[0]):
        return ""
    line = lines[0]
    for name, value in flags.items():
        if value is not None and value != _quoted(value):
            return ""
        given = re.findall(rf"\s--?{re.escape(name)}(?![\w-])", line)
        pattern = rf"([ \t]+)--?{re.escape(name)}(?:=|[ \t]+)[^\s\"'\\]+(?!\S)"
        if len(given) > 1 or len(given) != len(re.findall(pattern, line)):
            return ""
        if given:
            new = rf"\g<1>--{name}={value}" if value is not None else ""
            line = re.sub(pattern, new, line)
        elif value is not None:
            line += f" --{name}={value}"
    return text.replace(lines[0], re.sub(r"(?:\s|\\\n)+\Z", "", line))


def command_of(source: Source, changes: Changes) -> list[str]:
    """Return a process's command line with the changes applied. Environment variables become flags."""
    given = parse_flags(source.argv)
    if source.config_file:
        return list(source.argv)
    from_variables = {k: v for k, v in source.settings.items() if k not in given and k not in changes}
    return changed_flags(source.argv, {**from_variables, **changes})


def with_host(url: str, address: str) -> str:
    parts = urlsplit(url)
    name = f"[{address}]" if ":" in address else address
    return urlunsplit(parts._replace(netloc=f"{name}:{parts.port}" if parts.port else name))


def matching_address(host: Host, sibling: Host, url: str) -> str:
    """Return the address of `host` that corresponds to the address that `sibling` uses in `url`.

    Raises NodeError if the host has no address in the same network.
    """
    url_host = urlsplit(url).hostname or ""
    if url_host == sibling.connection.hop.host.lower() and not host.connection.is_local:
        return host.connection.hop.host
    if url_host == sibling.given_name.lower():
        return host.given_name
    theirs, ours = hostname(sibling), hostname(host)
    if theirs and ours and url_host.partition(".")[0] == theirs.partition(".")[0].lower():
        return ours.partition(".")[0] + url_host[len(url_host.partition(".")[0]) :]
    address = closest_address(url_host, host_addresses(host))
    if not address:
        raise NodeError(
            f"{host.name}: its peer address is unknown ({sibling.name} has {url})",
            "use --peer-urls and start etcd there yourself",
        )
    return address


def hostname(host: Host) -> str:
    return host.shell.run(script(_HOSTNAME)).text.strip()


def host_addresses(host: Host) -> tuple[str, ...]:
    """Return the host's IP addresses, without loopback and link-local ones."""
    return tuple(word.partition("/")[0] for word in host.shell.run(script(_ADDRESSES)).text.split())


def closest_address(like: str, addresses: Sequence[str]) -> str:
    """Return the address that shares the longest prefix with `like`, at least /16 (IPv6: /48).

    Empty if none.
    """
    if (reference := parse_ip(like)) is None:
        return ""
    best = ("", 15 if reference.version == 4 else 47)
    for text in addresses:
        if (address := parse_ip(text)) is None:
            continue
        if address.version == reference.version:
            common = reference.max_prefixlen - (int(reference) ^ int(address)).bit_length()
            if common > best[1]:
                best = (text, common)
    return best[0]


def member_name(host: str, members: dict[str, str], taken: set[str]) -> str:
    """Choose the ``--name`` of a new member, following the naming pattern of the existing members.

    Args:
        host: the node that the new member will run on.
        members: member names by node.
        taken: names that are already in use.
    """
    if all(node == name for node, name in members.items()) and host not in taken:
        return host
    numbered = [m for name in members.values() if (m := re.fullmatch(r"(.*?)(\d+)", name))]
    stems = {m.group(1) for m in numbered}
    if len(numbered) == len(members) and len(stems) == 1:
        stem, last = stems.pop(), max(int(m.group(2)) for m in numbered)
        return next(name for n in range(last + 1, last + 99) if (name := f"{stem}{n}") not in taken)
    return host


def change_settings(files: Files, before: Source, changes: Changes) -> None:
    """Change the settings of a stopped node for its next start. Raises NodeError or GuardRefused."""
    host = files.host
    host.require(Action.CONFIGURE)
    merged: dict[str, str | None] = {**host.etcd.settings, **changes}
    settings = {name: value for name, value in merged.items() if value is not None}
    if before.manager is ServiceManager.PROCESS and not before.config_file:
        if host.configured.command:
            raise NodeError(f"{host.name}: its command line is set in the profile", "change it there")
        argv = command_of(before, changes)
        # The ETCD_* variables are now flags, and etcd refuses to start if both are set.
        env = {key: value for key, value in host.etcd.env.items() if not key.startswith("ETCD_")}
        host.keep_command(argv, host.etcd.log_file, host.etcd.uid, env=env)
        host.forget(replace(host.etcd, argv=tuple(argv), settings=settings, env=env))
    else:
        if FORCE_NEW_CLUSTER in before.manifest_text:
            # A leftover of a manual recovery. The node gets new data, which the flag would split off.
            changes = {**changes, FORCE_NEW_CLUSTER: None}
        for path, text in changed(before, changes).items():
            files.write(path, text)
        if before.manager is ServiceManager.SYSTEMD:
            files.run(["systemctl", "daemon-reload"])
        # A restore changes these during an outage. They do not affect the detection of a static pod.
        if before.manifest_text and all(name.startswith("initial-cluster") for name in changes):
            host.etcd = replace(host.etcd, settings=settings)
        else:
            host.refresh(host.etcd)


def owner(files: Files, source: Source) -> str:
    """Return the data directory's owner as a chown argument. Empty to keep the user who creates it."""
    if source.manager is ServiceManager.SYSTEMD and source.user:
        return source.user
    return str(files.host.etcd.uid) if files.need_root and source.manager is ServiceManager.PROCESS else ""

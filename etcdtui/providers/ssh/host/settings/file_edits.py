"""Edits etcd's settings in the text of environment files, units and manifests."""

import re
from collections.abc import Mapping, Sequence
from functools import partial

from etcdtui.debug_log import suppress
from etcdtui.model.settings.arguments import changed_flags
from etcdtui.model.settings.config_file import dump, load
from etcdtui.model.settings.environment import environment_lines
from etcdtui.model.settings.setting import Changes, variable_of
from etcdtui.providers.ssh.host.detect.manifest import etcd_container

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
    out = []
    left = dict(changes)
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
    except TypeError, AttributeError:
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
        flag_lines = [at for at in flags if re.match(rf"\s*- --{re.escape(name)}(=|\s*$)", lines[at])]
        if name == "advertise-client-urls" and value:
            head = rf"(?<={re.escape(ADVERTISED)}: ).*"
            lines = [re.sub(head, value.replace("\\", ""), line) for line in lines]
        if value is None:
            lines = [line for at, line in enumerate(lines) if at not in flag_lines]
        elif flags and value:
            at = (flag_lines or flags)[-1]
            line = f"{lines[at].partition('--')[0]}--{name}={value}\n"
            lines[at : at + 1] = [line] if flag_lines else [lines[at], line]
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


_EXEC_START = re.compile(r"^ExecStart=(?:.*\\\n)*.*\S", re.MULTILINE)


def changed_exec_start(text: str, flags: Changes) -> str:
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

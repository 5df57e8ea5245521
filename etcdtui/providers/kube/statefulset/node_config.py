"""Reads the settings with which a pod would start etcd now."""

from __future__ import annotations

import contextlib
import re
from collections.abc import Iterator
from dataclasses import replace
from typing import Any

from etcdtui.errors import NodeError
from etcdtui.model.settings.arguments import of_argv
from etcdtui.model.settings.config_file import of_file
from etcdtui.model.settings.effective import resolve
from etcdtui.model.settings.environment import of_environment
from etcdtui.model.settings.scripts import of_command
from etcdtui.model.settings.setting import Setting
from etcdtui.model.settings.values import TYPES
from etcdtui.model.text import sanitize
from etcdtui.model.tls_settings import FILE_KINDS
from etcdtui.providers.bootstrap import settings_in
from etcdtui.providers.kube.connection.api import ApiError
from etcdtui.providers.kube.statefulset.joining import setting_pattern
from etcdtui.providers.kube.statefulset.provider_base import KubeProviderBase
from etcdtui.providers.kube.statefulset.resources import (
    POD,
    command_name_of,
    command_of,
    environment,
    resolve_container,
)
from etcdtui.providers.kube.statefulset.scripts import script_maps
from etcdtui.providers.node_config import NodeConfig, TlsFile, tls_paths

_UNREAD = TlsFile(
    unchecked="the TLS files of a pod are not read, because they are stored with its private keys"
)


def read_config(provider: KubeProviderBase, node: str, *, is_static: bool = False) -> NodeConfig:
    """Return the settings in the StatefulSet's template, or in a static pod. Raises ProviderError."""
    reader, state = provider.reader(), provider.state()
    owner: Any
    if not is_static:
        owner, where = reader.api.get(reader.set_path), f"StatefulSet {reader.name}"
    elif pod := state.pods.get(node):
        owner, where = {"metadata": pod["metadata"], "spec": {"template": pod}}, f"pod {node}"
    else:
        raise NodeError(f"{node}: no such pod")
    container = resolve_container(owner)
    argv = [word.replace(POD, node) for word in command_of(container)]
    variables = {name: value.replace(POD, node) for name, value in environment(container).items()}
    unread_sources, inherited = False, tuple[Setting, ...]()
    for source in container.get("envFrom") or ():
        if (name := source.get("configMapRef", {}).get("name")) and not source.get("prefix"):
            data = (reader.api.find(f"{reader.core}/configmaps/{name}") or {}).get("data") or {}
            inherited += of_environment(data, f"ConfigMap {name}")
        else:
            unread_sources = True
    is_exact = command_name_of(container) == "etcd"
    flags = of_argv(argv, where) if is_exact else of_command(argv, where)
    has_hidden_variables = unread_sources or any(
        entry["name"].startswith("ETCD_") and entry.get("value") is None for entry in container["env"]
    )
    given = (*inherited, *of_environment(variables, where), *flags)
    if not is_exact:
        given += tuple(_in_scripts(provider, owner))
    settings = resolve(given, is_complete=is_exact and not has_hidden_variables)
    if name := state.etcd.config_map:
        key, where = state.etcd.config_file.replace(POD, node), f"ConfigMap {name}"
        config_map = reader.api.find(f"{reader.core}/configmaps/{name}") or {}
        values = settings_in((config_map.get("data") or {}).get(key, ""))
        settings = resolve(of_file(values, where), is_complete=is_exact and bool(values))
        if is_exact and not values:
            settings = replace(settings, problems=(f"{sanitize(key)} in {where} is missing or invalid",))
    elif any(setting.name == "config-file" for setting in given):
        raise NodeError(f"{node}: its configuration file is not in a ConfigMap")
    return NodeConfig(settings, dict.fromkeys(tls_paths(settings), _UNREAD))


def without_comments(script: str) -> str:
    """Return a script without its comment lines."""
    return re.sub(r"(?m)^[ \t]*#.*", "", script)


def _in_scripts(provider: KubeProviderBase, owner: Any) -> Iterator[Setting]:
    """Yield the settings in the ConfigMaps that hold the scripts of the pods."""
    reader = provider.reader()
    for config_map in script_maps(owner):
        # The settings are marked as incomplete anyway.
        with contextlib.suppress(ApiError):
            data = (reader.api.find(f"{reader.core}/configmaps/{config_map}") or {}).get("data") or {}
            for script in map(without_comments, data.values()):
                for name in (*TYPES, *FILE_KINDS):
                    if match := setting_pattern(name).search(script):
                        is_flag = match["head"].startswith("-")
                        yield Setting(name, match["value"], f"ConfigMap {config_map}", is_flag)

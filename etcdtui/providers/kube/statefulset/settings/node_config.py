"""Reads the settings with which a pod would start etcd now."""

from collections.abc import Iterator, Mapping
from typing import Any

from etcdtui.debug_log import suppress
from etcdtui.errors import NodeError, NotReadable
from etcdtui.model.settings.effective import Launch
from etcdtui.model.settings.environment import of_environment
from etcdtui.model.settings.scripts import of_script
from etcdtui.model.settings.setting import Setting
from etcdtui.model.settings.tls import FILE_KINDS
from etcdtui.model.settings.values import TYPES
from etcdtui.model.settings.versions import is_version_specific
from etcdtui.providers.kube.connection.api import ApiError
from etcdtui.providers.kube.statefulset.bitnami.scripts import script_maps
from etcdtui.providers.kube.statefulset.observe.resources import (
    POD,
    command_name_of,
    command_of,
    command_settings,
    environment,
    resolve_container,
)
from etcdtui.providers.kube.statefulset.provider_base import KubeProviderBase
from etcdtui.providers.settings.node_config import NodeConfig, TlsFile, tls_paths

_UNREAD = TlsFile(
    unchecked="the TLS files of a pod are not read, because they are stored with its private keys"
)


def read_config(provider: KubeProviderBase, node: str, *, is_static: bool = False) -> NodeConfig:
    launch = read_launch(provider, node, is_static=is_static)
    settings = launch.effective()
    if not launch.config_path and any(setting.name == "config-file" for setting in launch.given):
        raise NotReadable(f"{node}: its configuration file is not in a ConfigMap")
    return NodeConfig(settings, dict.fromkeys(tls_paths(settings), _UNREAD))


def read_launch(provider: KubeProviderBase, node: str, *, is_static: bool = False) -> Launch:
    """Return the settings in the StatefulSet's template, or in a static pod. Raises ProviderError."""
    reader = provider.reader()
    state = provider.state()
    owner: Any
    if not is_static:
        owner = reader.api.get(reader.set_path)
        where = f"StatefulSet {reader.name}"
    elif pod := state.pods.get(node):
        owner = {"metadata": pod["metadata"], "spec": {"template": pod}}
        where = f"pod {node}"
    else:
        raise NodeError(f"{node}: no such pod")
    container = resolve_container(owner)
    argv = [word.replace(POD, node) for word in command_of(container)]
    variables = {name: value.replace(POD, node) for name, value in environment(container).items()}
    unread_sources = False
    inherited = tuple[Setting, ...]()
    for source in container.get("envFrom") or ():
        if (name := source.get("configMapRef", {}).get("name")) and not source.get("prefix"):
            inherited += of_environment(config_map_data(provider, name), f"ConfigMap {name}")
        else:
            unread_sources = True
    is_exact = command_name_of(container) == "etcd"
    flags = command_settings({"command": argv}, where)
    has_hidden_variables = unread_sources or any(
        entry["name"].startswith("ETCD_") and entry.get("value") is None for entry in container["env"]
    )
    given = (*inherited, *of_environment(variables, where), *flags)
    if not is_exact:
        given += tuple(_in_scripts(provider, owner))
    exact = tuple(argv) if is_exact else ()
    if name := state.etcd.config_map:
        text = config_map_data(provider, name).get(state.etcd.config_file.replace(POD, node), "")
        return Launch(given, exact, f"ConfigMap {name}", text, is_exact)
    return Launch(given, exact, is_complete=is_exact and not has_hidden_variables)


def config_map_data(provider: KubeProviderBase, name: str) -> Mapping[str, str]:
    reader = provider.reader()
    return (reader.api.find(f"{reader.core}/configmaps/{name}") or {}).get("data") or {}


def _in_scripts(provider: KubeProviderBase, owner: Any) -> Iterator[Setting]:
    """Yield the settings in the ConfigMaps that hold the scripts of the pods."""
    for config_map in script_maps(owner):
        # The settings are marked as incomplete anyway.
        with suppress(ApiError):
            data = config_map_data(provider, config_map)
            for setting in of_script("\n".join(data.values()), f"ConfigMap {config_map}"):
                is_known = setting.name in (*TYPES, *FILE_KINDS) or is_version_specific(setting.name)
                # etcdctl and curl have flags with these names too.
                if is_known and not (setting.is_flag and setting.name in ("debug", "proxy")):
                    yield setting

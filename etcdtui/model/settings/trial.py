"""Derives the settings of a trial start: a node's own settings, isolated from its member and cluster."""

import re
from collections.abc import Mapping

from etcdtui.model.settings.config_file import changed_file, load, settings_of
from etcdtui.model.settings.effective import Launch
from etcdtui.model.settings.setting import Changes, variable_of
from etcdtui.model.settings.temporary import Place, isolation
from etcdtui.model.settings.urls import split_urls
from etcdtui.model.settings.values import file_values

LOOPBACK = "http://127.0.0.1:0"
"""With port 0 the kernel picks a free port."""
_REMOVED = re.compile(
    r"name|initial-cluster.*|discovery.*|proxy.*|force-new-cluster|log-output"
    r"|.*(-dir|-file|urls|tlsinfo|memory-mlock|enable-distributed-tracing)"
)
"""The settings that lead to the member's files, ports and peers, or that need its privileges."""
_STREAMS = {"default": "default", "stdout": "stdout", "stderr": "stderr", "systemd/journal": "stderr"}


def isolated(launch: Launch, changes: Changes, directory: str) -> tuple[list[str], dict[str, str], str]:
    """Return the flags, variables and configuration file of a new cluster that uses only `directory`.

    Each setting keeps its form, because etcd parses the forms differently. Raises ValueError if the
    configuration file is invalid.
    """
    flags = {setting.name: setting.value for setting in launch.given if setting.is_flag}
    variables = {setting.name: setting.value for setting in launch.given if not setting.is_flag}
    # etcd reads this variable even if it has a configuration file.
    env = {variable_of(name): variables[name] for name in variables.keys() & {"unsupported-arch"}}
    if launch.config_path:
        text = changed_file(launch.config_text, file_values(changes, settings_of(launch.config_text)))
        content = {str(key).lower(): value for key, value in load(text).items()}
        overrides = file_values(
            _overrides({**dict.fromkeys(content, ""), **settings_of(text)}, directory), ()
        )
        for name, value in overrides.items():
            # A list in place of a string, or the reverse, is a mistake that etcd must still see.
            old = content.get(name)
            if name == "log-outputs" and isinstance(old, str):
                overrides[name] = "stderr"
            elif isinstance(old, list) and not isinstance(value, list):
                overrides[name] = []
        if "auto-tls" in overrides:
            overrides["auto-tls"] = True
        return [], env, changed_file(text, overrides)
    after = {**variables, **flags, **changes}
    overrides_by_flag = _overrides({name: value or "" for name, value in after.items()}, directory)
    argv = []
    for name, value in {**after, **overrides_by_flag}.items():
        if value is not None and (name in flags or not variables):
            argv.append(f"--{name}={value}")
        elif value and variable_of(name).isidentifier():
            env[variable_of(name)] = value
    return argv, env, ""


def _overrides(values: Mapping[str, str], directory: str) -> Changes:
    overrides: dict[str, str | None] = dict.fromkeys(filter(_REMOVED.fullmatch, values))
    client = LOOPBACK
    if "https://" in values.get("listen-client-urls", ""):
        # Some cipher suites fail only when etcd serves TLS.
        client, overrides["auto-tls"] = LOOPBACK.replace("http", "https"), "true"
    if outputs := split_urls(values.get("log-outputs", "")):
        logs = (_STREAMS.get(output, f"{directory}/{number}.log") for number, output in enumerate(outputs))
        overrides["log-outputs"] = ",".join(logs)
    if values.get("log-level", "").lower() in ("warn", "error", "dpanic", "panic", "fatal"):
        # The result is read from the log.
        overrides["log-level"] = "info"
    return overrides | isolation("trial", Place(f"{directory}/data", client, LOOPBACK))

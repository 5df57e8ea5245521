"""Runs a trial start in a pod's etcd container; see `etcdtui.providers.settings.trial_start`."""

import json
import re
from dataclasses import replace

from etcdtui.errors import NodeError
from etcdtui.etcd.exit_reason import exit_reason
from etcdtui.model.settings.config_file import load, settings_of
from etcdtui.model.settings.effective import resolve
from etcdtui.model.settings.setting import Changes
from etcdtui.model.settings.trial import isolated
from etcdtui.model.settings.values import TYPES
from etcdtui.providers.kube.connection.websocket import execute, run_until
from etcdtui.providers.kube.statefulset.provider_base import KubeProviderBase
from etcdtui.providers.kube.statefulset.settings.node_config import read_launch
from etcdtui.providers.script import Script, script
from etcdtui.providers.settings.trial_start import LOW_MEMORY, SHELL, TIMEOUT, run_trial

_SCRIPT = Script("exec ", SHELL)


class _LowMemory(NodeError):
    """The container has no memory for a second etcd, with or without a shell."""


def try_settings(provider: KubeProviderBase, node: str, changes: Changes) -> str:
    """See `Inspector.try_settings`."""
    launch, running = (read_launch(provider, node, is_static=is_static) for is_static in (False, True))
    if launch.config_path and not launch.is_complete:
        raise NodeError("a script may rewrite its configuration file")
    # A pod's spec does not show whether a ConfigMap has changed since etcd started.
    has_config_map = launch.config_path or any(s.where.startswith("ConfigMap") for s in launch.given)
    if not changes and not has_config_map and launch.has_values({s.name: s.value for s in running.given}):
        return ""
    # Leave out values that only the pod can resolve, and the flags of a script's other commands.
    given = (s for s in resolve(launch.given).values.values() if launch.argv or s.name in TYPES)
    launch = replace(launch, given=tuple(given))
    etcd = next(iter(launch.argv), "etcd")
    container = provider.container(node)

    def run(stdin: bytes) -> str:
        result = execute(container, script(_SCRIPT), TIMEOUT, [stdin])
        if result.out.strip() == LOW_MEMORY:  # text of the trial's script
            raise _LowMemory(LOW_MEMORY)
        return result.out or result.err

    try:
        return run_trial(etcd, launch, changes, run)
    except NodeError as error:
        # Without a shell, the container's variables stay set, and only a configuration file overrides them.
        has_variables = any(not s.is_flag for s in (*launch.given, *running.given))
        can_isolate = settings_of(launch.config_text) or (running.is_complete and not has_variables)
        if isinstance(error, _LowMemory) or not (launch.argv and can_isolate):
            raise
    # A scratch directory could not be removed without a shell. With an impossible data directory, etcd exits
    # after it has validated its settings. It runs in a terminal, because exec has no other way to send EOF.
    flags, _, config = isolated(launch, changes, "/dev/null")
    # Before 3.6, etcd reads the file twice.
    text = (json.dumps(load(config), indent=1) + "\n\x04") * 2 if config else ""
    argv = [etcd, "--config-file=/dev/stdin"] if config else [etcd, *flags]
    reason = exit_reason(run_until(container, argv, "goroutine ", TIMEOUT, text.encode())[1].splitlines())
    if re.search(r"list(ing)? data dir", reason):
        return ""
    if "/dev/" in reason or not re.search(r"flag|invalid|panic", reason):
        raise NodeError(reason or "etcd printed nothing")
    return reason

"""Keeps a pod's preStop hook from removing its member.

The hook of a running pod cannot be changed, and the kubelet runs it with any grace period. But Bitnami's hook
redirects the output of ``etcdctl member remove`` to a file on the volume, and a shell does not run a command
whose redirection fails. So that file is replaced by a symbolic link that cannot be opened.
"""

import re
from pathlib import PurePosixPath

from etcdtui.debug_log import suppress
from etcdtui.errors import NodeError, ProviderError
from etcdtui.model.text import sanitize
from etcdtui.polling import attempts
from etcdtui.providers.kube.statefulset.bitnami.image_scripts import ImageScripts, running_containers
from etcdtui.providers.kube.statefulset.bitnami.scripts import (
    BITNAMI_SCRIPTS,
    REMOVAL_LOG,
    changes_members,
    file_at,
    hook,
    needs_removal_log,
    paths_in,
)
from etcdtui.providers.kube.statefulset.data.data_dir_search import with_data_dir
from etcdtui.providers.kube.statefulset.observe.volumes import data_dir_of
from etcdtui.providers.kube.statefulset.provider_base import OBJECT_POLL_INTERVAL, KubeProviderBase
from etcdtui.providers.script import Script

PRESTOP_HINT = "remove the preStop hook from its template first, and let the StatefulSet recreate the pods"
STATUS_DELAY = 10.0
"""Seconds that the kubelet may take to report that a container has exited."""
_TARGET = "/dev/null/etcdtui-keeps-the-member"
_NO_SCRIPT = re.compile(
    r"(/usr(/local)?)?/bin/((ba|da|a)?sh|env|sleep|etcdctl)|/(dev|proc|/).*|.*\.(pem|crt|key)"
)
"""Matches the usual commands, devices, URLs and certificates in a hook's command line."""
BLOCK = Script(f'ln -sf {_TARGET} "$1"; ! (: >>"$1") 2>/dev/null', needs="ln")
UNBLOCK = Script('[ ! -L "$1" ] || rm -f -- "$1"', needs="rm")
_IS_BLOCKED = Script('[ -L "$1" ]')


class PreStop:
    """The preStop hooks of the running pods. The kubelet runs no hook for a container that has exited."""

    def __init__(self, client: KubeProviderBase, scripts: ImageScripts) -> None:
        self._client = client
        self._scripts = scripts

    def must_block(self, node: str, doing: str = "stopping") -> bool:
        """Return whether the pod's hook would remove its member. Raises NodeError if it cannot be blocked."""
        state = self._client.state()
        etcd = state.etcd
        removes = f"{node}: its preStop script removes its member"
        if first := etcd.moves_from:
            if self._client.ordinal_of(node) < first:
                return False
            hint = f"scale to {etcd.count_with(node) - 1}, which removes the pod and its member"
            raise NodeError(f"{removes} (ordinal {first} and higher): {doing} is refused", hint)
        script = self._script(node)
        if script is not None and needs_removal_log(script) and self._log(node):
            return True
        if etcd.leaves_at_end if script is None else changes_members(script):
            raise NodeError(f"{removes}: {doing} is refused", PRESTOP_HINT)
        return False

    def _script(self, node: str) -> str | None:
        """Return the command of a running pod's hook with the scripts that it names; None if unknown."""
        if (container := running_containers(self._client.state()).get(node)) is None:
            return None
        command = hook(container, "preStop")
        if not (paths := paths_in(command)):
            return command
        try:
            return f"{command}\n{self._scripts.read(container['image'], paths)}"
        except ProviderError as error:
            if BITNAMI_SCRIPTS not in command:
                if changes_members(command):
                    return command
                pod = self._client.state().pods[node]["spec"]
                # `leaves_at_end` covers the scripts in ConfigMaps.
                if all(_NO_SCRIPT.fullmatch(path) or all(file_at(path, pod, container)) for path in paths):
                    return None
            if isinstance(error, NodeError) and self._exits(node):
                return None
            text = f"{node}: cannot read its preStop script, which may remove its member: {error.message}"
            raise NodeError(text, error.hint or "reading it needs the permission for pods/exec") from None

    def _exits(self, node: str) -> bool:
        """Return whether a container in which a command failed is reported as exited soon afterwards."""
        polls = attempts(STATUS_DELAY, OBJECT_POLL_INTERVAL)
        return any(node not in running_containers(self._client.refresh()) for _ in polls)

    def _log(self, node: str) -> str:
        state = with_data_dir(self._client)
        data_dir = data_dir_of(state.etcd, state.config, node)
        return str(PurePosixPath(data_dir).parent / REMOVAL_LOG) if data_dir else ""

    def remark(self, *nodes: str) -> str:
        """Return the clause that names `block` at the end of a summary; empty if no hook can be blocked."""
        with suppress(ProviderError):
            if blocked := [node for node in nodes if self.must_block(node)]:
                return (
                    f"; in {', '.join(blocked)}, first link {sanitize(self._log(blocked[0]), 200)} to "
                    f"{_TARGET}, so that the preStop hook cannot remove the member"
                )
        return ""

    def block(self, *nodes: str) -> None:
        """Block the hooks of pods that are about to be deleted, and were just read. Raises ProviderError."""
        for node in [node for node in nodes if self.must_block(node)]:
            try:
                if (result := self._scripts.run(node, BLOCK, self._log(node))).code:
                    text = f"{node}: cannot block its preStop hook: {sanitize(result.err.strip(), 200)}"
                    raise NodeError(text, PRESTOP_HINT)
            except NodeError:
                if not self._exits(node):
                    raise

    def blocked_pods(self) -> list[str]:
        """Return the running pods whose hook is blocked. Raises ProviderError."""
        state = self._client.state()
        if not state.etcd.joins_itself:
            return []
        running = [node for node in state.etcd.wanted if node in running_containers(state)]
        return [node for node in running if self._scripts.run(node, _IS_BLOCKED, self._log(node)).code == 0]

    def unblock(self) -> None:
        """Let the hooks of the pods that stay work again. The start script does so only if it has peers."""
        state = self._client.refresh_all()
        for node in running_containers(state).keys() & set(state.etcd.wanted):
            with suppress(ProviderError):
                if self.must_block(node) and not self._is_terminating(node):
                    self._scripts.run(node, UNBLOCK, self._log(node))

    def _is_terminating(self, node: str) -> bool:
        # The watch may not have delivered a deletion yet.
        return "deletionTimestamp" in self._client.reader().api.get(self._client.pod_path(node))["metadata"]

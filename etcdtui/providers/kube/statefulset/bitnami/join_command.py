"""The temporary command with which one pod of Bitnami's image joins without the image's start scripts.

On an empty volume these scripts bootstrap a new cluster, restore a snapshot or add a voter, depending on
their version and on DNS. Plain etcd with ``initial-cluster-state=existing`` can only join or exit.
"""

import shlex
from collections.abc import Sequence

from etcdtui.providers.kube.statefulset.observe.resources import (
    JOIN_MARKER,
    Json,
    command_of,
    environment,
    without_join_command,
)
from etcdtui.providers.parts.nodes import NewNode
from etcdtui.providers.script import Script

_SCRIPTS = "/opt/bitnami/scripts"
_ENTRYPOINT = f"{_SCRIPTS}/etcd/entrypoint.sh"
_RUN = f"{_SCRIPTS}/etcd/run.sh"
_REQUIRED_VARIABLES = ("ETCD_NAME", "ETCD_DATA_DIR", "ETCD_INITIAL_ADVERTISE_PEER_URLS")


def bypass_blocked_reason(container: Json) -> str:
    """Return why plain etcd would get other settings than the scripts give it; empty if they are equal."""
    names = [variable["name"] for variable in container.get("env") or ()]
    if (command := command_of(container)) and _RUN not in command:
        return "a custom command starts etcd"
    if generated := [name for name in names if name.startswith("ETCD_CFG_")]:
        return f"{generated[0]} makes its scripts generate a configuration file"
    if environment(container).get("ETCD_CONFIG_FILE") or "--config-file" in " ".join(command):
        return "etcd reads a configuration file that all pods share"
    return next(
        (f"its template does not set {name}" for name in _REQUIRED_VARIABLES if name not in names), ""
    )


def join_command(container: Json, node: NewNode, initial_cluster: str) -> list[str]:
    """Return a container command that makes one pod join. All other pods start as before."""
    original = without_join_command(container).get("command") or []
    words = command_of(container)
    flags = words[words.index(_RUN) + 1 :] if words else []
    text = _joining(node, initial_cluster, flags, has_command=bool(original))
    return ["sh", "-c", str(text), JOIN_MARKER, *original]


def _joining(node: NewNode, initial_cluster: str, flags: Sequence[str], *, has_command: bool) -> Script:
    as_before = '"$@"' if has_command else f'{_ENTRYPOINT} "${{@:-{_RUN}}}"'
    lines = (
        f'[ "$ETCD_NAME" = {shlex.quote(node.name)} ] || exec {as_before}',
        # Older preStop scripts read the ID from this file to remove the member when Helm scales down.
        f'if [ ! -d "$ETCD_DATA_DIR/member" ] && grep -qs /member_id {_SCRIPTS}/etcd/prestop.sh; then',
        f'  mkdir -p -m 700 "$ETCD_DATA_DIR" && echo {node.member_id:x} >"$ETCD_DATA_DIR/member_id"',
        "fi",
        # etcd logs unknown variables with their values.
        "unset ETCD_ROOT_PASSWORD",
        # Kubernetes expands $(NAME) in commands, and members choose their own names.
        f"export ETCD_INITIAL_CLUSTER={shlex.quote(initial_cluster).replace('$', '$$')}",
        'export ETCD_INITIAL_CLUSTER_STATE=existing PATH="$PATH:/opt/bitnami/etcd/bin"',
        shlex.join(("exec", "etcd", *flags)),
    )
    return Script("\n".join(lines), needs="etcd grep mkdir")

"""The procedures with which k3s, RKE2 and k0s restore a backup or recover a quorum, filled in for each host.

etcdtui only prints them. Those of k3s and RKE2 follow their source code, and were never run.
"""

import posixpath
import time
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from shlex import join, quote
from typing import NamedTuple
from urllib.parse import urlsplit

from etcdtui.errors import ManagedElsewhere
from etcdtui.model.cluster import ClusterState, Node
from etcdtui.model.distributions import Server
from etcdtui.model.settings.urls import bracketed
from etcdtui.model.state.quorum import quorum_of, quorum_status
from etcdtui.model.text import sanitize

_RESET_DONE = "Managed etcd cluster membership has been reset"


class Backup(NamedTuple):
    location: str
    is_on_server: bool = False
    """Whether the location is taken as a path on the survivor, because this machine has no such file."""


class _Step(NamedTuple):
    host: str
    text: str
    commands: Sequence[str] = ()


@dataclass(frozen=True, slots=True)
class _Host:
    name: str
    server: Server
    stamp: str
    is_read: bool
    """Whether `server` was found on this host. Otherwise its unit and paths are a guess."""
    is_reachable: bool

    @property
    def when(self) -> str:
        return "" if self.is_reachable else f"when {self.name} is back, "

    def late_stop(self) -> list[str]:
        """Return the stop for a host that was off, whose server has started at boot."""
        return [] if self.is_reachable else [self.server.full_stop()]

    def archive(self, tool: str, path: str) -> str:
        """Return the command that copies or moves a directory next to itself."""
        return f"{tool} {quote(path)} {quote(f'{path}.before-{self.stamp}')}"


def refusal(state: ClusterState, server: Server, survivor: Node, backup: Backup | None) -> ManagedElsewhere:
    """Return the error that has the procedure for a restore, or without a backup, for a lost quorum.

    Args:
        server: suggests the unit and paths of the servers whose hosts were not read.
    """
    stamp = time.strftime("%Y%m%dT%H%M%SZ", time.gmtime(state.wall_time))
    # Servers differ in how they join: the first one has no token and no URL.
    guess = replace(server, join_sources=())
    hosts = list[_Host]()
    for node in state.nodes:
        is_read = node.server is not None
        hosts.append(_Host(node.name, node.server or guess, stamp, is_read, is_read and not node.unreachable))
    for row in state.rows:
        if row.member and not row.node:
            hosts.append(_Host(row.name, guess, stamp, is_read=False, is_reachable=False))
    first = next(host for host in hosts if host.name == survivor.name)
    others = [host for host in hosts if host is not first]
    # No step waits for a host that may never return.
    others.sort(key=lambda host: not host.is_reachable)
    if server.distribution.is_rancher:
        steps = _rancher(first, others, _address(state, survivor), backup)
    else:
        steps = _k0s(first, others, backup)
    lines = list(_cautions(state, server, first, backup))
    for number, step in enumerate((*_stops([*others, first]), *steps), 1):
        # If a move fails, the server must not start with its old data.
        chain = [*(f"{line} &&" for line in step.commands[:-1]), *step.commands[-1:]]
        lines += [f"{number}. On {step.host}: {step.text}", *(f"     {line}" for line in chain)]
    goal = "restore a snapshot" if backup else "recover the quorum"
    message = f"{sanitize(state.name)}: {server.distribution} manages this etcd, so etcdtui does not {goal}"
    hint = "follow its own procedure; nothing was changed"
    return ManagedElsewhere(message, hint, {}, is_distribution=True, steps=tuple(map(sanitize, lines)))


def _cautions(state: ClusterState, server: Server, first: _Host, backup: Backup | None) -> Iterator[str]:
    if server.distribution.is_rancher:
        yield f"Run these steps as root. They follow {server.distribution}'s source code, and are untested."
    else:
        yield "Run these steps as root. They were tested on k0s 1.34.3, with controllers that have no worker."
        yield f"If a wait does not end within a few minutes, read `{server.log_command()}` there."
    yield "If a directory to move is a mount point, move its content instead."
    if backup:
        yield "All writes since the backup are lost. The revision goes back, so restart the workers too."
        if backup.is_on_server:
            yield f"{backup.location} is not on this machine. Before step 1, check that {first.name} has it."
        return
    reachable = [node for node in state.nodes if node.server is not None and not node.unreachable]
    if quorum_status(state).has_quorum:
        yield "WARNING: the cluster has a quorum, so it does not need this."
    elif len(reachable) >= quorum_of(max(len(state.voters), len(state.nodes))):
        yield "WARNING: enough hosts are reachable for a quorum. Try start-all first, which loses no writes."
    yield f"{first.name} keeps its data. Writes that only the other servers have are lost."


def _address(state: ClusterState, node: Node) -> str:
    row = state.row_of_node(node.name)
    urls = (*node.peer_urls, *(row.member.peer_urls if row and row.member else ()))
    name = next((name for url in urls if (name := urlsplit(url).hostname)), node.host)
    return bracketed(name)


def _stops(hosts: Sequence[_Host]) -> Iterator[_Step]:
    for host in hosts:
        text = "stop the server."
        if not host.is_reachable:
            text = (
                "its host was not reached. If it is off, go on, but keep it off the network until its "
                "server is stopped, or its old data can form a second cluster."
            )
        if not host.is_read:
            text += " Its unit and paths below are copied from another server: check them."
        yield _Step(host.name, text, [host.server.full_stop()])


def _rancher(first: _Host, others: Sequence[_Host], address: str, backup: Backup | None) -> Iterator[_Step]:
    server = first.server
    flags = ["--cluster-reset"]
    yield _Step(
        first.name,
        "keep a copy of the data and the token.",
        [first.archive("cp -a", f"{server.root}/server")],
    )
    if backup:
        path = backup.location
        if not backup.is_on_server:
            path = f"{server.root}/server/db/snapshots/{posixpath.basename(path).removesuffix('.age')}"
            text = f"copy {backup.location} to {path}, not encrypted."
            yield _Step(first.name, text, [f"mkdir -p {quote(posixpath.dirname(path))}"])
        flags.append(f"--cluster-reset-restore-path={path}")
        if server.uses_s3:
            # With S3 enabled, the path would be taken as the name of an object.
            flags.append("--etcd-s3=false")
        text = f"check that {server.token_file} has the token from the time of the snapshot."
        yield _Step(first.name, f"{text} If not, add --token=OLD_TOKEN to the reset.")
    if server.join_sources:
        yield _Step(first.name, f"remove {' and '.join(server.join_sources)}.", _reload(server))
    reset = server.command("server", *server.options, *flags)
    if server.environment_files:
        loads = "".join(f". {quote(path)}; " for path in server.environment_files)
        reset = f"(set -a; {loads}{reset})"
    text = f'reset the cluster. Wait for "{_RESET_DONE}"; it retries failed checks forever.'
    yield _Step(first.name, text, [reset])
    ready = f'"{server.distribution.program} is up and running"'
    yield _Step(first.name, f"start the server, and wait for {ready} in its log.", [server.line("start")])
    for host in others:
        host_server = host.server
        places = " and ".join(host_server.join_sources) or f"`server:` in {host_server.config}"
        if not host.is_read:
            places += f", and any other `server:`, --server or {server.distribution.program.upper()}_URL,"
        text = (
            f"{host.when}set {places} to https://{address}:{server.join_port}, or it founds a second "
            f"cluster. Unless its settings have the token, set `token:` to the content of "
            f"{server.token_file} on {first.name}. Then rejoin, and wait for {ready}."
        )
        move = host.archive("mv", f"{host_server.root}/server/db")
        commands = [*host.late_stop(), *_reload(host_server), move, host_server.line("start")]
        yield _Step(host.name, text, commands)


def _reload(server: Server) -> list[str]:
    return ["systemctl daemon-reload"] if server.unit else []


def _k0s(first: _Host, others: Sequence[_Host], backup: Backup | None) -> Iterator[_Step]:
    if backup:
        yield from _k0s_restore(first, backup)
    else:
        yield from _k0s_force_new_cluster(first)
    for host in others:
        yield from _k0s_join(first, host)
    text = f"if its data directory was moved to *.before-{first.stamp}, copy your own manifests back."
    yield _Step("each controller", text)


def _k0s_start(server: Server) -> list[str]:
    """Return the commands that start a controller and wait for it. Its unit is active long before that."""
    is_ready = server.command("kubectl", "get", "--raw=/readyz")
    return [server.line("start"), f"until {is_ready}; do sleep 5; done"]


def _k0s_force_new_cluster(first: _Host) -> Iterator[_Step]:
    server = first.server
    yield _Step(first.name, "keep a copy of the data.", [first.archive("cp -a", server.etcd_dir)])
    text = f'set `force-new-cluster: "true"` in spec.storage.etcd.extraArgs of {server.config}'
    yield _Step(first.name, f"{text}. Then start it as the only member.", _k0s_start(server))
    text = "remove that setting, or every start drops the other members again. Then restart."
    yield _Step(first.name, text, [server.line("stop"), *_k0s_start(server)])


def _k0s_restore(first: _Host, backup: Backup) -> Iterator[_Step]:
    """k0s restores only an archive, and takes the member's peer URL from the k0s.yaml in it."""
    server = first.server
    path = backup.location
    if not backup.is_on_server:
        path = f"/root/{posixpath.basename(path).removesuffix('.age')}"
        yield _Step(first.name, f"copy {backup.location} to {path}, not encrypted.")

    folder = quote(f"{server.root}.restore-{first.stamp}")
    if path.endswith((".tar.gz", ".tgz")):
        text = "unpack the archive"
        fill = [f"tar -xzf {quote(path)} -C {folder}"]
    else:
        text = "put the snapshot together with this controller's certificates"
        own_files = join(f"{server.root}/{name}" for name in ("pki", "manifests"))
        fill = [f"cp {quote(path)} {folder}/etcd-snapshot.db", f"cp -a {own_files} {folder}"]
    config = quote(server.config)
    # A controller without a configuration file has the defaults.
    own_config = f"if [ -e {config} ]; then cat {config}; fi >{folder}/k0s.yaml"
    text += ". The restored member gets its address from k0s.yaml, so use this host's file."
    yield _Step(first.name, text, [f"mkdir -m 700 {folder}", *fill, own_config])

    restore = server.command("restore", "--config-out=restored.yaml", "-")
    pack = f"(cd {folder} && tar -cz -- * | {restore})"
    commands = [first.archive("mv", server.root), pack, *_k0s_start(server)]
    yield _Step(first.name, "restore it, and start the controller.", commands)


def _k0s_join(first: _Host, host: _Host) -> Iterator[_Step]:
    server = host.server
    file = "".join(server.join_sources) or "/etc/k0s/join-token"
    create = first.server.command("token", "create", "--role=controller", "--expiry=1h", "--wait")
    text = f"{host.when}create a token, and copy it to {file} on {host.name}."
    yield _Step(first.name, text, [create])

    text = "join as a new controller."
    commands = [host.archive("mv", server.root), *_k0s_start(server)]
    if not server.join_sources:
        option = join([f"--token-file={file}"])
        instead = "" if host.is_read else ", in place of any other token"
        text = (
            f"add {option} to the command of {server.service_name}{instead}, or it founds a second cluster. "
            f"Then {text} If the option is missing, these commands stop at grep."
        )
        name = quote(server.service_name)
        command = f"cat /etc/init.d/{name}" if server.is_openrc else f"systemctl show -p ExecStart {name}"
        commands[:0] = [*_reload(server), f"{command} | grep -oF -- {quote(file)}"]
    yield _Step(host.name, text, [*host.late_stop(), *commands])

"""The procedures with which k3s, RKE2 and k0s restore a backup or recover a quorum, filled in for each host.

They follow the distributions' source code and were never run against them, so etcdtui only prints them.
"""

from __future__ import annotations

import posixpath
import time
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from shlex import join, quote
from typing import NamedTuple
from urllib.parse import urlsplit

from etcdtui.errors import ManagedElsewhere
from etcdtui.model.cluster import ClusterState, Node
from etcdtui.model.distributions import Server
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
    is_reachable: bool
    stamp: str

    def archive(self, tool: str, path: str) -> str:
        """Return the command that copies or moves a directory next to itself."""
        return f"{tool} {quote(path)} {quote(f'{path}.before-{self.stamp}')}"


def refusal(state: ClusterState, server: Server, survivor: Node, backup: Backup | None) -> ManagedElsewhere:
    """Return the error that has the procedure for a restore, or without a backup, for a lost quorum.

    Args:
        server: stands in for the servers whose hosts were not read.
    """
    stamp = time.strftime("%Y%m%dT%H%M%SZ", time.gmtime(state.wall_time))
    hosts = [_Host(node.name, node.server or server, node.server is not None, stamp) for node in state.nodes]
    hosts += [
        _Host(row.name, server, is_reachable=False, stamp=stamp)
        for row in state.rows
        if row.member and not row.node
    ]
    first = next(host for host in hosts if host.name == survivor.name)
    others = [host for host in hosts if host is not first]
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
    yield f"Run these steps as root. They follow the source code of {server.distribution}, and are untested."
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
    return f"[{name}]" if ":" in name else name


def _stops(hosts: Sequence[_Host]) -> Iterator[_Step]:
    for host in hosts:
        text = "stop the server."
        if not host.is_reachable:
            text = (
                "its host was not reached, so check the unit and paths below. Keep it off the network until "
                "its server is stopped, or its old data can form a second cluster."
            )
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
        text = (
            f"set {places} to https://{address}:{server.join_port}, or it founds a second cluster. Its token "
            f"must be that in {server.token_file} on {first.name}. Then rejoin, and wait for {ready}."
        )
        move = host.archive("mv", f"{host_server.root}/server/db")
        yield _Step(host.name, text, [*_reload(host_server), move, host_server.line("start")])


def _reload(server: Server) -> list[str]:
    return ["systemctl daemon-reload"] if server.unit else []


def _k0s(first: _Host, others: Sequence[_Host], backup: Backup | None) -> Iterator[_Step]:
    server = first.server
    if backup:
        is_archive = backup.location.endswith((".tar.gz", ".tgz"))
        path = backup.location if backup.is_on_server else f"/root/{posixpath.basename(backup.location)}"
        if not is_archive:
            path = "ARCHIVE.tar.gz"
            text = "k0s cannot restore a plain snapshot. Get an archive of `k0s backup`."
            yield _Step(first.name, text)
        elif not backup.is_on_server:
            yield _Step(first.name, f"copy {backup.location} to {path}.")
        text = (
            "restore the archive. It has the peer address of the controller that saved it: if that is "
            f"another one, swap it with {first.name} in all steps."
        )
        commands = [first.archive("mv", server.root), server.command("restore", path), server.line("start")]
        yield _Step(first.name, text, commands)
    else:
        yield _Step(first.name, "keep a copy of the data.", [first.archive("cp -a", server.etcd_dir)])
        text = f'set `force-new-cluster: "true"` in spec.storage.etcd.extraArgs of {server.config}'
        commands = [server.line("start"), server.command("etcd", "member-list")]
        yield _Step(first.name, f"{text}. Start it, and wait until it is the only member.", commands)
        text = "remove that setting, or every start drops the other members again. Then restart."
        yield _Step(first.name, text, [server.line("stop"), server.line("start")])
    for host in others:
        host_server = host.server
        create = server.command("token", "create", "--role=controller")
        file = "".join(host_server.join_sources) or "/etc/k0s/join-token"
        yield _Step(first.name, f"create a token, and copy it to {file} on {host.name}.", [create])
        text = "join as a new controller, and wait until its member is healthy."
        if not host_server.join_sources:
            option = join([f"--token-file={file}"])
            service = host_server.service or "its service"
            text = f"add {option} to {service}, or it founds a second cluster. Then {text}"
        yield _Step(
            host.name,
            text,
            [*_reload(host_server), host.archive("mv", host_server.root), host_server.line("start")],
        )

"""The layers of the path between two members, and the matrix of all paths."""

from collections.abc import Sequence
from enum import StrEnum
from typing import NamedTuple

from etcdtui.model.text import sanitize

TIMED_OUT = "timeout"
NO_ANSWER = "the port accepts connections, but does not answer"
"""The errors of a probe that gets no reply."""


class Layer(StrEnum):
    """In the order in which they are checked. The values appear in JSON."""

    HOST = "host"
    PROCESS = "process"
    SOCKET = "socket"
    DNS = "DNS"
    TCP = "TCP"
    MTU = "MTU"
    TLS = "TLS"
    IDENTITY = "identity"
    RAFT = "raft"
    GRPC = "gRPC"
    HTTP_API = "HTTP API"


_MEANINGS = {
    Layer.HOST: "the host does not answer",
    Layer.PROCESS: "etcd is not running, or is frozen",
    Layer.SOCKET: "nothing listens at the advertised URL",
    Layer.DNS: "the name does not resolve, or leads to another machine",
    Layer.TCP: "the connection times out or is rejected",
    Layer.MTU: "small requests pass, but full-size packets are lost",
    Layer.TLS: "the handshake fails",
    Layer.IDENTITY: "the peer port does not answer, or belongs to another cluster",
    Layer.RAFT: "etcd is not connected to this peer, or has no leader",
    Layer.GRPC: "the gRPC API fails",
    Layer.HTTP_API: "the HTTP API fails",
}


class Link(NamedTuple):
    """The path from a node to a member's URL. From a member to itself, it stands for its own service."""

    source: str
    target: str
    url: str = ""
    failed: Layer | None = None
    """The first layer that fails."""
    detail: str = ""
    """The error, or the reason why the link was not checked. Untrusted text."""
    is_checked: bool = True

    @property
    def result(self) -> str:
        return self.failed or ("ok" if self.is_checked else "not checked")

    @property
    def cell(self) -> str:
        """The result in the matrix. `legend` explains it."""
        return "?" if not self.is_checked else "down" if self.failed is Layer.PROCESS else self.result


def matrix(links: Sequence[Link]) -> list[list[tuple[str, Link | None]]]:
    """Return rows of padded cells, each with its link. The columns are numbered if the names are long."""
    by_pair = {(link.source, link.target): link for link in links}
    members = list(dict.fromkeys(link.source for link in links))
    labels = titles = [sanitize(member, 28) for member in members]
    if max(map(len, labels), default=0) * (len(labels) + 1) > 56:
        titles = [str(number + 1) for number in range(len(labels))]
        labels = [f"{title} {label}" for title, label in zip(titles, labels, strict=True)]
    rows: list[list[tuple[str, Link | None]]] = [[(title, None) for title in ("from \\ to", *titles)]]
    for source, label in zip(members, labels, strict=True):
        outgoing = [by_pair[source, target] for target in members]
        rows.append([(label, None), *((link.cell, link) for link in outgoing)])
    widths = [max(len(text) for text, _ in column) + 2 for column in zip(*rows, strict=True)]
    return [[(text.ljust(widths[at]), link) for at, (text, link) in enumerate(row)] for row in rows]


def legend(links: Sequence[Link]) -> list[str]:
    """Return the meaning of the matrix's cells that have failed or were not checked."""
    failures = {link.cell: _MEANINGS[link.failed] for link in links if link.failed and link.is_checked}
    reasons = dict.fromkeys(link.detail for link in links if not link.is_checked)
    return [
        *(f"{cell}: {meaning}" for cell, meaning in failures.items()),
        *(f"? not checked: {sanitize(reason, 200)}" for reason in reasons),
    ]

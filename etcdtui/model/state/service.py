"""The service that a cluster gives its clients, as a set of conditions: quorum, writes and each dependent."""

from dataclasses import dataclass
from typing import NamedTuple

from etcdtui.model.cluster import ClusterState
from etcdtui.model.notes import Note
from etcdtui.model.state.advertised import is_loopback
from etcdtui.model.state.dependents import Dependent


class Subject(NamedTuple):
    """Quorum, writes, or the name of a dependent with its node."""

    name: str
    node: str = ""


QUORUM = Subject("quorum")
WRITES = Subject("writes")


@dataclass(frozen=True, slots=True)
class Condition:
    """The result of checking one subject. Its texts are safe to print on a terminal."""

    subject: Subject
    works: bool | None
    """None if it could not be checked."""
    problem: str = ""
    fix: Note | None = None
    is_transient: bool = False
    """Whether the failure is typical of an election."""
    needs_repair: bool = False
    """Whether waiting cannot help."""
    dependent: Dependent | None = None
    lacks_etcd: bool = False
    """Whether all members that the dependent connects to are stopped or removed."""


def etcd_nodes(dependent: Dependent, state: ClusterState) -> set[str]:
    """Return the nodes whose members a dependent connects to. An unknown URL counts as its own node."""
    own = state.node(dependent.node)
    nodes = dict[str, str]()
    for row in state.rows:
        if row.node is None or row.member is None:
            continue
        # Every machine can advertise the same loopback URL, as on k0s.
        is_same_machine = own is not None and bool(own.machine) and row.node.machine == own.machine
        for url in row.member.client_urls:
            if row.node.name == dependent.node:
                nodes[url] = dependent.node
            elif is_same_machine or not is_loopback(url):
                nodes.setdefault(url, row.node.name)
    return {nodes.get(url, dependent.node) for url in dependent.endpoints} or {dependent.node}

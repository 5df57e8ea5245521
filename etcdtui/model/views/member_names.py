"""Shows a node under its member's name, if the two differ: ``stop etcd2`` for the node ``n2``.

Tables and findings name members. Plans name nodes, because a node keeps its name while etcd is down, and so
their stored form and their JSON do too. Only the display has the member's name, and a review lists the pairs.
"""

import re
from collections.abc import Collection, Mapping
from dataclasses import dataclass, field
from functools import partial

from etcdtui.model.cluster import ClusterState
from etcdtui.model.cluster_names import with_short_name
from etcdtui.model.text import QUOTED, sanitize

_WORD = re.compile(
    rf"""
    {QUOTED.pattern}                                  # a command
    | (?:--[\w-]+|\b[Hh]ost(?:name)?|\bssh)\ \S+      # the value of a flag, or the machine itself
    | (?<![^\s(]) (?P<name>\w(?:[\w.-]*\w)?) (?=(?:'s)?[.,:;?)]*(?:\s|$))   # not in a path, URL or setting
    """,
    re.VERBOSE,
)


@dataclass(frozen=True, slots=True)
class MemberNames:
    """The members' names by node, where they differ. All are safe to print."""

    by_node: Mapping[str, str] = field(default_factory=dict)
    cluster: str = ""
    """The long name of a cluster without a profile, which is shown shortened."""
    kept: frozenset[str] = frozenset()
    """The nodes that `shown` names in parentheses, because the member's name alone could mislead."""

    @classmethod
    def of(cls, state: ClusterState) -> MemberNames:
        pairs = ((row.node.name, row.name) for row in state.rows if row.node is not None)
        by_node = {sanitize(node): sanitize(member) for node, member in pairs if node != member}

        # The name of a single host or endpoint may be meant as an address.
        addresses = {row.endpoint.split("://")[-1] for row in state.rows} | {
            node.name for node in state.nodes
        }
        cluster = sanitize(state.name) if state.is_ad_hoc and state.name not in addresses else ""

        # A text may mean a node's name as the address in a URL, and a member may be named like another node.
        urls = [url for member in state.members for url in (*member.peer_urls, *member.client_urls)]
        kept = {node for node, member in by_node.items() if state.node(member) or _is_host_in(node, urls)}
        return cls(by_node, cluster, frozenset(kept))

    def updated(self, newer: MemberNames) -> MemberNames:
        """Add newer names. The result of a plan still names a member that it has removed."""
        return MemberNames({**self.by_node, **newer.by_node}, newer.cluster, self.kept | newer.kept)

    def shown(self, text: str) -> str:
        """Return a text with the members' names in place of the nodes'. A second call changes nothing."""
        text = with_short_name(text, self.cluster)
        return _WORD.sub(self._with_member, text) if self.by_node else text

    def briefly(self, text: str) -> str:
        """Like `shown`, but also replace the `kept` nodes. The text must not mean a node's address."""
        return _WORD.sub(partial(self._with_member, keeps_node=False), text) if self.by_node else text

    def legend(self, nodes: Collection[str] = ()) -> str:
        """List the pairs of these nodes, and the pairs that `shown` leaves alone. Empty if there are none."""
        listed = [node for node in self.by_node if node in nodes or self._is_ambiguous(node)]
        pairs = [f"{self.by_node[node]} ({node})" for node in listed]
        return f"Members and their nodes: {', '.join(pairs)}" if pairs else ""

    def _is_ambiguous(self, node: str) -> bool:
        """Return whether a node's name could also be an ordinary word, a number, or another member."""
        return node.isalpha() or node.isdecimal() or node in self.by_node.values()

    def _with_member(self, word: re.Match[str], *, keeps_node: bool = True) -> str:
        node = word["name"]
        if node not in self.by_node or self._is_ambiguous(node):
            return word[0]

        member = self.by_node[node]
        is_paired = word.string.endswith((f"{member} (", f"{member} on "), 0, word.start())
        if is_paired:
            return node
        return f"{member} ({node})" if keeps_node and node in self.kept else member


def _is_host_in(name: str, urls: Collection[str]) -> bool:
    """Return whether a name is the host of a URL, or the first part of its domain name."""
    return any(re.search(rf"//{re.escape(name)}[.:]", url, re.IGNORECASE) for url in urls)


SAME_NAMES = MemberNames()

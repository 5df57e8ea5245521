"""Shows a node under its member's name, if the two differ: ``stop etcd2 (n2)``.

Tables and findings name members. Plans name nodes, because a node keeps its name while etcd is down, and so
their stored form and their JSON do too. The member's name is added for display, and the node's
usually stays: a text may also mean it as an address.
"""

import re
from collections.abc import Mapping
from dataclasses import dataclass, field
from functools import partial

from etcdtui.model.cluster import ClusterState
from etcdtui.model.cluster_names import with_short_name
from etcdtui.model.text import QUOTED, sanitize

_WORD = re.compile(
    rf"""
    {QUOTED.pattern}                                  # a command
    | (?:--[\w-]+|\b[Hh]ost|\bssh)\ \S+               # the value of a flag, or the machine itself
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

    @classmethod
    def of(cls, state: ClusterState) -> MemberNames:
        pairs = ((row.node.name, row.name) for row in state.rows if row.node is not None)
        by_node = {sanitize(node): sanitize(member) for node, member in pairs if node != member}

        # The name of a single host or endpoint may be meant as an address.
        addresses = {row.endpoint.split("://")[-1] for row in state.rows} | {
            node.name for node in state.nodes
        }
        return cls(by_node, sanitize(state.name) if state.is_ad_hoc and state.name not in addresses else "")

    def updated(self, newer: MemberNames) -> MemberNames:
        """Add newer names. The result of a plan still names a member that it has removed."""
        return MemberNames({**self.by_node, **newer.by_node}, newer.cluster)

    def shown(self, text: str) -> str:
        """Return a text with the member's name before each node's. A second call changes nothing."""
        text = with_short_name(text, self.cluster)
        return _WORD.sub(self._with_member, text) if self.by_node else text

    def briefly(self, text: str) -> str:
        """Return a text with the members' names in place of the nodes'. It must not mean a node's address."""
        return _WORD.sub(partial(self._with_member, keeps_node=False), text) if self.by_node else text

    def legend(self) -> str:
        """List the pairs that `shown` leaves alone; empty if there are none."""
        pairs = [f"{member} ({node})" for node, member in self.by_node.items() if self._is_ambiguous(node)]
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
        return f"{member} ({node})" if keeps_node else member


SAME_NAMES = MemberNames()

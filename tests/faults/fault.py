"""A fault, and the test of whether a finding names it."""

import re
from collections.abc import Callable
from dataclasses import dataclass

from tests.faults.layout import NODES
from tests.faults.world import World


def word(text: str) -> str:
    """Return a pattern for a whole word: ``cert-file`` must not match ``peer-cert-file``."""
    return rf"(?<!\w)(?<!\w-){re.escape(text)}(?!-?\w)"


def both(first: str, second: str) -> str:
    return rf"^(?=.*(?:{first}))(?=.*(?:{second}))"


def neighbor(node: str) -> str:
    return NODES[(NODES.index(node) + 1) % len(NODES)]


@dataclass(frozen=True)
class Fault:
    description: str
    nodes: tuple[str, ...]
    words: list[str]
    """Regular expressions. An operator would recognize the changed thing by any one of them."""
    change: Callable[[World, str], object]
    needs_restart: bool = True

    def inject(self, world: World) -> None:
        restarted = self.nodes if self.needs_restart else ()
        world.stop(*restarted)
        for node in self.nodes:
            self.change(world, node)
        world.start(*restarted)

    def judge(self, finding: dict) -> dict[str, bool]:
        """Return whether the finding names the node, and whether it names the changed thing."""
        text = "\n".join(str(finding.get(field) or "") for field in ("message", "fix", "manual"))
        # A quoted initial-cluster (n1=URL,n2=URL) lists every node and blames none.
        nodes = [word(node) + "(?!=)" for node in self.nodes]
        if self.nodes == NODES:
            nodes += [word("all"), r"\b(every|each) (node|member|host)"]
        return {
            part: any(re.search(pattern, text, re.I | re.S) for pattern in patterns)
            for part, patterns in (("node", nodes), ("thing", self.words))
        }

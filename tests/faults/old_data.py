"""Faults that set a member's files back to an older copy."""

from random import Random

from tests.faults.fault import Fault
from tests.faults.harm import populate
from tests.faults.layout import DATA, Layout

_COPY = "/var/cache/older"
_OLD = r"rolled back|roll-?back|set back|\bolder\b|\bold (copy|data)|outdated|\bstale\b"


def older_copy(random: Random, layout: Layout, nodes: tuple[str, ...]) -> Fault:
    path = random.choice([DATA, DATA, f"{DATA}/member/wal"])

    def change(world, node):
        world.sh(node, f"cp -a {path} {_COPY}", check=True)
        world.start(node)
        populate(world)
        world.stop(node)
        world.sh(node, f"rm -r {path} && mv {_COPY} {path}", check=True)

    # If all members go back together, none of them can notice.
    return Fault(f"{path} is an older copy", nodes[:1], [_OLD], change)

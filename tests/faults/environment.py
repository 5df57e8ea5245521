"""Faults in etcd's environment variables."""

from random import Random

from tests.faults.fault import Fault, word
from tests.faults.layout import CONSOLE_ADDRESS, NODES, UNUSED_ADDRESS, Layout


def wrong_variable(random: Random, layout: Layout, nodes: tuple[str, ...]) -> Fault:
    if random.random() < 0.3:
        # Go accepts only units such as GiB.
        name, value = "GOMEMLIMIT", random.choice(["2GB", "512M", "4Gi"])
    else:
        name = random.choice([str.upper, str.lower])("https_proxy" if layout.tls else "http_proxy")
        value = f"http://{random.choice([CONSOLE_ADDRESS, UNUSED_ADDRESS])}:3128"
        # Raft survives one member's proxy, on the connections that the others open.
        nodes = NODES
    return Fault(
        f"{name}={value}", nodes, [word(name)], lambda world, node: world.set_variable(node, name, value)
    )

"""``python -m tests.labs.kubeadm build|up [3]|down``. `up` needs a namespace without a default route."""

import sys

from tests.labs.hosts.base import can_run, is_isolated
from tests.labs.kubeadm.build import build
from tests.labs.kubeadm.cluster import Kubeadm


def main(words: list[str]) -> str | None:
    if reason := can_run():
        return reason
    match words:
        case ["build"]:
            build()
        case ["up"] | ["up", "1" | "3"] if is_isolated():
            cluster = Kubeadm(3 if "3" in words else 1)
            cluster.up()
            print(f"up: ssh -F {cluster.lab.ssh_config} n1")
        case ["down"]:
            Kubeadm(3).down()
        case _:
            return f"usage: {__doc__}"
    return None


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))

"""The outage of the Kubernetes API during a restart and a restore of etcd, on one kubeadm control plane.

`make bench-kubeadm` runs this in the lab's network namespace. The peers are scripts on the node.
"""

import random
import shutil
import sys
import tempfile
import time
from collections.abc import Callable, Iterator
from functools import partial
from pathlib import Path

from bench.measure import Row, medians
from bench.result import table_line
from tests.labs.hosts.base import is_isolated
from tests.labs.kubeadm.availability import READ, watched
from tests.labs.kubeadm.build import ETCD
from tests.labs.kubeadm.cluster import Kubeadm
from tests.labs.kubeadm.commands import Operator
from tests.support.releases import FOLDER

GOAL = 1.2
SIGNAL = "pid=$(pidof etcd); kill -{} $pid; while [ -e /proc/$pid ]; do sleep 0.05; done"
# Both restores prepare the new data before the outage.
PREPARE = """
/root/etcdutl snapshot restore /root/backup.db --data-dir /var/lib/restored --bump-revision 1000000000 \
    --mark-compacted --name n1 --initial-cluster n1=$0 --initial-advertise-peer-urls $0
"""
MOVE = """
cd /etc/kubernetes; mkdir -p stopped; mv manifests/* stopped
pkill -KILL -x 'kube-apiserver|kube-controller|kube-scheduler'
while pidof -q etcd; do sleep 0.02; done
mv /var/lib/etcd /var/lib/etcd.$$; mv /var/lib/restored /var/lib/etcd
mv stopped/* manifests; systemctl restart kubelet
"""
KILL = """
systemctl stop kubelet
pkill -KILL -x 'etcd|kube-apiserver|kube-controller|kube-scheduler'
while pidof -q etcd; do sleep 0.02; done
mv /var/lib/etcd /var/lib/etcd.$$; mv /var/lib/restored /var/lib/etcd
systemctl start kubelet
"""


def _outage(cluster: Kubeadm, procedure: Callable[[], object]) -> float:
    """Return the seconds during which reads fail."""
    # A new kubelet has no back-off from the previous round, like one whose pods have run for ten minutes.
    cluster["n1"].run("systemctl", "restart", "kubelet")
    # The kubelet lists its containers once a second, so vary the phase.
    time.sleep(8 + random.random())
    with watched(cluster, READ, interval=0.05, timeout=1) as api:
        time.sleep(0.5)
        procedure()
        cluster.wait_ready()
    return api.outage


def _compare(
    cluster: Kubeadm, work: str, ours: Callable[[], object], scripts: dict[str, str], rounds: int
) -> Iterator[Row]:
    node = cluster["n1"]
    sides = {"etcdtui": ours}
    for name, script in scripts.items():
        sides[name] = partial(node.run, "sh", "-ec", script, f"https://{node.address}:2380")
    samples: dict[str, list[float]] = {name: [] for name in sides}
    for number in range(rounds):
        for name in reversed(sides) if number % 2 else sides:
            samples[name].append(_outage(cluster, sides[name]))
            print(f"{work}, {name}: {samples[name][-1]:.2f} s", flush=True)
    for name in scripts:
        yield Row(work, name, "s", GOAL, *medians(samples["etcdtui"], samples[name]))


def measure(cluster: Kubeadm, root: Path, rounds: int) -> Iterator[Row]:
    node, yes = cluster["n1"], ("prod", "--yes", "--override", "prod")
    cli = Operator.of(cluster, root)
    scripts = {"SIGTERM to the container": SIGNAL.format("TERM"), "SIGKILL to it": SIGNAL.format("KILL")}
    yield from _compare(cluster, "restart", partial(cli.done, "restart", "n1", *yes), scripts, rounds)

    snapshot = node.root / "root/backup.db"
    cluster.etcdctl(node, "snapshot", "save", str(snapshot))
    shutil.copy(FOLDER / ETCD / "etcdutl", snapshot.parent)

    def restore() -> None:
        # Start without state: the script has replaced the cluster that etcdtui saw last.
        Operator.of(cluster, Path(tempfile.mkdtemp(dir=root))).done("restore", str(snapshot), *yes)

    scripts = {"move the manifests": PREPARE + MOVE, "stop the kubelet, SIGKILL to all": PREPARE + KILL}
    yield from _compare(cluster, "restore", restore, scripts, rounds)


def main(rounds: int = 5) -> int | str:
    if not is_isolated():
        return "run `make bench-kubeadm`"
    cluster = Kubeadm(1)
    was_up = cluster.exists
    try:
        cluster.up()
        with tempfile.TemporaryDirectory(prefix="etcdtui-bench-") as root:
            rows = list(measure(cluster, Path(root), rounds))
    finally:
        if not was_up:
            cluster.down()
    print(*map(table_line, rows), sep="\n")
    return int(not all(row.is_met for row in rows))


if __name__ == "__main__":
    sys.exit(main(*map(int, sys.argv[1:])))

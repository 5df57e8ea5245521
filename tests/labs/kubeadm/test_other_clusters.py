"""A static pod of another cluster is never mistaken for the member, whether or not the member is present."""

import pytest

from etcdtui.errors import EtcdtuiError
from etcdtui.model.cluster import RunState
from tests.labs.hosts.clusters import MANIFEST, MANIFEST_FILE
from tests.labs.hosts.opened import opened
from tests.labs.hosts.scenes import state_of, stop
from tests.labs.kubeadm.build import ETCD
from tests.labs.kubeadm.commands import sizes
from tests.support.waiting import wait_until

EVENTS = "/etc/kubernetes/manifests/etcd-events.yaml"
FLAGS = """\
    - --name=n1
    - --data-dir=/var/lib/etcd-events
    - --listen-client-urls=http://10.213.1.11:2382
    - --advertise-client-urls=http://10.213.1.11:2382
    - --listen-peer-urls=http://10.213.1.11:2383
    - --initial-advertise-peer-urls=http://10.213.1.11:2383
    - --initial-cluster=n1=http://10.213.1.11:2383"""
BESIDE = (
    MANIFEST.format(flags=FLAGS, data="/var/lib/etcd-events")
    .replace("name: etcd\n", "name: etcd-events\n", 1)
    .replace(":3.5.1-0", f":{ETCD}-0")
)
"""A separate etcd cluster for Kubernetes events, whose member has the same name."""


@sizes(3)
def test_static_pod_of_another_cluster_is_not_mistaken_for_the_member(cluster, tmp_path):
    hosts, n1 = cluster.lab, cluster["n1"]
    n1.write(EVENTS, BESIDE)
    wait_until(lambda: len(n1.run("pidof", "etcd").split()) == 2, timeout=120, pause=0.5)
    with opened(hosts, tmp_path) as seen:
        seen.settled()
        assert f"static pod {MANIFEST_FILE}" in seen.row("n1").node.detail
        stop(seen, "n1")
        with opened(hosts, tmp_path / "new") as another:
            for console in (seen, another):
                console.until(lambda _: state_of(console, "n1") is RunState.STOPPED)  # noqa: B023
                assert "serves another cluster" in console.row("n1").node.detail
        seen.done("start-node", "n1")
        seen.settled()
    # Remove all traces of the member from the host. It remains in the member list.
    n1.run("mv", MANIFEST_FILE, "/root/etcd.yaml")
    wait_until(lambda: len(n1.run("pidof", "etcd").split()) == 1, timeout=120, pause=0.5)
    n1.run("rm", "-rf", "/var/lib/etcd")
    with opened(hosts, tmp_path / "alone") as alone:
        # Until all hosts have responded, the two clusters may have one vote each.
        state = alone.session.settled()
        (there,) = [row for row in state.rows if state.is_foreign(row)]
        assert there.node is not None
        assert f"static pod {EVENTS}" in there.node.detail
        # "n1" refers to our member, which has no node now.
        assert alone.row("n1").node is None
        for action in ("stop-node", "kill-node", "replace-member", "remove-member"):
            with pytest.raises(EtcdtuiError, match="the etcd of another cluster"):
                alone.session.prepare(action, there)
        before = n1.run("pidof", "etcd")
        alone.done("remove-member", "n1")
        assert n1.run("pidof", "etcd") == before

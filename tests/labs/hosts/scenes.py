"""Setups and checks that several tests on hosts share."""

import contextlib
import copy
import json
from dataclasses import replace

import pytest

from etcdtui.errors import EtcdtuiError
from etcdtui.model.cluster import RunState
from tests.cli.command import Cli
from tests.labs.hosts.clusters import link_release
from tests.labs.hosts.machines import Nic
from tests.labs.hosts.opened import Seen
from tests.labs.hosts.tls_cluster import TlsCluster
from tests.ops.actions.certs.support import Authority, run
from tests.support.tools import release


@contextlib.contextmanager
def cluster_of(lab, tmp_path, layouts, version, ca=None):
    cluster, cli = TlsCluster(lab, layouts, ca or Authority(kind="rsa")), Cli(tmp_path, timeout=300)
    own = {}
    for machine in lab.nodes:
        paths = cluster.paths(machine)
        if cluster.layouts[machine.name] not in ("kubespray", "static"):
            own[machine.name] = {
                "host_tls": {"ca": paths["ca"][0], "cert": paths["client"][0], "key": paths["client"][1]}
            }
    profile = lab.profile(lab.nodes, host_settings=own)
    cli.config(json.dumps({"profiles": {"p": profile}}))
    try:
        cluster.up(before=link_release(release(version)))
        yield cluster, lambda *args, code=0: run(cli, "certs", *args, "p", code=code)
    finally:
        for machine in lab.nodes:
            cluster.clear(machine)


def refused(seen: Seen, action: str, node: str, **options: str) -> str:
    """Assert that planning an action is refused, and return the reason with its hint."""
    seen.until(lambda s: not node or state_of(seen, node) is not RunState.UNKNOWN)
    with pytest.raises(EtcdtuiError) as refusal:
        seen.session.prepare(action, seen.row(node) if node else None, options)
    return f"{refusal.value} ({refusal.value.hint}) {' '.join(refusal.value.steps)}".rstrip()


def state_of(seen: Seen, node: str) -> RunState:
    found = seen.row(node)
    return found.node.run_state if found is not None and found.node is not None else RunState.UNKNOWN


def stop(seen: Seen, node: str) -> None:
    seen.done("stop-node", node)
    seen.until(lambda s: state_of(seen, node) is RunState.STOPPED)


NODES = ("n1", "n2", "n3")
KINDS = ("systemd", "static", "process")


def put(seen: Seen, value: bytes) -> None:
    """Write the test key."""
    row = next(row for row in seen.session.state().rows if row.reading.answered)
    api = seen.provider.dial(row.endpoint)
    api.put(b"color", value, 5)
    api.close()


def colors(seen: Seen) -> set[str]:
    """Read the test key from every responding member with linearizable reads."""
    out = set()
    for row in seen.session.fresh(3).rows:
        if row.reading.answered:
            api = seen.provider.dial(row.endpoint)
            entry = api.get(b"color", 5)
            out.add(entry.value.decode() if entry else "")
            api.close()
    return out


@contextlib.contextmanager
def second_network(lab):
    """Yield a lab whose etcd addresses are 10.214.0.x, and a function that moves hosts to 10.214.1.x."""
    view = copy.copy(lab)
    view.nodes = list(lab.nodes)

    def assign(index, address):
        machine = view.nodes[index]
        machine.run("ip", "addr", "flush", "dev", "host0", "to", "10.214.0.0/16")
        machine.run("ip", "addr", "add", f"{address}/16", "dev", "host0")
        view.nodes[index] = replace(machine, nics=(Nic(machine.nics[0].bridge, f"{address}/16"),))

    try:
        lab.jump.run("ip", "addr", "replace", "10.214.0.2/16", "dev", "inner0")
        for index in range(3):
            assign(index, f"10.214.0.{11 + index}")
        yield view, lambda *indexes: [assign(index, f"10.214.1.{11 + index}") for index in indexes]
    finally:
        for machine in (lab.jump, *lab.nodes):
            machine.run("ip", "addr", "flush", "to", "10.214.0.0/16")


RUN_LINKED_ETCD = r"""
mkdir -p /etc/systemd/system/etcd.service.d
printf '[Service]\nExecStart=\nExecStart=/opt/etcd/etcd\n' >/etc/systemd/system/etcd.service.d/older.conf
systemctl daemon-reload
"""

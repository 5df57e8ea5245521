"""Watches and controls the stand-ins for k3s, RKE2 and k0s. Nothing here ran against the real ones."""

from pathlib import Path

import pytest

from etcdtui.errors import ManagedElsewhere
from etcdtui.etcd.starts import read_starts
from etcdtui.model.cluster import RunState
from etcdtui.model.observed.facts import Role
from etcdtui.ops.engine.plan import Outcome
from etcdtui.providers.settings.facts import read_facts
from tests.labs.hosts.distributions import (
    K0S,
    K3S,
    K3S_OPENRC,
    RKE2,
    STATE,
    TOKEN,
    DistributionCluster,
    StandIn,
    running,
)
from tests.labs.hosts.lab import Lab
from tests.labs.hosts.machines import Machine
from tests.labs.hosts.opened import Seen, opened
from tests.labs.hosts.scenes import refused, state_of, stop
from tests.support.waiting import wait_until

pytestmark = pytest.mark.timeout(900)
ALL = pytest.mark.parametrize("stand_in", [K3S, K3S_OPENRC, RKE2, K0S], ids=["k3s", "openrc", "rke2", "k0s"])


def pids(machine: Machine, name: str) -> str:
    return machine.run("pgrep", "-x", name, check=False)


def procedure(seen: Seen, action: str, **options: str) -> str:
    with pytest.raises(ManagedElsewhere) as refusal:
        seen.session.prepare(action, None, options)
    return "\n".join(refusal.value.steps)


def assert_watched(seen: Seen, cluster: DistributionCluster) -> None:
    """Check the paths, the metrics and the log of n2."""
    row, own = seen.row("n2"), cluster.stand_in
    assert (row.node.data_dir, row.node.server.service.removesuffix(".service")) == (
        own.etcd_dir,
        own.service,
    )
    assert b"etcd_server_quota_backend_bytes 1.07" in seen.session.reader(row.endpoint).metrics(10).metrics
    log = seen.provider.inspector.logs.log_tail("n2", 20)
    assert len(log) == 20 and not [line for line in log if "I0102" in line or "etcd-tmp" in line]
    assert sum(line.startswith('{"level"') for line in log) > 15
    start = read_starts(seen.provider.inspector.node_access("n2").read_log(5000))[-1]
    assert start.ready_at and start.settings["data-dir"] == own.etcd_dir


@pytest.mark.long
def test_k3s_with_another_unit_and_data_directory(hosts: Lab, tmp_path: Path) -> None:
    with running(hosts, K3S) as cluster, opened(hosts, tmp_path) as seen:
        seen.settled()
        plan, shim = (
            seen.session.prepare("restart-node", seen.row("n2")),
            pids(hosts["n2"], "containerd-shim"),
        )
        assert "systemctl stop k3s-shop.service" in plan.steps[0].call
        assert any("also stops the Kubernetes API server" in note.text for note in plan.notes)
        assert "kube-apiserver on n2 is ready" in seen.done("restart-node", "n2")
        assert_watched(seen, cluster)
        stop(seen, "n3")
        assert seen.act("stop-node", "n2").outcome is Outcome.REFUSED
        text = procedure(seen, "recover-quorum", node="n2")
        reset = "/usr/local/bin/k3s server --tls-san shop.example --cluster-reset --data-dir=/srv/k3s"
        assert reset in text and TOKEN not in text
        assert "On n2: remove `server:` in /etc/rancher/k3s/config.yaml" in text
        assert f"https://{hosts['n2'].address}:6443" in text
        assert shim and pids(hosts["n2"], "containerd-shim") == shim


@pytest.mark.long
@ALL
def test_servers_are_controlled_also_without_quorum(hosts: Lab, tmp_path: Path, stand_in: StandIn) -> None:
    with running(hosts, stand_in) as cluster:
        cluster.etcdctl(hosts["n1"], "put", "kept", "yes")
        with opened(hosts, tmp_path) as seen:
            seen.settled()
            seen.done("restart-node", "n2")
            assert_watched(seen, cluster)
            assert not [
                note for note in seen.session.prepare("rolling-restart").notes if "not checked" in note.text
            ]
            shim = pids(hosts["n1"], "containerd-shim")
            seen.done("kill-node", "n1")
            assert set(shim.split()) & set(pids(hosts["n1"], "containerd-shim").split()) or stand_in is K0S
            seen.settled(timeout=90)
            for action in ("replace-member", "remove-member"):
                assert stand_in.root in refused(
                    seen, action, "n1", **{"diverged": "yes"} if "place" in action else {}
                )
            assert "etcd" in refused(seen, "settings-set", "", settings="quota-backend-bytes=3GiB")
            seen.done("stop-all", override="lab")
        for machine in hosts.nodes:
            assert not any(
                pids(machine, name) for name in ("etcd", "k3s-server", "kube-apiserver", "kubelet")
            )
        # This console has never seen a server running.
        with opened(hosts, tmp_path) as seen:
            seen.until(lambda state: [node.run_state for node in state.nodes] == [RunState.STOPPED] * 3)
            for text in (
                procedure(seen, "recover-quorum"),
                procedure(seen, "restore", snapshot="/root/a.tar.gz"),
            ):
                assert all(
                    word in text for word in (stand_in.root, stand_in.service, "On n1", "On n2", "On n3")
                )
            seen.done("start-node", "n1")
            seen.done("restart-node", "n1", override="lab")
            seen.done("start-all")
            seen.settled()
        assert cluster.etcdctl(hosts["n3"], "get", "kept", "--print-value-only") == "yes\n"


@pytest.mark.long
@ALL
def test_crash_is_explained_and_its_loop_can_be_stopped(
    hosts: Lab, tmp_path: Path, stand_in: StandIn
) -> None:
    n3 = hosts["n3"]
    with running(hosts, stand_in), opened(hosts, tmp_path) as seen:
        seen.settled()
        stop(seen, "n3")
        swap = rf"/listen-peer/s|(listen-peer-urls[:= ]+https://){n3.address}|\1192.0.2.1|"
        n3.run("sed", "-Ei.good", swap, f"{STATE}/config", f"{STATE}/flags")
        result = seen.act("start-node", "n3")
        assert result.outcome is Outcome.FAILED and "cannot assign requested address" in result.message
        seen.until(lambda _: state_of(seen, "n3") is not RunState.RUNNING)
        stop(seen, "n3")
        n3.run("sh", "-c", f"cd {STATE}; mv config.good config; mv flags.good flags")
        seen.done("start-node", "n3")
        seen.settled()


@pytest.mark.long
def test_k0s_serves_only_on_loopback(hosts: Lab, tmp_path: Path) -> None:
    with running(hosts, K0S), opened(hosts, tmp_path) as seen:
        seen.settled()
        facts = read_facts(seen.provider, seen.session.settled(), 60)
        servers = [fact for fact in facts.certificates if fact.role is Role.SERVER]
        assert len(servers) == 3 and not [fact.problems for fact in servers if fact.problems]
        notes = " ".join(note.text for note in seen.session.prepare("stop-node", seen.row("n3")).notes)
        assert "kube-apiserver on n3" in notes and "on n1" not in notes and "on n2" not in notes


@pytest.mark.long
def test_etcd_that_has_outlived_rke2_is_not_left_without_a_kubelet(hosts: Lab, tmp_path: Path) -> None:
    n1 = hosts["n1"]
    with running(hosts, RKE2):
        n1.run(*RKE2.control("stop"))
        wait_until(lambda: not pids(n1, "kubelet"), timeout=20, pause=0.1)
        with opened(hosts, tmp_path) as seen:
            seen.settled()
            assert "rke2-server.service is down" in seen.row("n1").node.detail
            before = pids(n1, "etcd")
            seen.done("start-node", "n1")
            assert (
                pids(n1, "etcd") == before
                and n1.run("systemctl", "show", "-pMainPID", RKE2.service) != "MainPID=0\n"
            )
            # rke2-killall.sh deletes the manifests.
            stop(seen, "n1")
            n1.run("sh", "-c", f"rm {RKE2.root}/agent/pod-manifests/*")
        n1.run("sed", "-i", "s/^child kubelet/setsid kubelet/", "/usr/local/bin/rke2")
        with opened(hosts, tmp_path) as seen:
            seen.until(lambda _: state_of(seen, "n1") is RunState.STOPPED)
            seen.done("start-node", "n1")
            seen.settled()
            # This kubelet outlives the unit, so a stop of etcd would not hold.
            before, result = pids(n1, "etcd"), seen.act("stop-node", "n1")
            n1.run("pkill", "-x", "kubelet")
            assert result.outcome is Outcome.FAILED and "its kubelet still runs" in result.message
            assert pids(n1, "etcd") == before

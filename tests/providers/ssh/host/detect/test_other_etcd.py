"""A member beside another etcd. Canned probes prove nothing about the script's output on a host."""

import copy
from dataclasses import replace
from unittest import mock

import pytest

from etcdtui.config.remote import SshHost
from etcdtui.providers.ssh.host import host as host_module
from etcdtui.providers.ssh.host.detect.detection import ServiceManager
from etcdtui.providers.ssh.host.detect.other_etcd import set_aside
from etcdtui.providers.ssh.host.detect.probe import OtherEtcd, ProbedProcess, ProbeResult
from etcdtui.providers.ssh.host.detect.status import describe

PEER = "--initial-advertise-peer-urls=http://10.0.0.1:2380"
MEMBER = ProbedProcess(pid=7, uid=0, argv=("etcd", "--data-dir=/srv/data", PEER), exe="/bin/etcd", cwd="/")
PACKAGE = ProbedProcess(
    pid=3,
    uid=100,
    argv=("/usr/bin/etcd",),
    exe="/usr/bin/etcd",
    cwd="/",
    cgroup="/system.slice/etcd.service",
    env={"ETCD_DATA_DIR": "/var/lib/etcd/default"},
)


@pytest.fixture
def host():
    host = host_module.Host("n1", mock.Mock(), mock.MagicMock(), SshHost())
    host.connection.tasks.submit.return_value = None
    host.kept = lambda what="": {}
    return host


def look(host, *processes):
    """Detect the host with these processes, and return the node's description."""

    def run_probe(detector, *_, **__):
        probe = ProbeResult(processes=copy.deepcopy(list(processes)), candidates={"etcd.service": True})
        set_aside(probe, detector._others)
        return probe

    with mock.patch.object(host_module._Detector, "_run_probe", run_probe):
        return describe(host.probe(full=True), host.etcd, host.configured, "")


@pytest.mark.parametrize("before", [(PACKAGE, MEMBER), (MEMBER,)], ids=["beside it", "after a reboot"])
def test_packages_etcd_does_not_take_the_place_of_a_stopped_member(host, before):
    assert look(host, *before)[2] == MEMBER.pid

    state, detail, pid = look(host, PACKAGE)
    assert (state, pid, host.etcd.data_dir) == ("stopped", None, "/srv/data")
    assert "another etcd (pid 3, etcd.service) serves another cluster from /var/lib/etcd/default" in detail


def test_member_may_move_into_a_unit_with_another_data_directory(host):
    look(host, MEMBER)
    look(host, replace(PACKAGE, argv=("/usr/bin/etcd", PEER)))
    assert host.etcd.manager is ServiceManager.SYSTEMD


def test_member_may_have_the_pid_that_another_etcd_had():
    probe = ProbeResult(processes=[MEMBER])
    set_aside(probe, [OtherEtcd("etcd.service", MEMBER.pid, PACKAGE.argv, "/var/lib/etcd/default")])
    assert (probe.processes, probe.others) == ([MEMBER], {})


@pytest.mark.parametrize(
    ("flags", "at_first", "once_confirmed"),
    [
        ([], (), ("http://localhost:2379",)),
        (["--advertise-client-urls=http://localhost:4001"], (), ("http://localhost:4001",)),
        (["--listen-client-urls=https://0.0.0.0:4001"], (), ("https://localhost:4001",)),
        (["--advertise-client-urls=http://n1:2379"], ("http://n1:2379",), ("http://n1:2379",)),
        ([PEER], ("http://localhost:2379",), ("http://localhost:2379",)),
    ],
)
def test_loopback_url_of_a_standalone_etcd_is_used_once_confirmed(host, flags, at_first, once_confirmed):
    look(host, replace(MEMBER, argv=("etcd", *flags)))
    assert host.etcd.client_urls == at_first
    host.confirm()
    assert host.etcd.client_urls == once_confirmed

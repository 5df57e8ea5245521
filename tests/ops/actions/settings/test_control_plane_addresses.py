"""The API server's part of an address change. The provider is a mock; the kubeadm lab runs the commands."""

import subprocess
from unittest.mock import Mock

import pytest

from etcdtui.errors import GuardRefused
from etcdtui.model.state.dependents import Dependent, Readiness
from etcdtui.ops.actions.addresses import _Move, _require_endpoints
from etcdtui.providers.ssh.host.kubeadm.old_address import sed_script

MOVED = {"10.0.0.1": "10.0.1.1"}


def check(readiness, *hosts):
    server = Dependent("kube-apiserver", "n1", readiness, endpoints=tuple(f"https://{h}:2379" for h in hosts))
    provider = Mock(host_access=Mock(resolve_on=lambda *_: ("10.0.0.1",)))
    _require_endpoints(provider, [server], {"n1": _Move("10.0.1.1", MOVED, MOVED, False)})


@pytest.mark.parametrize("host", ["10.0.0.1", "etcd.test"])
def test_closing_the_last_endpoint_of_a_working_api_server_is_refused(host):
    with pytest.raises(GuardRefused, match=r"first add https://10\.0\.1\.1:2379 to its --etcd-servers"):
        check(Readiness.READY, host)
    check(Readiness.READY, host, "10.0.1.1")
    check(Readiness.READY, "127.0.0.1")
    check(Readiness.NOT_READY, host)


def test_sed_swaps_whole_addresses():
    script = sed_script({"10.0.0.1": "10.0.0.2", "10.0.0.2": "10.0.0.1"})
    text = "//10.0.0.1:6443 10.0.0.2 10.0.0.11 110.0.0.1 10a0b0c1"
    result = subprocess.check_output(["sh", "-c", f"sed {script}"], input=text, text=True)
    assert result == "//10.0.0.2:6443 10.0.0.1 10.0.0.11 110.0.0.1 10a0b0c1"

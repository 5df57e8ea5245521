"""Each kind of fault on one, two and three kubelets. etcdctl judges every surface."""

import contextlib
import json
import os

import pytest

from etcdtui.exit_codes import FAILED, NO_QUORUM
from tests.labs.kubeadm.statefulset import OURS
from tests.labs.kubeadm.workers import OLD_IMAGE
from tests.support.waiting import wait_until
from tests.verdict.staged import FAULTS, PEER_TRAFFIC, Surfaces, dropped, on_finding
from tests.verdict.world import Fault

pytestmark = pytest.mark.long
PODS = ("etcd-0", "etcd-1", "etcd-2")


class Stage:
    def __init__(self, etcd):
        self.etcd = etcd
        self.hidden = set()
        self.addresses = {}

    def writes(self):
        if 1 in self.hidden:
            return False
        with contextlib.suppress(RuntimeError, OSError):
            self.addresses = {
                name: pod["status"].get("podIP") for name, pod in self.etcd.place.pods().items()
            }
        for number, pod in enumerate(PODS, 1):
            if number not in self.hidden and self.addresses.get(pod):
                with contextlib.suppress(RuntimeError):
                    return self.etcd.etcdctl(self.addresses[pod], "--command-timeout=2s", "put", "a", "1")
        return False

    def _set_image(self, pod, image):
        self.etcd.place.run("set", "image", f"pod/{pod}", f"etcd={image}")

    def _recreate(self, pod):
        """End the kubelet's back-off."""
        self.etcd.place.run("delete", "pod", pod, "--grace-period=1", "--wait=false")

    @contextlib.contextmanager
    def __call__(self, fault, number):
        pod = PODS[number - 1]
        machine = self.etcd.workers.nodes[number - 1]
        volume = f"/srv/{self.etcd.place.name}-{machine.name}-0"
        find_pid = ("pgrep", "-f", f"^[^ ]*etcd .*{pod}")
        pid = machine.run(*find_pid, check=False).strip()
        with contextlib.ExitStack() as stack:
            if fault in (Fault.DEAD, Fault.HIDDEN):
                self._lose_machine(stack, fault, number)
            elif fault is Fault.ISOLATED:
                stack.enter_context(dropped(machine.init(), *PEER_TRAFFIC, hook="forward"))
            elif fault is Fault.FROZEN:
                # The liveness probe restarts a frozen etcd.
                loop = f"while :; do pkill -STOP -f '{find_pid[-1]}'; sleep 0.1; done"
                machine.run("systemd-run", "--unit=freeze", "sh", "-c", loop)
                stack.callback(self._recreate, pod)
                stack.callback(machine.run, "systemctl", "stop", "freeze")
            else:
                assert pid
                stack.callback(self._recreate, pod)
                self._set_image(pod, "a::b")
                wait_until(lambda: not machine.run(*find_pid, check=False), f"{pod} exits", 90)
            if fault is Fault.NO_DISK:
                machine.run("sh", "-ec", f"mkdir {volume}.kept; mv {volume}/* {volume}.kept")
                stack.callback(machine.run, "sh", "-ec", f"rm -rf {volume}/*; mv {volume}.kept/* {volume}")
                self._set_image(pod, OLD_IMAGE)
            yield

    def _lose_machine(self, stack, fault, number):
        workers = self.etcd.workers
        machine = workers.nodes[number - 1]
        self.hidden.add(number)
        stack.callback(self.hidden.remove, number)
        if number > 1:
            stack.enter_context(
                (workers.powered_off if fault is Fault.DEAD else workers.cut_off)(machine.name)
            )
            wait_until(lambda: not workers.is_ready(machine.name), "the node is not Ready", 180, 1)
        elif fault is Fault.HIDDEN:
            stack.enter_context(dropped(os.getpid(), "tcp sport 6443"))
        else:
            machine.power(False)
            stack.callback(wait_until, self._has_api, "the API server answers", 300, 1)
            stack.callback(machine.power, True)

    def _has_api(self):
        with contextlib.suppress(RuntimeError, OSError):
            return self.etcd.workers.kube.run("get", "--raw=/readyz")
        return False


@pytest.fixture
def stage(etcd, tmp_path):
    etcd.install(OURS)
    etcd.use(etcd.place.kube.kubeconfig, on_finding=on_finding(tmp_path), timeout=2)
    return Stage(etcd)


@pytest.mark.parametrize("fault", FAULTS)
def test_all_surfaces_agree_with_etcdctl(stage, fault):
    # The first machine also has the API server.
    last_code = FAILED if fault in (Fault.DEAD, Fault.HIDDEN) else NO_QUORUM
    with Surfaces(stage.etcd.cli, stage.writes) as surfaces:
        surfaces.escalate(stage, fault, PODS, last_code=last_code)


def test_alert_stays_open_while_the_fault_changes_and_the_printed_recovery_works(stage):
    etcd = stage.etcd
    with Surfaces(etcd.cli, stage.writes) as surfaces:
        surfaces.assert_healthy()
        with stage(Fault.ISOLATED, 2), stage(Fault.ISOLATED, 3):
            surfaces.assert_outage()
            with etcd.workers.powered_off("n2", "n3"):
                surfaces.console.wait_for("etcd-1, etcd-2 are unreachable", 180)
                first = surfaces.assert_outage()
                assert first["manual"].startswith("bring n2 or n3 back")
                assert "quorum" in surfaces.open_alerts()
                surfaces.follow_last_resort(first)
    etcd.assert_intact()
    findings = json.loads(etcd.cli("diagnose", "-o", "json").stdout)
    (shared,) = (finding for finding in findings if finding["code"] == "voters-share-machine")
    assert shared["message"].startswith("etcd-0, etcd-1, etcd-2 run on n1")

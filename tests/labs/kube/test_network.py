"""Network faults between real pods, with and without a shell in the image."""

import pytest

from tests.cli.command import Cli
from tests.support.firewall import assert_found_and_repaired, diagnosed
from tests.support.kube import image

pytestmark = [pytest.mark.kube, pytest.mark.timeout(600)]


def block_and_repair(place, cli, target, pod, hook, verdict):
    pods = place.pods()
    addresses = {name: own["status"]["podIP"] for name, own in pods.items()}
    addresses |= {
        f"{name}.{own['spec']['subdomain']}.{place.name}.svc.cluster.local": addresses[name]
        for name, own in pods.items()
    }
    assert_found_and_repaired(cli, target, pod, place.pid_of(pod), addresses, hook, verdict)


@pytest.mark.long
@pytest.mark.parametrize(
    ("has_shell", "hook", "verdict"),
    [
        (False, "input", "drop"),
        (False, "output", "reject"),
        (True, "output", "drop"),
    ],
)
def test_blocked_peer_port(in_the_lab, place, tmp_path, has_shell, hook, verdict):
    place.config_files(3, image=image().replace("-distroless", "") if has_shell else image())
    place.wait_ready(3)
    cli = Cli(tmp_path, {"KUBECONFIG": place.kube.kubeconfig})
    block_and_repair(place, cli, ("--context", place.kube.context, "-n", place.name), "etcd-2", hook, verdict)


@pytest.mark.long
def test_helm_release_is_quiet_until_a_port_is_blocked(helm):
    helm.install("probing", 3)
    problems, links = diagnosed(helm.cli, "db")
    assert (problems, set(links.values())) == ([], {"ok"})
    block_and_repair(helm.place, helm.cli, ["db"], "db-etcd-1", "input", "drop")
    helm.assert_intact(3)

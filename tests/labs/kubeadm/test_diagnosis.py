"""The diagnosis of static pods, whose probes run on the host with the certificates of the container."""

from tests.labs.kubeadm.commands import sizes
from tests.support.firewall import assert_found_and_repaired, diagnosed


@sizes(3)
def test_control_plane_is_quiet_until_a_port_is_blocked(cluster, cli):
    problems, links = diagnosed(cli, "prod")
    assert (problems, set(links.values())) == ([], {"ok"})
    addresses = {name: cluster[name].address for name in ("n1", "n2", "n3")}
    assert_found_and_repaired(cli, ["prod"], "n2", cluster["n2"].init(), addresses, "input", "drop")
    cluster.assert_works()

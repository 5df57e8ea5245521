"""Tests findings that need information from the member's host."""

from __future__ import annotations

from pathlib import Path

import pytest

from tests.cli.command import Cli
from tests.cli.incidents import resolve_incident
from tests.labs.hosts.clusters import LabCluster
from tests.labs.hosts.lab import Lab
from tests.providers.local.support import wait_until

pytestmark = pytest.mark.timeout(240)


def test_member_at_its_memory_limit_is_reported(lab: Lab, cluster: LabCluster, tmp_path: Path) -> None:
    """If the limit is enforced, the member is killed immediately and its journal shows that."""
    node = lab.nodes[1]

    def limit(size: str) -> None:
        node.run("systemctl", "set-property", "--runtime", "etcd.service", f"MemoryMax={size}")

    cli = Cli(tmp_path)
    cli.config(f"profiles: {{lab: {{kind: ssh, hosts: [n1, n2, n3], ssh_config: {lab.ssh_config}}}}}\n")
    limit("12M")
    try:
        resolve_incident(
            "A member reaches its memory limit.", cli, "lab",
            manual=lambda _: (limit("infinity"), node.run("systemctl", "start", "etcd.service")),
            remaining=("memory", "restarts", "known issues"),
        )  # fmt: skip
    finally:
        limit("infinity")
        node.run("systemctl", "start", "etcd.service")
    wait_until(cluster.is_well, "the cluster is well again", 60)

"""Tests findings that need information from the member's host."""

from __future__ import annotations

from pathlib import Path

import pytest

from etcdtui.model.findings.rules import ranked
from etcdtui.model.health import Finding
from tests.labs.hosts.clusters import LabCluster
from tests.labs.hosts.lab import Lab
from tests.labs.hosts.opened import opened
from tests.providers.local.support import wait_until

pytestmark = pytest.mark.timeout(240)


def test_member_at_its_memory_limit_is_reported(lab: Lab, cluster: LabCluster, tmp_path: Path) -> None:
    """If the limit is enforced, the member is killed immediately and its journal shows that."""
    node = lab.nodes[1]

    def limit(size: str) -> None:
        node.run("systemctl", "set-property", "--runtime", "etcd.service", f"MemoryMax={size}")

    limit("12M")
    try:
        with opened(lab, tmp_path) as seen:
            seen.session.read_metrics(0.5)

            def first() -> Finding | None:
                return next(iter(ranked(seen.session.diagnose().findings)), None)

            wait_until(lambda: (found := first()) is not None and found.check == "memory", "it is the first")
            limit("infinity")
            wait_until(lambda: seen.session.snapshot().nodes[1].memory_limit is None, "the limit is gone")
    finally:
        limit("infinity")
        node.run("systemctl", "start", "etcd.service")
    wait_until(cluster.is_well, "the cluster is well again", 60)

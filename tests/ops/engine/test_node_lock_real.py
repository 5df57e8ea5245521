"""The node lock, which works while etcd is down. Tested across processes with real members."""

import subprocess
import sys
import time
from pathlib import Path

import pytest

from etcdtui.config.profiles import ChangeLock
from etcdtui.ops.engine.lock import LockOwner, held
from etcdtui.ops.engine.plan import Outcome
from etcdtui.providers.local.provider import LocalProvider
from etcdtui.providers.process_identity import ProcessIdentity
from tests.providers.local.support import node
from tests.support.consoles import cluster, console, do, done, ready
from tests.support.etcd import etcdctl
from tests.support.timeouts import scaled_timeout

HOLDER = """
import sys, time
from pathlib import Path
from etcdtui.ops.engine.lock import holder_of
from etcdtui.ops.engine.plan import Plan
from etcdtui.providers.local.provider import LocalProvider
plan = Plan("x", "restore", "restore a snapshot", "demo", None, ())
lock = LocalProvider(Path(sys.argv[1])).locking.lock_nodes(holder_of(plan).encode().decode())
print("held", flush=True)
time.sleep(60)
"""
"""Script that acts as another console in the middle of a restore."""


@pytest.mark.timeout(60)
def test_node_lock_blocks_plans_without_quorum_until_its_holder_exits(tmp_path: Path) -> None:
    with cluster(tmp_path / "c", 3) as provider, console(provider, tmp_path) as session:
        ready(session, 3)
        done(do(session, "stop-all", override="demo"))
        other = subprocess.Popen(
            [sys.executable, "-c", HOLDER, str(provider.directory)], stdout=subprocess.PIPE, text=True
        )
        try:
            assert other.stdout is not None and other.stdout.readline() == "held\n"
            plan = session.prepare("start-all")
            (lock,) = (v for v in session.verdicts(plan) if v.check == "change-lock")
            assert not lock.ok and "has locked the cluster: restore a snapshot" in lock.reason
            refused = session.execute(plan, override="demo")
            assert refused.outcome is Outcome.REFUSED, refused.message
            assert "has locked the cluster: restore a snapshot" in refused.message
            assert not refused.overridable
        finally:
            other.kill()
            other.wait(scaled_timeout(10))
        done(session.execute(plan))
        notes = [line["result"] for line in session.audit.read() if line["phase"] == "lock"]
        assert any("the nodes are locked until the plan ends; no endpoint answers" in note for note in notes)


@pytest.mark.timeout(60)
def test_stale_lock_key_in_a_stopped_cluster_does_not_abort_start_all(
    tmp_path: Path,
) -> None:
    """The plan that stopped all members could not delete the key, and a new leader renews its lease."""
    with cluster(tmp_path / "c", 1) as provider, console(provider, tmp_path) as session:
        ready(session, 1)
        elsewhere = ProcessIdentity("bastion", "another boot", 1, "1")
        left = LockOwner("ops@bastion", elsewhere, "p1", "stop n1", time.time() - 1)
        url = node(provider, "n1").client_urls[0]
        etcdctl([url], "put", ChangeLock().key, left.encode().decode())
        provider.shutdown(everything=True)
        session.fresh(5)
        notes: list[str] = []
        with held(ChangeLock(), session.prepare("start-all"), session, notes.append) as lock:
            LocalProvider(provider.directory).lifecycle.plan_start("n1").run()
            assert lock.check(ready(session, 1)) == ""
            assert notes[-1] == f"{ChangeLock().key} is held until the plan ends"

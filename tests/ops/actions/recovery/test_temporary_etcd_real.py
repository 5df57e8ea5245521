"""etcd reports that it is ready before it handles signals. A signal in between ends it without a flush.

These tests widen that gap to a whole election: they take an earlier line of etcd's log for its readiness.
"""

import pytest

from etcdtui.providers.offline import sole_member
from tests.ops.actions.recovery.stores import NAME, value
from tests.providers.local.support import etcdctl
from tests.support.consoles import cluster, console, done, prepare, ready
from tests.support.tools import OLD_TOO

RARE_FLUSHES = "--backend-batch-interval=1h"


@pytest.mark.timeout(120)
@pytest.mark.parametrize("version", OLD_TOO)
def test_recovery_waits_until_the_temporary_etcd_handles_signals(tmp_path, monkeypatch, version):
    script = sole_member.SCRIPT.replace(sole_member.READY, "forcing restart")
    slow = f"--force-new-cluster --initial-election-tick-advance=false {RARE_FLUSHES}"
    monkeypatch.setattr(sole_member, "SCRIPT", script.replace("--force-new-cluster", slow))

    with (
        cluster(tmp_path / "c", 3, version, (RARE_FLUSHES,)) as provider,
        console(provider, tmp_path) as session,
    ):
        leader = ready(session).leader_row.name
        etcdctl(provider, "defrag")  # flushes the database
        etcdctl(provider, "put", "color", "green")
        for name in provider.node_names():
            provider.lifecycle.plan_kill(name).run()
        assert provider.inspector.inspect_data(leader).unapplied_writes

        plan = prepare(session, "recover-quorum", options={"node": leader})
        done(session.execute(plan, override=NAME))
        assert value(provider, leader) == "green"

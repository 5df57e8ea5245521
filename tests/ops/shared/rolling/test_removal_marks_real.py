"""An upgrade to 3.6 after a real etcd 3.5 has marked its own members as removed."""

import pytest

from etcdtui.errors import GuardRefused
from etcdtui.ops.shared.rolling import removal_marks
from etcdtui.providers.local.cluster import cluster_version
from tests.providers.local.support import demo, wait_healthy
from tests.support.consoles import console, do, done, ready
from tests.support.etcd import etcdctl
from tests.support.tools import release
from tests.support.waiting import wait_until


@pytest.mark.slow
@pytest.mark.timeout(400)
def test_upgrade_is_refused_until_a_restore_has_cleared_the_marks(tmp_path, monkeypatch):
    with demo(tmp_path / "c", 3, version="3.4") as provider, console(provider, tmp_path) as session:
        ready(session)
        # The change lock of a plan would be the v3 write that avoids the marks.
        for node in provider.nodes():
            provider.lifecycle.plan_stop(node.name).run()
            provider.lifecycle.plan_switch(node.name, release("3.5")).run()
            provider.lifecycle.plan_start(node.name).run()
            wait_healthy(provider)
        wait_until(lambda: cluster_version(provider.seeds()[0]).startswith("3.5"), "cluster version", 30)
        etcdctl(provider.seeds(), "put", "kept", "yes")
        pids = [node.pid for node in provider.nodes()]

        for _ in ("from the files", "through the API, as for pods"):
            with pytest.raises(GuardRefused, match="marks current members as removed"):
                do(session, "upgrade", override="demo", version=release("3.6"))
            monkeypatch.setattr(removal_marks, "read_data", lambda *_: {})
        assert [node.pid for node in provider.nodes()] == pids

        snapshot = str(tmp_path / "saved.db")
        etcdctl(provider.seeds()[:1], "snapshot", "save", snapshot)
        done(do(session, "restore", override="demo", snapshot=snapshot))
        done(do(session, "upgrade", version=release("3.6")))

        assert {status.version for status in ready(session).answers} == {release("3.6")}
        assert "yes" in etcdctl(provider.seeds(), "get", "kept")

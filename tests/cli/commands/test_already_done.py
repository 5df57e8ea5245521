"""A node reaches the requested state between planning and the guards, as when systemd restarts etcd."""

import pytest

from etcdtui.cli.commands import actions
from etcdtui.runtime.session import Session


@pytest.mark.slow
def test_start_of_a_node_that_restarted_meanwhile_is_unchanged(demo, monkeypatch: pytest.MonkeyPatch):
    execute, decide = Session.execute, actions.decide

    def restart_then_execute(session, plan, **options):
        session.provider.lifecycle.plan_start("n3").run()
        return execute(session, plan, **options)

    def restart_then_decide(args, session, plan):
        session.provider.lifecycle.plan_start("n3").run()
        session.fresh(5)
        return decide(args, session, plan)

    for hook in ((Session, "execute", restart_then_execute), (actions, "decide", restart_then_decide)):
        assert demo("kill", "n3", "demo", "--yes").returncode == 0
        with monkeypatch.context() as patch:
            patch.setattr(*hook)
            result = demo("start", "n3", "demo", "--yes")
        assert (result.returncode, result.stderr) == (0, "")
        assert result.stdout.splitlines()[-1].startswith("unchanged: n3 ")

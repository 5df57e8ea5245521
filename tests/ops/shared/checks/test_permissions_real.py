"""A plan that needs etcd's root role is refused before its first change. Uses real etcd processes."""

import pytest

from etcdtui.etcd.access import Credentials
from etcdtui.ops.engine.plan import Outcome
from etcdtui.providers.endpoints import EndpointsProvider
from tests.support.consoles import do, done, prepare, ready, session_on
from tests.support.etcd import running


@pytest.mark.slow
@pytest.mark.timeout(120)
def test_history_stays_unless_the_login_may_also_defragment(tmp_path):
    with running(tmp_path / "kv", 1, "3.4", extra=("--bcrypt-cost=4",)) as cluster:
        for words in ("put k 1", "put k 2", "user add root:r", "user grant-role root root", "user add app:a"):
            cluster.etcdctl(*words.split(), version="3.4")
        cluster.etcdctl("auth", "enable", version="3.4")

        def session(login):
            return session_on(EndpointsProvider("lab", cluster.urls, credentials=login), tmp_path)

        for login in (None, Credentials("app", "a")):
            with session(login) as limited:
                ready(limited, 1)
                plan = prepare(limited, "free-space", options={"before_alarm": True})
                assert [refusal.check for refusal in plan.refusals] == ["root-role"]
                assert do(limited, "free-space", override="lab", before_alarm=True).outcome is Outcome.REFUSED
        assert "1" in cluster.etcdctl("--user=root:r", "get", "k", "--rev=2", version="3.4")

        with session(Credentials("root", "r")) as full:
            ready(full, 1)
            done(do(full, "free-space", override="lab", before_alarm=True))

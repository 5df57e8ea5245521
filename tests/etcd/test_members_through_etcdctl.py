"""Membership changes through etcdctl, which is used where no tunnel reaches etcd."""

from etcdtui.errors import EtcdError
from etcdtui.etcd.etcdctl import CtlEndpoint
from etcdtui.providers.endpoints import target
from tests.support.etcd import etcdctl, joining, running
from tests.support.etcdctl_runner import etcdctl_runner
from tests.support.releases import USUAL
from tests.support.waiting import wait_until


def test_learner_is_added_updated_and_promoted(tmp_path):
    """Older versions of etcd promote a learner when it is updated."""
    with running(tmp_path, 1, USUAL) as cluster:
        api = CtlEndpoint(target(cluster.urls[0]), etcdctl_runner())
        learner = joining(cluster, "new")

        member = api.member_add(["http://127.0.0.1:1"], 30, learner=True)
        assert member.is_learner
        api.member_update(member.id, [learner.peer_url], 30)
        learner.start()
        wait_until(lambda: api.member_promote(member.id, 30) is None, "it is in sync", ignore=EtcdError)

        expected = f"{member.hex_id}, started, new, {learner.peer_url}, {learner.client_url}, false"
        wait_until(lambda: expected in etcdctl(cluster.urls[:1], "member", "list"))

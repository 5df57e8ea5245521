"""Membership changes through etcdctl, which is used where no tunnel reaches etcd."""

import subprocess

from etcdtui.errors import EtcdError
from etcdtui.etcd.etcdctl import CtlEndpoint, EtcdctlResult
from etcdtui.providers.endpoints import target
from tests.support.etcd import etcdctl, joining, running
from tests.support.releases import USUAL
from tests.support.tools import etcd
from tests.support.waiting import wait_until


def run(argv, stdin, timeout):
    argv = [etcd(tool="etcdctl"), *argv]
    done = subprocess.run(argv, input=stdin, capture_output=True, text=True, timeout=timeout, check=False)
    return EtcdctlResult(done.returncode, done.stdout, done.stderr)


def test_learner_is_added_updated_and_promoted(tmp_path):
    """Older versions of etcd promote a learner when it is updated."""
    with running(tmp_path, 1, USUAL) as cluster:
        api = CtlEndpoint(target(cluster.urls[0]), run)
        learner = joining(cluster, "new")

        member = api.member_add(["http://127.0.0.1:1"], 30, learner=True)
        assert member.is_learner
        api.member_update(member.id, [learner.peer_url], 30)
        learner.start()
        wait_until(lambda: api.member_promote(member.id, 30) is None, "it is in sync", ignore=EtcdError)

        expected = f"{member.hex_id}, started, new, {learner.peer_url}, {learner.client_url}, false"
        wait_until(lambda: expected in etcdctl(cluster.urls[:1], "member", "list"))

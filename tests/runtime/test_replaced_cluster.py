"""Detects that a real cluster was replaced by another one at the same addresses."""

import shutil
import time
from pathlib import Path

import pytest

from etcdtui.etcd.rpc import dial
from etcdtui.providers.endpoints import EndpointsProvider, target
from etcdtui.runtime.polling import step
from etcdtui.runtime.session import Session
from tests.runtime.watch import Watch, settled
from tests.support.etcd import running
from tests.support.waiting import wait_until

PEER = "http://127.0.0.1:9"


@pytest.mark.slow
@pytest.mark.parametrize(
    ("token", "told"), [("another", "another cluster responds"), ("", "revision went back from 31 to 1")]
)
def test_replaced_cluster_is_reported(
    token: str, told: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """With the same token, the new cluster also has the same IDs."""
    # Disable the periodic refresh, so that only a detected change rereads the member list.
    monkeypatch.setattr(step, "MEMBER_LIST_INTERVAL", float("inf"))
    with running(tmp_path / "etcd", 1) as cluster:
        (member,) = cluster.procs
        etcd = dial(target(member.client_url))
        for _ in range(30):
            etcd.put(b"key", b"", 5)
        etcd.close()
        session, watch = (
            Session(EndpointsProvider("test", cluster.urls), profile="test", refresh=0.2),
            Watch(),
        )
        session.subscribe(watch)
        session.start()
        try:
            watch.until(lambda shot: settled(1)(shot) and shot.answers[0].revision == 31)
            member.kill()
            shutil.rmtree(member.data_dir)
            if token:
                member.argv[member.argv.index("--initial-cluster-token") + 1] = token
            member.start()
            cluster.wait_healthy()
            watch.until(settled(1), since=time.monotonic())
            cluster.change("add", "next", "--learner", "--peer-urls", PEER)
            watch.until(lambda shot: any(PEER in each.peer_urls for each in shot.members))
            wait_until(lambda: any(told in event.text for event in session.events()), told)
        finally:
            session.close()

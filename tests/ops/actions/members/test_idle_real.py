"""Members join an aged cluster that has no writer. etcd often leaves them stuck there (`engine.idle`)."""

from concurrent.futures import ThreadPoolExecutor

import pytest

from tests.support.consoles import cluster, console, do, done, ready


@pytest.mark.long
def test_members_join_an_idle_cluster_through_a_snapshot(tmp_path):
    with (
        cluster(tmp_path, 1, options=("--snapshot-count=1000",)) as provider,
        console(provider, tmp_path) as session,
    ):
        writer = session.writer(ready(session, 1).leader_id)
        with ThreadPoolExecutor(16) as pool:
            list(pool.map(lambda _: writer.put(b"key", b"value", 30), range(6500)))
        for _ in range(3):
            done(do(session, "scale", voters=3))
            done(do(session, "scale", voters=1))
        assert ready(session, 1).answers[0].revision > 6500

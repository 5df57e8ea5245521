"""Reviews on real etcd with keys like Patroni's. tests/aged/test_patroni.py checks the claims on Patroni."""

import contextlib
import json
from unittest.mock import Mock

import pytest

from etcdtui.errors import DeadlineExceeded
from etcdtui.etcd import patroni
from etcdtui.ops.engine.plan import Step
from etcdtui.ops.shared.clients.patroni import interrupts_quorum
from tests.ops.reviews import review as answers_to
from tests.ops.stored_args import step_args
from tests.ops.worlds import simple
from tests.support.aged_state import Gateway, agreed_state
from tests.support.consoles import cluster, console, prepare, ready
from tests.support.etcd import etcdctl
from tests.support.notes import note_lines
from tests.support.tools import OLD
from tests.support.waiting import wait_until


def keys_of(path, **config):
    return {f"{path}/initialize": "7312345678901234567", f"{path}/config": json.dumps(config)}


def put(api, values):
    for key, value in values.items():
        api.put(key.encode(), value.encode(), 20)


@pytest.mark.parametrize(
    ("size", "down", "steps", "interrupts"),
    [
        (3, (), "node.stop:1 node.start:1 node.stop:2 node.start:2 node.renew:3", False),
        (3, (), "node.stop:1 node.kill:2", True),
        (3, (3,), "node.restart:3 node.restart:2", False),
        (3, (3,), "node.restart:2", True),
        (3, (), "member.remove:3 node.stop:3 member.remove:2 node.stop:2", False),
        (3, (3,), "member.remove:2", True),
        (3, (2, 3), "node.start:2", False),
        (3, (), "node.reconfigure:1 node.reconfigure:2", False),
        (2, (), "node.reconfigure:1", True),
        (1, (), "member.defrag:1", True),
        (1, (), "member.add:2", True),
        (1, (), "member.promote:2 member.add:3", False),
    ],
)
def test_quorum_is_followed_through_the_steps(size, down, steps, interrupts):
    pairs = (word.split(":") for word in steps.split())
    plan = [
        Step(step_args(verb, node=f"n{n}", member=int(n), restart="rolling", learner=False), "", "")
        for verb, n in pairs
    ]
    assert interrupts_quorum(plan, simple(size, down)) is interrupts


@pytest.mark.slow
def test_review_depends_on_quorum_pause_and_failsafe_mode(tmp_path):
    with (
        cluster(tmp_path / "c", 3, OLD, ("--enable-v2=true",)) as provider,
        console(provider, tmp_path) as session,
    ):

        def review(action, node="", **options):
            lines = note_lines(prepare(session, action, node, options))
            return "\n".join(line for line in lines if "Patroni (" in line)

        api = session.writer(ready(session).leader_id)
        put(api, keys_of("/a/b") | {"/a/b/initialize": "yes"} | keys_of("/a/c") | {"/a/c/config": "["})
        assert review("stop-all") == ""
        put(api, keys_of("/service/shop", retry_timeout=7) | keys_of("/x/y/safe/2", failsafe_mode="on"))
        for key, value in keys_of("/db/old", pause=True).items():
            Gateway(provider.seeds()[0]).v2("PUT", key, value=value)
        agreed_state(provider.seeds())
        assert review("rolling-restart") == review("stop-node", "n1") == ""
        text = review("stop-all")
        assert "about 7 s; run `patronictl pause --wait shop` first" in text
        assert "(failsafe_mode); run `patronictl pause --wait safe --group 2`" in text
        assert "(old) is paused, so" in text and "pause --wait old" not in text
        assert text.count("patronictl resume") == 3

        def against_restore():
            plan = prepare(session, "restore", options={"snapshot": snapshot})
            return [a.reason for a in answers_to(plan, session.state()) if a.check == "patroni-state"]

        snapshot = str(tmp_path / "saved.db")
        put(api, {"/service/shop/leader": "pg1"})
        agreed_state(provider.seeds())
        etcdctl(provider.seeds()[:1], "snapshot", "save", snapshot)
        assert against_restore() == []
        put(api, {"/service/shop/leader": "pg2"})
        assert "makes pg1 the leader of Patroni (shop), but its primary is pg2" in against_restore()[0]

        provider.lifecycle.plan_kill("n2").run()
        provider.lifecycle.plan_kill("n3").run()
        wait_until(lambda: session.fresh(20).leader_id is None, "quorum is lost")
        text = review("recover-quorum", node="n1")
        assert "`patronictl pause --wait shop` cannot work" in text and "(old) is paused, so" in text

        provider.lifecycle.plan_kill("n1").run()
        wait_until(lambda: not session.fresh(20).answers, "no member responds")
        assert "its primary is unknown" in against_restore()[0]


def test_search_skips_large_directories(tmp_path, monkeypatch):
    monkeypatch.setattr(patroni, "PAGE_SIZE", 8)
    monkeypatch.setattr(patroni, "MAX_PAGES", 14)
    with cluster(tmp_path, 1) as provider, contextlib.closing(provider.dial(provider.seeds()[0])) as api:
        agreed_state(provider.seeds())
        for pattern in ("/app/%d/x", "/flat%d", "/registry/pods/%d", "/service/a/%d"):
            api.change(
                "Txn", 20, success=[{"request_put": {"key": (pattern % n).encode()}} for n in range(128)]
            )
        for path in ("/apq/one", "/pg/two", "/service/three", "/z/four"):
            put(api, keys_of(path))
        counted = Mock(wraps=api)
        with pytest.raises(DeadlineExceeded):
            patroni.find_clusters(counted, 0)
        clusters = patroni.find_clusters(counted, 60)
        assert [found.scope for found in clusters] == ["one", "two", "three", "four"]
        assert counted.read_range.call_count == 14
        assert "too many keys" in patroni.search_clusters(api, 60, with_v2=False).errors[0].message

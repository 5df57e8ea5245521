"""Rolling restarts of real etcd under write load."""

from dataclasses import replace
from pathlib import Path

import pytest

from etcdtui.ops.actions.rolling import ROLLING_RESTART
from etcdtui.ops.engine.action import Request
from etcdtui.ops.engine.executors import EXECUTORS
from etcdtui.ops.engine.plan import Outcome
from tests.ops.actions.rolling.contexts import context_of
from tests.ops.actions.rolling.planning import verbs
from tests.ops.reviews import run
from tests.ops.stored_args import step_args
from tests.providers.local.support import demo, etcdctl, healthy, wait_healthy
from tests.support.etcd import freeze
from tests.support.timeouts import scaled_timeout
from tests.support.waiting import wait_until
from tests.support.writer import ELECTIONS, Writer


@pytest.mark.timeout(150)
@pytest.mark.parametrize(("count", "version"), [(3, "3.4"), pytest.param(5, "3.5", marks=pytest.mark.long)])
@pytest.mark.slow
def test_rolling_restart_loses_no_writes(tmp_path: Path, count: int, version: str) -> None:
    with demo(tmp_path / "c", count, version=version) as provider:
        wait_healthy(provider)
        context = context_of(provider, tmp_path)
        before = {n.name: n.pid for n in provider.nodes()}
        with Writer(provider.seeds()) as writer:
            plan = ROLLING_RESTART.plan(Request(context.fresh(5), provider, plan_id="p1"))
            leader = context.state().leader_id
            result = run(plan, context)
            assert result.outcome is Outcome.DONE, result.message
            tally = writer.verify()
        after = {n.name: n.pid for n in provider.nodes()}
        assert all(after[name] not in (None, pid) for name, pid in before.items())
        assert context.fresh(5).leader_id not in (None, leader)
        again = EXECUTORS["leader.move"](
            step_args("leader.move", {"from": leader, "target": plan.member_ids[0]}), context
        )
        assert again.endswith("leads already")
        assert tally.lost == ()
        assert tally.acknowledged > 100 / scaled_timeout(1)
        assert tally.longest_gap < scaled_timeout(ELECTIONS)
        context.close()


def test_writer_notices_a_lost_write_and_a_gap(tmp_path: Path) -> None:
    # Use 3.4, because etcd 3.5.0 to 3.5.2 can lose a write if killed while applying it (etcd issue 13766).
    with demo(tmp_path, 1, "3.4") as provider:
        wait_healthy(provider)
        with Writer(provider.seeds()) as writer:
            writer.wait_for(5)
            provider.lifecycle.plan_kill("n1").run()
            assert not healthy(provider.seeds()[0])
            # The writer pauses between writes, so wait until one has failed.
            wait_until(lambda: bool(writer.errors), "a write fails")
            provider.lifecycle.plan_start("n1").run()
            writer.wait_for(5)
            writer.stop()
            etcdctl(provider, "del", "writer/00000003")
            etcdctl(provider, "put", "writer/00000004", "something else")
            acknowledged, lost, gap = writer.verify()
        assert acknowledged >= 10
        assert lost == (3, 4)
        assert gap > 0.1


@pytest.mark.slow
@pytest.mark.timeout(90)
def test_frozen_node_is_restarted_first(tmp_path: Path) -> None:
    with demo(tmp_path / "c", 3) as provider:
        wait_healthy(provider)
        context = context_of(provider, tmp_path)
        victim = next(r.node for r in context.fresh(5).rows if r.state != "leader")
        assert victim is not None
        process = provider._cluster.node(victim.name).process()
        assert process is not None
        freeze(process.pid)
        context.read_timeout = 0.7
        plan = ROLLING_RESTART.plan(Request(context.fresh(5), provider, plan_id="p2"))
        assert verbs(plan)[:2] == [f"stop {victim.name}", f"start {victim.name}"]
        short = replace(plan, steps=plan.steps[:2])
        result = run(short, context)
        assert result.outcome is Outcome.DONE, result.message
        context.close()

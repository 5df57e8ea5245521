"""Upgrades and downgrades of a real etcd with a concurrent writer, including partial rollbacks."""

from dataclasses import replace
from pathlib import Path

import pytest

from etcdtui.errors import GuardRefused, Refused
from etcdtui.etcd.access import Target
from etcdtui.etcd.api import EtcdWriter
from etcdtui.etcd.etcdctl import CtlEndpoint
from etcdtui.model.releases.versions import Version
from etcdtui.ops.actions import rolling as actions
from etcdtui.ops.engine.action import Request
from etcdtui.ops.engine.executors import EXECUTORS
from etcdtui.ops.engine.plan import Outcome, Plan
from etcdtui.ops.engine.records.audit import AuditLog
from etcdtui.ops.shared.backups.snapshots import directory_for, snapshot_status
from etcdtui.ops.shared.rolling.passwords import check_passwords
from etcdtui.ops.shared.saving.first_snapshot import with_first_snapshot
from etcdtui.providers.local.cluster import cluster_version
from etcdtui.providers.local.demo import open_demo
from etcdtui.providers.local.provider import LocalProvider
from tests.ops.actions.rolling.contexts import context_of
from tests.ops.reviews import facts_of, run
from tests.ops.stored_args import step_args
from tests.providers.local.support import QUICK, demo, wait_healthy
from tests.support.consoles import cluster, console, do, done, prepare, ready
from tests.support.etcd import etcdctl, running
from tests.support.etcdctl_runner import etcdctl_runner
from tests.support.provider import DirectContext, ProcProvider
from tests.support.timeouts import scaled_timeout
from tests.support.tools import etcd, release
from tests.support.waiting import wait_until
from tests.support.writer import ELECTIONS, Writer


class OldEtcdctl(ProcProvider):
    """A provider that queries the members with an older etcdctl."""

    def dial(self, url: str) -> EtcdWriter:
        return CtlEndpoint(Target(url, url), etcdctl_runner("3.5"))


def test_downgrade_is_refused_if_etcdctl_cannot_report_its_status(tmp_path: Path) -> None:
    with running(tmp_path / "c", 1, "3.6") as started:
        context = DirectContext(OldEtcdctl(started), AuditLog(tmp_path / "audit.jsonl"), read_timeout=10)
        for verb in ("downgrade.validate", "downgrade.enable", "downgrade.cancel"):
            with pytest.raises(Refused, match="n1: its etcdctl does not report"):
                EXECUTORS[verb](step_args(verb, version="3.5"), context)


def ran(provider: LocalProvider) -> dict[str, str]:
    return {n.name: n.etcd_version[:3] for n in provider.nodes()}


def way_back(plan: Plan, done: int) -> Plan:
    """Return a plan that undoes the first `done` steps in reverse order."""
    undo = tuple(step.undo for step in reversed(plan.steps[:done]) if step.undo is not None)
    return replace(plan, id=f"{plan.id}-back", steps=undo)


@pytest.mark.timeout(150)
@pytest.mark.slow
def test_upgrade_from_34_to_35_loses_no_writes(tmp_path: Path) -> None:
    etcd("3.5")
    with demo(tmp_path / "c", 3, version="3.4") as provider:
        wait_healthy(provider)
        context = context_of(provider, tmp_path)
        with Writer(provider.seeds()) as writer:
            request = Request(context.fresh(5), provider, plan_id="up", options={"version": release("3.5")})
            result = run(with_first_snapshot(actions.plan_upgrade(request), request, None), context)
            assert result.outcome is Outcome.DONE, result.message
            tally = writer.verify()
        assert ran(provider) == {"n1": "3.5", "n2": "3.5", "n3": "3.5"}
        (saved,) = (directory_for(request.state.name) / "before-change").glob("*.db")
        assert snapshot_status(saved).revision
        assert tally.lost == ()
        assert tally.acknowledged > 100 / scaled_timeout(1)
        assert tally.longest_gap < scaled_timeout(ELECTIONS)
        # The leader raises the cluster version within seconds. After that, no downgrade is possible.
        wait_until(lambda: cluster_version(provider.seeds()[0]).startswith("3.5"), "cluster version", 30)
        older = next(r.version for r in provider.lifecycle.releases() if r.version.startswith("3.4"))
        with pytest.raises(GuardRefused, match="does not support a downgrade"):
            actions.plan_downgrade(Request(context.fresh(5), provider, options={"version": older}))
        context.close()


@pytest.mark.timeout(150)
@pytest.mark.slow
def test_rolling_change_between_34_and_35_is_refused_with_passwords(tmp_path: Path) -> None:
    options = {"version": release("3.5")}
    with (
        cluster(tmp_path / "c", 3, "3.4", ("--bcrypt-cost=4",)) as provider,
        console(provider, tmp_path) as session,
    ):
        ready(session)
        urls = provider.seeds()
        assert not prepare(session, "upgrade", options=options).refusals

        # Without its snapshot, the upgrade does not begin.
        blocker = directory_for(session.state().name) / "before-change"
        blocker.parent.mkdir(parents=True, exist_ok=True)
        blocker.touch()
        failed = do(session, "upgrade", **options)
        assert failed.outcome is Outcome.REFUSED and "--no-save" in failed.message
        assert not session.interrupted()
        blocker.unlink()

        for line in ("user add root:pw", "user grant-role root root", "auth enable"):
            etcdctl(urls, *line.split())
        refused = do(session, "upgrade", **options)
        assert (refused.outcome, refused.waivable) == (Outcome.REFUSED, ("access-kept",))
        assert "etcdtui stop-all" in refused.message

        for node in provider.nodes():
            provider.lifecycle.plan_stop(node.name).run()
        wait_until(
            lambda: all(node.run_state.has_ended for node in session.fresh(20).nodes), "all have stopped"
        )
        plan = prepare(session, "upgrade", options=options)
        assert not plan.refusals

        # A local session has no login, which 3.5 requires for the status. So the plan cannot verify itself.
        for node in provider.nodes():
            provider.lifecycle.plan_switch(node.name, release("3.5")).run()
            provider.lifecycle.plan_start(node.name).run()
        wait_until(lambda: cluster_version(urls[0]).startswith("3.5"), "cluster version", 60)
        etcdctl(urls, "--user=root:pw", "auth", "disable")
        ready(session)

        def reasons_against_34() -> list[str]:
            request = Request(session.fresh(20), provider, reader=session.reader)
            return [answer.reason for answer in check_passwords(facts_of(plan, request), Version((3, 4, 45)))]

        assert "there are users (root)" in reasons_against_34()[0]
        etcdctl(urls, "user", "delete", "root")
        assert not reasons_against_34()


@pytest.mark.timeout(150)
@pytest.mark.slow
def test_partially_failed_upgrade_can_be_undone(tmp_path: Path) -> None:
    """The first node is upgraded to 3.5, and the second node's etcd exits at startup.

    Undo returns both to 3.4.
    """
    old = etcd("3.4")
    new = tmp_path / "bin" / "etcd"
    new.parent.mkdir()
    # This wrapper runs the real etcd until the file `broken` exists.
    new.write_text(
        f'#!/bin/sh\n[ "$1" = --version ] || [ ! -e {tmp_path}/broken ] || exit 9\nexec {etcd("3.5")} "$@"\n'
    )
    new.chmod(0o700)
    open_demo(tmp_path / "c", nodes=3, options=QUICK, binary=old, launch=False)
    provider = LocalProvider(tmp_path / "c", binary=old, offered=(str(new),))
    try:
        provider.launch(0)
        wait_healthy(provider)
        context = context_of(provider, tmp_path)
        with Writer(provider.seeds()) as writer:
            options = {"version": release("3.5")}
            request = Request(context.fresh(5), provider, plan_id="up", options=options)
            plan = actions.plan_upgrade(request)
            first = replace(plan, steps=plan.steps[:3])
            done(run(first, context))
            (tmp_path / "broken").write_text("")
            rest = replace(plan, id="up2", steps=plan.steps[3:])
            failed = run(rest, context)
            assert failed.outcome is Outcome.FAILED
            assert failed.steps_done == 2
            assert "exited with 9" in failed.message
            assert "to undo: switch" in failed.message
            assert sorted(ran(provider).values()) == ["3.4", "3.5", "3.5"]
            assert sum(n.pid is not None for n in provider.nodes()) == 2
            back = run(way_back(plan, 6), context)
            assert back.outcome is Outcome.DONE, back.message
            tally = writer.verify()
        assert ran(provider) == {"n1": "3.4", "n2": "3.4", "n3": "3.4"}
        assert all(s.version.startswith("3.4") for s in context.fresh(5).answers)
        assert tally.lost == ()
        context.close()
    finally:
        provider.shutdown(everything=True)


@pytest.mark.long
@pytest.mark.timeout(90)
def test_downgrade_reverts_the_upgraded_members_of_a_partial_upgrade(tmp_path: Path) -> None:
    etcd("3.5")
    with demo(tmp_path / "c", 3, version="3.4") as provider:
        wait_healthy(provider)
        context = context_of(provider, tmp_path)
        request = Request(context.fresh(5), provider, plan_id="up", options={"version": release("3.5")})
        up = actions.plan_upgrade(request)
        assert run(replace(up, steps=up.steps[:3]), context).outcome is Outcome.DONE
        down = actions.plan_downgrade(Request(context.fresh(5), provider, plan_id="down"))
        assert [s.verb for s in down.steps] == ["node.stop", "release.switch", "node.start", "wait"]
        result = run(down, context)
        assert result.outcome is Outcome.DONE, result.message
        assert set(ran(provider).values()) == {"3.4"}
        context.close()


@pytest.mark.slow
@pytest.mark.timeout(90)
@pytest.mark.parametrize(
    ("now", "older"), [pytest.param("3.6", "3.5", marks=pytest.mark.long), ("3.7", "3.6")]
)
def test_upgrade_cancels_a_downgrade_that_was_interrupted(tmp_path: Path, now: str, older: str) -> None:
    etcd(older)
    with demo(tmp_path / "c", 1, version=now) as provider:
        wait_healthy(provider)
        context = context_of(provider, tmp_path)
        options = {"version": release(older)}
        down = actions.plan_downgrade(Request(context.fresh(5), provider, plan_id="down", options=options))
        assert run(replace(down, steps=down.steps[:2]), context).outcome is Outcome.DONE
        url = provider.nodes()[0].client_urls[0]
        wait_until(lambda: cluster_version(url).startswith(older), "the leader has lowered the version")
        up = actions.plan_upgrade(
            Request(context.fresh(5), provider, plan_id="up", options={"version": release(now)})
        )
        assert [step.verb for step in up.steps] == ["downgrade.cancel", "wait"]
        result = run(up, context)
        assert result.outcome is Outcome.DONE, result.message
        wait_until(lambda: cluster_version(url).startswith(now), "the leader has raised it again")
        context.close()

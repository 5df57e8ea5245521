"""Whatever refuses a new plan on a real cluster also refuses the stored plan of the same action."""

import contextlib
import shutil
from dataclasses import replace
from functools import partial

import pytest

from etcdtui.errors import AlreadyDone, EtcdtuiError
from etcdtui.ops.engine.executors import only_reads
from etcdtui.ops.engine.plan import Outcome
from etcdtui.ops.engine.records.store import StepStatus
from etcdtui.ops.engine.verifications import run_check
from etcdtui.providers.local.node import LocalNode
from tests.ops.actions.maintenance.filling import fill
from tests.ops.actions.recovery.stores import saved
from tests.support.consoles import cluster, console, prepare, ready
from tests.support.waiting import wait_until

pytestmark = pytest.mark.timeout(400)


def requests(session, root):
    """Return the node and the options of each action that can be planned."""
    follower = next(row.name for row in session.state().rows[:2] if not row.reading.status.is_leader)
    options = {
        "scale": {"voters": 5},
        "settings-set": {"settings": "quota-backend-bytes=12MB"},
        "settings-unset": {"names": "election-timeout"},
        "defrag": {"min_free_percent": 0, "min_free_bytes": 0},
        "compact": {"revision": 2},
        "restore": {"snapshot": saved(session, root / "saved")},
        "replace-member": {"diverged": True},
        "update-peer-urls": {"peer_urls": "http://127.0.0.1:1"},
        "recover-quorum": {"node": follower},
        "purge": {"prefix": "color"},
    }
    return {
        action.id: (follower if action.scope == "node" else "", options.get(action.id, {}))
        for action in session.actions()
    }


def store_interrupted(session, plan):
    """Store a plan as if its console had been killed at its first change."""
    file = session.changes.store.begin(plan, "lab", "local")
    for index, step in enumerate(plan.steps):
        if not only_reads([step]) or step is plan.steps[-1]:
            # Otherwise the change would look like the step's own work.
            seems_done = step.verify and run_check(step.verify, session.state()).done
            file.mark(index, StepStatus.PENDING if seems_done else StepStatus.RUNNING)
            break
        file.mark(index, StepStatus.DONE)
    file.store.write(replace(file.entry, outcome=Outcome.UNKNOWN))


def failed_checks(session, plan):
    return {verdict.check for verdict in session.verdicts(plan) if not verdict.ok}


def refusals(session, make):
    try:
        return failed_checks(session, make())
    except AlreadyDone:
        return set()
    except EtcdtuiError as error:
        return {str(error)}


def lose_member(session, provider, _monkeypatch):
    provider.lifecycle.plan_stop("n3", 20).run()
    ready(session, answering=2)


def lose_quorum(session, provider, _monkeypatch):
    provider.lifecycle.plan_stop("n3", 20).run()
    provider.lifecycle.plan_stop("n2", 20).run()
    wait_until(lambda: session.fresh(5).leader_id is None, "no leader")


def fill_database(session, provider, _monkeypatch):
    fill(provider, 100, until_full=True)
    wait_until(lambda: session.fresh(5).alarms, "the alarm")


def fill_disks(_session, _provider, monkeypatch):
    monkeypatch.setattr(LocalNode, "_disks", lambda _: ((1000, 10**9),))


def add_learner(session, _provider, _monkeypatch):
    def is_added():
        with contextlib.suppress(EtcdtuiError):
            return session.writer(session.state().leader_id).member_add(
                ["http://127.0.0.1:2"], 20, learner=True
            )

    wait_until(is_added, "etcd accepts the learner", 60)


def delete_wals(_session, provider, _monkeypatch):
    for name in provider.node_names():
        shutil.rmtree(provider.directory / name / "member/wal")


def long(change):
    return pytest.param(change, marks=pytest.mark.long)


@pytest.mark.parametrize(
    "change", [fill_database, *map(long, (lose_member, lose_quorum, fill_disks, add_learner, delete_wals))]
)
def test_resume_is_refused_whenever_a_new_plan_is(tmp_path, monkeypatch, change):
    flags = ("--quota-backend-bytes=16000000",)
    with cluster(tmp_path / "c", options=flags) as provider, console(provider, tmp_path) as session:
        ready(session)
        stored = {}
        for action, (name, options) in requests(session, tmp_path).items():
            with contextlib.suppress(EtcdtuiError):
                stored[action] = name, options, prepare(session, action, name, options)
        assert len(stored) >= 18, stored.keys()
        # The operator has consented to these before the interruption.
        waived = {action: failed_checks(session, plan) for action, (*_, plan) in stored.items()}

        change(session, provider, monkeypatch)
        refused = {}
        missed = {}
        for action, (name, options, plan) in stored.items():
            new_plan = partial(prepare, session, action, name, options)
            if reasons := refusals(session, new_plan) - waived[action]:
                refused[action] = reasons
                store_interrupted(session, plan)
                (interrupted,) = session.interrupted()
                may_resume = not refusals(session, partial(session.resume, interrupted))
                session.dismiss(interrupted)
                # A member that missed one poll explains a refusal that is gone by now.
                if may_resume and refusals(session, new_plan) - waived[action]:
                    missed[action] = reasons
        assert refused
        assert not missed, "\n".join(map(str, missed.items()))

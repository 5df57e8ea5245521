"""Resumes a stored plan in a given state. The session is a stand-in, so it proves nothing about a cluster."""

from dataclasses import replace
from types import SimpleNamespace

from etcdtui.config.profiles import Snapshots
from etcdtui.ops.engine.plan import Outcome
from etcdtui.ops.engine.records.store import PlanStore, StepStatus
from etcdtui.runtime.plans.planning import Planning
from etcdtui.runtime.plans.resuming import Resuming


def store_after(store, plan, done=0):
    """Store a plan as if its console had been killed after `done` steps."""
    file = store.begin(plan, "lab", "local")
    for index in range(done):
        file.mark(index, StepStatus.DONE)
    store.write(replace(file.entry, outcome=Outcome.UNKNOWN))


class Interrupted:
    """A plan in a store of its own."""

    def __init__(self, directory, plan, done=0):
        self.store = PlanStore(directory / "interrupted")
        store_after(self.store, plan, done)

    def resume(self, provider, state):
        """Return the reviewed rest of the plan. It has the stored steps, because it cannot plan."""
        session = SimpleNamespace(
            provider=provider,
            read_only=False,
            snapshots=Snapshots(),
            reader=None,
            scan=None,
            state=lambda: state,
            settled=lambda fresh=False: state,
            check_data=lambda current, *_: current,
            unread_data=dict,
        )
        planning = Planning(session, None, self.store)
        planning.prepare = None
        (interrupted,) = planning.interrupted()
        return Resuming(session, planning, self.store).resume(interrupted)

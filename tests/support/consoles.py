"""Helpers to run sessions on a local cluster, each with its own change lock, plan store and audit log."""

import contextlib
import threading
from collections.abc import Iterator, Mapping
from pathlib import Path
from typing import Any

from etcdtui.config.profiles import ChangeLock
from etcdtui.model.cluster import ClusterState
from etcdtui.model.findings import findings
from etcdtui.model.state.events import Severity
from etcdtui.ops.engine.consent import Consent
from etcdtui.ops.engine.plan import Outcome, Plan, Result
from etcdtui.ops.engine.records.audit import AuditLog
from etcdtui.ops.engine.records.store import PlanStore
from etcdtui.ops.engine.running.progress import Progress, StepPhase
from etcdtui.ops.engine.running.run import PlanStopped
from etcdtui.providers.base import Provider
from etcdtui.providers.local.demo import open_demo
from etcdtui.providers.local.provider import LocalProvider
from etcdtui.runtime.session import Session
from tests.providers.local.support import QUICK
from tests.support.provider import READ_TIMEOUT
from tests.support.tools import CURRENT, etcd
from tests.support.waiting import wait_until


@contextlib.contextmanager
def cluster(
    root: Path,
    nodes: int = 3,
    version: str = CURRENT,
    options: tuple[str, ...] = (),
    *,
    launch: bool = True,
) -> Iterator[LocalProvider]:
    """Yield a local cluster started with extra etcd flags, and remove it afterwards."""
    flags = (*QUICK, *options)
    provider = open_demo(root, nodes=nodes, binary=etcd(version), options=flags, launch=launch)
    try:
        yield provider
    finally:
        provider.shutdown(everything=True)


@contextlib.contextmanager
def console(provider: LocalProvider, root: Path, **options: Any) -> Iterator[Session]:
    """Yield a session once it has listed the nodes. Like a real console, it has its own provider instance."""
    with session_on(LocalProvider(provider.directory), root, **options) as session:
        wait_until(lambda: bool(session.state().nodes), "the nodes are listed")
        yield session


@contextlib.contextmanager
def session_on(provider: Provider, root: Path, **options: Any) -> Iterator[Session]:
    """Yield a session on any provider. Sessions with the same `root` share their plans and audit log."""
    session = Session(
        provider,
        profile="lab",
        refresh=0.5,
        timeout=READ_TIMEOUT,
        audit=AuditLog(root / "audit.jsonl"),
        store=PlanStore(root / "plans"),
        change_lock=ChangeLock(),
        **options,
    )
    session.start()
    try:
        yield session
    finally:
        session.close()


def ready(session: Session, count: int = 3, answering: int | None = None) -> ClusterState:
    """Wait until the cluster has `count` members and `answering` of them (default: all) agree on a leader."""
    shot = session.state()

    def agreed() -> bool:
        nonlocal shot
        shot = session.fresh(3)
        answers = [s for s in shot.answers if s.leader == shot.leader_id]
        return (
            len(shot.members) == count and len(answers) == (answering or count) and shot.leader_id is not None
        )

    wait_until(agreed, f"{count} members agree on a leader", 30)
    return shot


def leads(session: Session) -> ClusterState:
    """Wait until the session's snapshot has a leader, even if other members are down."""
    wait_until(lambda: session.state().members_known and session.state().leader_id is not None, "a leader")
    return session.state()


def members(session: Session) -> list[str]:
    """Return the sorted member names; learners get a suffix, and unstarted members are named ``?``."""
    listed = session.fresh(5).members
    return sorted(f"{m.name or '?'}{' learner' if m.is_learner else ''}" for m in listed)


def done(result: Result) -> Result:
    """Assert that the plan completed, and return its result."""
    assert result.outcome is Outcome.DONE, result.message
    return result


def do(
    session: Session,
    action: str,
    node: str = "",
    override: str | None = None,
    told: list[str] | None = None,
    **options: Any,
) -> Result:
    """Refresh the cluster state, then plan and execute an action."""
    plan = prepare(session, action, node, options)
    return session.execute(plan, override=override, progress=_into(told))


def prepare(session: Session, action: str, node: str = "", options: Mapping[str, Any] | None = None) -> Plan:
    """Refresh the cluster state and return the plan for an action."""
    session.fresh(20)
    row = session.state().find(node) if node else None
    return session.prepare(action, row, options or {})


def cut_off(
    session: Session, plan: Plan, steps: int, override: str | None = None, *, accept_data_loss: bool = False
) -> Result:
    """Execute the first `steps` steps of a plan, then abort it as if the console had crashed.

    Canceling is not enough, because a canceled plan continues until no node is left stopped.
    """

    def watch(report: Progress) -> None:
        if (report.phase, report.step_index) == ("guard", steps):
            raise PlanStopped(Outcome.CANCELLED, f"cancelled before step {steps + 1}")

    result = session.execute(plan, override=override, accept_data_loss=accept_data_loss, progress=watch)
    assert result.outcome is Outcome.CANCELLED, result.message
    assert result.steps_done == steps
    return result


def cancel_in(session: Session, plan: Plan, verb: str) -> Result:
    """Execute a plan with the consent of its review, and cancel it in its first step with this verb."""
    cancel = threading.Event()

    def watch(report: Progress) -> None:
        if not cancel.is_set() and report.phase == "run" and plan.steps[report.step_index].verb == verb:
            cancel.set()

    consent = Consent.to_review(session.verdicts(plan))
    return session.execute(plan, consent=consent, progress=watch, cancel=cancel)


def _into(told: list[str] | None) -> Any:
    return None if told is None else lambda report: told.append(f"{report.phase}: {report.text}")


def bring_up(session: Session, stop_after: int | None = None) -> Result:
    """Plan and execute a bootstrap; cancel it after `stop_after` steps."""
    session.fresh(5)
    cancel = threading.Event()

    def watch(progress: Progress) -> None:
        if progress.phase is StepPhase.DONE and progress.step_index + 1 == stop_after:
            cancel.set()

    return session.execute(session.prepare("bootstrap"), progress=watch, cancel=cancel)


@contextlib.contextmanager
def only_planned_events(session: Session) -> Iterator[None]:
    """Assert that the plans that run in this context cause no warning and no critical finding."""
    session.watch_plans()
    earlier, critical = len(session.events()), set()

    def note(state: ClusterState) -> None:
        critical.update(f.message for f in findings(state) if f.severity is Severity.CRITICAL)

    unsubscribe = session.subscribe(note)
    yield
    unsubscribe()
    events = session.events()[earlier:]
    texts = "\n".join(f"{event.severity} {event.text}" for event in events)
    assert not critical and all(event.severity is Severity.OK for event in events), f"{critical}\n{texts}"
    assert "as planned" in texts

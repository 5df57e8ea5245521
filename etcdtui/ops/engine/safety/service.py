"""Checks the service that a cluster gives its clients: quorum, writes, and each dependent."""

from collections.abc import Iterable, Iterator, Mapping
from typing import NamedTuple

from etcdtui.errors import EtcdError, EtcdtuiError, NotPermitted
from etcdtui.etcd.errors import blocking_alarm
from etcdtui.model.cluster import ClusterState, Node
from etcdtui.model.findings.api_servers import fix_of
from etcdtui.model.notes import Note, task, unchecked
from etcdtui.model.state.availability import Absence, Service
from etcdtui.model.state.dependents import Dependent, Readiness
from etcdtui.model.state.quorum import quorum_status
from etcdtui.model.state.service import QUORUM, WRITES, Condition, Subject, etcd_nodes
from etcdtui.model.text import sanitize
from etcdtui.model.unknown import Unknown, attempt
from etcdtui.model.verdict import judge
from etcdtui.ops.arguments.maintenance import PROBE
from etcdtui.ops.engine.executors import Context
from etcdtui.ops.engine.lock import candidates
from etcdtui.providers.base import Provider
from etcdtui.suggestions import Command, is_plain_word
from etcdtui.tasks import Tasks, parallel

UNREAD = "unread dependents"
"""The name of the subject that stands for all dependents of a node whose probe has failed."""
_NO_SUCH_REVISION = (1 << 63) - 1
DIAGNOSE = task("find the cause", Command("diagnose"))
_ALARM_FIXES = {
    "NOSPACE": task(
        "if the keys fill the quota, raise quota-backend-bytes; else free space", Command("free-space")
    ),
    "CORRUPT": task("find the member whose data differs", Command("diagnose")),
}


class Dependents(NamedTuple):
    """The result of looking for dependents on several nodes."""

    known: tuple[Dependent, ...]
    unread: Mapping[str, Unknown]
    """The nodes whose probe has failed. They may have further dependents."""

    def warnings(self) -> list[Note]:
        return [_unread_warning(node, unknown) for node, unknown in self.unread.items()]


def _unread_warning(node: str, unknown: Unknown) -> Note:
    return unchecked(f"whether an API server or a Service depends on {node}", unknown.reason)


def read_dependents(provider: Provider, nodes: Iterable[str]) -> Dependents:
    """Check the dependents of several nodes in parallel."""
    if (dependents := provider.inspector.dependents) is None:
        return Dependents((), {})

    def read(node: str) -> tuple[str, tuple[Dependent, ...] | Unknown]:
        return node, attempt(lambda: dependents(node))

    known: list[Dependent] = []
    unread = {}
    for node, answer in parallel("dependents", read, nodes):
        if isinstance(answer, Unknown):
            unread[node] = answer
        else:
            known += answer
    return Dependents(tuple(known), unread)


def check_service(
    context: Context, state: ClusterState, timeout: float, *, with_dependents: bool = True
) -> dict[Subject, Condition]:
    """Check everything once. Without a quorum, nothing else can work, so nothing else is checked.

    Args:
        timeout: seconds for the test write.
    """
    quorum = _quorum(state)
    if quorum.works is False:
        return {QUORUM: quorum}

    def check_dependents() -> list[Condition]:
        return list(_dependents(context.provider, state)) if with_dependents else []

    with Tasks("") as tasks:
        reading = tasks.submit("dependents", check_dependents)
        writes = check_writes(context, state, timeout)

    conditions = [Condition(QUORUM, works=True) if writes.works else quorum, writes, *reading.result()]
    return {condition.subject: condition for condition in conditions}


def subject_of(name: str, node: str, state: ClusterState) -> Subject:
    """Identify a dependent by its host, because a node may be renamed after its member while a plan runs."""
    known = state.node(node)
    return Subject(name, known.host if known else node)


def _quorum(state: ClusterState) -> Condition:
    verdict = judge(state)
    if verdict.serves:
        return Condition(QUORUM, works=True)
    if not verdict.service.is_outage:
        return Condition(QUORUM, None, f"the quorum could not be checked: {verdict.seen}", DIAGNOSE)
    can_start = (
        verdict.rows(Absence.STOPPED) and not verdict.rows(Absence.NO_DATA) and verdict.next_step.remedies
    )
    fix = task("start the stopped nodes", Command("start-all")) if can_start else DIAGNOSE
    status = quorum_status(state)
    figures = status.count_text() if status.voters else "no member responds"
    is_certain = verdict.service is Service.NO_QUORUM
    return Condition(
        QUORUM,
        works=False,
        problem=f"the cluster has no quorum: {figures}" if is_certain else verdict.seen,
        fix=fix,
    )


def check_writes(context: Context, state: ClusterState, timeout: float) -> Condition:
    """Send a put whose condition is false. etcd checks and commits it like any write, but no key changes."""
    if (member := next(candidates(state), None)) is None:
        return Condition(WRITES, None, "writes could not be checked: no voter responds", DIAGNOSE)
    try:
        context.writer(member).put_if(PROBE.encode(), b"probe", _NO_SUCH_REVISION, timeout)
    except NotPermitted:
        # The user may not write this key, so judge by what makes etcd reject the writes of everyone.
        if alarm := next((alarm.kind for alarm in state.alarms or () if alarm.kind in _ALARM_FIXES), ""):
            return _rejected(alarm)
        return Condition(WRITES, _quorum(state).works, "writes could not be checked", DIAGNOSE)
    except EtcdtuiError as error:
        if isinstance(error, EtcdError) and (alarm := blocking_alarm(error)):
            return _rejected(alarm)
        text = f"a test write failed: {sanitize(error.message, 240)}"
        return Condition(WRITES, works=False, problem=text, fix=DIAGNOSE, is_transient=True)
    return Condition(WRITES, works=True)


def _rejected(alarm: str) -> Condition:
    text = f"the cluster rejects writes: the alarm {alarm} is active"
    return Condition(WRITES, works=False, problem=text, fix=_ALARM_FIXES[alarm], needs_repair=True)


def _dependents(provider: Provider, state: ClusterState) -> Iterator[Condition]:
    dependents = read_dependents(provider, [node.name for node in state.nodes if not node.unreachable])
    for name, unknown in dependents.unread.items():
        yield Condition(subject_of(UNREAD, name, state), None, _unread_warning(name, unknown).text, DIAGNOSE)

    for dependent in dependents.known:
        nodes = [node for name in etcd_nodes(dependent, state) if (node := state.node(name))]
        lacks_etcd = all(node.run_state.has_ended or not _has_member(node, state) for node in nodes)
        if dependent.is_pod or dependent.readiness is Readiness.UNKNOWN:
            fix = DIAGNOSE
        elif lacks_etcd and nodes:
            fix = _start_fix(nodes[0], state)
        else:
            fix = fix_of(dependent)
        yield Condition(
            subject_of(dependent.name, dependent.node, state),
            None if dependent.readiness is Readiness.UNKNOWN else dependent.is_ready,
            dependent.sentence(),
            fix,
            needs_repair=dependent.needs_repair,
            dependent=dependent,
            lacks_etcd=lacks_etcd,
        )


def _has_member(node: Node, state: ClusterState) -> bool:
    row = state.row_of_node(node.name)
    return not state.members_known or (row is not None and row.member is not None)


def _start_fix(node: Node, state: ClusterState) -> Note:
    if _has_member(node, state) and is_plain_word(node.name):
        return task("start its etcd", Command.action("start", node.name))
    return DIAGNOSE

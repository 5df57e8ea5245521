"""One session that runs the reviews of a situation, with at most one disturbed read."""

import os
import shlex
import threading
from collections.abc import Mapping
from dataclasses import dataclass, field
from enum import IntEnum
from functools import partial
from pathlib import Path

from etcdtui.cli.session import running
from etcdtui.config.load import load
from etcdtui.config.profiles import UiSettings
from etcdtui.errors import AlreadyDone, EtcdtuiError
from etcdtui.model.notes import NoteKind, Topic
from etcdtui.model.state.quorum import is_healthy_voter
from etcdtui.ops.arguments.base import Trait
from etcdtui.ops.engine import retry
from etcdtui.ops.engine.answers import Lift
from etcdtui.ops.engine.impact import impact, promises_no_loss
from etcdtui.providers.factory import open_provider
from etcdtui.providers.kube.statefulset.data import helper_owners, helper_pod
from tests.failed_reads.claims import Claim, claims_of, consequences_of
from tests.failed_reads.reads import Fault, Read, Reads
from tests.failed_reads.situation import DIAGNOSE, WRITE, directories_in


class Need(IntEnum):
    """The consent that a plan needs."""

    NO_FLAG = 0
    A_WAIVER = 1
    ACCEPT_DATA_LOSS = 2
    ANOTHER_PLAN = 3


@dataclass(frozen=True)
class Review:
    need: Need
    reason: str = ""
    data_dirs: Mapping[str, str] = field(default_factory=dict)
    """By host, the data that the plan starts etcd with."""
    claims_no_loss: bool = False
    """Whether the line about data loss has no warning. It may be a planner's own statement."""
    promises_no_loss: bool = False
    """Whether that line says "none expected"."""
    loss: str = ""
    """That line, for reports."""
    outage_waivers: tuple[str, ...] = ()
    """The checks to waive, if an outage is the only reason to refuse."""


@dataclass
class Outcome:
    reviews: dict[str, Review] = field(default_factory=dict)
    clusters: set[int] = field(default_factory=set)
    """The IDs of all clusters that a state has shown."""
    claims: dict[Claim, str] = field(default_factory=dict)
    consequences: set[Claim] = field(default_factory=set)
    phases: dict[Read, set[str]] = field(default_factory=dict)


def run(config: Path, home: Path, reviews, read: Read | None = None, fault: Fault | None = None) -> Outcome:
    """Call it in a process of its own. `home` has a copy of the state directory."""
    os.environ.update(directories_in(home))
    reads = Reads(home / "state", read, fault)
    # The fault lasts, so a refusal would only be repeated.
    retry.GUARD_WAIT = 0

    # Repetitions run at the same time, and would take each other's helper pods.
    helper_pod.name_of = helper_owners.name_of = lambda node: f"{node}-etcdtui-{os.getpid()}"

    outcome = Outcome()
    threading.excepthook = partial(_note_traceback, outcome)
    profile = load(config).profiles["prod"]
    try:
        with running(open_provider(profile), profile, UiSettings(), read_only=False) as session:
            session.subscribe(lambda state: _note_state(state, outcome))
            _note_state(session.settled(), outcome)
            for line in reviews:
                reads.phase = line
                _review(session, line, outcome)
    except EtcdtuiError as error:
        outcome.reviews |= {
            line: Review(Need.ANOTHER_PLAN, error.message) for line in reviews if line not in outcome.reviews
        }
    outcome.phases = dict(reads.phases)
    return outcome


def _note_traceback(outcome, hook):
    outcome.claims[Claim("traceback", hook.thread.name)] = repr(hook.exc_value)


def _note_state(state, outcome):
    outcome.clusters |= {row.reading.status.cluster_id for row in state.rows if row.reading.status}
    for row in state.voters:
        if is_healthy_voter(state, row):
            outcome.claims[Claim("healthy", f"member {row.member_id:x}")] = row.name


def _review(session, line, outcome):
    try:
        if line == DIAGNOSE:
            findings = session.diagnosis.run().findings
            outcome.claims |= claims_of(findings)
            outcome.consequences |= consequences_of(findings)
        elif line == WRITE:
            session.writer(session.settled().leader_id or 0).put(b"/probe", b"", timeout=5)
        else:
            outcome.reviews[line] = _review_action(session, line)
    except AlreadyDone as done:
        outcome.reviews[line] = Review(Need.ANOTHER_PLAN, done.message)
        # `cleanup` only says what it has found.
        if not line.startswith("cleanup"):
            outcome.claims[Claim("nothing to do", line)] = done.message
    except EtcdtuiError as error:
        outcome.reviews[line] = Review(Need.ANOTHER_PLAN, error.message)


def _review_action(session, line) -> Review:
    action, *words = shlex.split(line)
    options = dict(word.split("=", 1) for word in words if "=" in word)
    row = None
    if names := [word for word in words if "=" not in word]:
        row = session.settled().find(names[0])
        if row is None:
            return Review(Need.ANOTHER_PLAN, f"there is no {names[0]}")

    plan = session.prepare(action, row, options)
    verdicts = session.verdicts(plan)
    refusals = [verdict for verdict in verdicts if not verdict.ok]
    state = session.state()
    loss = impact(plan, verdicts, state).get(Topic.LOSS, [])
    is_only_outage = all(refusal.lift is Lift.CONFIRMATION for refusal in refusals)
    started = (state.node(step.node) for step in plan.steps if step.has(Trait.STARTS))
    return Review(
        max(map(_need_of, refusals), default=Need.NO_FLAG),
        "; ".join(refusal.reason for refusal in refusals),
        {node.host: node.data_dir for node in started if node and node.data_dir},
        claims_no_loss=all(note.kind is not NoteKind.WARNING for note in loss),
        promises_no_loss=promises_no_loss(plan, verdicts, state),
        loss="; ".join(note.text for note in loss),
        outage_waivers=tuple({refusal.check for refusal in refusals if is_only_outage}),
    )


def _need_of(refusal) -> Need:
    if refusal.overridable:
        return Need.A_WAIVER
    return Need.ACCEPT_DATA_LOSS if refusal.loses_data else Need.ANOTHER_PLAN

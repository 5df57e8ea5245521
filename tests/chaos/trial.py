"""One trial: run an operation, inject a fault, resume or undo the plan, and check the result."""

import contextlib
import json
import signal
import threading
import time
from collections.abc import Callable, Iterator
from contextlib import AbstractContextManager
from dataclasses import dataclass, field
from enum import StrEnum
from pathlib import Path
from random import Random
from typing import Any

from etcdtui.model.state.quorum import quorum_of
from etcdtui.ops.engine.plan import Outcome as PlanOutcome
from etcdtui.ops.engine.records.store import PlanStore
from tests.chaos.operations import Operation
from tests.chaos.quorum import watching_quorum
from tests.chaos.stage import Stage, staged, writing
from tests.support.waiting import wait_until
from tests.support.writer import Tally, Writer

FAULT_DURATION = 6.0
"""Seconds for which a node stays frozen or powered off."""
MAX_ELECTION_GAP = 3.0
"""A write gap of up to this many seconds is attributed to an election. A longer gap counts as quorum loss."""
NOTHING = ("nothing of", "nothing was changed yet")
"""Fragments of the errors that `undo` prints if there is nothing to undo."""
FURTHER = 20
"""Number of writes that the cluster must accept at the end of a trial."""
ROUNDS = 4
"""Maximum number of resume or undo attempts before a trial counts as stuck."""


Staging = Callable[[Path, int, str, tuple[str, ...]], AbstractContextManager[Stage]]
"""Context manager factory for a healthy cluster with a given size, etcd version and extra flags."""


class Fault(StrEnum):
    """The kind of fault to inject."""

    NONE = "none"
    CONSOLE = "console killed"
    NODE_KILLED = "node killed"
    NODE_FROZEN = "node frozen"
    POWER_CUT = "power cut"
    """The node's machine loses power and boots again after a while."""
    DISK_SET_BACK = "disk set back"
    """The node is killed, and its data is rolled back to the state before the operation."""


@dataclass(frozen=True)
class Point:
    """The point at which a fault is injected: a delay after a step's begin or end record in the audit log."""

    fault: Fault = Fault.NONE
    step: int = 0
    """Step number, starting at 1."""
    phase: str = "begin"
    """``begin`` injects the fault during the step, and ``end`` between it and the next step."""
    delay: float = 0.0
    """Delay in seconds after the audit log record."""

    def __str__(self) -> str:
        where = "in" if self.phase == "begin" else "after"
        return "undisturbed" if self.fault is Fault.NONE else f"{self.fault} {where} step {self.step}"


@dataclass
class Outcome:
    """The result of a trial."""

    operation: str
    size: int
    version: str
    point: Point
    hit: bool = False
    """Whether the fault was injected before the plan had finished."""
    settled: str = ""
    """``done`` if the plan completed on its own, ``finished`` if resumed, ``undone``, or ``forgotten``."""
    lost: int = 0
    """Number of acknowledged writes that are missing."""
    written: int = 0
    stray: int = 0
    """1 if the members, nodes or learners differ from the expected state."""
    without_quorum: float = 0.0
    """The longest gap between writes in seconds, if it exceeds `MAX_ELECTION_GAP`. It depends on the load."""
    quorum_losses: list[str] = field(default_factory=list)
    """The voters that were down whenever the rest was not a majority."""
    problem: str = ""
    history: list[str] = field(default_factory=list)
    """The commands that were run after the fault, with their results."""
    durations: list[float] = field(default_factory=list)
    """Duration of each step in seconds, measured in a run without a fault."""

    @property
    def ok(self) -> bool:
        """Whether the trial passed."""
        return not (self.problem or self.lost or self.stray or self.without_quorum or self.quorum_losses)


def points(durations: list[float], random: Random, *, machines: bool = False) -> Iterator[Point]:
    """Yield every fault point of a plan: console faults during and after each step, node faults during it.

    Args:
        machines: whether each node has its own machine that can be powered off.
    """
    for step, duration in enumerate(durations, 1):
        yield Point(Fault.CONSOLE, step, "begin", random.uniform(0, min(duration, 8.0)))
        if step < len(durations):
            yield Point(Fault.CONSOLE, step, "end")
        for fault in (Fault.NODE_KILLED, Fault.NODE_FROZEN):
            yield Point(fault, step, "begin", random.uniform(0, min(duration, 2.0)))
        if not machines:
            yield Point(Fault.DISK_SET_BACK, step, "begin", random.uniform(0, min(duration, 2.0)))
        if machines:
            yield Point(Fault.POWER_CUT, step, "begin", random.uniform(0, min(duration, 2.0)))


def attempt(
    root: Path,
    operation: Operation,
    size: int,
    version: str,
    point: Point,
    random: Random,
    staging: Staging = staged,
    *,
    clocks: bool = False,
) -> Outcome:
    """Run one trial in its own directory.

    Args:
        clocks: skew each console's clock by up to a day.
    """
    outcome = Outcome(operation.name, size, version, point)
    with staging(root, size, version, operation.options) as stage:
        stage.clocks = random if clocks else None
        # The point's delay comes from the run's seed.
        seed = f"{operation.name} {size} {version} {point!r}"
        if operation.moves_clients:
            operation.prepare(stage)
            stage.reconnect()
        writer = writing(stage, seed, compacts=not operation.needs_history)
        try:
            with writer:
                if not operation.online:
                    writer.wait_for(200, 120.0)
                    writer.stop()
                if point.fault is Fault.DISK_SET_BACK:
                    # Do this while all nodes are up, because each one is frozen during its copy.
                    stage.keep_data()
                if not operation.moves_clients:
                    operation.prepare(stage)
                argv = operation.argv(stage)
                must_serve = _must_serve(stage, operation, point)
                with watching_quorum(stage, writer) if must_serve else contextlib.nullcontext(()) as losses:
                    _disturb(stage, argv, point, outcome)
                    # Clients start writing as soon as any member serves, even during recovery.
                    with meanwhile(stage, operation, seed) as clients:
                        _settle(stage, point, outcome, random)
                        _revive(stage, operation, outcome)
                outcome.quorum_losses = sorted(losses)
                _judge(stage, operation, (writer, clients), outcome)
        except (AssertionError, TimeoutError) as error:
            outcome.problem = outcome.problem or f"{type(error).__name__}: {error}"
        if not outcome.ok:
            outcome.history += stage.last_words()
    return outcome


def _disturb(stage: Stage, argv: list[str], point: Point, outcome: Outcome) -> None:
    """Run the command and inject the point's fault."""
    console = stage.console(*argv, stage.profile, "--yes")
    try:
        if point.fault is Fault.NONE:
            output = console.communicate(timeout=280)[1].strip()
            outcome.problem = output if console.returncode else ""
            outcome.durations = [x["duration"] for x in stage.audit_lines() if x["phase"] == "end"]
        elif stage.await_line(console, point.phase, point.step):
            time.sleep(point.delay)
            outcome.hit = console.poll() is None
            if point.fault is Fault.CONSOLE:
                console.kill()
            else:
                _hurt(stage, point)
        console.communicate(timeout=280)
    finally:
        console.kill()
        console.communicate()
    if console.returncode == 0:
        outcome.settled = "done"


def _hurt(stage: Stage, point: Point) -> None:
    """Apply the fault to the node that the step acts on."""
    victim = stage.notes.get("target") or _acted_on(stage, point.step)
    if point.fault is Fault.NODE_KILLED:
        stage.signal(victim, signal.SIGKILL)
    elif point.fault is Fault.DISK_SET_BACK:
        stage.set_data_back(victim)
        stage.notes["set back"] = victim
    elif point.fault is Fault.POWER_CUT:
        if stage.power(victim, False):
            _later(stage.power, victim, True)
    elif stage.signal(victim, signal.SIGSTOP):
        _later(stage.signal, victim, signal.SIGCONT)


def _later(call: Callable[..., object], *args: object) -> None:
    timer = threading.Timer(FAULT_DURATION, call, args)
    timer.daemon = True
    timer.start()


def _acted_on(stage: Stage, step: int) -> str:
    """Return the node of this step, or of the nearest step that has one. Defaults to the last node."""
    names = [node.name for node in stage.provider.nodes()]
    stored = sorted((stage.cli.root / "state" / "etcdtui" / "plans").glob("*.json"))
    with contextlib.suppress(FileNotFoundError, IndexError):
        # The file disappears if the plan finishes in the meantime.
        steps = json.loads(stored[-1].read_text())["plan"]["steps"]
        order = sorted(range(len(steps)), key=lambda i: abs(i - (step - 1)))
        for index in order:
            if (name := steps[index]["args"].get("node")) in names:
                return str(name)
    return names[-1]


def _settle(stage: Stage, point: Point, outcome: Outcome, random: Random) -> None:
    """Resume or undo interrupted plans, chosen at random, until none is left."""
    if point.fault in (Fault.NODE_FROZEN, Fault.POWER_CUT):
        hurt = ("frozen", "unknown")
        wait_until(
            lambda: all(str(n.run_state) not in hurt for n in stage.provider.nodes()),
            "mended",
            FAULT_DURATION + 25,
        )
    message, nothing, code = "", False, 0

    def run(*words: str) -> tuple[int, str]:
        code, output = stage.run(*words, stage.profile, "--yes")
        outcome.history.append(f"{words[0]}: {code} {output}".strip())
        return code, output

    for _ in range(ROUNDS):
        left = _unfinished(stage)
        if not left:
            if _ended_with_undo(stage):
                outcome.settled = "undone"
            ended = any(x["phase"] == "end" and x["step"] == x["total"] for x in stage.audit_lines())
            outcome.settled = outcome.settled or ("done" if ended else "not begun")
            return
        how = random.choice(("resume", "undo"))
        code, message = run(how, left[0]["id"])
        if code == -1:
            outcome.problem = f"{how} hangs"
            return
        nothing = nothing or (code == 2 and any(words in message for words in NOTHING))
        if code == 2 or (code == 3 and how == "undo"):
            # Try the other command. Undo is also refused without an override once the new cluster is serving.
            how = "undo" if how == "resume" else "resume"
            code, message = run(how, left[0]["id"])
        if code == 0:
            outcome.settled = {"resume": "finished", "undo": "undone"}[how]
        elif "set back" in stage.notes and "is no longer in the member list" in message:
            # The member was replaced as advised, so the rest of the plan no longer applies.
            stage.run("forget", left[0]["id"], stage.profile)
            outcome.settled = "forgotten"
        elif code in (1, 3):
            # Act like an operator: start the stopped nodes, replace a rolled-back member, and retry.
            refusal = run("start-all")[1]
            if old := stage.notes.get("set back"):
                for node in stage.provider.nodes() if "once the others have a quorum" in refusal else ():
                    if node.name != old and node.run_state.has_ended:
                        run("start", node.name)
                run("replace-member", str(old))
    if nothing and code == 3 and stage.run("forget", left[0]["id"], stage.profile)[0] == 0:
        # Nothing was changed and resume is permanently refused, as for a recovery whose quorum has returned.
        outcome.settled = "undone"
    elif _unfinished(stage):
        outcome.problem = f"still unfinished after {ROUNDS} launches: {message}"


def _ended_with_undo(stage: Stage) -> bool:
    """Return whether the last plan was a complete undo. A failed plan can start one, and `resume` ends it."""
    plans = PlanStore(stage.cli.audit.parent / "plans").finished()
    last = next((line["plan"] for line in reversed(stage.audit_lines())), None)
    return any(own.id == last and own.plan.undoes and own.outcome is PlanOutcome.DONE for own in plans)


def _unfinished(stage: Stage) -> list[dict[str, Any]]:
    """Return the interrupted plans. Skips running the command if no plan file exists."""
    kept = any((stage.cli.root / "state" / "etcdtui" / "plans").glob("*.json"))
    return list(stage.cli.json("plans", stage.profile, "-o", "json")) if kept else []


def _revive(stage: Stage, operation: Operation, outcome: Outcome) -> None:
    """Restart the nodes that the fault or the operation stopped, before the result is checked."""
    if operation.again and outcome.settled in ("undone", "not begun"):
        code, output = stage.run(*operation.argv(stage), stage.profile, "--yes")
        outcome.history.append(f"again: {code} {output}".strip())
    back = operation.shrinks_to_one and outcome.settled in ("undone", "not begun")
    hurt = outcome.point.fault not in (Fault.NONE, Fault.CONSOLE)
    if operation.shrinks_to_one and hurt and not back:
        # The surviving node may have been killed during the last step.
        code, output = stage.run("start", str(stage.notes["survivor"]), stage.profile, "--yes")
        outcome.history.append(f"start: {code} {output}".strip())
    # After a recovery, a replacement would add a second member.
    old = stage.notes.get("set back") if back or not operation.shrinks_to_one else None
    if any(node.name == old for node in stage.provider.nodes()):
        # The console refuses to start a node with rolled-back data, and suggests replacing it.
        code, output = stage.run("replace-member", str(old), stage.profile, "--yes")
        outcome.history.append(f"replace: {code} {output}".strip())
    if operation.stops or back or (hurt and not operation.shrinks_to_one):
        code, output = stage.run("start-all", stage.profile, "--yes")
        outcome.history.append(f"start-all: {code} {output}".strip())


@contextlib.contextmanager
def meanwhile(stage: Stage, operation: Operation, seed: str) -> Iterator[Writer]:
    """Run a second writer during recovery. None of its writes may be lost, because no override is used."""
    clients = writing(stage, f"{seed} later", b"later/", compacts=not operation.needs_history)
    clients.begin()
    try:
        yield clients
    finally:
        clients.stop()


def _judge(stage: Stage, operation: Operation, writers: tuple[Writer, Writer], outcome: Outcome) -> None:
    """Check the members, nodes, lost writes and time without quorum."""
    writer, clients = writers
    target = 1 if operation.shrinks_to_one else stage.size + operation.grows
    least = min(stage.size + operation.undone, target)
    through = outcome.settled in ("done", "finished")
    allowed = {target} if through else set(range(least, max(stage.size, target) + 1))
    # A member that was dead before the operation may still be dead if the replacement did not complete.
    dead = "" if through else str(stage.notes.get("victim", ""))
    last = [""]

    def sound() -> bool:
        last[0] = stage.unsound(allowed, one_node=through and operation.shrinks_to_one, dead=dead)
        return not last[0]

    try:
        wait_until(sound, "sound", 30)
    except TimeoutError:
        outcome.stray, outcome.problem = 1, outcome.problem or last[0]
    if operation.online:
        writer.wait_for(FURTHER)
    tally: Tally = writer.verify(stage.urls())
    later = clients.verify(stage.urls())
    outcome.written = tally.acknowledged + later.acknowledged
    # Rerunning the operation uses an override, which accepts the loss of later writes.
    outcome.lost = len(tally.lost) + (0 if operation.again and not through else len(later.lost))
    if _must_serve(stage, operation, outcome.point) and tally.longest_gap > MAX_ELECTION_GAP:
        outcome.without_quorum = tally.longest_gap
    if operation.check is not None:
        operation.check(stage, through)


def _must_serve(stage: Stage, operation: Operation, point: Point) -> bool:
    """Return whether only a step of the plan could take the quorum away."""
    # With two voters, or a fourth that has not started, the fault alone breaks the quorum.
    smallest = min(stage.size, stage.size + operation.grows)
    spared = smallest >= 3 and stage.size - 1 >= quorum_of(stage.size + operation.unstarted)
    return operation.online and (spared or point.fault in (Fault.NONE, Fault.CONSOLE))

"""Plays one sequence as a hurried operator, who overrides whatever can be overridden.

The operator accepts a loss of data only if the cluster is down, and no other printed command has helped.
"""

import contextlib
import os
import re
import shlex
import tempfile
import threading
import time
from collections.abc import Iterator
from dataclasses import dataclass, field
from pathlib import Path
from random import Random

from etcdtui import exit_codes
from tests.chaos.operations import OPERATIONS, Operation
from tests.chaos.sequences import console, review
from tests.chaos.sequences.colleague import Colleague
from tests.chaos.sequences.console import Exit, Kill
from tests.chaos.sequences.judge import Invariant, Judge, Violation
from tests.chaos.sequences.script import RECOVERIES, REPLACE, RESTORE, Change, Round, Script, Way
from tests.chaos.stage import Stage, staged
from tests.chaos.trial import Staging
from tests.support.waiting import wait_until

MAX_ADVICE = 8
"""The number of printed commands after which the cluster must serve."""
SERVING_TIMEOUT = 10.0
_REPAIRS = (
    "resume", "undo", "forget", "take-over", "start", "start-all", "restart", "stop", "recover-quorum",
    "restore", "salvage", "replace-member", "remove-member", "add-member", "promote", "scale",
)  # fmt: skip
_MAY_LEAVE_NO_QUORUM = ("forget", "start", "stop")
_ENDS_AN_INCIDENT = ("resume", "undo", "take-over", "restore", "recover-quorum", "salvage", "diagnose")
_ACCEPT = "--accept-data-loss"


@dataclass
class Report:
    script: Script
    violation: str = ""
    problem: str = ""
    history: list[str] = field(default_factory=list)
    steps: int = 0
    """The number of steps of the first plan."""
    writes: int = 0
    has_accepted_loss: bool = False
    seconds: float = 0.0


def play(script: Script, staging: Staging = staged) -> Report:
    began = time.monotonic()
    report = Report(script)
    operation = next(candidate for candidate in OPERATIONS if candidate.name == script.operation)
    version = script.version if len(operation.versions) > 1 else operation.versions[0]
    try:
        with (
            tempfile.TemporaryDirectory(prefix="etcdtui-chaos-", ignore_cleanup_errors=True) as root,
            staging(Path(root), 3, version, operation.options) as stage,
        ):
            _Sequence(stage, operation, report).run()
    except Exception as error:  # noqa: BLE001  # count this sequence as failed, and continue with the others
        report.violation = report.violation or "not judged"
        report.problem = report.problem or repr(error)
    report.seconds = time.monotonic() - began
    return report


class _Sequence:
    def __init__(self, stage: Stage, operation: Operation, report: Report) -> None:
        self.stage = stage
        self.operation = operation
        self.report = report
        self.judge = Judge(stage, report.script.seed)
        self.random = Random(report.script.seed)
        self.account = "state"
        self.command: list[str] = []
        self.printed = ""
        """The messages of the last command, if it was refused."""
        self.colleague: Colleague | None = None
        self.unsaved: set[str] = set()
        """The writes between the snapshot and the restore."""

    def run(self) -> None:
        script = self.report.script
        try:
            self._begin(script.kill)
            for one in script.rounds:
                self._round(one)
            self._bring_back()
            # A state that only looks safe shows at the next start.
            self._change(Change.REBOOT_ALL)
            self._bring_back()
            if self.judge.is_empty and (words := next(self._advice(), None)):
                self._run(words)
        except Violation as violation:
            self.report.violation = violation.invariant
            self.report.problem = violation.text
            self.report.history += [
                f"{n.name}: {n.run_state} {n.detail}" for n in self.stage.provider.nodes()
            ]
        self.report.writes = self.judge.acknowledged

    def _begin(self, kill: Kill | None) -> None:
        wait_until(self.judge.write, "the first writes")
        wait_until(lambda: len(self.judge.check()) == self.stage.size, "all members have them")
        self.judge.saved = set(self.judge.owed)
        if any(one.repair for one in self.report.script.rounds):
            self._hold_elections()
            self.colleague = Colleague(self.stage, self.judge, self.random)
        self.operation.prepare(self.stage)
        if self.operation.name == RESTORE:
            self.unsaved = self.judge.write()
        # With --node, the operator would consent to losing the writes of the other nodes.
        is_recovery = self.operation.name in RECOVERIES
        self.command = ["recover-quorum"] if is_recovery else self.operation.argv(self.stage)
        self.command.append(self.stage.profile)
        self._run(self.command, kill)
        begun = [line for line in self.stage.audit_lines() if line["phase"] == "begin"]
        assert begun, "the operation did not begin"
        self.report.steps = begun[0]["total"]

    def _round(self, one: Round) -> None:
        if self.stage.sync_owner():
            self.report.history.append("the owner syncs")
            self.judge.check(self.stage.boot_time)
        if one.repair:
            self._repair(one)
        self._change(one.change)
        if (
            self.judge.check(0 if one.change is Change.NOTHING else self.stage.boot_time)
            and one.clients_write
        ):
            self.report.history.append(f"clients write {len(self.judge.write())} keys")
        if one.change is Change.MAJORITY_BRIEFLY:
            for node in self._majority():
                self.stage.halt(node)
        if one.stops_again:
            self.colleague.site.stop_all()
            self.report.history.append("all members stop")
        self.account = "colleague" if one.way in (Way.COLLEAGUE, Way.TAKE_OVER) else "state"
        self.printed = ""
        if one.way in (Way.ADVICE, Way.COLLEAGUE):
            words = next(self._advice(), [])
        else:
            words = self.command if one.way is Way.AGAIN else [str(one.way), self.stage.profile]
        stored = sorted((self.stage.cli.audit.parent / "plans").glob("*.json"), key=os.path.getmtime)
        if one.way in (Way.RESUME, Way.UNDO) and len(stored) > 1:
            words.insert(1, self.random.choice(stored).stem)
        if words:
            self._run(words, one.kill, clients_write=one.clients_write and words[0] == "start-all")

    # -- the world -------------------------------------------------------------------------

    def _hold_elections(self) -> None:
        """Raise the raft term above the term of a freshly restored cluster, as in any cluster of some age."""
        for member in self.stage.members() * 2:
            self.judge.ask(",".join(self.stage.urls()), "move-leader", f"{member['ID']:x}")

    def _repair(self, one: Round) -> None:
        repair = self.colleague.repair(one.repair)
        self.report.history.append(f"the colleague {repair}")
        if not self.judge.check():
            return

        if self.judge.is_empty:
            self.report.history.append("an empty cluster serves")
        if one.clients_write or not self.judge.is_empty:
            # These are more writes than the first review has named, so its number does not cover them.
            count = sum(len(self.judge.write()) for _ in range(3))
            self.report.history.append(f"clients write {count} keys")

    def _majority(self) -> list[str]:
        names = sorted(node.name for node in self.stage.provider.nodes())
        return [name for name in names if name != self.stage.notes.get("survivor", names[0])]

    def _change(self, change: Change) -> None:
        names = sorted(node.name for node in self.stage.provider.nodes())
        if not names:
            return
        if change in (Change.REBOOT_ONE, Change.STOP):
            names = [self.random.choice(names)]
        elif change in (Change.MAJORITY, Change.MAJORITY_BRIEFLY):
            names = self._majority()
        elif change is not Change.REBOOT_ALL:
            names = []
        if change is Change.STOP:
            self.stage.halt(names[0])
        elif change is Change.REMOVE:
            for serving in self.judge.check()[:1]:
                names = [f"{member['ID']:x}" for member in serving.members if member.get("isLearner")]
                names = [name for name in names if self.judge.ask(serving.url, "member", "remove", name)]
        elif names:
            self.stage.reboot(names)
        self.report.history.append(f"{change}: {', '.join(names) or '-'}")

    @contextlib.contextmanager
    def _clients(self) -> Iterator[None]:
        stop = threading.Event()

        def write() -> None:
            while not stop.wait(0.5):
                self.judge.write()

        thread = threading.Thread(target=write)
        thread.start()
        try:
            yield
        finally:
            stop.set()
            thread.join()

    # -- the operator ----------------------------------------------------------------------

    def _console(self, words: list[str], kill: Kill | None = None) -> Exit:
        root = self.stage.cli.root
        ended = console.run(
            words, self.stage.cli.environ(XDG_STATE_HOME=str(root / self.account)), root, kill
        )
        assert ended.code != exit_codes.CRASHED, ended.stderr
        return ended

    def _run(self, words: list[str], kill: Kill | None = None, *, clients_write: bool = False) -> Exit:
        flags = [] if words[0] == "forget" else ["--yes", "--override", self.stage.profile, "-o", "json"]
        named = self._review(words)
        with self._clients() if clients_write else contextlib.nullcontext():
            ended = self._console([*words, *flags], kill)
        who = "colleague " * (self.account == "colleague")
        self.report.history.append(
            f"{who}$ {shlex.join(words)} -> {ended.code} {ended.stderr.strip()[-900:]}"
        )
        self.printed = ended.stderr if ended.code in (exit_codes.INVALID, exit_codes.REFUSED) else ""
        has_begun = ended.code not in (exit_codes.INVALID, exit_codes.REFUSED)
        if has_begun and (words[0] == "restore" or _ACCEPT in words):
            self.judge.owed &= self.judge.saved
            self.report.has_accepted_loss |= _ACCEPT in words
        if has_begun:
            self.judge.allow_loss(named)

        # The colleague is no excuse for a cluster that becomes empty during a plan.
        may_start_empty = self.judge.may_start_empty
        self.judge.may_start_empty &= not has_begun
        if ended.code == 0 and words[0] not in _MAY_LEAVE_NO_QUORUM:
            self._check_success(words[0], ended.json.get("plan") or {})
        else:
            self.judge.check()
        self.judge.may_start_empty = may_start_empty
        self._check_not_empty(words[0], ended)
        return ended

    def _review(self, words: list[str]) -> float:
        """Return the number of writes that the review gives up. Without a colleague, none may be lost."""
        is_at_risk = self.colleague is not None and self.judge.owed - self.judge.saved
        if not is_at_risk or words[0] in (*_MAY_LEAVE_NO_QUORUM, "restore"):
            return 0

        shown = self._console([*words, "--dry-run", "--override", self.stage.profile])
        loss = review.data_loss(shown.stdout)
        self.report.history.append(f"  data loss in the review: {loss[:400] or '-'}")
        return review.named_writes(loss)

    def _check_not_empty(self, name: str, ended: Exit) -> None:
        """Raise Violation if a command is content with the empty cluster that the colleague has started."""
        if ended.code or name not in _ENDS_AN_INCIDENT or self.report.has_accepted_loss:
            return
        if self.judge.is_empty and self.judge.check(self.stage.boot_time) and self.judge.is_empty:
            raise Violation(Invariant.EMPTY, f"{name} exits with 0, and the cluster lacks all earlier keys")

    def _check_success(self, name: str, plan: dict[str, object]) -> None:
        """Raise Violation unless the command has done what its exit code claims."""
        if plan.get("undoes") or not plan.get("steps"):
            # An undo returns to the state before its plan, which may be an outage.
            self.judge.check()
            return
        if not (serving := self.judge.check(SERVING_TIMEOUT)):
            raise Violation(Invariant.SUCCESS, f"{name} exits with 0, and no member serves")
        if plan["action"] == "restore" and self.unsaved & serving[0].keys:
            raise Violation(Invariant.SUCCESS, f"{name} exits with 0, and the old data is served")
        voters = [
            member for member in serving[0].members if member.get("name") and not member.get("isLearner")
        ]
        if (self.operation.name, plan["action"]) == (REPLACE, "replace-member") and len(voters) < len(
            serving[0].members
        ):
            raise Violation(Invariant.SUCCESS, f"{name} exits with 0, and the new member is no voter")

    def _advice(self) -> Iterator[list[str]]:
        """Yield the commands that the last refusal has printed, then the commands of `diagnose`."""
        yield from self._commands_in(self.printed)
        ended = self._console(["diagnose", self.stage.profile, "--watch", "0.1", "-o", "json"])
        self._check_not_empty("diagnose", ended)
        for finding in ended.json:
            if finding["severity"] in ("warning", "critical"):
                advice = f"`{finding['fix']}`" if finding["fix"] else finding["manual"] or ""
                self.report.history.append(f"  diagnose: {finding['message'][:200]} | {advice[:300]}")
                yield from self._commands_in(advice)

    def _commands_in(self, text: str) -> Iterator[list[str]]:
        for line in re.findall(r"`etcdtui ([^`]+)`", text):
            words = [word for word in shlex.split(line) if word != _ACCEPT]
            if words[0] in _REPAIRS:
                yield words if self.stage.profile in words else [*words, self.stage.profile]

    def _serves(self) -> bool:
        return bool(self.judge.check(self.stage.boot_time) and self.judge.write() and self.judge.check())

    def _bring_back(self) -> None:
        """Follow the printed commands until the cluster accepts writes. Raises Violation."""
        failed: list[list[str]] = []
        lossy: list[list[str]] = []

        def is_new(words: list[str]) -> bool:
            # A plan that fails again is offered with a new ID.
            return words not in failed and sum(other[0] == words[0] for other in failed) < 2

        for _ in range(MAX_ADVICE):
            if self._serves():
                return
            words = next((words for words in self._advice() if is_new(words)), None)
            if not (words := words or next((words for words in lossy if words not in failed), None)):
                break
            ended = self._run(words)
            failed = [*failed, words] if ended.code else [words]
            if _ACCEPT in ended.stderr:
                lossy.append([*words, _ACCEPT])
        if not (self.judge.check(SERVING_TIMEOUT) and self._serves()):
            raise Violation(Invariant.WAY_FORWARD, "the printed commands do not lead to a serving cluster")

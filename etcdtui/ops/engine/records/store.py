"""Stores running and interrupted plans on disk with the process that owns them, and reads saved plans.

If a console is killed, its plan file remains, and the next console reads from it which steps were done.
"""

import json
import os
import re
import time
from collections.abc import Mapping, Sequence
from dataclasses import asdict, dataclass, field, replace
from datetime import UTC, datetime
from enum import StrEnum
from pathlib import Path
from typing import Any

import msgspec

from etcdtui import __version__
from etcdtui.debug_log import suppress
from etcdtui.errors import PlanStale, StoreError, UsageError, os_errors
from etcdtui.model.notes import Note
from etcdtui.model.redaction import without_secrets
from etcdtui.model.text import sanitize
from etcdtui.ops.arguments.base import Trait
from etcdtui.ops.engine.data_seen import DataSeen
from etcdtui.ops.engine.plan import Outcome, Plan, Step
from etcdtui.ops.engine.plan_migration import interrupted_plan, saved_plan
from etcdtui.ops.engine.records.audit import sync_directory, who
from etcdtui.ops.engine.records.reserve import Reserve
from etcdtui.paths import read_private, replace_file
from etcdtui.providers.process_identity import ProcessIdentity, current
from etcdtui.suggestions import Command

FORMAT = 6
"""Of saved and interrupted plans. Increment it when fields change, and convert in `plan_migration`."""
MAX_BYTES = 4_000_000
"""A size limit for saved plans, in case a device or log file is given by mistake."""
MAX_FINISHED = 50
"""Maximum number of plans kept in the ``finished`` directory."""
_NAME = re.compile(r"[A-Za-z0-9][\w-]{0,80}")


class StepStatus(StrEnum):
    PENDING = "pending"
    RUNNING = "begun"
    """The step was about to run. Only the cluster's state can show whether it took effect."""
    DONE = "done"
    FAILED = "failed"


@dataclass(frozen=True, slots=True)
class StepState:
    mark: StepStatus = StepStatus.PENDING
    result: str = ""
    time: str = ""
    """Time of the last status change, in RFC 3339 UTC."""
    notes: tuple[Note, ...] = ()
    """The tasks that the step has left, and its archive. A resumed plan reports them."""


@dataclass(frozen=True, slots=True)
class StoredPlan:
    plan: Plan
    states: tuple[StepState, ...]
    profile: str
    provider: str
    owner: ProcessIdentity
    who: Mapping[str, str | None]
    saved: str
    """Start time of the plan, in RFC 3339 UTC."""
    before: tuple[Step, ...] = ()
    """Completed steps of the plans that this plan resumes, oldest first. An undo also reverts them."""
    outcome: Outcome | None = None
    """The plan's outcome. None while it is running, or if its console was killed."""
    message: str = ""
    began_at: tuple[int, int] | None = None
    """The cluster's raft term and revision when the plan started. None if no member responded."""
    final: bool = False
    """See `Result.final`."""
    responding: tuple[str, ...] | None = None
    """`EndpointRow.key` of the members that responded when the plan stopped. None if that is unknown."""

    @property
    def id(self) -> str:
        return self.plan.id

    @property
    def running(self) -> bool:
        """Whether the owning console is still running the plan."""
        return self.outcome is None and self.owner.alive

    def to_json(self) -> dict[str, Any]:
        return {
            "format": FORMAT,
            "version": __version__,
            "plan": self.plan.to_json(),
            "states": [asdict(state) for state in self.states],
            "profile": self.profile,
            "site": self.provider,
            "cluster_id": None if self.plan.cluster_id is None else f"{self.plan.cluster_id:x}",
            "owner": self.owner.to_json(),
            "who": dict(self.who),
            "saved": self.saved,
            "before": [step.to_json() for step in self.before],
            "outcome": None if self.outcome is None else str(self.outcome),
            "message": self.message,
            "began_at": self.began_at,
            "final": self.final,
            "responding": self.responding,
        }


def _stored_plan(data: Mapping[str, Any]) -> StoredPlan:
    """Build a stored plan from untrusted JSON. Raises KeyError, TypeError or ValueError."""
    plan = Plan.from_json(data["plan"])
    before = tuple(map(Step.from_json, msgspec.convert(data["before"], list[Any])))
    if data.get("version") != __version__:
        # Another version has other scripts. The review must not show them, nor the runner expect them.
        plan = replace(plan, steps=tuple(map(_without_commands, plan.steps)))
        before = tuple(map(_without_commands, before))

    states = msgspec.convert(data["states"], tuple[StepState, ...])
    if len(states) != len(plan.steps):
        raise ValueError(f"{len(states)} states for {len(plan.steps)} steps")
    return StoredPlan(
        plan=plan,
        states=states,
        profile=str(data["profile"]),
        provider=str(data["site"]),
        owner=ProcessIdentity.from_json(data["owner"]),
        who={str(k): None if v is None else str(v) for k, v in data["who"].items()},
        saved=str(data["saved"]),
        before=before,
        outcome=None if data["outcome"] is None else Outcome(data["outcome"]),
        message=str(data["message"]),
        began_at=msgspec.convert(data.get("began_at"), tuple[int, int] | None),
        final=bool(data["final"]),
        responding=msgspec.convert(data.get("responding"), tuple[str, ...] | None),
    )


def _without_commands(step: Step) -> Step:
    return replace(step, commands=(), undo=step.undo and _without_commands(step.undo))


def _initial_state(step: Step, resumed: StoredPlan | None) -> StepState:
    """A step that may have moved data stays begun until it is repeated, so that an undo still reverts it."""
    if resumed is not None and step.has(Trait.NEEDS_STOPPED_NODE | Trait.REPLACES_DATA):
        for earlier, state in zip(resumed.plan.steps, resumed.states, strict=True):
            is_open = state.mark in (StepStatus.RUNNING, StepStatus.FAILED)
            if is_open and earlier.args == step.args:
                return StepState(StepStatus.RUNNING, time=state.time)
    return StepState()


def _now() -> str:
    return datetime.fromtimestamp(time.time(), UTC).isoformat(timespec="milliseconds")


@dataclass(slots=True)
class PlanFile:
    """The file of a running plan. Every method syncs its change to disk or raises StoreError."""

    store: PlanStore
    entry: StoredPlan

    def mark(self, index: int, mark: StepStatus, result: str = "", notes: Sequence[Note] = ()) -> None:
        states = list(self.entry.states)
        public = tuple(replace(note, text=without_secrets(note.text)) for note in notes)
        states[index] = StepState(mark, without_secrets(sanitize(result)), _now(), public)
        self._write(replace(self.entry, states=tuple(states)))

    def see(self, seen: DataSeen) -> None:
        """Replace `Plan.data_seen`. It is written together with the next mark."""
        self.entry = replace(self.entry, plan=replace(self.entry.plan, data_seen=seen))

    def update(self, plan: Plan) -> None:
        """Replace the plan with a version that has more details, such as member IDs, or more steps."""
        plan = replace(plan, data_seen=self.entry.plan.data_seen)
        added = (StepState(),) * (len(plan.steps) - len(self.entry.states))
        self._write(replace(self.entry, plan=plan, states=(*self.entry.states, *added)))

    def end(
        self,
        outcome: Outcome,
        message: str,
        *,
        final: bool = False,
        responding: tuple[str, ...] | None = None,
    ) -> None:
        """Record the outcome. The plan stays resumable unless it completed or no step was started."""
        text = without_secrets(sanitize(message))
        try:
            self._write(
                replace(self.entry, outcome=outcome, message=text, final=final, responding=responding)
            )
        finally:
            # A resumed plan or an undo has replaced the interrupted plan, whose work is still unfinished.
            has_begun = self.entry.plan.origin or any(
                state.mark is not StepStatus.PENDING for state in self.entry.states
            )
            # A rename needs no space, and an outdated file would offer to repeat the last steps.
            if outcome is Outcome.DONE or not has_begun:
                self.store.retire(self.entry.id)

    def _write(self, entry: StoredPlan) -> None:
        # If this write fails, the next one makes up for it.
        self.entry = entry
        self.store.write(entry)


@dataclass(frozen=True, slots=True)
class PlanStore:
    """A directory (mode 0700) with one file (mode 0600) per plan. Completed plans move to ``finished``."""

    directory: Path
    problems: list[str] = field(default_factory=list, compare=False)
    """Error messages for the files that the last `entries` call could not read."""

    @property
    def reserve(self) -> Reserve:
        return Reserve(self.directory.with_suffix(".reserve"))

    def begin(
        self,
        plan: Plan,
        profile: str,
        provider: str,
        before: tuple[Step, ...] = (),
        began_at: tuple[int, int] | None = None,
    ) -> PlanFile:
        """Store a plan that is about to run. It replaces the plan that it resumes or undoes, if any.

        Args:
            before: see `StoredPlan.before`.
            began_at: see `StoredPlan.began_at`. If None, the resumed plan's value is kept.

        Raises:
            StoreError: the plan cannot be stored, so it must not run.
            PlanStale: another console has already resumed, undone or dismissed the old plan.
        """
        old = self.resumed_by(plan)
        states = tuple(_initial_state(step, old) for step in plan.steps)
        earlier = old.began_at if old is not None else None
        # In the middle of a rebuild, the members that respond may belong to the new cluster.
        began_at = (earlier if plan.is_mid_rebuild else None) or began_at or earlier
        entry = StoredPlan(
            plan, states, profile, provider, current(), who(), _now(), before, began_at=began_at
        )
        self.write(entry)
        # The rename is atomic, so only one of two competing consoles succeeds.
        if plan.origin and not self.retire(plan.origin):
            self._path(plan.id).unlink(missing_ok=True)
            text = f"{sanitize(plan.title, 80)}: another console has already resumed, undone or dismissed it"
            raise PlanStale(text, "list the plans", command=Command("plans"))
        return PlanFile(self, entry)

    def entries(self) -> tuple[StoredPlan, ...]:
        """Return running and interrupted plans, oldest first. Unreadable files are listed in `problems`."""
        plans: list[StoredPlan] = []
        problems: list[str] = []
        try:
            paths = self._files()
        except StoreError as error:
            paths, problems = [], [str(error)]
        for path in paths:
            try:
                plans.append(self._read(path))
            except StoreError as error:
                if not os.path.lexists(path):
                    # The plan has just finished, or was replaced by a plan that the listing does not have.
                    return self.entries()
                problems.append(str(error))
        # Replace the list in one operation, because a session's threads share it.
        self.problems[:] = problems
        return tuple(sorted(plans, key=lambda entry: entry.saved))

    def finished(self) -> tuple[StoredPlan, ...]:
        """Return the readable plans in ``finished``, oldest first. The others are added to `problems`."""
        store = PlanStore(self.directory / "finished")
        entries = store.entries()
        self.problems.extend(problem for problem in store.problems if problem not in self.problems)
        return entries

    def _files(self) -> list[Path]:
        try:
            return sorted(path for path in self.directory.iterdir() if path.suffix == ".json")
        except FileNotFoundError:
            return []
        except OSError as error:
            # This happens, for example, if a console run with sudo created the directory.
            text = f"the stored plans in {self.directory} cannot be read: {error.strerror}"
            raise StoreError(text) from error

    def get(self, plan_id: str) -> StoredPlan | None:
        """Return the running or interrupted plan with this ID, or None. Raises StoreError."""
        path = self._path(plan_id)
        return self._read(path) if path.exists() else None

    def resumed_by(self, plan: Plan) -> StoredPlan | None:
        """Return the interrupted plan that `plan` resumes. A new undo resumes nothing. Raises StoreError."""
        old = self.get(plan.origin) if plan.origin else None
        return old if old is not None and old.plan.undoes == plan.undoes else None

    def undone_by(self, undo: Plan) -> StoredPlan | None:
        """Return the plan that an undo reverts, or None if it is no longer stored."""
        finished = {entry.id: entry for entry in self.finished()}
        entry = finished.pop(undo.origin, None)
        while entry is not None and entry.plan.undoes:
            entry = finished.pop(entry.plan.origin, None)
        return entry

    def retire(self, plan_id: str) -> bool:
        """Move a plan's file to ``finished``, and return whether it existed. Raises StoreError."""
        return self.reserve.spend_on(lambda: self._retire(plan_id))

    def _retire(self, plan_id: str) -> bool:
        path = self._path(plan_id)
        finished = self.directory / "finished"
        existed = False
        try:
            finished.mkdir(mode=0o700, parents=True, exist_ok=True)
            with suppress(FileNotFoundError):
                path.replace(finished / path.name)
                existed = True
            sync_directory(self.directory)
            # Sort this plan last so that it is not pruned, even if the clock has gone backwards.
            files = sorted(finished.glob("*.json"), key=lambda file: (file.name == path.name, _mtime(file)))
            for old in files[:-MAX_FINISHED]:
                old.unlink(missing_ok=True)
        except OSError as error:
            raise _error(path, "cannot be moved", error) from error
        return existed

    def write(self, entry: StoredPlan) -> None:
        """Replace a plan's file atomically and sync it to disk. Raises StoreError."""
        self.reserve.spend_on(lambda: self._write(entry))

    def _write(self, entry: StoredPlan) -> None:
        path = self._path(entry.id)
        try:
            self.directory.mkdir(mode=0o700, parents=True, exist_ok=True)
            replace_file(path, json.dumps(entry.to_json()))
            sync_directory(self.directory)
        except OSError as error:
            raise _error(path, "cannot be written", error) from error

    def _path(self, plan_id: str) -> Path:
        if not _NAME.fullmatch(plan_id):
            raise StoreError(f"{sanitize(plan_id, 40)!r} is not a plan ID")
        return self.directory / f"{plan_id}.json"

    def _read(self, path: Path) -> StoredPlan:
        try:
            data = json.loads(read_private(path))
            if isinstance(data, dict) and isinstance(data.get("format"), int) and data["format"] > FORMAT:
                raise StoreError(f"{path}: written by a newer etcdtui (format {data['format']})")
            return _stored_plan(data if data.get("format") == FORMAT else interrupted_plan(data))
        except OSError as error:
            raise _error(path, "cannot be read", error) from error
        except (ValueError, KeyError, TypeError, AttributeError, RecursionError) as error:
            raise StoreError(f"{path}: {_damaged(error)}", "rename the file") from None


def plan_object(plan: Plan, profile: str) -> dict[str, Any]:
    """Return the contents of a plan file, in the format that `read_file` reads."""
    created = datetime.fromtimestamp(time.time(), UTC).isoformat(timespec="seconds")
    return {"format": FORMAT, "made": created, "profile": profile, "plan": plan.to_json()}


def read_file(path: Path) -> Plan:
    """Read a saved plan. Its steps are never run, only compared with the steps of a new plan.

    Raises UsageError if the file is missing, damaged, not a plan, or in a newer format.
    """
    with os_errors(UsageError, f"{path}: cannot be read"):
        raw = read_private(path, MAX_BYTES + 1)
    try:
        data = json.loads(raw) if len(raw) <= MAX_BYTES else None
    except (ValueError, RecursionError) as error:
        raise UsageError(f"{path}: {_damaged(error)}") from None
    if not isinstance(data, dict) or "plan" not in data or not isinstance(data.get("format"), int):
        raise UsageError(f"{path}: not an etcdtui plan", "`etcdtui stop NODE --save FILE` writes one")
    if data["format"] > FORMAT:
        text = f"written by a newer etcdtui (format {data['format']}, this one reads up to {FORMAT})"
        raise UsageError(f"{path}: {text}", "create the plan again")

    try:
        return Plan.from_json(data["plan"] if data["format"] == FORMAT else saved_plan(data))
    except (ValueError, KeyError, TypeError, AttributeError, RecursionError) as error:
        raise UsageError(f"{path}: {_damaged(error)}", "create the plan again") from None


def _damaged(error: Exception) -> str:
    """Briefly describe why a plan file cannot be parsed."""
    if isinstance(error, json.JSONDecodeError):
        return f"damaged: not valid JSON: {sanitize(error.msg)} in line {error.lineno}"
    detail = f"{error.args[0]!r} is missing" if isinstance(error, KeyError) else str(error)
    return f"damaged: {sanitize(detail, 160) or 'nested too deeply'}"


def _mtime(path: Path) -> float:
    """Return a file's modification time, or 0 if another console has just deleted it."""
    try:
        return path.stat().st_mtime
    except FileNotFoundError:
        return 0.0


def _error(path: Path, what: str, error: OSError) -> StoreError:
    return StoreError(f"the stored plan {path} {what}: {error.strerror or error}")

"""Mutation testing for the safety-critical code: lists the mutations that no quick test detects.

This is a custom runner because three of four mutmut mutations only change messages, and cosmic-ray restarts
pytest for each one. Here the tests are collected once, and each mutation runs in a fork of that process.
"""

import argparse
import ast
import gc
import importlib
import mmap
import multiprocessing
import os
import re
import signal
import subprocess
import sys
import tempfile
import threading
import time
from collections import Counter, defaultdict
from pathlib import Path
from random import Random
from types import CodeType, FrameType, FunctionType
from typing import Any, NoReturn

import pytest
from _pytest.runner import runtestprotocol

from tests.mutants.faults import Fault, faults

MODULES = (
    "model.state.quorum", "model.state.membership", "ops.actions.members.checks",
    "ops.actions.members.executors", "ops.shared.nodes.data_checks", "ops.engine.lock",
    "ops.engine.preconditions", "ops.engine.safety.identity", "ops.engine.safety.transition",
    "ops.shared.checks.quorum", "ops.shared.checks.run_state", "ops.shared.checks.only_copy",
    "ops.shared.checks.observed", "ops.engine.safety.runner_checks", "ops.actions.members.readiness",
    "ops.engine.waiting", "ops.engine.runner", "ops.engine.cancelling", "ops.engine.plan_log",
    "ops.engine.running.run", "ops.engine.running.polls", "ops.engine.running.gate",
    "ops.engine.running.execution", "ops.engine.running.verification", "ops.engine.running.results",
    "ops.engine.resume", "ops.engine.records.last_seen", "ops.actions.nodes.start_all",
    "ops.shared.rolling.checks", "ops.shared.rolling.executors", "ops.shared.rolling.steps",
    "ops.shared.recovery.checks", "ops.shared.recovery.executors", "ops.shared.planners.hosts",
    "ops.shared.planners.statefulsets", "ops.shared.recovery.steps", "ops.shared.copies.reviewed",
    "ops.shared.backups.lineage", "ops.shared.recovery.disk_space", "ops.shared.backups.retention",
    "ops.shared.maintenance.compare", "ops.actions.undelete.plan", "ops.shared.copies.comparison",
    "ops.shared.copies.logs", "ops.shared.copies.records", "ops.shared.copies.mark",
    "ops.shared.copies.notes", "ops.shared.copies.given_up", "ops.shared.copies.retirement",
    "ops.actions.cleanup.still_needed", "ops.shared.cleanup.deletion", "ops.shared.cleanup.survey",
)  # fmt: skip
TESTS = ("tests/model", "tests/ops")
"""Only the tests in these folders that start no process are used."""
SLOW = (
    "tests/model/test_untrusted.py", "tests/ops/test_no_plan_below_quorum.py",
    "tests/ops/engine/records/test_audit.py",
    "tests/ops/engine/test_guards.py::test_no_accepted_plan_breaks_quorum",
    "tests/ops/engine/test_guards.py::test_quorum_guard_is_exact_when_all_states_are_known",
    "tests/ops/actions/maintenance/test_plans.py::test_defrag_runs_one_at_a_time_with_the_leader_last",
    "tests/ops/actions/rolling/test_plans.py::test_no_planned_stop_breaks_the_quorum",
)  # fmt: skip
"""Tests that are too slow to run for each mutation. Most of them generate thousands of clusters."""
ANNOTATIONS = importlib.import_module("__future__").annotations.compiler_flag
EQUIVALENT = Path(__file__).with_name("equivalent.txt")
MEMORY = Path("/dev/shm")
WANTED = 0.95
SLOWER, SPARE = 3, 2.0
"""A mutant counts as hanging if a test takes `SLOWER` times its usual CPU time, plus `SPARE` seconds."""
REST = 10
"""It also does after this many seconds without using the CPU."""
WALL_LIMIT = 60
"""The limit for one test in seconds, because a background thread may poll while the test is blocked."""


class Mutants:
    """A pytest plugin that runs the mutations instead of the normal test loop."""

    def __init__(self, modules: list[str], jobs: int, minutes: float, again: set[str] | None) -> None:
        loaded = [importlib.import_module(f"etcdtui.{name}") for name in modules]
        self.modules = {str(Path(module.__file__ or "").resolve()): module.__name__ for module in loaded}
        self.jobs, self.minutes, self.again = jobs, minutes, again
        self.reached: dict[tuple[str, int], list[int]] = defaultdict(list)
        self.passed = True
        self.items: list[pytest.Item] = []
        self.seconds: list[float] = []
        """The CPU time of each of the items without a fault."""
        self.noticed_by: dict[tuple[str, str], list[int]] = defaultdict(list)
        """The tests that caught mutations in each function, latest first. They are likely to catch the
        others.
        """
        self.told = mmap.mmap(-1, mmap.PAGESIZE)
        """Shared memory in which each parallel process records the test that caught its mutation."""

    def pytest_runtest_logreport(self, report: pytest.TestReport) -> None:
        self.passed &= report.passed
        if report.failed and not self.items:
            print(f"left out, for it fails without any fault: {report.nodeid}", flush=True)

    def pytest_runtestloop(self, session: pytest.Session) -> bool:
        began = time.monotonic()
        subprocess.Popen.__init__ = _no_process  # type: ignore[method-assign]
        self.items = self._quick(session.items)
        print(
            f"{len(self.items)} tests start no process; run once in {time.monotonic() - began:.0f} s",
            flush=True,
        )
        # `get_objects` omits frozen objects, and no fault would then be installed.
        gc.unfreeze()
        functions = {
            (code.co_filename, code.co_qualname): function
            for function in gc.get_objects()
            if isinstance(function, FunctionType) and (code := function.__code__).co_filename in self.modules
        }
        assert functions, "found no function to mutate"
        gc.freeze()
        total, survived = self._try_all(functions)
        for module in self.modules.values():
            share = 1 - survived[module] / max(1, total[module])
            print(f"{share:6.1%} of {total[module]:4} faults noticed in {module}")
        caught = 1 - survived.total() / max(1, total.total())
        print(f"{caught:6.1%} of {total.total():4} in all, in {time.monotonic() - began:.0f} s")
        session.testsfailed = int(caught < WANTED)
        return True

    def _try_all(self, functions: dict[tuple[str, str], FunctionType]) -> tuple[Counter[str], Counter[str]]:
        """Return the number of mutations and the number of survivors, by module."""
        equivalent, named = _equivalent(), set()
        total, survived, running = Counter[str](), Counter[str](), dict[int, tuple[Fault, int]]()
        todo = [fault for path in self.modules for fault in faults(path, Path(path).read_text())]
        if self.again is not None:
            todo = [fault for fault in todo if self._name(fault) in self.again]
        # Shuffle deterministically, so that a time-limited run is a fair sample.
        Random(0).shuffle(todo)
        until = time.monotonic() + 60 * self.minutes
        while running or (todo and time.monotonic() < until):
            while todo and len(running) < self.jobs and time.monotonic() < until:
                fault = todo.pop(0)
                if (name := self._name(fault)) in equivalent:
                    if name not in named:
                        print(f"equivalent  {name}\n    {equivalent[name]}", flush=True)
                    named.add(name)
                    continue
                total[self.modules[fault.file]] += 1
                place = min(set(range(self.jobs)) - {place for _, place in running.values()})
                running[self._fork(fault, functions, place)] = fault, place
            if running:
                pid, status = os.wait()
                fault, place = running.pop(pid)
                self._learn(fault, place)
                if status == 0:
                    survived[self.modules[fault.file]] += 1
                    print(f"survived  {self._name(fault)}  (line {fault.lines.start})", flush=True)
        if todo:
            print(f"out of time: {len(todo)} faults were not tried")
        for name in equivalent if not todo and self.again is None else ():
            if name not in named and name.split(":")[0] in self.modules.values():
                print(f"{EQUIVALENT.name} names what is no longer there: {name}")
        return total, survived

    def _name(self, fault: Fault) -> str:
        return f"{self.modules[fault.file]}:{fault}"

    def _quick(self, items: list[pytest.Item]) -> list[pytest.Item]:
        """Return the tests without processes, fastest first, and record the lines that they cover.

        They run in a fork, because a thread that gRPC leaves behind can crash a process that forks.
        """
        reader, writer = multiprocessing.Pipe(duplex=False)
        if not (pid := os.fork()):
            try:
                writer.send((self._measure(items), list(sys.modules)))
            finally:
                os._exit(0)
        writer.close()
        results, imported = reader.recv()
        os.waitpid(pid, 0)
        # Otherwise each mutant would repeat the lazy imports.
        for name in imported:
            if name.startswith("etcdtui."):
                importlib.import_module(name)
        results.sort(key=lambda each: each[0])
        for index, (_, _, lines) in enumerate(results):
            for line in lines:
                self.reached[line].append(index)
        self.seconds = [seconds for seconds, _, _ in results]
        return [items[place] for _, place, _ in results]

    def _measure(self, items: list[pytest.Item]) -> list[tuple[float, int, set[tuple[str, int]]]]:
        """Run every test once. Return the CPU time, the position and the lines of each passed test."""
        results = []
        for place, item in enumerate(items):
            lines: set[tuple[str, int]] = set()

            def trace(frame: FrameType, event: str, arg: Any, lines: set[tuple[str, int]] = lines) -> Any:
                if frame.f_code.co_filename not in self.modules:
                    return None
                lines.add((frame.f_code.co_filename, frame.f_lineno))
                return trace

            self.passed, began = True, time.process_time()
            threading.settrace(trace)
            sys.settrace(trace)
            try:
                runtestprotocol(item, nextitem=None)
            finally:
                sys.settrace(None)
                threading.settrace(None)
            if self.passed:
                results.append((time.process_time() - began, place, lines))
        return results

    def _learn(self, fault: Fault, place: int) -> None:
        """Run the test that caught this mutation first for the next mutation in the same function."""
        index = int.from_bytes(self.told[place * 4 : place * 4 + 4]) - 1
        known = self.noticed_by[fault.file, fault.function]
        if index >= 0:
            known[:] = [index, *(other for other in known if other != index)]

    def _fork(self, fault: Fault, functions: dict[tuple[str, str], FunctionType], place: int) -> int:
        """Fork a process that exits with 0 if no test catches the mutation, and return its PID."""
        self.told[place * 4 : place * 4 + 4] = bytes(4)
        pid = os.fork()
        if pid:
            return pid
        try:
            null = os.open(os.devnull, os.O_RDWR)
            os.dup2(null, 1)
            os.dup2(null, 2)
            _install(fault, functions, self.modules[fault.file])
            reached = {index for line in fault.lines for index in self.reached[fault.file, line]}
            if not fault.function:
                reached = set(range(len(self.items)))
            first = [test for test in self.noticed_by[fault.file, fault.function] if test in reached]
            for index in [*first, *sorted(reached - set(first))]:
                self.passed = True
                _end_if_hanging(SLOWER * self.seconds[index] + SPARE)
                runtestprotocol(self.items[index], nextitem=None)
                if not self.passed:
                    self.told[place * 4 : place * 4 + 4] = (index + 1).to_bytes(4)
                    os._exit(1)
            os._exit(0)
        except BaseException:  # noqa: BLE001  # any exception means that the mutation was caught
            os._exit(2)


def _no_process(*_args: object, **_more: object) -> NoReturn:
    pytest.skip("starts a process")


def _end_if_hanging(cpu_seconds: float) -> None:
    """Exit this process after this much CPU time, or if it blocks. A merely CPU-starved process continues."""
    signal.setitimer(signal.ITIMER_PROF, cpu_seconds)
    used, deadline = [time.process_time()], time.monotonic() + WALL_LIMIT

    def look(_signal: int, _frame: FrameType | None) -> None:
        if (now := time.process_time()) - used[0] < 0.01 or time.monotonic() > deadline:
            os._exit(3)
        used[0] = now

    signal.signal(signal.SIGALRM, look)
    signal.setitimer(signal.ITIMER_REAL, REST, REST)


def _install(fault: Fault, functions: dict[tuple[str, str], FunctionType], module: str) -> None:
    """Apply a mutation to the loaded functions, or to every module that has imported the constant."""
    tree = ast.fix_missing_locations(ast.Module([fault.top], []))
    there = vars(sys.modules[module])
    flags = ANNOTATIONS if "annotations" in there else 0
    code = compile(tree, fault.file, "exec", flags=flags, dont_inherit=True)
    if fault.function:
        for inner in _codes(code):
            function = functions.get((fault.file, inner.co_qualname))
            if function is not None and function.__code__.co_freevars == inner.co_freevars:
                function.__code__ = inner
        return
    changed = dict(there)
    exec(code, changed)
    for name in [name for name in there if changed[name] is not there[name]]:
        before = there[name]
        for other in [m for key, m in sys.modules.items() if key.startswith("etcdtui.")]:
            if vars(other).get(name) is before:
                setattr(other, name, changed[name])


def _codes(code: CodeType) -> list[CodeType]:
    inner = [const for const in code.co_consts if isinstance(const, CodeType)]
    return [*inner, *(each for one in inner for each in _codes(one))]


def _equivalent() -> dict[str, str]:
    """Return the mutations that have no observable effect, each with the reason."""
    lines = [line for line in EQUIVALENT.read_text().splitlines() if line and not line.startswith("#")]
    return {name: reason.strip() for name, reason in zip(lines[::2], lines[1::2], strict=True)}


def main() -> int:
    """Return 0 if enough mutations are caught."""
    parser = argparse.ArgumentParser(prog="python -m tests.mutants", description=__doc__)
    parser.add_argument("modules", nargs="*", default=MODULES, help="such as ops.engine.lock")
    parser.add_argument("--jobs", type=int, default=1)
    parser.add_argument(
        "--minutes", type=float, default=60, help="stop after this time and print the results"
    )
    parser.add_argument(
        "--again", type=Path, metavar="FILE", help="try only the survivors in the saved output of a run"
    )
    args = parser.parse_args()
    again = args.again and set(re.findall(r"(?m)^survived  (.*)  \(line \d+\)$", args.again.read_text()))
    options = ["-o", "addopts=", "-p", "no:terminal", "-p", "no:cacheprovider", "-p", "no:xdist", "-s"]
    options += ["-m", "not long and not hosts and not kube", *(f"--deselect={test}" for test in SLOW)]
    # A fork does not remove its temporary files.
    with tempfile.TemporaryDirectory(dir=MEMORY if MEMORY.is_dir() else None) as root:
        os.environ["PYTEST_DEBUG_TEMPROOT"] = root
        return pytest.main(
            [*options, *TESTS], plugins=[Mutants(args.modules, args.jobs, args.minutes, again)]
        )


if __name__ == "__main__":
    sys.exit(main())

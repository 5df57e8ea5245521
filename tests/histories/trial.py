"""Generates one pair, and judges the comparisons of `subject.py` on it."""

import importlib
import os
import tempfile
import traceback
from dataclasses import dataclass, field
from pathlib import Path

from etcdtui.model.copies import Comparison
from tests.histories.judge import wrong_answers
from tests.histories.pairs import pair

SUBJECT = "tests.histories.subject"
"""Has a function ``compare_STATE(pair)`` for each state of the kept data, which returns a `Comparison`."""
MEMORY = "/dev/shm"


@dataclass
class Result:
    seed: int
    version: str
    way: str = "not generated"
    description: str = ""
    is_harmless: bool = False
    comparisons: dict[str, Comparison] = field(default_factory=dict)
    """By the state of the kept cluster: ``serving``, ``stopped`` or ``snapshot``."""
    problems: dict[str, list[str]] = field(default_factory=dict)
    """The wrong answers and exceptions, by that state or under ``ledger``."""


def run_seed(args, seed) -> Result:
    """Run a trial with the options of the command line, in memory if possible."""
    versions = args.versions.split(",")
    version = versions[seed % len(versions)]

    parent = MEMORY if os.access(MEMORY, os.W_OK) else None
    with tempfile.TemporaryDirectory(prefix="etcdtui-histories-", dir=parent) as temporary:
        directory = Path(args.keep, str(seed)).absolute() if args.keep else temporary
        return run_trial(seed, version, directory, subject=args.subject, verify_copy=args.verify_copy)


def run_trial(seed, version, directory, *, subject=SUBJECT, verify_copy=False) -> Result:
    """Return the result of a seed. Without a subject, only the ledger is checked."""
    result = Result(seed, version)
    functions = importlib.import_module(subject) if subject else None
    try:
        with pair(seed, version, directory) as generated:
            result.way, result.description = generated.way, generated.description
            result.is_harmless = generated.copy_truth.is_harmless

            if functions:
                _judge(result, "serving", functions.compare_serving, generated)
                generated.stop_kept()
                _judge(result, "stopped", functions.compare_stopped, generated)
                _judge(result, "snapshot", functions.compare_snapshot, generated)
            if verify_copy:
                generated.verify_copy()
    except Exception:  # noqa: BLE001  # report this seed, and continue with the others
        result.problems["ledger"] = [traceback.format_exc()]
    return result


def _judge(result, state, compare, generated):
    try:
        comparison = compare(generated)
    except Exception:  # noqa: BLE001  # a crash is a wrong answer
        result.problems[state] = [traceback.format_exc()]
        return

    result.comparisons[state] = comparison
    if mistakes := wrong_answers(comparison, generated.copy_truth, generated.kept_truth):
        result.problems[state] = mistakes

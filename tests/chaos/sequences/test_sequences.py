"""Sequences that once lost writes or left the cluster down, and the judge that must notice that."""

import pickle
import subprocess
import sys

import pytest

from tests.chaos.sequences.console import Kill
from tests.chaos.sequences.judge import Invariant, Judge, Violation
from tests.chaos.sequences.script import RECOVERIES, REPLACE, RESTORE, Change, Round, Script, Way
from tests.chaos.stage import staged
from tests.support.tools import CURRENT
from tests.support.waiting import wait_until

# In its own process, so that the fork server ends with the test.
PLAY = """
import pickle, sys
from tests.chaos.sequences.play import play
report = play(pickle.load(sys.stdin.buffer))
sys.exit("\\n".join((report.violation, report.problem, *report.history)) if report.violation else 0)
"""
SLOW, LONG = pytest.mark.slow, pytest.mark.long


@pytest.mark.timeout(300)
@pytest.mark.parametrize(
    ("operation", "verb", "change", "way"),
    [
        (RECOVERIES[0], "data.copy", Change.MAJORITY, Way.UNDO),
        pytest.param(RESTORE, "node.stop", Change.REBOOT_ALL, Way.RESUME, marks=SLOW),
        pytest.param(RESTORE, "data.shelve", Change.REBOOT_ALL, Way.ADVICE, marks=SLOW),
        pytest.param(RECOVERIES[0], "data.copy", Change.REBOOT_ALL, Way.START_ALL, marks=LONG),
        pytest.param(REPLACE, "member.add", Change.REBOOT_ALL, Way.COLLEAGUE, marks=LONG),
    ],
)
def test_sequence_keeps_the_invariants(pytestconfig, operation, verb, change, way):
    script = Script(1, operation, CURRENT, Kill(-1, verb=verb), (Round(change, way),))
    argv = [sys.executable, "-c", PLAY]
    done = subprocess.run(argv, input=pickle.dumps(script), cwd=pytestconfig.rootpath, check=False)
    assert done.returncode == 0


def test_judge_notices_a_lost_write_and_a_second_cluster(tmp_path, monkeypatch):
    with staged(tmp_path / "a", 1, CURRENT) as stage, staged(tmp_path / "b", 1, CURRENT) as other:
        judge = Judge(stage)
        wait_until(judge.write, "a write")
        key, _traffic = sorted(judge.owed)
        assert judge.check(10)
        stage.etcdctl("del", key)
        with pytest.raises(Violation) as caught:
            judge.check(10)
        assert caught.value.invariant is Invariant.WRITES
        judge.owed.clear()
        monkeypatch.setattr(stage, "listening", lambda: stage.urls() + other.urls())
        with pytest.raises(Violation) as caught:
            wait_until(lambda: len(judge.check()) == 2, "both answer")
        assert caught.value.invariant is Invariant.ONE_CLUSTER


def test_judge_notices_a_loss_in_the_varied_traffic(tmp_path):
    with staged(tmp_path, 1, CURRENT) as stage:
        judge = Judge(stage)
        wait_until(judge.write, "a write")
        _key, traffic = sorted(judge.owed)
        assert judge.check(10)

        stage.etcdctl("put", f"{traffic}app/0", "a value that was deleted or overwritten")
        with pytest.raises(Violation, match="lacks 1 of 2 writes"):
            judge.check(10)

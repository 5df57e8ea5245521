"""The progress and the summary of plans on a terminal."""

import contextlib
import io
import re
import shlex
from functools import partial

import pytest

from etcdtui.cli.output.live_output import LivePlan
from etcdtui.cli.output.plan_output import PlanLines
from etcdtui.cli.target import TerminalPrompter
from etcdtui.model.views.member_names import SAME_NAMES, MemberNames
from etcdtui.ops.engine.executors import reporting_to
from etcdtui.ops.engine.plan import Outcome, Plan, Result, Summary
from etcdtui.ops.engine.running.progress import Progress, StepPhase
from etcdtui.providers.progress import progress_of, report_progress
from tests.cli.command import environment
from tests.cli.incidents import run_in_terminal


def screen_of(output):
    """Return the visible lines, after moving the cursor up and erasing lines as a terminal does."""
    text = re.sub(r"\x1b\[[\d;]*m|\r", "", output).replace("\n\x1b[1A", "")
    lines = (line.rpartition("\x1b[2K")[2].rstrip() for line in text.split("\n"))
    return [line for line in lines if line]


class Terminal(io.StringIO):
    def isatty(self):
        return True


@contextlib.contextmanager
def live_plan(names=SAME_NAMES):
    with (
        environment({"TERM": "xterm", "COLUMNS": "80"}),
        contextlib.redirect_stdout(Terminal()) as output,
        contextlib.closing(LivePlan(names)) as display,
    ):
        yield display, lambda: screen_of(output.getvalue())


@pytest.mark.slow
def test_recovery_shows_one_line_per_step_and_a_command_that_works(demo):
    demo.env |= {"TERM": "xterm", "COLUMNS": "80", "PYTHONUTF8": "1"}
    verbose = run_in_terminal(demo, "etcdtui kill n3 demo --yes --verbose")
    assert "[1/1] guard: reading the cluster" in verbose and "summary: Killed n3." in verbose
    killed = demo.json("kill", "n2", "demo", "--yes", "--override", "demo", "-o", "json")
    assert killed["summary"]["cluster"] == "No quorum: 1 of 3 voters responding."

    lines = screen_of(run_in_terminal(demo, "etcdtui recover-quorum demo --node n1 --yes --override demo"))
    lines = lines[next(at for at, line in enumerate(lines) if "1/9" in line) :]
    assert [re.match(r"✔ (\d)/9 +\d+\.\ds  \w", line)[1] for line in lines[:9]] == list("123456789")
    assert re.fullmatch(r"Quorum recovered from n1 at revision \d\.", lines[9])
    assert "1 voter, failure tolerance 0." in lines
    assert lines[-1] == "Next: scale back to 3 voters: `etcdtui scale 3 demo`"
    assert demo(*shlex.split(lines[-1].split("`")[1])[1:], "--dry-run").returncode == 0


def test_transfer_is_one_line_with_a_bar_and_literal_text():
    title = "[red]\x1b[2J" + "long " * 30
    with live_plan() as (display, screen):
        report = partial(Progress, 0, 1, StepPhase.RUN, title=title)
        with reporting_to(lambda text, fraction: display.show(report(text, fraction=fraction))):
            report_progress("500 MB of about 1.0 GB", 500, 1000)
        (line,) = screen()
    assert "[red]\ufffd[2Jlong" in line and "━" * 8 in line and line.endswith("500 MB of about 1.0 GB")


def test_work_after_the_last_step_reports_its_own_purpose():
    with live_plan() as (display, screen):
        report = partial(Progress, 0, 1, StepPhase.VERIFY, title="wait")
        with reporting_to(lambda text, _fraction: display.show(report(text))), progress_of("comparing"):
            report_progress("reading n1")
        (line,) = screen()
    assert line.endswith("wait: comparing: reading n1")


def test_automatic_undo_follows_the_failed_step():
    with live_plan() as (display, screen):
        display.show(Progress(1, 2, StepPhase.RUN, "", title="copy", plan_title="recover"))
        display.show(Progress(0, 1, StepPhase.DONE, "", title="start", plan_title="undo: recover"))
    lines = [re.sub(r" +\d+\.\ds ", "", line) for line in screen()]
    assert lines == ["✖ 2/2 copy", "undo: recover", "✔ 1/1 start"]


def test_running_step_makes_room_for_a_password_prompt(monkeypatch):
    with live_plan() as (display, screen):
        display.show(Progress(0, 1, StepPhase.RUN, "", title="stop n1"))
        assert screen()
        monkeypatch.setattr("getpass.getpass", lambda _prompt: screen())
        assert TerminalPrompter().ask_secret("sudo password: ") == []


def test_steps_and_summary_name_the_member_and_keep_the_command(capsys):
    names = MemberNames({"n2": "etcd2"})
    plan = Plan("p", "stop-node", "stop n2", "prod", None, ())
    result = Result(plan, Outcome.DONE, "stopped", summary=Summary("Stopped n2."))
    with live_plan(names) as (display, screen):
        display.show(Progress(0, 1, StepPhase.DONE, "", title="stop n2"))
        display.summarize(result)
    step, summary = screen()
    assert step.endswith("stop etcd2") and summary == "Stopped etcd2."

    plain = PlanLines(names)
    plain.show(Progress(0, 1, StepPhase.RUN, "docker stop n2", is_routine=True))
    plain.summarize(result)
    printed = capsys.readouterr().out
    assert "run: docker stop n2\n" in printed and "summary: Stopped etcd2." in printed


@pytest.mark.parametrize(("message", "count"), [("stopped", 1), ("nothing was left to do", 2)])
def test_result_of_the_last_step_is_printed_once(capsys, message, count):
    plan = Plan("p", "stop-node", "stop n2", "prod", None, ())
    plain = PlanLines()
    plain.show(Progress(0, 1, StepPhase.DONE, "stopped"))
    plain.summarize(Result(plan, Outcome.DONE, message, summary=Summary("Stopped n2.")))
    assert capsys.readouterr().out.count("done: ") == count

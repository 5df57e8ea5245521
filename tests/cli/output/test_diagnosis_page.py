"""`diagnose` in a terminal. tests/incidents/test_screens.py renders the recorded incidents."""

import re
import shlex
import sys

import pytest

from etcdtui.cli.output.diagnosis import summarize
from etcdtui.cli.output.diagnosis_page import diagnosis_page, print_page
from etcdtui.cli.output.page import Page
from etcdtui.model.clues.clue import Clue, ClueKind
from etcdtui.model.findings.base import critical, not_checked, observed, problem, warning
from etcdtui.model.findings.codes import Code
from etcdtui.model.health import HealthReport, Remedy
from etcdtui.model.state.events import Severity
from tests.ui.scripted import NOW, healthy

HARDEN = problem(Severity.ADVICE, Code.NOT_HARDENED, "not hardened", Remedy("harden"))


def diagnosis(*findings, clues=()):
    return summarize(HealthReport((), findings, NOW, clues=clues), (), healthy(), network=False)


def shown(*findings, clues=(), size=(80, 24), **options) -> str:
    return "\n".join(diagnosis_page(diagnosis(*findings, clues=clues), [], size, **options).lines)


def test_advice_is_only_counted_during_an_incident():
    skipped = not_checked("logs", "no access")
    calm = shown(HARDEN, skipped)
    assert "etcdtui harden" in calm and "not checked: logs: no access" in calm

    incident = shown(critical("disk", "n1 hangs"), HARDEN, skipped)
    assert "harden" not in incident and "--verbose adds 1 tip, 1 skipped check" in incident


def test_healthy_cluster_lists_its_gaps_and_only_on_request_its_checks():
    assert "not covered:" in shown() and "  checked:" not in shown()
    assert "  checked:" in shown(verbose=True)


@pytest.mark.parametrize("columns", range(40, 90, 7))
def test_terminal_wraps_a_long_command_between_its_words(columns):
    command = f"kubectl patch sts db -p '{{\"a\": 1}}' {' '.join(f'--flag-{n}=value' for n in range(9))}"
    page = Page(columns, color=False)
    page.command(command)
    page.paragraph(f"`{command}`", label="fix:", indent=2)

    for line in page.lines:
        rows = [line[at : at + columns] for at in range(0, len(line), columns)]
        assert " ".join(rows).split() == line.split()
        assert shlex.split(line.removeprefix("  fix: ").strip("`")) == shlex.split(command)


def test_evidence_is_shown_unless_the_cause_is_confirmed():
    clues = (Clue(ClueKind.LOG, ("n1",), "last words"),)
    likely = critical("disk", "n1 hangs", manual="replace the disk")
    assert "last words" in shown(likely, clues=clues)
    assert "last words" not in shown(observed(likely), clues=clues)


def test_different_faults_of_one_kind_keep_their_messages_and_steps():
    def wrong(member, setting):
        steps = (f"correct {setting} on {member}", "then start all")
        return critical(
            "settings", f"{member} has a wrong {setting}", about=[member], terms=[setting], manual=steps
        )

    text = shown(wrong("n1", "port"), wrong("n2", "port"), wrong("n3", "name"))
    assert "n1 has a wrong port; similar on n2\n" in text and "also: n3 has a wrong name" in text
    assert text.endswith("port on n1\n  - correct port on n2\n  - correct name on n3\n  - then start all")


def test_no_cause_is_dropped_if_the_terminal_is_too_small():
    text = shown(*(warning(f"check {n}", f"problem {n}.") for n in range(30)), size=(40, 5))
    assert all(f"problem {n}." in text for n in range(30))


def test_command_is_not_wrapped():
    command = "etcdctl member update 1 --peer-urls=https://a.example.test:2380 --user 'a  b'"
    assert command in shown(critical("url", "wrong", manual=f"run `{command}` now"), size=(30, 24))


def test_color_changes_no_text_and_untrusted_text_adds_no_escape_sequence():
    finding = critical("a\x1b[2J", "b\x1b[31m\n`", cause="c\x1b", manual="run `d\x1b]0;`")
    assert "\x1b" not in shown(finding)
    assert re.sub(r"\x1b\[[\d;]+m", "", shown(finding, color=True)) == shown(finding)


@pytest.mark.parametrize(
    ("term", "no_color", "has_color"), [("xterm", "", True), ("xterm", "1", False), ("dumb", "", False)]
)
def test_color_follows_the_environment(capsys, monkeypatch, term, no_color, has_color):
    monkeypatch.setenv("TERM", term)
    monkeypatch.setenv("NO_COLOR", no_color)
    monkeypatch.setattr(sys.stdout, "isatty", lambda: True)
    print_page(diagnosis(), [], verbose=False)
    assert ("\x1b" in capsys.readouterr().out) == has_color


def test_long_next_step_displaces_a_later_warning_instead_of_the_first_cause():
    first = critical("disk", "n1 hangs", manual=[f"step {number}" for number in range(15)])
    later = warning("memory", "n2 is short of memory")

    assert "n2 is short" in shown(first, later, size=(80, 40))
    tight = shown(first, later)
    assert "n1 hangs" in tight and "1 warning" in tight and len(tight.splitlines()) <= 22

"""Panels for running an action (form, review, progress) and for handling interrupted operations."""

from __future__ import annotations

import threading
from collections.abc import Sequence
from dataclasses import replace
from typing import TYPE_CHECKING, NamedTuple, cast

from textual.app import ComposeResult
from textual.binding import Binding
from textual.containers import Horizontal
from textual.content import Content
from textual.widgets import Button, Input, Label, Static

from etcdtui.model.cluster import ClusterState
from etcdtui.model.text import sanitize, upper_first
from etcdtui.ops.engine.action import Prompt
from etcdtui.ops.engine.answers import Answer, refusals_in, warns
from etcdtui.ops.engine.cancelling import FIRST, End
from etcdtui.ops.engine.consent import NO_CONSENT, Consent
from etcdtui.ops.engine.impact import impact
from etcdtui.ops.engine.outage import intended_outages
from etcdtui.ops.engine.plan import Outcome, Plan, Result
from etcdtui.ops.engine.running.progress import Progress
from etcdtui.suggestions import Command
from etcdtui.ui.rendering.result_lines import TONES, result_lines
from etcdtui.ui.rendering.review_lines import review_lines
from etcdtui.ui.rendering.spans import Line, Span, cut
from etcdtui.ui.screens.panel import Panel
from etcdtui.ui.screens.plan_panel import PlanPanel
from etcdtui.ui.widgets.listing import Entry
from etcdtui.ui.widgets.long_input import LongInput
from etcdtui.ui.widgets.waits import CLOCK_INTERVAL, Wait

if TYPE_CHECKING:
    from etcdtui.ops.engine.resume import InterruptedPlan

_SWITCH = ("no", "yes")


class Choice(Input):
    """A field with fixed values; select with the arrow keys or by typing."""

    BINDINGS = [  # noqa: RUF012
        Binding("left", "turn(-1)", show=False),
        Binding("right,space", "turn(1)", show=False),
    ]

    def __init__(self, value: str, choices: tuple[str, ...], field_id: str) -> None:
        super().__init__(value, id=field_id, classes="choice", compact=True)
        self._choices = choices

    def action_turn(self, by: int) -> None:
        """Select the next or previous value."""
        at = self._choices.index(self.value) if self.value in self._choices else (-1 if by > 0 else 0)
        self.value = self._choices[(at + by) % len(self._choices)]
        self.cursor_position = len(self.value)


class Form(Panel[dict[str, str]]):
    """Prompts for the parameters of an action. Returns None if cancelled.

    Args:
        title: title of the action.
        prompts: the fields.
        problem: validation error from the previous attempt, shown above the fields.
    """

    DEFAULT_CSS = """
    Form .field { height: 1; padding: 0 1; }
    Form .field Input { width: 1fr; margin: 0; }
    Form LongInput { margin: 0 1 0 3; }
    """
    GUARDED = True
    BINDINGS = [  # noqa: RUF012
        Binding("down", "app.focus_next", show=False),
        Binding("up", "app.focus_previous", show=False),
    ]

    def __init__(self, title: str, prompts: Sequence[Prompt], problem: str = "") -> None:
        lines = [(Span(sanitize(problem), "bad"),)] if problem else []
        super().__init__(sanitize(title), "Enter: review · Tab: next field · Esc: cancel", lines)
        self._prompts = tuple(prompts)
        self._problem = problem

    def extra(self) -> ComposeResult:
        """Return one line per field."""
        labels = [
            sanitize(prompt.label, 40) + ("" if prompt.required or prompt.proposal else " (optional)")
            for prompt in self._prompts
        ]
        width = max(map(len, labels), default=0) + 2
        for index, prompt in enumerate(self._prompts):
            if prompt.is_long:
                yield Label(Content(labels[index]), classes="field")
                yield LongInput(sanitize(prompt.proposal), f"field-{index}")
                continue

            with Horizontal(classes="field"):
                yield Label(Content(labels[index].ljust(width)))
                choices = _SWITCH if str(prompt.kind) == "bool" else prompt.choices
                field_id = f"field-{index}"
                if choices:
                    yield Choice(sanitize(prompt.proposal), choices, field_id)
                else:
                    secret = str(prompt.kind) == "secret"
                    text = prompt.proposal if secret else sanitize(prompt.proposal)
                    yield Input(text, id=field_id, password=secret, compact=True)
        yield Static("", id="form-help")

    def on_mount(self) -> None:
        for field in self.query(Input):
            field.cursor_blink = False
        # An empty choice is the question for which the form has opened.
        is_asked = (
            bool(self._problem and prompt.choices and not prompt.proposal) for prompt in self._prompts
        )
        first = next((index for index, asked in enumerate(is_asked) if asked), 0)
        self.query_one(f"#field-{first}").focus()

    def on_descendant_focus(self) -> None:
        """Show the help of the focused field."""
        focused = self.focused
        if focused is None or focused.id is None or not focused.id.startswith("field-"):
            return
        prompt = self._prompts[int(focused.id.removeprefix("field-"))]
        arrows = "←→: select" if isinstance(focused, Choice) else ""
        hints = [sanitize(word) for word in (prompt.help, arrows) if word]
        self.query_one("#form-help", Static).update(Content("  " + " · ".join(hints)))

    def on_input_submitted(self) -> None:
        fields = enumerate(self._prompts)
        self.dismiss({prompt.name: cast(Input, self.query_one(f"#field-{i}")).value for i, prompt in fields})

    def on_long_input_submitted(self) -> None:
        self.on_input_submitted()


class Approval(NamedTuple):
    """The operator's decision to run a plan."""

    consent: Consent = NO_CONSENT
    options: bool = False
    """Return to the form instead of running the plan."""
    is_declined: bool = False
    """The operator has pressed the button that cancels."""


class Review(PlanPanel[Approval]):
    """Shows a plan for approval; returns None if cancelled."""

    DEFAULT_CSS = """
    Review #panel-title { height: auto; max-height: 2; text-wrap: wrap; }
    Review #buttons { height: 1; padding: 0 1; }
    Review Button { border: none; height: 1; min-width: 14; margin: 0 2 0 0; background: $background; }
    Review Button:focus { background: $cursor; text-style: bold; border: none; }
    Review #run { color: $warning; text-style: bold; }
    Review #run:disabled { color: $tone-dim; opacity: 100%; text-opacity: 100%; }
    Review #override, Review #question { display: none; }
    Review #question { height: auto; padding: 0 1; color: $warning; text-style: bold; }
    Review.-override #override, Review.-override #question { display: block; }
    """
    GUARDED = True
    BINDINGS = [  # noqa: RUF012
        Binding("y", "run", "run", show=False),
        Binding("o", "options", "options", show=False),
        Binding("d", "details", "details", show=False),
    ]

    def __init__(
        self,
        plan: Plan,
        verdicts: Sequence[Answer],
        state: ClusterState | None = None,
        *,
        options: bool = False,
        target: str = "",
    ) -> None:
        super().__init__(f"{sanitize(plan.title)}?")
        self.plan = plan
        self._state = state
        self._target = target
        self._options = options
        self._details = False
        self._verdicts: tuple[Answer, ...] = tuple(verdicts)

    def extra(self) -> ComposeResult:
        """Return the buttons and the field for the cluster name."""
        yield Static("", id="question")
        yield Input(id="override", placeholder="type here", compact=True)
        with Horizontal(id="buttons"):
            yield Button("Cancel", id="cancel", compact=True)
            yield Button("Run", id="run", compact=True)

    def on_mount(self) -> None:
        self.query_one("#override", Input).cursor_blink = False
        self.query_one("#cancel").focus()
        self.show_verdicts(self._verdicts, force=True)

    @property
    def refused(self) -> bool:
        """Return whether a check failed."""
        return any(not v.ok for v in self._verdicts)

    @property
    def overridable(self) -> bool:
        """Return whether all failed checks can be overridden."""
        return self.refused and all(v.yields_to_consent for v in refusals_in(self._verdicts))

    @property
    def loses_data(self) -> bool:
        """Return whether a failed check protects the only copy of data."""
        return any(v.loses_data for v in refusals_in(self._verdicts))

    @property
    def is_intended(self) -> bool:
        """Return whether all failed checks are about an outage that belongs to the action."""
        outages = intended_outages(self.plan, self._verdicts, self._state)
        return all(verdict.ok or verdict in outages for verdict in self._verdicts)

    def _answer(self, name: str) -> str:
        """Return the text to type. The cluster name alone is typed too routinely to give up data."""
        return f"lose data of {name}" if self.loses_data else name

    @property
    def _run_label(self) -> str:
        if self.loses_data:
            return "Lose data and run"
        return "Run" if self.is_intended else "Override and run"

    @property
    def _question(self) -> str:
        answer = sanitize(self._answer(self.plan.short_name))
        if self.loses_data:
            return f'Give up the only copy of this data? Then type "{answer}":'
        purpose = "confirm the outage" if self.is_intended else "override"
        return f"To {purpose}, type the cluster name ({answer}):"

    @property
    def allowed(self) -> bool:
        """Return whether the plan can run now."""
        typed = self.query_one("#override", Input).value
        overridden = self.overridable and typed in map(self._answer, self.plan.accepted_names)
        return self.ready and (overridden or not self.refused)

    def show_state(self, state: ClusterState, verdicts: Sequence[Answer]) -> None:
        """Update the impact and the checks after a poll."""
        has_changed = impact(self.plan, verdicts, state) != impact(self.plan, verdicts, self._state)
        self._state = state
        if has_changed:
            self._draw()
        self.show_verdicts(verdicts)

    def show_verdicts(self, verdicts: Sequence[Answer], *, force: bool = False) -> None:
        """Update the results of the checks."""
        if not self.is_attached or (tuple(verdicts) == self._verdicts and not force):
            return
        old = self._verdicts
        before = self.overridable
        was_intended = self.is_intended
        self._verdicts = tuple(verdicts)
        is_covered = all(map(Consent.to_review(old).allows, verdicts))
        if not is_covered or (was_intended and not self.is_intended):
            # The operator has typed the name for other risks.
            self.query_one("#override", Input).value = ""
            force = True
        self._draw()
        self.set_class(self.overridable, "-override")
        run = self.query_one("#run", Button)
        run.display = not self.refused or self.overridable
        run.label = self._run_label
        if self.overridable:
            self.query_one("#question", Static).update(Content(self._question))
            # The field for the cluster name takes all letters while it has the focus.
            self.hint("Enter: continue · Esc: cancel · Tab, then d: details")
            if force or not before:
                self.query_one("#override").focus()
        else:
            keys = "This check cannot be overridden · Esc: close" if self.refused else "y: run · Esc: cancel"
            self.hint(f"{keys} · d: details" + (" · o: options" if self._options else ""))
            if before or self.refused:
                self.query_one("#cancel").focus()
        run.disabled = not self.allowed
        if [(v.ok, warns(v)) for v in old] != [(v.ok, warns(v)) for v in verdicts]:
            # The verdicts changed, so ignore keys that the operator pressed in response to the old text.
            self.guard()

    def guard(self) -> None:
        """Disable the Run button until the plan is visible."""
        super().guard()
        self.query_one("#run", Button).disabled = True

    def allow(self) -> None:
        """Enable the Run button if the plan can run."""
        super().allow()
        self.on_input_changed()
        if self.overridable and self.allowed:
            self.query_one("#run").focus()
            self.hint(f"Enter: {self._run_label.lower()} · Esc: cancel")

    def on_input_changed(self) -> None:
        """Enable the Run button if the cluster name is correct."""
        self.query_one("#run", Button).disabled = not self.allowed

    def on_input_submitted(self) -> None:
        """Move the focus to the Run button, so that running the plan takes a second keystroke."""
        if self.allowed:
            self.guard()

    def on_button_pressed(self, event: Button.Pressed) -> None:
        if event.button.id == "run":
            self.action_run()
        else:
            # Enter presses this button, perhaps to run the plan.
            self.dismiss(Approval(is_declined=True))

    def action_details(self) -> None:
        """Show or hide the minor notes, the checks that passed, and the exact commands."""
        self._details = not self._details
        self._draw()

    def _draw(self) -> None:
        lines = review_lines(
            self.plan, self._verdicts, self._state, details=self._details, target=self._target
        )
        self.show(lines)

    def action_options(self) -> None:
        """Return to the form."""
        if self._options:
            self.dismiss(Approval(options=True))

    def action_run(self) -> None:
        """Approve the plan if it can run."""
        if self.allowed:
            consent = Consent.to_review(self._verdicts)
            self.dismiss(Approval(replace(consent, confirms_outage=self.refused and self.is_intended)))


BAR_WIDTH = 20
"""Width of a transfer's progress bar in cells."""


MAX_NEXT_STEPS = 9
_MAX_NOTICES = 3


class ProgressPanel(PlanPanel[bool | Command]):
    """Shows the steps of a running plan, and then its result.

    Returns True if the operator accepts the offered next action, or the suggested command that they chose.
    """

    GUARDED = True
    ESCAPABLE = False
    BINDINGS = [  # noqa: RUF012
        Binding("c", "cancel_run", "cancel", show=False),
        Binding("enter", "take", "close", show=False),
        Binding("r", "resume", "resume", show=False),
        *(Binding(str(n), f"next_step({n})", show=False) for n in range(1, MAX_NEXT_STEPS + 1)),
    ]

    def __init__(self, plan: Plan, cancel: threading.Event, target: str = "") -> None:
        super().__init__(f"{sanitize(plan.title)}: running", "c: cancel after this step")
        self.plan = plan
        """The running plan, or its automatic undo."""
        self._reviewed = plan
        self._notices: list[str] = []
        self._last_hint = ""
        self._cancel = cancel
        self._target = target
        self._at = 0
        self._step_wait = Wait()
        self._is_checking = False
        """Whether the current step still waits for its guards."""
        self._note = ""
        self._fraction: float | None = None
        self.end = FIRST
        """The point at which the plan stops if it is cancelled."""
        self.result: Result | None = None
        self._next: Sequence[Command] = ()

    def on_mount(self) -> None:
        self._draw()
        self.set_interval(CLOCK_INTERVAL, self._show_clock)

    def _show_clock(self) -> None:
        if self.result is None and self._step_wait.clock:
            self._draw()

    @property
    def is_cancelled(self) -> bool:
        return self._cancel.is_set()

    def follow(self, report: Progress) -> None:
        """Show a report of the plan, or of its automatic undo."""
        if report.plan is not None and report.plan.id != self.plan.id:
            self.plan = report.plan
            self._step_wait = Wait()
            self.heading((Span(f"{sanitize(self.plan.title)}: running"),))
        if report.is_notice:
            self._notices.append(sanitize(report.text))

        is_done = report.phase == "done"
        self._is_checking = report.phase == "guard"
        note = "" if is_done or report.is_routine or report.is_notice else report.text
        self.advance(report.step_index + is_done, note, report.end, report.fraction)

    def advance(self, at: int, note: str = "", end: End = FIRST, fraction: float | None = None) -> None:
        """Mark step `at` (0-based) as running.

        Args:
            note: progress message of the step.
            end: the point at which the plan stops if it is cancelled now.
            fraction: the completed share of the step, if it is known.
        """
        if at != self._at:
            self._step_wait = Wait()
        self._at, self._note, self.end, self._fraction = at, sanitize(note), end, fraction
        self._draw()

    def finish(self, result: Result, offer: str = "", next_steps: Sequence[Command] = ()) -> None:
        """Show the result.

        Args:
            offer: the ID of the action that Enter opens.
            next_steps: the suggested commands that the keys 1 to 9 start.
        """
        self.result, self._next = result, next_steps[:MAX_NEXT_STEPS]
        self.plan = self._reviewed
        if not self.is_attached:
            return
        word = "Stopped" if result.is_too_late else result.outcome.value.capitalize()
        title = cut(self.named(sanitize(self.plan.title)), self.app.size.width - len(word) - 4)
        self.heading((Span(f"{title}: "), Span(word, TONES[result.outcome])))
        keys = f"Enter: review {offer} · " if offer else "r: resume · " if result.can_resume else ""
        if count := len(self._next):
            keys += f"{'1' if count == 1 else f'1-{count}'}: next step · "
        self.hint(f"{keys}Esc: close")
        self._draw()
        self.guard()

    def _draw(self) -> None:
        if not self.is_attached:
            return
        lines: list[Line] = []
        done = self.result.steps_done if self.result else self._at
        waited = self._step_wait.clock
        for n, step in enumerate(self.plan.steps):
            title = Span(sanitize(step.title))
            if n < done:
                lines.append((Span("✔ ", "ok"), title))
            elif n == done and self.result is None:
                text = self._note or ("checking the cluster first" if waited and self._is_checking else "")
                note = Span(f": {text}" if text else "", "dim")
                clock = Span(f" ({waited})" if waited else "", "strong")
                lines.append((Span("▶ ", "leader"), title, clock, note))
                if self._fraction is not None:
                    bar = ("█" * round(self._fraction * BAR_WIDTH)).ljust(BAR_WIDTH, "░")
                    lines.append((Span(f"  {bar}", "leader"),))
            elif n == done and self.result and self.result.outcome in (Outcome.FAILED, Outcome.UNKNOWN):
                lines.append((Span("✖ ", "bad"), title))
            else:
                lines.append((Span("· ", "dim"), Span(title.text, "dim")))
        if waited and self.result is None and done >= len(self.plan.steps):
            lines.append((Span("▶ ", "leader"), Span("check the result"), Span(f" ({waited})", "strong")))
        if done > 1 and len(lines) > self.app.size.height // 2:
            # The completed steps would push the current one off the screen.
            lines[:done] = [(Span("✔ ", "ok"), Span(f"{done} of {len(self.plan.steps)} steps done"))]
        if self.result is not None:
            has_gone_back = self.result.goes_back and self.result.outcome is Outcome.CANCELLED
            steps = [] if self.result.outcome is Outcome.DONE or has_gone_back else lines
            lines = [*result_lines(self.result, self._target, self._next), *steps]
        else:
            lines = [*((Span(text, "warn"),) for text in self._warnings()), *lines]
            if (hint := self._cancel_hint()) != self._last_hint:
                self._last_hint = hint
                self.hint(hint)
        self.show(lines)

    def _warnings(self) -> list[str]:
        warnings = self._notices[-_MAX_NOTICES:]
        if self._cancel.is_set() and self.plan is self._reviewed:
            if self.end.goes_back or self.end.is_too_late:
                warnings.append(upper_first(self.end.announcement(self.plan)))
            elif self.end.down:
                warnings.append(f"Cancelling {self.end.sentence(self.plan)}")
        return warnings

    def _cancel_hint(self) -> str:
        if self.plan is not self._reviewed:
            return "Going back"
        if self.end.goes_back:
            return "Going back after this step" if self._cancel.is_set() else "c: cancel and go back"
        if self.end.is_too_late:
            verb = "Stopping" if self._cancel.is_set() else "c: stop"
            return f"{verb} {self.end.sentence(self.plan, why=False)} (too late to go back)"
        if not self._cancel.is_set():
            return "c: cancel after this step"
        if self.end.down:
            return f"Cancelling {self.end.sentence(self.plan, why=False)}"
        return "Cancelling after this step"

    def action_cancel_run(self) -> None:
        """Cancel after the current step."""
        if self.result is None:
            self._cancel.set()
            self._draw()

    def action_take(self) -> None:
        """Close the panel and accept its offer, if it has one."""
        if self.result is not None:
            self.dismiss(not self.result.can_resume)
        else:
            self.action_close()

    def action_next_step(self, number: int) -> None:
        """Close the panel and start a suggested command."""
        if number <= len(self._next):
            self.dismiss(self._next[number - 1])

    def action_resume(self) -> None:
        """Close the panel and review the remaining steps of a failed plan."""
        if self.result is not None and self.result.can_resume:
            self.dismiss(result=True)

    def action_close(self) -> None:
        """Close the panel, but not while the plan is running."""
        if self.result is not None:
            self.dismiss(None)
        else:
            self.hint(f"Still running · {self._cancel_hint()}")


_KEYS = "r: resume · u: undo · D: dismiss · Esc: later"
_SIGN = {"done": ("✔ ", "ok"), "begun": ("▶ ", "warn"), "failed": ("✖ ", "bad"), "pending": ("· ", "dim")}


class Decision(NamedTuple):
    """The operator's decision about an interrupted plan."""

    plan: InterruptedPlan
    how: str
    """``resume``, ``undo`` or ``dismiss``."""


class QuitPanel(PlanPanel[str]):
    """Asks whether to quit while a plan is running. Returns ``after``, ``now`` or None."""

    GUARDED = True
    BINDINGS = [  # noqa: RUF012
        Binding("y", "quit('after')", show=False),
        Binding("Q", "quit('now')", show=False),
    ]

    def __init__(self, plan: Plan, end: End = FIRST) -> None:
        lines: list[Line] = [
            (Span(f"{sanitize(plan.title)} is still running.", "strong"),),
            (Span("If you quit, it can be resumed or undone at the next launch."),),
        ]
        when = "quit after this step"
        if end.goes_back:
            when = "go back, then quit"
            lines[1] = (Span("If you quit now, it can be resumed or undone at the next launch."),)
        if end.down:
            again = "if you go back" if end.goes_back else end.sentence(plan, why=False)
            text = f"If you quit now, {end.down} stays stopped. It runs again {again}."
            lines.append((Span(text, "warn"),))
        super().__init__("Quit?", f"y: {when} · Q: quit now · Esc: keep running", lines)

    def action_quit(self, when: str) -> None:
        self.dismiss(when)


class DismissPanel(PlanPanel[bool]):
    """Asks whether to dismiss a plan that has archived data. Returns True or None."""

    GUARDED = True
    BINDINGS = [Binding("y", "dismiss(True)", show=False)]  # noqa: RUF012

    def __init__(self, plan: InterruptedPlan) -> None:
        lines: list[Line] = [
            (Span("A dismissed plan cannot be undone, and its archived data must be moved back manually:"),),
            *((Span(note.sentence(), "warn"),) for note in plan.archives),
        ]
        super().__init__("Dismiss?", "y: dismiss · Esc: keep", lines)


class InterruptedScreen(PlanPanel[Decision]):
    """Lists interrupted plans and shows the steps of the selected one. Returns a Decision or None."""

    GUARDED = True
    BINDINGS = [  # noqa: RUF012
        Binding("r", "decide('resume')", show=False),
        Binding("u", "decide('undo')", show=False),
        Binding("D", "decide('dismiss')", show=False),
    ]

    def __init__(self, plans: Sequence[InterruptedPlan]) -> None:
        super().__init__("Interrupted operations", _KEYS)
        # Newest first.
        self._found = {str(number): plan for number, plan in enumerate(reversed(plans))}

    def on_mount(self) -> None:
        if len(self._found) > 1:
            self.hint(f"jk: select · /: filter · {_KEYS}")
        self.offer([_entry(key, plan) for key, plan in self._found.items()])

    def action_decide(self, how: str) -> None:
        if self.selected:
            self.dismiss(Decision(self._found[self.selected], how))


def _entry(key: str, plan: InterruptedPlan) -> Entry:
    """Return the list entry for a plan.

    When selected, it also shows the interruption reason and the steps.
    """
    when = sanitize(plan.started[:19].replace("T", " "))
    steps = [
        (Span(*_SIGN[state]), Span(sanitize(title), "dim" if state == "pending" else ""))
        for title, state in plan.progress
    ]
    title = (Span(sanitize(plan.title), "strong"), Span(f"  {when}", "dim"))
    return Entry((title,), key, more=((Span(sanitize(plan.why)),), *steps))

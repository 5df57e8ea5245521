"""Drives an action from the key press to its result."""

from __future__ import annotations

import threading
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from functools import partial
from typing import TYPE_CHECKING, Any

from etcdtui.errors import AlreadyDone, EtcdtuiError, OptionNeeded, UsageError
from etcdtui.model.cluster import EndpointRow
from etcdtui.model.health import Remedy
from etcdtui.model.notes import Note, Topic, task
from etcdtui.model.text import sanitize
from etcdtui.providers.progress import LISTENER
from etcdtui.runtime.session import Session
from etcdtui.suggestions import Command
from etcdtui.ui.console import Console
from etcdtui.ui.rendering.spans import Span
from etcdtui.ui.screens.panel import Panel
from etcdtui.ui.threads import post, run
from etcdtui.ui.widgets.listing import text_of
from etcdtui.ui.widgets.waits import Wait
lazy from etcdtui.ops.engine.action import Prompt
lazy from etcdtui.ops.engine.answers import Answer
lazy from etcdtui.ops.engine.drafts import DRAFT_LISTENER
lazy from etcdtui.ops.engine.plan import Outcome, Plan, Result
lazy from etcdtui.ops.engine.resume import InterruptedPlan
lazy from etcdtui.ops.engine.running.progress import Progress
lazy from etcdtui.ops.registry import follow_up
lazy from etcdtui.ops.shared.cleanup.survey import describe_remaining
lazy from etcdtui.ui.rendering.result_lines import result_lines
lazy from etcdtui.ui.screens.action import (
    Approval,
    Decision,
    DismissPanel,
    Form,
    InterruptedScreen,
    ProgressPanel,
    QuitPanel,
    Review,
)
lazy from etcdtui.ui.widgets.preview import Preview

if TYPE_CHECKING:
    from etcdtui.ops.engine.action import Action


@dataclass
class Attempt:
    """One run of an action's planner, and of its plan."""

    action: Action
    member: str
    """The name of the target; empty for the cluster."""
    names_field: bool = False
    """Whether a message has named a field of the action's form."""
    names_command: bool = False
    """Whether a message has named an option that only the palette can set. A form would hide the palette."""


class ActionFlow:
    """Runs one action at a time: form, plan, review, progress."""

    def __init__(self, app: Console, session: Session) -> None:
        self._app = app
        self._session = session
        self._review: Review | None = None
        self._preview: Preview | None = None
        self.busy = False
        """Whether a plan is being created, reviewed or run."""
        self.attempt: Attempt | None = None
        """Only valid while `busy`. None for a plan that belongs to no action."""
        self.preparing = ""
        """The title of the operation being planned, and its progress; empty if there is none."""
        self.preparation = Wait()
        """The latest planning run. Results of earlier runs are dropped."""
        self._has_early_yes = False
        """Whether a `y` was discarded while the next review was being prepared."""
        self.running: ProgressPanel | None = None
        """The panel of the running plan."""
        self._leaving = False
        """Whether to quit when the running plan finishes."""
        self._on_result: Callable[[Result], object] | None = None
        """Called with the result of the next plan."""
        self.suggested: Sequence[Note] = ()
        """The notes of the last result or refusal. The palette offers their commands."""

    def begin(
        self, action: Action, row: EndpointRow | None, options: Mapping[str, str] | None = None
    ) -> None:
        """Plan an action for a row (None for the cluster) and open the review.

        Args:
            options: initial values of the action's fields, from the remedy of a finding.
        """
        if self.busy:
            self._app.say("Another operation is in progress", "warning")
            return
        needs_row = str(action.scope) != "cluster"
        if needs_row and row is None:
            self._app.say(f"{action.title}: select a row first", "warning")
            return
        self.busy = True
        self._on_result = None
        target = row if needs_row else None
        secrets = (field.name for field in action.fields if str(field.kind) == "secret")
        if any(field.required for field in action.fields) or any(name in (options or {}) for name in secrets):
            self._ask(action, target, options)
        else:
            self._plan(action, target, options or {})

    def change(self, title: str, make: Callable[[], Plan], ended: Callable[[Result], object]) -> None:
        """Review and run a plan that does not belong to an action.

        Args:
            ended: called with the result if the plan was run.
        """
        if self.busy:
            self._app.say("Another operation is in progress", "warning")
            return
        self.busy = True
        self.attempt = None
        self._on_result = ended
        self._review_plan(title, make, self._refused)

    def _ask(
        self,
        action: Action,
        row: EndpointRow | None,
        typed: Mapping[str, str] | None = None,
        problem: str = "",
    ) -> None:
        """Show the form of an action, then plan with the values entered."""

        def show(prompts: Sequence[Prompt]) -> None:
            self._has_early_yes = False
            self._app.push_screen(Form(action.title, prompts, problem), answered)

        def answered(values: dict[str, str] | None) -> None:
            if values is None:
                self.busy = False
            else:
                # Keep the options that the palette or a remedy has set, and that have no field.
                self._plan(action, row, {**(typed or {}), **values})

        self._prepare(action.title, lambda: self._session.prompts(action.id, row, typed), show, self._refused)

    def _plan(self, action: Action, row: EndpointRow | None, typed: Mapping[str, str]) -> None:
        has_fields = any(field.in_form for field in action.fields)
        has_form = has_fields and action.has_options_for(self._session.provider, row)
        self.attempt = attempt = Attempt(action, row.name if row else "")

        def failed(error: EtcdtuiError) -> None:
            # Reopen the form only if the error can be corrected there.
            is_about_field = attempt.names_field and not error.steps
            is_about_input = isinstance(error, UsageError | OptionNeeded) and not attempt.names_command
            if has_form and (is_about_field or is_about_input):
                self._ask(action, row, typed, str(error))
            else:
                self._refused(error)

        options = partial(self._ask, action, row, typed) if has_form else None
        self._review_plan(action.title, lambda: self._session.prepare(action.id, row, typed), failed, options)

    def _prepare[T](
        self,
        title: str,
        work: Callable[[], T],
        done: Callable[[T], object],
        failed: Callable[[EtcdtuiError], object],
    ) -> None:
        """Prepare a panel in the background. Only Esc works until the panel opens."""
        token = self.preparation = Wait()
        self.preparing = title
        self._show_preparing()

        def show_progress(text: str) -> None:
            if self.preparation is token and self.preparing:
                self.preparing = f"{title}, {text}"
                self._show_preparing()
                if self._preview is not None:
                    self._preview.show_progress(text)

        def reporting_work() -> T:
            # The task has its own context.
            LISTENER.set(lambda text, _fraction: post(self._app, partial(show_progress, text)))
            return work()

        def unless_cancelled(callback: Callable[[Any], object]) -> Callable[[Any], None]:
            def call(value: Any) -> None:
                if self.preparation is token:
                    self.preparing = ""
                    self._show_preparing()
                    callback(value)

            return call

        run(
            self._app,
            self._session.tasks,
            reporting_work,
            unless_cancelled(done),
            unless_cancelled(failed),
            "prepare",
        )

    def _show_preparing(self) -> None:
        # A result can arrive while the console is closing.
        if self._app.screen_stack:
            self._app.main.show_keys()
            if self._preview is not None and not self.preparing:
                self._preview.remove()
                self._preview = None

    def report_early_yes(self) -> None:
        self._has_early_yes = True
        if self._preview is not None:
            self._preview.report_early_yes()

    def cancel(self) -> None:
        self.preparation = Wait()
        self._has_early_yes = False
        self.preparing = ""
        self.busy = False
        self._show_preparing()

    def _review_plan(
        self,
        title: str,
        make: Callable[[], Plan],
        failed: Callable[[EtcdtuiError], None],
        options: Callable[[], None] | None = None,
    ) -> None:
        """Create a plan in the background, check it and open the review.

        Args:
            options: returns to the form; None if there is none.
        """
        self._preview = preview = Preview(title, self._app.member_names)

        def work() -> tuple[Plan, tuple[Answer, ...]]:
            DRAFT_LISTENER.set(lambda draft: post(self._app, partial(preview.show_draft, draft)))
            plan = make()
            return plan, tuple(self._session.verdicts(plan))

        self._prepare(title, work, lambda made: self._show_review(*made, options), failed)
        self._app.screen.mount(preview)

    def show_interrupted(self) -> None:
        """Offer to resume, undo or dismiss interrupted plans. Resume and undo open a review."""
        if self.busy:
            self._app.say("Another operation is in progress", "warning")
            return
        self.busy = True
        self.attempt = None
        self._on_result = None
        # The notification about interrupted operations would cover the panel.
        self._app.clear_notifications()
        self._prepare("Interrupted operations", self._session.interrupted, self._choose, self._refused)

    def _choose(self, plans: Sequence[InterruptedPlan]) -> None:
        if not plans:
            self.busy = False
            self._app.say("No interrupted operations")
            return

        def decided(decision: Decision | None) -> None:
            if decision is None:
                self.busy = False
                return
            plan = decision.plan
            session = self._session
            if decision.how == "dismiss" and plan.archives:
                self._app.push_screen(DismissPanel(plan), lambda sure: dismiss(plan) if sure else keep())
            elif decision.how == "dismiss":
                dismiss(plan)
            else:
                make = session.resume if decision.how == "resume" else session.undo
                self._review_plan(plan.title, lambda: make(plan), self._refused)

        def keep() -> None:
            self.busy = False

        def forget(plan: InterruptedPlan) -> list[str]:
            self._session.dismiss(plan)
            return describe_remaining(self._session.provider, plan)

        def dismiss(plan: InterruptedPlan) -> None:
            run(self._app, self._session.tasks, lambda: forget(plan), dismissed, self._refused)

        def dismissed(remaining: list[str]) -> None:
            self.busy = False
            self._app.main.interrupted = ""
            self._app.say("Dismissed; its completed steps remain in the audit log")
            if remaining:
                self._app.tell("The plan has left something behind", *remaining)

        self._app.push_screen(InterruptedScreen(plans), decided)

    def state_arrived(self) -> None:
        """Check the plan under review against the latest state."""
        if self._review is not None:
            self._review.show_state(self._session.state(), self._session.verdicts(self._review.plan))

    def _refused(self, error: EtcdtuiError) -> None:
        self.busy = False
        self._has_early_yes = False
        if error.command is not None:
            self.suggested = (task(error.hint, error.command),)
        if error.steps:
            lines = [(Span(line),) for line in (sanitize(str(error)), *error.steps)]
            self._app.push_screen(Panel[None]("Manual procedure", "Y: copy · Esc: close", lines))
        elif isinstance(error, AlreadyDone):
            self._app.say(self._app.member_names.shown(str(error)), "warning")
        else:
            self._app.refuse(self._app.member_names.shown(str(error)))

    def _show_review(
        self, plan: Plan, verdicts: tuple[Answer, ...], options: Callable[[], None] | None
    ) -> None:
        self._review = Review(
            plan,
            verdicts,
            self._session.state(),
            options=options is not None,
            target=self._session.target,
        )
        if self._has_early_yes:
            self._has_early_yes = False
            self._review.report_early_yes()
        self._app.push_screen(self._review, lambda answer: self._decided(plan, answer, options))

    def _decided(self, plan: Plan, answer: Approval | None, options: Callable[[], None] | None) -> None:
        self._review = None
        if answer is None or answer.is_declined:
            self.busy = False
            if answer is not None:
                self._app.say("Cancelled: the plan was not started")
            return
        if answer.options and options is not None:
            options()
            return
        if self.attempt is None:
            action = next((action for action in self._session.actions() if action.id == plan.action), None)
            self.attempt = Attempt(action, "") if action else None

        cancel = threading.Event()
        self.running = panel = ProgressPanel(plan, cancel, self._session.target)
        self._app.push_screen(panel, lambda answer: self._follow_up(panel.result, answer))

        def progress(report: Progress) -> None:
            post(self._app, lambda: panel.follow(report))

        def work() -> Result:
            return self._session.execute(plan, consent=answer.consent, progress=progress, cancel=cancel)

        def failed(error: EtcdtuiError) -> None:
            self._finished(panel, Result(plan, Outcome.FAILED, str(error)))

        run(self._app, self._session.tasks, work, lambda result: self._finished(panel, result), failed, "run")

    def _finished(self, panel: ProgressPanel, result: Result) -> None:
        self.busy = False
        self.running = None
        self.suggested = (*result.summary.warnings, *result.summary.tasks)
        offer = self._offer_after(result)
        texts = [panel.named(text_of(line)) for line in result_lines(result, self._session.target)]
        needs_attention = (
            result.is_too_late
            or result.summary.warnings
            or any(note.topic is not Topic.ARCHIVE for note in result.notes)
        )
        fits = self._app.fits_toast([(Span(text),) for text in texts])
        is_done = str(result.outcome) == "done"
        if is_done or result.notes:
            # Clear the notice. If another plan is interrupted, the periodic check shows it again.
            self._app.main.interrupted = ""
        if is_done and fits and not (offer or needs_attention) and self._app.screen is panel:
            panel.dismiss(None)
            self._app.call_later(self._app.tell, panel.named(f"{result.plan.title}: Done"), *texts)
        else:
            commands = [note.command for note in self.suggested if note.command]
            panel.finish(result, offer.action if offer else "", self._app.startable(commands))
        # Stay open after a failure, so that the user sees it even though they asked to quit.
        if self._leaving and str(result.outcome) in ("done", "cancelled") and not needs_attention:
            self._app.leave()
        self._leaving = False
        if self._on_result is not None:
            self._on_result(result)
        self._app.plan_ended()

    def _offer_after(self, result: Result | None) -> Remedy | None:
        return follow_up(result.plan) if result is not None and str(result.outcome) == "done" else None

    def _follow_up(self, result: Result | None, answer: bool | Command | None) -> None:
        if result is None or not answer:
            return
        if isinstance(answer, Command):
            self._app.follow(answer)
        elif result.can_resume:
            self.continue_plan(result.plan.id)
        elif offer := self._offer_after(result):
            action = next(action for action in self._session.actions() if action.id == offer.action)
            self.begin(action, self._session.state().row_by_key(offer.row), dict(offer.options))

    def continue_plan(self, plan_id: str, *, undo: bool = False) -> None:
        """Review the remaining steps of an interrupted plan, or its undo."""

        def make() -> Plan:
            for interrupted in self._session.interrupted():
                if interrupted.id == plan_id:
                    return (self._session.undo if undo else self._session.resume)(interrupted)
            raise UsageError(f"plan {plan_id} is no longer interrupted")

        self.change("Undo" if undo else "Resume", make, lambda _: None)

    def leave(self) -> None:
        """Quit. If a plan is running, ask whether to quit now or after the current step."""
        if self.running is None:
            self._app.leave()
            return

        def decided(when: str | None) -> None:
            if when == "now" or (when is not None and self.running is None):
                self._app.leave()
            elif when is not None and self.running is not None:
                self._leaving = True
                self.running.action_cancel_run()

        if not isinstance(self._app.screen, QuitPanel):
            self._app.push_screen(QuitPanel(self.running.plan, self.running.end), decided)

"""Commands that change a cluster: run actions, run saved plans, and resume interrupted plans."""

import argparse
import dataclasses
import json
import os
import sys
from collections.abc import Iterator, Sequence
from contextlib import closing, contextmanager
from functools import partial
from typing import Any

from etcdtui import exit_codes
from etcdtui.cli import command_signals
from etcdtui.cli.consent import consent_of, how_to_waive
from etcdtui.cli.fleet import Reply, Stop, run_on_each
from etcdtui.cli.output.live_output import LivePlan
from etcdtui.cli.output.plan_output import PlanLines
from etcdtui.cli.output.printing import can_ask, can_redraw, confirm, print_error
from etcdtui.cli.output.results import print_json, print_outcome
from etcdtui.cli.output.review_output import Detail, format_review
from etcdtui.cli.output.table import Heading, print_table, print_text
from etcdtui.cli.parsing.action_arguments import options
from etcdtui.cli.planning import prepared
from etcdtui.cli.session import opened
from etcdtui.cli.target import choose_several, has_selector, profile_names, read_config, target_arguments
from etcdtui.config.profiles import DEMO, Profile
from etcdtui.debug_log import suppress
from etcdtui.errors import AlreadyDone, EtcdtuiError, GuardRefused, PlanStale, UsageError, os_errors
from etcdtui.model.notes import NoteKind
from etcdtui.model.text import sanitize
from etcdtui.model.views.member_names import MemberNames
from etcdtui.ops.engine.action import Kind
from etcdtui.ops.engine.answers import Answer, Refusal, answer_json, refusals_in
from etcdtui.ops.engine.consent import NO_CONSENT, Consent, waivable
from etcdtui.ops.engine.impact import LABELS
from etcdtui.ops.engine.outage import intended_outages
from etcdtui.ops.engine.plan import Outcome, Plan, Result, Waiver
from etcdtui.ops.engine.records.store import plan_object, read_file
from etcdtui.ops.engine.resume import InterruptedPlan
from etcdtui.ops.engine.review import warnings_of
from etcdtui.ops.engine.running.progress import Progress
from etcdtui.ops.registry import follow_up
from etcdtui.ops.shared.cleanup.survey import describe_remaining
from etcdtui.ops.shared.nodes.proposed import refuse_unreviewed
from etcdtui.ops.shared.summary import next_steps
from etcdtui.runtime import lost_terminal
from etcdtui.runtime.session import Session
from etcdtui.suggestions import Command
from etcdtui.user_files import user_path
lazy from etcdtui.cli.commands.launch import bootstrap_wizard


def _wants_wizard(args: argparse.Namespace) -> bool:
    """Return whether `bootstrap` was run without a cluster, --yes, --dry-run or --save."""
    named = args.profile or args.local or args.endpoints
    return args.action == "bootstrap" and not (named or args.yes or args.dry_run or args.save)


def _find_profile(args: argparse.Namespace, names: set[str]) -> None:
    """In `reboot prod`, argparse has taken the profile for the optional argument before it."""
    if (word := getattr(args, args.optional_word)) in names:
        args.profile = word
        setattr(args, args.optional_word, None)


def act(args: argparse.Namespace) -> int:
    """Run the action that the arguments select, and return the exit code."""
    if _wants_wizard(args):
        return bootstrap_wizard(args)
    config = read_config(args)
    if "optional_word" in args and not has_selector(args):
        _find_profile(args, profile_names(config))
    given = options(args)
    if profiles := choose_several(args, config):
        return act_on_each(profiles, args, given)
    with opened(args, config, read_only=False) as session, _naming_members(args, session):
        plan = prepared(session, args, given)
        if args.save:
            return save(args, plan, session)
        return _decide_and_offer(args, session, plan)


@contextmanager
def _naming_members(args: argparse.Namespace, session: Session) -> Iterator[None]:
    """Add the members' names to an error that ends the block, unless it is printed as JSON."""
    try:
        yield
    except EtcdtuiError as error:
        if args.output != "json":
            error.message = MemberNames.of(session.state()).shown(error.message)
        raise


def _decide_and_offer(args: argparse.Namespace, session: Session, plan: Plan) -> int:
    """Decide on a plan. If the operator confirmed it at the prompt, offer the action that follows it."""
    code = decide(args, session, plan)
    offer = follow_up(plan)
    if (
        code
        or offer is None
        or lost_terminal.has_hung_up()
        or args.yes
        or args.dry_run
        or args.output == "json"
    ):
        return code
    row = session.fresh().row_by_key(offer.row)
    try:
        plan = session.prepare(offer.action, row, dict(offer.options))
    except EtcdtuiError as error:
        print_error(f"{offer.action} is not possible now: {error}")
        return 0
    verdicts = session.verdicts(plan)
    failed = refusals_in(verdicts)
    # The consent on the command line was meant for the first plan.
    print("\nNext:", _review(args, session, plan, verdicts, NO_CONSENT), file=sys.stderr)
    if not all(verdict.overridable for verdict in failed):
        return 0
    outages = intended_outages(plan, verdicts, session.state())
    purpose = "confirm the outage" if failed == outages else "override"
    question = (
        f"Type {sanitize(plan.short_name)} to {purpose}, or press Enter to skip:" if failed else "[y/N]"
    )
    print(f"{_named(session, plan.title)}? {question} ", end="", file=sys.stderr, flush=True)
    answer = sys.stdin.readline().strip()
    is_confirmed = answer in plan.accepted_names if failed else answer.lower() in ("y", "yes")
    if not is_confirmed:
        print(f"{offer.action} was skipped", file=sys.stderr)
        return 0
    return _run_plan(args, session, plan, Consent.to_review(verdicts))


def decide(args: argparse.Namespace, session: Session, plan: Plan, **details: Any) -> int:
    """Show, confirm or run a plan according to --dry-run and --yes, and return the exit code.

    Args:
        details: additional fields for the JSON output.
    """
    verdicts = session.verdicts(plan)
    if not all(verdict.ok for verdict in verdicts) and (reason := session.changes.already_done(plan)):
        raise AlreadyDone(reason)
    if args.dry_run:
        return _dry_run(args, session, plan, verdicts, **details)
    if (args.yes or not can_ask()) and not _refusals(args, plan, verdicts):
        refuse_unreviewed(session.provider, plan)
    consent = consent_of(args)
    if not args.yes:
        consent = _ask(args, session, plan, verdicts, **details)
    elif not _refusals(args, plan, verdicts):
        _print_warnings(args, session, plan, verdicts)
    return _run_plan(args, session, plan, consent, **details)


def _print_warnings(
    args: argparse.Namespace, session: Session, plan: Plan, verdicts: Sequence[Answer], cluster: str = ""
) -> None:
    """Print the warnings of a plan that runs without a review."""
    for warning in warnings_of(plan, verdicts):
        # The text of these topics is unclear without its heading.
        heading = f"{LABELS[warning.topic].lower()}: " if warning.topic in LABELS else ""
        text = _named(session, warning.sentence(target_arguments(args, session.profile if cluster else "")))
        print(f"warning: {cluster}{heading}{text}", file=sys.stderr)


def _ask(
    args: argparse.Namespace, session: Session, plan: Plan, verdicts: Sequence[Answer], **details: Any
) -> Consent:
    """Show the review and its prompt, and return the consent. Raises GuardRefused or UsageError."""
    if can_ask():
        _refuse_before_asking(args, session, plan, verdicts, **details)
    consent = _valid_consent(args, plan)
    review = partial(_review, args, session, plan, verdicts, consent)
    print(review(Detail.BRIEF if can_ask() else Detail.STEPS), file=sys.stderr)

    # Any other refusal has ended the command above, or there is no terminal to ask.
    if outages := _refusals(args, plan, verdicts):
        question = f"To confirm the outage, type the cluster name ({sanitize(plan.short_name)}):"
        confirm(question, "--yes or --dry-run", "cancelled", review(), plan.accepted_names)
        return dataclasses.replace(consent.with_shown(outages), confirms_outage=not consent.is_given)

    cluster = "" if has_selector(args) else f"{plan.short_name}: "
    confirm(sanitize(cluster) + _named(session, plan.title), "--yes or --dry-run", "cancelled", review())
    return consent


def _named(session: Session, text: str) -> str:
    """Return a text of a plan, safe to print, and with the names of its nodes' members."""
    return MemberNames.of(session.state()).shown(sanitize(text))


def _refuse_before_asking(
    args: argparse.Namespace, session: Session, plan: Plan, verdicts: Sequence[Answer], **details: Any
) -> None:
    """Raise GuardRefused if the plan would be refused after a yes."""
    consent = consent_of(args)
    if consent.names_other_cluster(plan.accepted_names):
        raise GuardRefused(f"refused: wrong cluster name: use --override {sanitize(plan.short_name)}")
    outages = intended_outages(plan, verdicts, session.state())
    if all(refusal in outages for refusal in _refusals(args, plan, verdicts)):
        return

    print(_review(args, session, plan, verdicts, consent, Detail.REFUSAL), file=sys.stderr)
    if args.output == "json":
        _dry_run(args, session, plan, verdicts, **details)
    raise GuardRefused("refused: the plan was not started")


def save(args: argparse.Namespace, plan: Plan, session: Session) -> int:
    """Save a plan to a new file with mode 0600, for `etcdtui run`."""
    path = user_path(args.save)
    action = next(candidate for candidate in session.actions() if candidate.id == plan.action)
    if any(field.kind is Kind.SECRET for field in action.fields):
        raise UsageError(f"{sanitize(plan.title)}: plans with passwords cannot be saved", "run it directly")
    text = json.dumps(plan_object(plan, session.profile), indent=2)
    hint = "choose another name, or delete that file first" if os.path.lexists(path) else ""
    with os_errors(UsageError, f"{path}: cannot save the plan", hint):
        descriptor = os.open(path, os.O_WRONLY | os.O_CREAT | os.O_EXCL, 0o600)
        with os.fdopen(descriptor, "w") as file:
            file.write(text + "\n")
    message = f"saved to {path}; run it with {Command('run', (str(path),))}"
    if args.output == "json":
        print_outcome("saved", message, plan=plan, state=session.state(), file=str(path))
    else:
        print(f"{sanitize(plan.title)}: {message}")
    return 0


def _review(
    args: argparse.Namespace,
    session: Session,
    plan: Plan,
    verdicts: Sequence[Answer],
    consent: Consent,
    detail: Detail = Detail.STEPS,
) -> str:
    detail = Detail.COMMANDS if args.verbose else detail
    stream = sys.stdout if args.dry_run else sys.stderr
    return format_review(
        plan,
        verdicts,
        session.state(),
        target_arguments(args),
        detail,
        consent,
        can_confirm=can_ask() and not args.yes,
        columns=os.get_terminal_size(stream.fileno()).columns if stream.isatty() else 0,
    )


def _dry_run(
    args: argparse.Namespace, session: Session, plan: Plan, verdicts: Sequence[Answer], **details: Any
) -> int:
    failed = refusals_in(verdicts)
    refused = _refusals(args, plan, verdicts)
    waived = [Waiver(v.check, v.reason) for v in failed if v not in refused]
    if args.output == "json":
        print_outcome(
            "refused" if refused else "planned",
            "; ".join(verdict.reason for verdict in refused) or "nothing was done",
            plan=plan,
            state=session.state(),
            overridable=bool(failed) and all(verdict.overridable for verdict in failed),
            waivable=waivable(refused),
            waived=[dataclasses.asdict(waiver) for waiver in waived],
            verdicts=[answer_json(verdict) for verdict in verdicts],
            refused=bool(refused),
            **details,
        )
    else:
        print(_review(args, session, plan, verdicts, _valid_consent(args, plan)))
    return exit_codes.REFUSED if refused else 0


def _refusals(args: argparse.Namespace, plan: Plan, verdicts: Sequence[Answer]) -> list[Refusal]:
    """Return the failed checks that the command's flags do not lift."""
    return _valid_consent(args, plan).refusals_left(verdicts)


def _valid_consent(args: argparse.Namespace, plan: Plan) -> Consent:
    """Return the consent of the flags, or none if they name another cluster, which the runner refuses."""
    consent = consent_of(args)
    return NO_CONSENT if consent.names_other_cluster(plan.accepted_names) else consent


def _display(args: argparse.Namespace, names: MemberNames) -> PlanLines | LivePlan:
    if args.verbose or args.output == "json" or not can_redraw(sys.stdout):
        return PlanLines(names)
    return LivePlan(names)


def _run_plan(
    args: argparse.Namespace, session: Session, plan: Plan, consent: Consent, **details: Any
) -> int:
    stop = command_signals.OrderlyStop(plan)
    names = MemberNames.of(session.state())
    display = _display(args, names)

    def show(progress: Progress) -> None:
        stop.follow(progress)
        if args.output != "json":
            stop.write(partial(display.show, progress))

    try:
        with (
            command_signals.handling(stop.handle),
            command_signals.ignoring_suspend(),
            closing(display),
            closing(stop),
        ):
            result = session.execute(plan, consent=consent, progress=show, cancel=stop.cancel)
    except command_signals.Stopped as stopped:
        return _stopped(args, session, plan, stop, stopped)
    if result.outcome is Outcome.DONE and plan.steps and not result.steps_done:
        raise AlreadyDone(result.message)
    target = target_arguments(args)
    if args.output == "json":
        print_outcome(
            result.outcome.value,
            _message(result, target),
            plan=result.plan,
            state=session.state(),
            steps_done=result.steps_done,
            overridable=result.overridable,
            waivable=result.waivable,
            waived=[dataclasses.asdict(waiver) for waiver in result.waived],
            next_steps=[
                (note.sentence if note.kind is NoteKind.TASK else note.labelled)(target)
                for note in next_steps(result)
            ],
            summary=result.summary.to_json(target),
            **details,
        )
    if result.outcome is not Outcome.DONE:
        _print_failure(result, target, names, is_brief=not isinstance(display, PlanLines))
    if args.output != "json":
        with suppress(OSError):
            display.summarize(result, target)
    if result.outcome is Outcome.CANCELLED and stop.number:
        return exit_codes.after_signal(stop.number)
    return result.exit_code


def _message(result: Result, target: Sequence[str]) -> str:
    """Return the result's message, with the command that resumes the plan right after the cause."""
    if not result.can_resume or result.broken:
        return result.message
    cause = f"{result.cause}; {next_steps(result)[0].sentence(target)}"
    return dataclasses.replace(result, cause=cause).message


def _print_failure(result: Result, target: Sequence[str], names: MemberNames, *, is_brief: bool) -> None:
    """Print the cause to stderr. With `is_brief`, omit the completed steps and tasks, which are on screen."""
    brief = dataclasses.replace(result, completed="", to_undo="")
    message = brief.message if is_brief else _message(result, target)
    print_error(f"{result.outcome.value}: {names.shown(sanitize(message))}{_hint(result)}")
    if not is_brief:
        for note in next_steps(result)[result.can_resume and not result.broken :]:
            print_error(names.shown(note.labelled(target)))


def _stopped(
    args: argparse.Namespace,
    session: Session,
    plan: Plan,
    stop: command_signals.OrderlyStop,
    stopped: command_signals.Stopped,
) -> int:
    """Report the step at which a signal aborted the plan, and return the exit code."""
    outcome = "cancelled"
    text = f"{stopped} before the first step"
    if where := stop.where():
        outcome = "unknown"
        ways = str(Command("resume", (stop.plan.id,)))
        if stop.plan.id == plan.id:
            ways += f" or {Command('undo', (plan.id,))}"
        else:
            where += " of the undo"
        text = f"{stopped} in {sanitize(where)} ({ways})"
    if args.output == "json":
        print_outcome(outcome, text, plan=plan, state=session.state())
    print_error(f"{outcome}: {text}")
    return exit_codes.after_signal(stopped.number)


def _hint(result: Result) -> str:
    if result.outcome is Outcome.REFUSED and result.overridable:
        return f" ({how_to_waive(result.waivable, result.plan.short_name)})"
    if result.loses_data and result.waivable:
        checks = sanitize(",".join(result.waivable))
        return f" (to give up the data and accept the risk, add --accept-data-loss --waive {checks})"
    if result.loses_data:
        return " (to give up the data, add --accept-data-loss)"
    if result.outcome is Outcome.UNKNOWN and not result.can_resume:
        return f" (check with {Command('status')} before you retry)"
    return ""


def plans(args: argparse.Namespace) -> int:
    """List a cluster's interrupted plans. The exit code is 1 if there are any."""
    with opened(args, read_only=False) as session:
        session.settled()
        interrupted = session.changes.interrupted()
        for problem in session.changes.store.problems:
            print_error(problem)
    if args.output == "json":
        print_json([_object(plan) for plan in interrupted])
    elif interrupted:
        rows = [(u.id, u.entry.saved[:19], sanitize(u.title, 60), sanitize(u.why, 100)) for u in interrupted]
        print_table(args, [*map(Heading, ("ID", "started", "plan", "reason"))], rows)
        resume, undo, forget = (Command(name, (interrupted[0].id,)) for name in ("resume", "undo", "forget"))
        which = "it" if len(interrupted) == 1 else "a plan by its ID, for example"
        print_text(args, f"Continue {which} with {resume}, {undo} or {forget}")
    else:
        print("no interrupted operations")
    return 1 if interrupted else 0


def resume(args: argparse.Namespace) -> int:
    """Resume, undo or dismiss an interrupted plan. The ID is optional if the cluster has only one."""
    if args.profile is None and (args.id == DEMO or args.id in read_config(args).profiles):
        args.profile = args.id
        args.id = ""
    with opened(args, read_only=False) as session:
        session.settled()
        interrupted = _find(session, args.id)
        if args.command == "forget":
            session.dismiss(interrupted)
            print(
                "\n".join(
                    (
                        f"dismissed: {sanitize(interrupted.title)}",
                        *(note.sentence() for note in interrupted.archives),
                        *describe_remaining(session.provider, interrupted),
                    )
                )
            )
            return 0
        plan = session.undo(interrupted) if args.command == "undo" else session.resume(interrupted)
        return _decide_and_offer(args, session, plan)


def run(args: argparse.Namespace) -> int:
    """Run a saved plan if it was created for this cluster."""
    saved = read_file(user_path(args.file))
    config = read_config(args)
    name = saved.cluster_name
    if not has_selector(args) and name != config.default and name in profile_names(config):
        # The file must not choose the cluster, or --yes could change a cluster that was never named.
        command = Command("run", (args.file,)).shown(target_arguments(args, name))
        kind = PlanStale if config.default else UsageError
        raise kind(f"the plan is for cluster {name}, which the command must name", f"run {command}")

    with opened(args, config, read_only=False) as session:
        session.settled()
        if session.read_only:
            raise UsageError("this profile is read-only")
        # Rebuild the plan, because an edited file could display one call but run another.
        return _decide_and_offer(args, session, session.changes.replan(saved))


def _find(session: Session, word: str) -> InterruptedPlan:
    interrupted = session.changes.interrupted()
    matches = [e for e in interrupted if e.id == word] or [e for e in interrupted if e.id.startswith(word)]
    if len(matches) == 1:
        return matches[0]
    if not interrupted and not word:
        raise UsageError("no interrupted operations")
    ids = ", ".join(plan.id for plan in interrupted)
    problem = "plan ID required" if matches else f"no interrupted plan {sanitize(word)!r}"
    raise UsageError(problem, f"available: {ids}" if ids else "no interrupted operations")


def _object(interrupted: InterruptedPlan) -> dict[str, object]:
    steps = zip(interrupted.entry.plan.steps, interrupted.entry.states, strict=True)
    return {
        "id": interrupted.id,
        "title": interrupted.title,
        "action": interrupted.entry.plan.action,
        "begun": interrupted.entry.saved,
        "who": dict(interrupted.entry.who),
        "why": interrupted.why,
        "steps": [{"title": step.title, "state": str(state.mark)} for step, state in steps],
    }


_STEP_END_WAIT = 86_400.0
"""Seconds to wait for the current step to finish after a signal. A second signal stops immediately."""


def act_on_each(profiles: Sequence[Profile], args: argparse.Namespace, given: dict[str, Any]) -> int:
    """Plan and run an action on each cluster, and return the most severe exit code. Raises UsageError.

    Args:
        given: the action's options.
    """
    if args.save or args.override:
        raise UsageError("--save and --override work only with one cluster", "specify a single profile")
    if args.waive:
        raise UsageError("--waive works only with one cluster", "specify a single profile")
    if args.accept_data_loss:
        raise UsageError("--accept-data-loss works only with one cluster", "specify a single profile")
    if not (args.yes or args.dry_run):
        raise UsageError("cannot ask for confirmation with several clusters", "use --yes or --dry-run")
    stop = Stop(_STEP_END_WAIT, ignores_hangup=not args.dry_run)
    try:
        return run_on_each(profiles, args, partial(_reply, args, given, stop), read_only=False, stop=stop)
    finally:
        lost_terminal.store_unseen()


def _reply(args: argparse.Namespace, given: dict[str, Any], stop: Stop, session: Session) -> Reply:
    plan = prepared(session, args, given)
    verdicts = session.verdicts(plan)
    _print_warnings(args, session, plan, verdicts, f"{sanitize(plan.short_name)}: ")
    if args.dry_run:
        refused = [refusal.reason for refusal in refusals_in(verdicts)]
        text = f"refused: {'; '.join(refused)}" if refused else f"would {plan.title}"
        return Reply(
            exit_codes.REFUSED if refused else 0, text, {"steps": [step.title for step in plan.steps]}
        )
    result = session.execute(plan, cancel=stop)
    code = result.exit_code
    details = {"outcome": result.outcome.value, "steps": len(plan.steps), "steps_done": result.steps_done}
    text = "done" if result.outcome is Outcome.DONE else result.outcome.value
    report = result.summary.to_json(target_arguments(args, session.profile))
    return Reply(
        code, f"{text}: {result.message}. {result.summary.sentence()}", {**details, "summary": report}
    )

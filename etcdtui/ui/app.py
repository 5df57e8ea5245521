"""The console's Textual application. Displays a session and its events, and switches between clusters."""

import shlex
import time
from collections.abc import Callable, Iterable, Mapping, Sequence
from functools import cache, partial
from pathlib import Path
from typing import ClassVar

from textual.binding import Binding, BindingType
from textual.screen import Screen

from etcdtui.config.profiles import Profile, UiSettings
from etcdtui.debug_log import suppress
from etcdtui.errors import UsageError
from etcdtui.imports import resume_collecting
from etcdtui.model.state.events import Event, Severity
from etcdtui.model.text import plural, sanitize
from etcdtui.ops.shortcuts import Shortcut, shortcut
from etcdtui.runtime import lost_terminal
from etcdtui.runtime.preload import import_everything
from etcdtui.runtime.session import Session
from etcdtui.suggestions import OPTION_WORDING, WORDING
from etcdtui.ui import themes
from etcdtui.ui.app_actions import AppActions
from etcdtui.ui.flow import ActionFlow
from etcdtui.ui.history import Past
from etcdtui.ui.keymap import KEYMAP_IDS, KEYS, effective_keys, format_key, keymap_problems
from etcdtui.ui.prompter import ConsolePrompter
from etcdtui.ui.rendering.footer import footer_line, useful_keys
from etcdtui.ui.rendering.headline import INTERRUPTED
from etcdtui.ui.rendering.spans import Line, Span, width_of
from etcdtui.ui.screens.main import MainScreen
from etcdtui.ui.threads import StateReady, post, report_crashes, run
from etcdtui.ui.vacancy import VacancyWatch
from etcdtui.ui.widgets.column_store import remembered
lazy from etcdtui.model.findings import findings
lazy from etcdtui.ops.engine.action import Action
lazy from etcdtui.ops.engine.resume import InterruptedPlan
lazy from etcdtui.ops.registry import ACTIONS
lazy from etcdtui.runtime.demo.drills import Attempt, Drill
lazy from etcdtui.runtime.fleet import Fleet
lazy from etcdtui.ui import late_libraries  # noqa: F401  # for `import_everything`
lazy from etcdtui.ui.rendering.finding_lines import finding_lines, first_lines
lazy from etcdtui.ui.screens.charts import ChartStrip
lazy from etcdtui.ui.screens.keys import KeysScreen

INTERRUPTED_INTERVAL = 5.0
"""Interval in seconds between checks for interrupted plans."""
METRICS_INTERVAL = 5.0
"""Interval in seconds between polls of the members' metrics."""
FIRST_POLL_WAIT = 1.5
"""Maximum seconds that the imports after the first frame wait for a member's response, to show it first."""
_DEFAULTS = UiSettings()
DAMAGE_WARNING_DURATION = 20.0


class EtcdtuiApp(AppActions):
    """The Textual application.

    Args:
        session: the open cluster. The app starts it after the first frame and does not close it.
        settings: UI settings. An invalid keymap raises UsageError.
        prepare: blocking work to run after the first frame. Returns a line for the timeline.
        prompter: displays the provider's prompts.
        begin: ID of an action to start immediately, as if its key had been pressed.
        fleet: returns all clusters, including this one.
        from_list: start with the cluster list. `session` is then a placeholder.
        drill: the incident that the cluster has. The console tells its story and confirms the repair.
        profiles: the profiles whose optional libraries are imported after the first frame.
        import_provider: given with a quick session, which then connects and polls before the other imports.
    """

    CSS = Path(__file__).with_name("console.tcss").read_text(encoding="utf-8")
    BINDINGS: ClassVar[list[BindingType]] = [
        Binding(key.keys, key.action, key.title, show=False, id=key.id)
        for key in KEYS
        if key.id != "pane.next"
    ]

    def __init__(
        self,
        session: Session,
        settings: UiSettings = _DEFAULTS,
        *,
        prepare: Callable[[], str] | None = None,
        prompter: ConsolePrompter | None = None,
        begin: str = "",
        fleet: Callable[[], Fleet] | None = None,
        from_list: bool = False,
        demo: bool = False,
        drill: Attempt | None = None,
        profiles: Sequence[Profile] = (),
        import_provider: Callable[[], None] | None = None,
    ) -> None:
        keymap = settings.keymap
        if problems := keymap_problems(keymap):
            raise UsageError(f"keymap: {problems[0]}", "`etcdtui config check` shows the line number")
        super().__init__()
        self.settings = settings
        self.keys = effective_keys(keymap)
        self.fleet = cache(fleet) if fleet is not None else None
        self.from_list = from_list
        self.opened = []
        self.last_cluster = ""
        self.wizard_for = None
        self.bound = {}
        self._prepare = prepare
        self._prompter = prompter
        self._profiles = profiles
        self._import_provider = import_provider
        # A key can start any worker, so it must wait for the imports.
        self.holds_input = True
        self._demo = demo
        self._drill = drill
        self._first_action = begin
        self._reported_themes: set[str] = set()
        """Theme file errors that have already been shown."""
        self._cleanups: list[Callable[[], None]] = []
        """Callbacks to run when the console closes."""
        self._use(session)
        self.theme_names = []
        self.set_keymap({k: v for k, v in keymap.items() if k in KEYMAP_IDS})
        self._use_theme(themes.for_terminal(settings.theme, no_color=self.no_color))
        self.own_theme = "" if settings.theme else self.theme
        self.stylesheet.set_variables(self.get_css_variables())
        self._preset_theme = self.theme
        """The theme whose colors the stylesheet got before it was first parsed."""

    def _use(self, session: Session) -> None:
        """Make `session` the target of key presses."""
        self.session = session
        self.opened.append(session)
        self.flow = ActionFlow(self, session)
        self.past = Past(self, session)
        self.vacancy = VacancyWatch(self, session, partial(self._show_vacancy, session))
        self._interrupted_checked_at: float | None = None
        """Time of the last check for interrupted operations. None before the first check."""
        self._strip: ChartStrip | None = None
        self.checked = ()
        self._unsubscribe: list[Callable[[], None]] = []

    def _key_of(self, action: Shortcut | Action) -> str:
        return self.settings.keymap.get(f"action.{action.id}", action.key)

    def _offer_actions(self) -> None:
        self.actions = self.session.actions()
        self.bound = {action.id: key for action in self.actions if (key := self._key_of(action))}
        self.main.show_keys()

    def _bind_actions(self) -> None:
        """Bind the keys of all actions. For an unavailable action, `action_perform` shows the reason."""
        for action in ACTIONS:
            if key := self._key_of(action):
                self.bind(key, f"perform('{action.id}')", description=action.title, show=False)
        for number, command in enumerate(self.settings.commands):
            if command.key:
                self.bind(command.key, f"own({number})", description=command.name, show=False)

    # -- opening and closing ---------------------------------------------------------------

    def get_default_screen(self) -> Screen[None]:
        def footer(width: int) -> Line:
            return self._footer_line(main, width)

        def key_of(remedy: str) -> str:
            key = format_key(self.bound.get(remedy) or self.keys.get(remedy, ""))
            return key or format_key(self.keys["health"])

        main = MainScreen(
            self.session.state(), self.session.read_only, footer, key_of, self.keys, demo=self._demo
        )
        main.choice = remembered(self.settings)
        return main

    def _footer_line(self, main: MainScreen, width: int) -> Line:
        if self.flow.preparing:
            clock = self.flow.preparation.clock
            label = f"Preparing for {clock}" if clock else "Preparing"
            return (Span(" esc", "key"), Span(f" cancel  {label}: {sanitize(self.flow.preparing)}"))

        worst = main.worst
        actions: list[Shortcut | Action] = []
        if self.past.at is None:
            actions += (action for action in self.actions if action.id in self.bound)
            remedy = worst.remedy if worst else ""
            if remedy not in ("", INTERRUPTED) and (way_out := self.find_action(remedy)):
                actions.append(way_out)

        useful = useful_keys(main.state, main.selected)
        bound = self.bound
        if self.vacancy.found is not None and not self.session.read_only:
            # Without a `bootstrap` section, the key opens the wizard.
            actions = [Shortcut(**shortcut("bootstrap"))]
            bound = {"bootstrap": self._key_of(actions[0])}
            useful = ["bootstrap", "clusters"]
        if self.fleet is None or self.from_list:
            useful.remove("clusters")
        if "log" in useful and self.session.logs is None:
            useful.remove("log")

        labels = {"details": "fold/unfold"} if main.is_on_plans else {}
        back = (Span(" esc", "key", "app.clusters"), Span(" clusters ")) if self.from_list else ()
        room = width - width_of(back)
        return *back, *footer_line(self.keys, actions, bound, [*labels, *useful], room, worst, labels)

    def on_load(self) -> None:
        """Word commands as keys, and options as fields. The screens start later, and inherit this."""
        WORDING.set(self.wording)
        OPTION_WORDING.set(self.option_wording)

    def on_mount(self) -> None:
        """Defer the rest of the startup until after the first frame."""
        self.call_after_refresh(self._after_first_frame)

    def _after_first_frame(self) -> None:
        self._cleanups = [
            self.exit_on_signal(),
            report_crashes(lambda text: self.session.note(Severity.CRITICAL, text, "provider")),
        ]
        if self._import_provider is None:
            self._import_and_begin()
            return

        self._import_provider()
        self._show_first_poll()
        self.call_after_refresh(self._import_and_begin)

    def _show_first_poll(self) -> None:
        """Connect and poll, and show the state if it arrives soon. `_begin` takes the results."""
        since = time.monotonic()
        if self._prepare is not None:
            self._prepare = self.session.tasks.submit("prepare", self._prepare).result
        prompter = self._prompter
        self.session.poll_early(since, FIRST_POLL_WAIT, lambda: prompter is not None and prompter.is_asking)
        self.main.show(self.session.state())

    def _import_and_begin(self) -> None:
        import_everything(self._profiles)
        resume_collecting()
        self._begin()
        self.call_later(self.release_input)

    def _begin(self) -> None:
        self._bind_actions()
        self.set_interval(1.0, self._show_preparing_clock)
        if self._prompter is not None:
            self._prompter.attach(self)
        run(
            self,
            self.tasks,
            themes.available_themes,
            lambda loaded: self._offer_themes(*loaded),
            self._failed,
        )
        if self.from_list:
            self.action_clusters()
            return
        self._subscribe()
        if self._drill is not None:
            show = partial(self._show_drill, self._drill.drill)
            show("checking")
            watch = partial(self._drill.watch, self.session, lambda text: post(self, partial(show, text)))
            self.session.tasks.spawn("drill", watch)
        if self._prepare is not None:
            run(self, self.session.tasks, self._prepare, self._prepared, self._failed, "prepare")
        elif self._first_action:
            self.action_perform(self._first_action)

    def _show_preparing_clock(self) -> None:
        if self.flow.preparing and self.screen_stack:
            self.main.show_keys()

    def _show_drill(self, drill: Drill, problem: str) -> None:
        intact = f"all members are healthy, writes work, and all {len(drill.keys)} keys are intact."
        status: Line = (Span("✔ Repaired: ", "ok"), Span(intact))
        if problem:
            steps = ", then ".join(self._offers.wording(step, as_step=True) for step in drill.remedy)
            status = (Span(f"Not repaired: {sanitize(problem)}. ", "warn"), Span(f"Hint: {steps}"))
        if self.screen_stack:
            self.main.show_notice([(Span("Drill: ", "title"), Span(drill.story)), status])

    def _subscribe(self) -> None:
        """Start the session and display its states and events."""
        session = self.session
        self._unsubscribe = [
            session.subscribe(lambda state: self._forward(StateReady(session, state))),
            session.subscribe_events(lambda event: post(self, lambda: self._show_event(session, event))),
        ]
        self._offer_actions()
        self.main.timeline.add(session.events())
        self.main.show(session.state())
        # The first poll shares the probes of `prepare`, which starts next.
        start = partial(self._start_polling, time.monotonic())
        run(self, session.tasks, start, lambda _: None, self._failed, "start")

    def open_cluster(self, session: Session) -> None:
        """Switch to another cluster and close the cluster list."""
        for unsubscribe in self._unsubscribe:
            unsubscribe()
        if session is not self.session:
            self.last_cluster = self.session.profile
            self.past.over = True
            self._use(session)
        with self.batch_update():
            self.pop_screen()
            self.main.turn_to(session.state(), session.read_only)
            self._subscribe()

    def _start_polling(self, since: float) -> None:
        session = self.session
        session.read_metrics(METRICS_INTERVAL)
        is_new = session.history is None
        if is_new:
            session.keep_history()
            session.start_background_tasks()
        session.start(since)
        session.end_quick_start()
        if is_new:
            session.diagnosis.watch_remedies()

    def on_unmount(self) -> None:
        """Unsubscribe from the session and stop everything that the console started."""
        for cleanup in (*self._unsubscribe, *self._cleanups):
            cleanup()
        if self._prompter is not None:
            self._prompter.detach()

    def _forward(self, message: StateReady) -> None:
        # The event loop may already be closed.
        with suppress(RuntimeError):
            self.post_message(message)

    # -- messages --------------------------------------------------------------------------

    def on_state_ready(self, message: StateReady) -> None:
        """Draw a state and update open panels."""
        if not self.is_running or message.source is not self.session:
            # The console is closing or has switched to another cluster.
            return
        self.vacancy.follow(message.state)
        if self.past.at is None:
            self.main.show(self.vacancy.shown(message.state))
        self._draw_charts()
        self._draw_findings()
        self.flow.state_arrived()
        self._check_interrupted()
        for screen in reversed(self.screen_stack):
            if (update := getattr(screen, "update_state", None)) is not None:
                update(message.state)
            if getattr(screen, "HIDES_OTHERS", False):
                break

    def _show_vacancy(self, session: Session) -> None:
        if session is not self.session or not self.screen_stack:
            return

        found = self.vacancy.found
        key = format_key(self._key_of(Shortcut(**shortcut("bootstrap"))))
        self.main.show_vacancy(found, "" if session.read_only else key)
        if found is not None and self.past.at is None:
            self.clear_notifications()
            events = [event for event in session.events() if not self.vacancy.hides(event)]
            self.main.show_moment(self.vacancy.shown(session.state()), events)

    def _draw_charts(self) -> None:
        """Draw the selected member's metrics if the terminal is large enough."""
        history = self.session.history
        if history is None or not self.main.room_for_charts:
            return
        if self._strip is None:
            self._strip = ChartStrip(self, self.session, history)
        self._strip.update(self.past.at)

    def _draw_findings(self) -> None:
        """Draw the findings for the displayed state if the terminal is large enough."""
        main = self.main
        if main.room_for_findings and any(row.reading.read_at for row in main.state.rows):
            # For a demo cluster, known issues of the etcd version appear only in the health check.
            polled = findings(main.state)
            visible = [f for f in polled if not self._demo or f.check != "known issues"]
            others = (*polled, *(self.checked if self.past.at is None else ()))
            key = format_key(self.keys["health"])
            lines = finding_lines(visible, self.fix_label, shlex.split(self.session.target), others, key)
            main.show_findings(first_lines(lines, main.size.width, main.room_for_findings, key))

    def _check_interrupted(self) -> None:
        """Check for interrupted operations. This repeats, because another console may exit during a plan."""
        now = time.monotonic()
        last = self._interrupted_checked_at
        session = self.session
        if not session.ready or (last is not None and now - last < INTERRUPTED_INTERVAL):
            return
        self._interrupted_checked_at = now

        def show(plans: Sequence[InterruptedPlan]) -> None:
            # The console may be closing.
            if session is self.session and self.screen_stack:
                self.main.interrupted = plans[-1].title if plans else ""
                self.main.show_header()
                if last is None:
                    self._offer_interrupted(plans)

        run(self, session.tasks, session.interrupted, show, self._failed if last is None else lambda _: None)
        if not lost_terminal.has_hung_up():
            take = partial(lost_terminal.take_missed, session.state().name)
            run(self, session.tasks, take, partial(self._show_missed, session), lambda _: None)

    def _show_missed(self, session: Session, results: Sequence[lost_terminal.MissedResult]) -> None:
        for result in results:
            severity = Severity.OK if result.outcome == "done" else Severity.WARNING
            for line in (result.heading, *result.lines):
                session.note(severity, line)
            self.tell(result.heading, *result.lines[:1])

    def _offer_interrupted(self, plans: Sequence[InterruptedPlan]) -> None:
        # Show only a notice. A panel that opened automatically would capture keys meant for something else.
        if plans:
            count = plural(len(plans), "interrupted operation")
            key = format_key(self.keys["unfinished"])
            self.say(f"{count}, last: {plans[-1].title}. {key}: resume, undo or dismiss", "warning")

    def _show_event(self, session: Session, event: Event) -> None:
        is_live = session is self.session and self.past.at is None
        if is_live and not self.vacancy.hides(event):
            self.main.timeline.add([event])

    def _failed(self, error: Exception) -> None:
        self.session.note(Severity.CRITICAL, str(error), "provider")
        self.say(str(error), "error")

    def _prepared(self, line: str) -> None:
        if line:
            self.session.note(Severity.OK, line, "provider")
        self.session.refresh_now()
        if self._first_action:
            self.action_perform(self._first_action)

    # -- themes ----------------------------------------------------------------------------

    def _use_theme(self, name: str) -> None:
        spec, failed = themes.find_theme(name)
        self._report_themes(failed)
        if spec is not None:
            self.register_theme(spec.to_textual())
            self.theme = spec.name
        elif name != themes.DEFAULT:
            self.call_later(self.say, f"Theme '{name}' not available; using {themes.DEFAULT}", "warning")
            self._use_theme(themes.DEFAULT)

    def refresh_css(self, animate: bool = True) -> None:
        """Skip the refresh that setting the first theme requests. It would parse all CSS twice more."""
        is_preset = self.theme == self._preset_theme
        self._preset_theme = ""
        if not is_preset:
            super().refresh_css(animate)

    def _offer_themes(self, loaded: Mapping[str, themes.ThemeSpec], failed: Iterable[Exception]) -> None:
        for name, spec in loaded.items():
            if name != self.theme:
                self.register_theme(spec.to_textual())
        self.theme_names = sorted(loaded)
        self._report_themes(failed)

    def _report_themes(self, failed: Iterable[Exception]) -> None:
        for text in (str(error) for error in failed):
            if text not in self._reported_themes:
                self._reported_themes.add(text)
                self.call_later(self.say, f"{text}; theme ignored", "warning")


def run_console(app: EtcdtuiApp) -> int:
    """Run the console until the operator quits, and return the exit code.

    Re-raises the error after a crash.
    """
    return app.run_or_raise() or app.return_code or 0


class BrowserApp(EtcdtuiApp):
    """Opens the key browser and exits when the browser is closed."""

    CSS = EtcdtuiApp.CSS + "Sheet #sheet { margin: 0; }"
    """The browser fills the screen, to hide the header with the cluster health."""
    HAS_PALETTE = False
    warnings: tuple[str, ...] = ()
    """Messages about the parts of a damaged file that were skipped."""

    def _begin(self) -> None:
        super()._begin()
        self.push_screen(KeysScreen(self.session, is_file=True), lambda _: self.exit(0))
        if self.warnings:
            text = "\n".join(map(sanitize, self.warnings))
            self.notify(
                text, title="Damaged file", severity="warning", timeout=DAMAGE_WARNING_DURATION, markup=False
            )

    def _start_polling(self, since: float) -> None:
        self.session.start(since)

"""Handlers for the console's key bindings."""

import shlex
import time
from collections.abc import Callable, Sequence
from functools import partial
from pathlib import Path
from typing import Any, ClassVar

from textual.app import App
from textual.events import Event as InputEvent
from textual.events import Key
from textual.worker import Worker

from etcdtui.config.profiles import UiSettings
from etcdtui.model.cluster import EndpointRow, RunState
from etcdtui.model.health import Finding, Instruction, Remedy
from etcdtui.model.text import sanitize
from etcdtui.model.views.column_choice import ColumnChoice
from etcdtui.model.views.tables import status_columns
from etcdtui.paths import replace_file, state_dir
from etcdtui.runtime import lost_terminal
from etcdtui.runtime.session import Session
from etcdtui.suggestions import Command as Suggestion
from etcdtui.suggestions import Option, is_plain_word
from etcdtui.ui.console import AboutMember, Console
from etcdtui.ui.flow import ActionFlow
from etcdtui.ui.history import Past
from etcdtui.ui.keymap import KEYS, format_key
from etcdtui.ui.screens.main import MainScreen
from etcdtui.ui.screens.panel import Panel
from etcdtui.ui.textual_patches.terminal import Terminal
from etcdtui.ui.threads import post, run
from etcdtui.ui.vacancy import VacancyWatch
from etcdtui.ui.widgets.column_store import remember
lazy from etcdtui.config.remote import KubeProfile, SshProfile
lazy from etcdtui.model.findings import findings
lazy from etcdtui.model.views.diagnosis import overview_of
lazy from etcdtui.model.views.fleet import ClusterSummary
lazy from etcdtui.ops.command_lines import remedy_line
lazy from etcdtui.ops.engine.action import Action
lazy from etcdtui.ops.engine.plan import Plan, Result
lazy from etcdtui.ops.registry import ACTIONS
lazy from etcdtui.providers.setup.vacancy import Vacancy
lazy from etcdtui.runtime.fleet import Fleet
lazy from etcdtui.ui.custom_commands import start_own_command
lazy from etcdtui.ui.screens.adopt import AdoptPanel
lazy from etcdtui.ui.screens.charts import ChartsScreen
lazy from etcdtui.ui.screens.columns import ColumnsScreen
lazy from etcdtui.ui.screens.commands import Command, CommandScreen, commands, search
lazy from etcdtui.ui.screens.details import DetailsScreen
lazy from etcdtui.ui.screens.health import HealthScreen
lazy from etcdtui.ui.screens.help import HelpScreen, help_lines
lazy from etcdtui.ui.screens.keys import KeysScreen
lazy from etcdtui.ui.screens.lists.clusters import ClustersScreen
lazy from etcdtui.ui.screens.lists.registry import LISTS
lazy from etcdtui.ui.screens.lists.undelete import UndeleteScreen
lazy from etcdtui.ui.screens.log import LogScreen
lazy from etcdtui.ui.screens.quit import LeavePanel, keepers
lazy from etcdtui.ui.screens.text import ListSheet
lazy from etcdtui.ui.screens.values import ValuesScreen
lazy from etcdtui.ui.suggested import Offers, undelete_options
lazy from etcdtui.ui.widgets.logfeed import LogFeed, MergedFeed

REFRESH_INTERVALS = (0.2, 0.5, 1.0, 2.0, 5.0, 10.0, 30.0, 60.0)
"""The refresh intervals, in seconds, that `+` and `-` step through."""


class AppActions(Console):
    """Implements the actions in the key table. Panels are imported after the first frame."""

    HAS_PALETTE: ClassVar[bool] = True
    """Whether the palette opens from lists. Running one of its entries closes them."""
    fleet: Callable[[], Fleet] | None
    """Returns the shared fleet of all clusters; None if only this cluster is available."""
    opened: list[Session]
    """The sessions of all clusters that have been displayed."""
    last_cluster: str
    """The previously displayed cluster; empty if there is none."""
    flow: ActionFlow
    past: Past
    vacancy: VacancyWatch
    wizard_for: SshProfile | KubeProfile | None
    """Set if the console has exited so that the wizard can open with this profile's hosts or namespace."""
    keys: dict[str, str]
    """The current key bindings by binding ID."""
    actions: tuple[Action, ...] = ()
    """The available actions."""
    theme_names: list[str]
    settings: UiSettings
    child: Worker[None] | None = None
    """The task of the custom command that is running in the terminal, or ran last."""

    def clear_notifications(self) -> None:
        """Also remove their holders. Textual leaves those behind, and each hides a line of the next one."""
        super().clear_notifications()
        for screen in self.screen_stack:
            screen.query("ToastHolder").remove()

    def discards(self, event: InputEvent) -> bool:
        """Also discard input while an action is being planned; Esc cancels planning."""
        if super().discards(event):
            return True
        if not self.flow.preparing or (isinstance(self.screen, Panel) and self.screen.GUARDED):
            return False
        key = event.key if isinstance(event, Key) else ""
        if key == "escape":
            self.flow.cancel()
        return key != "ctrl+q"

    def is_bound(self, key: str) -> bool:
        """Return whether the user has bound this key and it applies to the current screen."""
        is_typing = self.focused is not None and self.focused.check_consume_key("x", "x")
        if is_typing or not isinstance(self.screen, MainScreen | AboutMember):
            return False
        user_bindings = (*self.settings.keymap.values(), *(command.key for command in self.settings.commands))
        return any(key in (bound_key.strip() for bound_key in keys.split(",")) for keys in user_bindings)

    async def interrupt(self) -> Key | None:
        """Cancel a running plan, a dialog or an input. Otherwise do what `q` does."""
        screen = self.screen
        if (running := self.flow.running) is screen:
            if running.is_cancelled:
                self.flow.leave()
            else:
                running.action_cancel_run()
            return None

        is_typing = self.focused is not None and self.focused.check_consume_key("x", "x")
        if is_typing or self.flow.preparing or isinstance(screen, Panel):
            return await super().interrupt()
        if screen is not self.main:
            return Key("q", "q")

        await self.action_quit()
        return None

    def suspend_to_shell(self) -> None:
        """Refuse while a plan runs. It would stop between two steps, and its lock would expire."""
        if self.flow.running is not None or lost_terminal.has_running_plan():
            self.say("Not suspended: a plan is running", "warning")
        else:
            super().suspend_to_shell()

    def report_early_yes(self) -> None:
        if self.flow.preparing:
            self.flow.report_early_yes()
        else:
            super().report_early_yes()

    async def action_quit(self) -> None:
        """Quit. Textual's built-in Ctrl+Q binding also calls this."""
        self.flow.leave()

    def leave(self) -> None:
        """Quit, asking first if quitting would stop any clusters."""
        providers = keepers(self.opened)

        def decided(answer: str | None) -> None:
            for provider in providers:
                provider.keep_running = answer == "keep"
            if answer is None:
                self.wizard_for = None
            else:
                self.exit(0)

        if not providers:
            self.exit(0)
        elif not isinstance(self.screen, LeavePanel):
            self.push_screen(LeavePanel(providers), decided)

    def begin(self, action: Action, options: dict[str, str]) -> None:
        self.flow.begin(action, None, options)

    def offers(self, action_id: str) -> bool:
        return any(action.id == action_id for action in self.actions)

    def start(self, remedy: Remedy) -> None:
        self.action_perform(remedy.action, remedy.row, (remedy,))

    @property
    def _offers(self) -> Offers:
        return Offers(self.actions, self.bound, self.keys)

    def wording(self, command: Suggestion, as_step: bool) -> str:
        """Return how to run a suggested command here. Any thread may call it."""
        # A list takes the keys of the main screen, but not the key of the palette.
        has_keys = all(isinstance(screen, MainScreen | Panel) for screen in self.screen_stack)
        if here := self._offers.wording(command, as_step and has_keys):
            return here
        return f"`{command.line(shlex.split(self.session.target))}`"

    def option_wording(self, option: Option) -> str:
        """Return the instruction for setting an option in the console. Any thread may call it."""
        attempt = self.flow.attempt if self.flow.busy else None
        if attempt is None:
            return self._offers.option_wording(option, None, "")

        for field in attempt.action.fields:
            if field.name == option.name:
                attempt.names_field |= field.in_form
                attempt.names_command |= not field.in_form
        return self._offers.option_wording(option, attempt.action, attempt.member)

    def startable(self, commands: Sequence[Suggestion]) -> list[Suggestion]:
        return list(self._offers.startable(commands, self.main.state))

    def follow(self, command: Suggestion) -> None:
        if (offer := self._offers.of(command)) is None:
            return
        if (remedy := offer.remedy(self.main.state)) is None:
            self.say(f"No member is named {offer.member}" if offer.member else "Name a member", "warning")
        elif offer.action is not None:
            self.start(remedy)
        elif command.name in ("resume", "undo") and command.arguments and self.past.at is None:
            self.flow.continue_plan(command.arguments[0], undo=command.name == "undo")
        elif offer.id == "undelete":
            self.action_undelete(offer.words[1:])
        elif offer.id == "adopt":
            self.action_adopt(*offer.words[1:])
        elif offer.id == "health":
            self.action_health(compare_data=len(offer.words) > 1)
        else:
            self.call_later(self.run_action, next(key.action for key in KEYS if key.id == offer.id))

    def change(self, title: str, make: Callable[[], Plan], ended: Callable[[Result], object]) -> None:
        self.flow.change(title, make, ended)

    @property
    def busy(self) -> bool:
        return self.flow.busy

    def action_perform(self, action_id: str, row: str = "", offered: Sequence[Remedy] = ()) -> None:
        """Start an action on the cluster, or on the row with the given key (default: the selected row).

        Args:
            offered: remedies that supply the options; by default those of the displayed state's findings.
        """
        if self.past.at is not None:
            self.say("You are viewing history; press Esc to return to the live view", "warning")
        elif action_id == "bootstrap" and (vacancy := self.vacancy.found) and self._needs_wizard(vacancy):
            self.wizard_for = vacancy.profile
            self.leave()
        else:
            self._perform(action_id, row, offered)

    def _needs_wizard(self, vacancy: Vacancy) -> bool:
        return vacancy.profile.bootstrap is None and not self.session.read_only

    def _perform(self, action_id: str, row: str, offered: Sequence[Remedy]) -> None:
        for action in self.actions:
            if action.id == action_id:
                if row := row or self._row_to_fix(action):
                    self.main.endpoints.move_to(row)
                target = self.main.state.row_by_key(row) if row else self.main.selected
                self.flow.begin(action, target, self._remedy_options(action_id, target, offered))
                return
        self.refuse(f"{_title(action_id)} is not available {self._unavailable}")

    @property
    def _unavailable(self) -> str:
        return "in read-only mode" if self.session.read_only else f"for this cluster{self._reach_hint()}"

    def _reach_hint(self) -> str:
        return f": {hint}" if (hint := self.session.provider.observer.reach_hint()) else ""

    def _row_to_fix(self, action: Action) -> str:
        """Return the row named in the header if the action is its remedy and the selected node runs."""
        worst = self.main.worst
        selected = self.main.selected
        if worst is None or worst.remedy != action.id:
            return ""
        runs = selected is None or selected.node is None or selected.node.run_state is RunState.RUNNING
        # Other actions are also valid for the selected member, and the operator may mean that member.
        return worst.row if runs and action.is_for_down_node else ""

    def _remedy_options(
        self, action_id: str, row: EndpointRow | None, offered: Sequence[Remedy]
    ) -> dict[str, str]:
        """Return the options with which a finding offers this action for this row; empty if none does."""
        offered = offered or [remedy for f in findings(self.main.state) for remedy in f.remedies]
        targets = ("", row.key if row else "")
        return next((dict(r.options) for r in offered if r.action == action_id and r.row in targets), {})

    def on_row(self, key: str, row: str) -> Callable[[], object] | None:
        keys = {f"perform('{action_id}')": bound for action_id, bound in self.bound.items()}
        keys |= {f"own({number})": command.key for number, command in enumerate(self.settings.commands)}
        keys |= {view: self.keys[view] for view in ("details", "log", "metrics")}
        name = next((name for name, bound in keys.items() if key in bound.split(",")), None)
        if name is None:
            return None

        def act() -> object:
            self.main.endpoints.move_to(row)
            return self.run_action(name)

        return act

    def action_health(self, *, compare_data: bool = False) -> None:
        screen = HealthScreen(self.main.state, is_live=self.past.at is None, compare_data=compare_data)
        self.push_screen(screen, self._review_fix)

    def _review_fix(self, finding: Finding | None) -> None:
        if finding is not None:
            self.action_perform(finding.remedy, finding.row, finding.remedies)

    def find_action(self, action_id: str) -> Action | None:
        """Return an available action."""
        return next((action for action in self.actions if action.id == action_id), None)

    def fix_label(self, finding: Finding) -> str:
        action = self.find_action(finding.remedy)
        if action is None:
            return ""

        label = action.title
        if (row := self.main.state.row_by_key(finding.remedies[0].row)) is not None:
            label += f" {sanitize(row.name, 40)}"

        key = format_key(self.bound.get(action.id, "")) or self._offers.in_palette([action.id])
        return f"{label} ({key})" if key else label

    def fix_command(self, finding: Finding) -> str:
        return remedy_line(finding, self.main.state, shlex.split(self.session.target))

    def action_open(self) -> None:
        """Open the plans in the focused timeline, or else the selected member's details."""
        if self.main.is_on_plans:
            self.main.timeline.toggle_plans()
        else:
            self.action_details()

    def action_details(self) -> None:
        if (row := self.main.selected) is not None:
            self.push_screen(DetailsScreen(self.main.state, row))

    def action_log(self) -> None:
        row = self.main.selected
        source = self.session.logs
        if source is None:
            self.say("Logs are not available for these members", "warning")
        elif row is None or row.node is None:
            self.say(f"No log: no node is known for this row{self._reach_hint()}", "warning")
        else:
            self.push_screen(
                LogScreen(row.node.name, LogFeed(self.session.tasks, source, row.node.name), row.key)
            )

    def action_help(self) -> None:
        user_commands = self.settings.commands
        read_only = self.session.read_only
        self.push_screen(
            HelpScreen(help_lines(self.keys, self.actions, self.bound, read_only, user_commands))
        )

    def commands(self) -> list[Command]:
        """Return all entries of the command palette."""
        entries = list(commands(self.actions, self.bound, self.keys, self.run_action))
        entries += [
            Command(f"Theme: {name}", partial(setattr, self, "theme", name), synonyms="colors colours skin")
            for name in self.theme_names
        ]
        entries += [
            Command(
                sanitize(command.name),
                partial(self.action_own, number),
                " ".join(command.run),
                command.key,
                on_row=True,
            )
            for number, command in enumerate(self.settings.commands)
        ]
        if self.fleet is not None:
            entries += [
                Command(
                    f"Cluster: {sanitize(self.fleet().short_name(summary.name))}",
                    partial(self.action_clusters, summary.name),
                    synonyms=summary.name,
                )
                for summary in self.fleet().summaries()
            ]
        return entries

    def _suggested_entries(self) -> list[Command]:
        """Return palette entries for the commands of the last result, and for the findings' fixes."""
        purposes = {note.command: note.text for note in self.flow.suggested if note.command}
        for finding in self._shown_findings():
            if not (finding.remedy or finding.follows):
                steps = (step for step in finding.manual if isinstance(step, Instruction))
                purposes |= {command: finding.message for step in steps for command in step.commands}
        entries = [
            self._entry(command, "Next: ", purposes[command]) for command in self.startable(list(purposes))
        ]

        # The footer points here if the way out has no key.
        if (group := overview_of(self._shown_findings()).next_to_fix) is not None:
            finding = group.first
            if self.offers(finding.remedy) and not format_key(self.bound.get(finding.remedy, "")):
                review = partial(self._review_fix, finding)
                entries.append(Command(f"Next: {finding.remedy}", review, sanitize(finding.message)))
        return entries

    def _shown_findings(self) -> tuple[Finding, ...]:
        return self.screen.findings if isinstance(self.screen, HealthScreen) else findings(self.main.state)

    def _entry(self, command: Suggestion, label: str = "", purpose: str = "") -> Command:
        offer = self._offers.of(command)
        words, action = (offer.words, offer.action) if offer else ((), None)
        text = purpose or (action.help if action else "")
        return Command(sanitize(label + shlex.join(words)), partial(self.follow, command), sanitize(text))

    def _other_entries(self, text: str) -> list[Command]:
        """Return palette entries for an input that names no entry."""
        if (command := self._offers.typed(text)) is not None:
            return [self._entry(command)]
        missing = {action.id: action for action in ACTIONS if not self.offers(action.id)}
        entries = commands(tuple(missing.values()), {}, self.keys, self.run_action)
        reason = f"Not available {self._unavailable}"
        return [entry._replace(help=reason) for entry in search(list(entries), text) if entry.id in missing]

    def on_key(self, event: Key) -> None:
        """Open the palette from a list or a report. These screens hide the application's bindings."""
        if event.key not in self.keys["palette"].split(",") or event.key in self.screen.active_bindings:
            return
        # Other screens, such as an editor, may have input that closing them would lose.
        views = (ListSheet, HealthScreen, HelpScreen, ValuesScreen, AboutMember)
        closable = all(isinstance(screen, views) for screen in self.screen_stack[1:])
        is_typing = self.focused is not None and self.focused.check_consume_key("x", "x")
        if self.HAS_PALETTE and closable and not (is_typing or self.busy):
            self.action_run_command()

    def action_run_command(self) -> None:
        """Open the command palette, which runs an action or opens a view or cluster by name."""

        async def run_it(command: Command | None) -> None:
            if command is None:
                return
            # A list may show a snapshot or hide the selected member, while the entry acts on the cluster.
            for below in reversed(covered):
                if below is self.screen:
                    await below.dismiss(None)
            if screen.row:
                self.main.endpoints.move_to(screen.row)
            self.call_later(command.run)

        if isinstance(self.screen, AboutMember):
            self.main.endpoints.move_to(self.screen.row_key)

        covered = self.screen_stack[1:]
        rows = {row.name: row.key for row in self.main.state.rows}
        screen = CommandScreen(self.commands(), rows, self._suggested_entries(), self._other_entries)
        self.push_screen(screen, run_it)

    def action_all_logs(self) -> None:
        """Show the logs of all nodes, merged by time."""
        source = self.session.logs
        state = self.session.state()
        nodes = {row.name: row.node.name for row in state.rows if row.node is not None}
        if source is None or not nodes:
            self.say("No logs: they need access to the nodes", "warning")
            return
        # A name is inserted into lines of JSON.
        names = {member.hex_id: member.name for member in state.members if is_plain_word(member.name)}
        feeds = {name: LogFeed(self.session.tasks, source, node) for name, node in nodes.items()}
        self.push_screen(LogScreen("all members", MergedFeed(feeds, names)))

    def action_metrics(self) -> None:
        row = self.main.selected
        if row is None or not (self.session.history or self.session.prometheus):
            self.say(
                "No metrics: no history is recorded" if row else "No metrics: select a member", "warning"
            )
        else:
            self.push_screen(ChartsScreen(self.session, self.main.state.rows, row, self.past.at))

    def action_keys(self) -> None:
        self.push_screen(KeysScreen(self.session))

    def action_list(self, name: str) -> None:
        self.push_screen(LISTS[name](self.session))

    def action_undelete(self, arguments: Sequence[str] = ()) -> None:
        if (options := undelete_options(arguments)) is not None:
            self.push_screen(UndeleteScreen.with_options(self.session, options))

    def action_past(self, seconds: int) -> None:
        """Go back or forward in time."""
        self.past.move(seconds)

    def action_past_event(self, direction: int) -> None:
        """Go to the previous or next failure or election."""
        self.past.jump(direction)

    def action_now(self) -> None:
        """Clear the filter, or else leave the history view, or else return to the cluster list."""
        if self.main.unfilter():
            return
        if self.past.at is None and self.from_list:
            self.action_clusters()
        self.past.leave()

    def action_clusters(self, name: str = "") -> None:
        """Open the cluster list, and then the cluster `name` if given."""
        if self.fleet is None:
            self.say("There are no other clusters: add profiles to the configuration", "warning")
            return
        fleet = self.fleet()
        fleet.on_trouble = lambda summary: post(self, lambda: self._notify_trouble(summary))

        def opened(name: str) -> None:
            run(self, self.tasks, lambda: fleet.open(name), show, lambda error: screen.failed(str(error)))

        def show(session: Session) -> None:
            # Do nothing if the user has left the list in the meantime.
            if self.screen is screen and screen.opening == session.profile:
                self.open_cluster(session)

        screen = ClustersScreen(fleet, self.session, self.last_cluster, opened)
        self.push_screen(screen)
        if name:
            screen.call_after_refresh(screen.open, name)

    def action_adopt(self, name: str = "") -> None:
        """Ask for a name, save the cluster as a profile, and switch to that profile."""
        if self.fleet is None or not self.session.state().is_ad_hoc:
            self.say(f"This cluster already has the profile {self.session.profile}")
        elif self.busy:
            self.refuse("The cluster cannot be saved as a profile while a plan is running")
        else:
            self.push_screen(AdoptPanel(self.fleet(), self.session, name, self._open_adopted))

    def _open_adopted(self, session: Session) -> None:
        previous = self.last_cluster
        self.open_cluster(session)
        self.last_cluster = previous

    def _notify_trouble(self, summary: ClusterSummary) -> None:
        """Notify the user of a problem in another cluster, unless the cluster list is open."""
        if summary.name != self.session.profile and not isinstance(self.screen, ClustersScreen):
            problem = summary.finding or summary.condition.value
            name = self.fleet().short_name(summary.name) if self.fleet else summary.name
            self.say(f"{name}: {problem}. {format_key(self.keys['clusters'])}: clusters", "error")

    def open_cluster(self, session: Session) -> None:
        """Switch the console to another cluster."""
        raise NotImplementedError

    def action_unfinished(self) -> None:
        self.flow.show_interrupted()

    def action_pause(self) -> None:
        self.session.paused = not self.session.paused
        self.say("Paused: values are not updating" if self.session.paused else "Resumed")

    def action_faster(self) -> None:
        shorter = [s for s in REFRESH_INTERVALS if s < self.session.refresh]
        self._set_refresh(shorter[-1] if shorter else REFRESH_INTERVALS[0])

    def action_slower(self) -> None:
        longer = [s for s in REFRESH_INTERVALS if s > self.session.refresh]
        self._set_refresh(longer[0] if longer else REFRESH_INTERVALS[-1])

    def _set_refresh(self, seconds: float) -> None:
        self.session.refresh = seconds
        self.say(f"Refresh interval: {seconds:g}s")

    def action_refresh_now(self) -> None:
        """Refresh now, redraw the screen and reconnect to disconnected hosts."""
        if isinstance(self._driver, Terminal):
            self._driver.draw_again()
        self.session.connect_now()
        self.session.refresh_now()

    def action_next_theme(self) -> None:
        if self.theme_names:
            after = [name for name in self.theme_names if name > self.theme]
            self.theme = after[0] if after else self.theme_names[0]
            self.say(f"Theme: {self.theme}")

    def action_columns(self) -> None:
        main = self.main
        screen = ColumnsScreen(
            status_columns(main.state), main.columns, main.choice or ColumnChoice(), self._choose_columns
        )
        self.push_screen(screen)

    def action_sort_by(self, key: str) -> None:
        """Cycle the endpoint table's sort order for a column: descending, ascending, unsorted."""
        self._choose_columns((self.main.choice or ColumnChoice()).sorted_by(key))

    def _choose_columns(self, choice: ColumnChoice) -> None:
        self.main.choose(choice)
        run(
            self,
            self.tasks,
            lambda: remember(choice, self.settings),
            lambda _: None,
            lambda e: self.say(str(e), "warning"),
        )

    def action_own(self, number: int) -> None:
        """Run one of the user's custom commands in the terminal."""
        if self.child is None or self.child.is_finished:
            self.child = start_own_command(self, self.settings.commands[number])

    def action_copy_value(self) -> None:
        """Open a list of values to copy, from the selected member or the timeline."""
        if self.main.pane == "timeline":
            self.push_screen(ValuesScreen("Timeline", self.main.timeline.texts()))
        else:
            self.action_details()

    def action_save_screen(self) -> None:
        try:
            file = save(self, self.session.profile)
        except OSError as error:
            self.say(f"No screenshot: {error.strerror or error}", "error")
        else:
            self.say(f"Saved {file} and .txt")


def _title(action_id: str) -> str:
    return next(action.title for action in ACTIONS if action.id == action_id)


def screen_text(app: App[Any]) -> str:
    strips = app.screen._compositor.render_strips(app.size)
    return "\n".join("".join(segment.text for segment in strip).rstrip() for strip in strips)


def save(app: App[Any], name: str) -> Path:
    """Save the screen as SVG and as text, and return the path of the SVG file. Raises OSError."""
    folder = state_dir() / "screenshots"
    folder.mkdir(mode=0o700, parents=True, exist_ok=True)
    safe = "".join(char if char.isalnum() or char in "-_." else "_" for char in name)[:60]
    file = folder / f"{safe}-{time.strftime('%Y%m%d-%H%M%S')}.svg"
    replace_file(file, app.export_screenshot(title=f"etcdtui {name}"), durable=False)
    replace_file(file.with_suffix(".txt"), screen_text(app) + "\n", durable=False)
    return file

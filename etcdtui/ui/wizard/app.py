"""The bootstrap wizard: edits a draft, runs preflight checks in the background and shows a review."""

from collections.abc import Mapping, Sequence
from functools import partial
from typing import Any, ClassVar, Protocol

from textual.app import ComposeResult
from textual.binding import Binding, BindingType
from textual.containers import VerticalScroll
from textual.content import Content
from textual.events import Key
from textual.timer import Timer
from textual.widgets import Input, Static

from etcdtui.config.draft import HOSTS, HOW, KUBE, PLAN, WHERE, Draft
from etcdtui.errors import EtcdtuiError
from etcdtui.model.bootstrap.fields import LABELS
from etcdtui.model.bootstrap.plan import BinarySource, Problem
from etcdtui.model.text import name_list, plural, sanitize
from etcdtui.providers.setup.bootstrap import PreflightResult
from etcdtui.ui import themes
from etcdtui.ui.input import InputApp
from etcdtui.ui.prompter import ConsolePrompter
from etcdtui.ui.rendering.spans import Line, Span, prose
from etcdtui.ui.screens.action import Choice
from etcdtui.ui.threads import run
from etcdtui.ui.widgets.waits import CLOCK_INTERVAL, Wait
from etcdtui.ui.wizard import pages
from etcdtui.ui.wizard.pages import MAX_MEMBER_ROWS, Cell, FieldPage, MemberTable, place_of

PREFLIGHT_DELAY = 0.8
"""Seconds without a keystroke before the preflight checks start."""
REVIEW_PAGE = 3
_PREFLIGHT_IGNORED_FIELDS = ("name", "release", "srv_domain", "discovery", "secrets")
"""Prefixes of the fields that preflight checks do not need."""
_WIZARD_ACTIONS = ("page", "next", "enter", "move", "add_row", "drop_row", "check_again", "leave", "approve")


class WizardBackend(Protocol):
    """Checks a draft against the configuration file, the hosts and Kubernetes."""

    @property
    def file(self) -> str:
        """Return the path of the configuration file that the profile will be added to."""

    def taken(self, name: str) -> bool:
        """Return whether a profile with this name exists. Must not block."""

    def preflight(self, draft: Draft) -> Sequence[PreflightResult]:
        """Check the draft's hosts or namespace. Blocks for several seconds. Raises `EtcdtuiError`."""

    def preview(self, draft: Draft) -> Sequence[tuple[str, str]]:
        """Return a heading and a text for each file to write and command to run. Raises `EtcdtuiError`."""


class WizardApp(InputApp[Draft]):
    """Edits the draft of a new cluster. The app returns the draft if it is approved, otherwise None.

    Args:
        draft: initial values; updated as the user types.
        prompter: shows prompts from SSH connections.
    """

    CSS = """
    Screen { background: $background; color: $foreground; }
    #tabs, #keys { height: 1; background: $bar; }
    #body { height: 1fr; padding: 1 1 0 1; }
    #body > * { height: 1fr; scrollbar-size: 1 1; background: $background; }
    #messages { height: auto; max-height: 8; padding: 0 1; background: $bar; }
    .field { height: 1; }
    .field Label { width: 24; }
    .field Input { width: 1fr; }
    .row { height: 1; }
    .heading Static { color: $tone-dim; padding: 0 0 0 1; }
    .row .mark { width: 2; }
    .row > .column-host { width: 3fr; margin: 0 1 0 0; }
    .row > .column-client_port, .row > .column-peer_port { width: 9; margin: 0 1 0 0; }
    .row > .column-name { width: 2fr; margin: 0 1 0 0; }
    .row > .column-address { width: 2fr; }
    Input { background: $bar; border: none; height: 1; padding: 0 1; }
    Input:focus { border: none; background: $cursor; }
    Input.-wrong { color: $error; }
    Input > .input--placeholder { color: $tone-dim; text-style: none; }
    #review-text { height: auto; }
    """
    # Priority bindings keep fast typing in order: a key acts on the field that the previous key focused.
    BINDINGS: ClassVar[list[BindingType]] = [
        Binding("pagedown,ctrl+f", "page(1)", show=False, priority=True),
        Binding("pageup,ctrl+b", "page(-1)", show=False, priority=True),
        Binding("tab", "next(1)", show=False, priority=True),
        Binding("shift+tab", "next(-1)", show=False, priority=True),
        Binding("enter", "enter", show=False, priority=True),
        Binding("down", "move(1)", show=False, priority=True),
        Binding("up", "move(-1)", show=False, priority=True),
        Binding("ctrl+n", "add_row", show=False, priority=True),
        Binding("ctrl+x", "drop_row", show=False, priority=True),
        Binding("ctrl+l", "check_again", show=False, priority=True),
        Binding("escape", "leave", show=False, priority=True),
        Binding("q", "leave", show=False),
        Binding("y", "approve", show=False),
    ]

    def __init__(
        self,
        draft: Draft,
        backend: WizardBackend,
        *,
        theme: str = "",
        prompter: ConsolePrompter | None = None,
    ) -> None:
        super().__init__()
        self.draft = draft
        self._backend = backend
        self._prompter = prompter
        self.at = 0
        """Index of the current page."""
        self.problems: tuple[Problem, ...] = ()
        self.results: Mapping[str, PreflightResult] = {}
        self._checked_draft: dict[str, Any] = {}
        self._checking = False
        self._check_wait = Wait()
        self._preflight_error = ""
        self._previewed = False
        self._timer: Timer | None = None
        self.use_theme(themes.DEFAULT)
        self.use_theme(themes.for_terminal(theme, no_color=self.no_color))
        self.own_theme = "" if theme else self.theme

    def compose(self) -> ComposeResult:
        yield Static("", id="tabs")
        with VerticalScroll(id="body", can_focus=False):
            yield FieldPage(WHERE, self.draft)
            yield MemberTable(self.draft)
            yield FieldPage(PLAN, self.draft)
            yield FieldPage(HOW, self.draft)
            with VerticalScroll(id="review"):
                yield Static("", id="review-text", markup=False)
        yield Static("", id="messages", markup=False)
        yield Static("", id="keys")

    def on_load(self) -> None:
        """Let the preflight checks name the fields. Their tasks inherit this context."""
        LABELS.set(partial(pages.label_of, self.draft))

    def on_mount(self) -> None:
        for field in self.query(Input):
            field.cursor_blink = False
        self._forget_signals = self.exit_on_signal()
        if self._prompter is not None:
            self._prompter.attach(self)
        self.query_one(MemberTable).fill()
        self._check()
        self._show_page(0)
        self.set_interval(CLOCK_INTERVAL, self._show_clock)

    def _show_clock(self) -> None:
        if self._checking and self._check_wait.clock and self.screen_stack:
            self._draw()

    def on_unmount(self) -> None:
        self._forget_signals()
        if self._prompter is not None:
            self._prompter.detach()

    def check_action(self, action: str, parameters: tuple[object, ...]) -> bool | None:
        """Disable the wizard's keys while a prompt is open."""
        del parameters
        return action not in _WIZARD_ACTIONS or len(self.screen_stack) == 1

    # -- pages -----------------------------------------------------------------------------

    @property
    def page_id(self) -> str:
        plan = f"page-{PLAN}" if self.draft.kind == KUBE else "member-table"
        return (f"page-{WHERE}", plan, f"page-{HOW}", "review")[self.at]

    def _show_page(self, at: int) -> None:
        self.at = at
        for page in self.query_one("#body").children:
            page.display = page.id == self.page_id
        if at == REVIEW_PAGE:
            self._begin_review()
            self.screen.set_focus(self.query_one("#review"))
        else:
            fields = list(self._fields())
            empty = next((f for f in fields if isinstance(f, Cell) and not f.value), None)
            self.screen.set_focus(empty or fields[0])
            self._preflight_if_needed()
        self._draw()

    def _fields(self) -> Any:
        """Return the visible inputs of the page, in order."""
        # A changed choice can reveal more fields, but its Changed message may still be queued.
        if isinstance(focused := self.focused, Choice) and self._store(focused):
            for field_page in self.query(FieldPage):
                field_page.show_applicable()
        page = self.query_one(f"#{self.page_id}")
        return (f for f in page.query(Input) if all(n.display for n in f.ancestors_with_self))

    def action_page(self, by: int) -> None:
        """Go to the next or previous page. On the review page, scroll instead while possible."""
        if self.at == REVIEW_PAGE:
            review = self.query_one("#review")
            if by > 0 or review.scroll_y:
                review.scroll_relative(y=by * max(1, review.size.height - 1), animate=False)
                return
        self._show_page(min(REVIEW_PAGE, max(0, self.at + by)))

    def action_move(self, by: int) -> None:
        """Move to the next field, row or line."""
        if self.at == REVIEW_PAGE:
            self.query_one("#review").scroll_relative(y=by, animate=False)
            return
        focused = self.focused
        if isinstance(focused, Cell):
            row = focused.row + by
            if 0 <= row < len(self.draft.rows):
                self.screen.set_focus(self.query_one(MemberTable).cell(row, focused.column))
            return
        self.action_next(by)

    def action_next(self, by: int) -> None:
        fields = list(self._fields())
        if fields:
            at = fields.index(self.focused) if self.focused in fields else -by
            self.screen.set_focus(fields[(at + by) % len(fields)])

    def action_enter(self) -> None:
        """Focus the next field, or go to the next page."""
        fields = list(self._fields())
        if fields and self.focused is not fields[-1]:
            self.action_next(1)
        else:
            self.action_page(1)

    def action_add_row(self) -> None:
        if self.page_id == "member-table" and len(self.draft.rows) < MAX_MEMBER_ROWS:
            self.draft.rows.append({})
            table = self.query_one(MemberTable)
            table.fill()
            self._changed()
            self.screen.set_focus(table.cell(len(self.draft.rows) - 1, "host"))

    def action_drop_row(self) -> None:
        focused = self.focused
        if isinstance(focused, Cell) and len(self.draft.rows) > 1:
            del self.draft.rows[focused.row]
            table = self.query_one(MemberTable)
            row = min(focused.row, len(self.draft.rows) - 1)
            self.screen.set_focus(table.cell(row, focused.column))
            table.fill()
            self._changed()

    def action_leave(self) -> None:
        """Go back a page, or cancel on the first one."""
        if self.at:
            self._show_page(self.at - 1)
        else:
            self.exit(None)

    async def interrupt(self) -> Key | None:
        """Cancel a prompt, or else the wizard."""
        if len(self.screen_stack) > 1:
            return await super().interrupt()
        self.exit(None)
        return None

    # -- input -----------------------------------------------------------------------------

    def on_input_changed(self, event: Input.Changed) -> None:
        if self._store(event.input):
            self._changed()

    def _store(self, field: Input) -> bool:
        """Store a field's value in the draft. Return False if the field belongs to a prompt."""
        if isinstance(field, Cell):
            if field.row < len(self.draft.rows):
                self.draft.rows[field.row][field.column] = str(field.value)
        elif place := place_of(field):
            self.draft.values[place] = str(field.value)
        return bool(place_of(field))

    def _changed(self) -> None:
        self._check()
        if self._timer is not None:
            self._timer.stop()
        self._timer = self.set_timer(PREFLIGHT_DELAY, self._preflight_if_needed)
        self._draw()

    def _check(self) -> None:
        problems = self.draft.problems()
        bare = [host for host, result in self.results.items() if result.lacks_etcd]
        if bare and self.draft.kind == HOSTS and self.draft.text("release.source") == BinarySource.INSTALLED:
            text = f"there is no etcd on {name_list(bare)} yet: choose tarball, url or host_url"
            problems = (Problem("release.source", text), *problems)
        if self._backend.taken(self.draft.name) and not self.draft.extends_profile:
            text = f"{sanitize(self._backend.file)} already has a profile with this name"
            problems = (Problem("name", text), *problems)
        self.problems = problems
        for page in self.query(FieldPage):
            page.show_applicable()
        self.query_one(MemberTable).show_defaults()
        invalid = {problem.where for problem in problems if problem.hard}
        for field in self.query(Input):
            field.set_class(place_of(field) in invalid, "-wrong")

    def on_descendant_focus(self) -> None:
        """Show the help of the focused field."""
        self._draw()

    # -- preflight checks ------------------------------------------------------------------

    @property
    def ready(self) -> bool:
        """Return whether the draft has no errors."""
        return not any(problem.hard for problem in self.problems)

    def action_check_again(self) -> None:
        self._checked_draft = {}
        self._preflight_if_needed()

    def _preflight_if_needed(self) -> None:
        """Run the preflight checks if the draft is complete and has changed."""
        if not self.screen_stack:
            # The app is exiting; this call was scheduled just before.
            return
        if self.draft.kind == KUBE:
            complete = self.at > 0
        else:
            complete = all(row.get("host", "").strip() for row in self.draft.rows)
        wrong = any(
            problem.hard and not problem.where.startswith(_PREFLIGHT_IGNORED_FIELDS)
            for problem in self.problems
        )
        mapping = self.draft.mapping()
        if self._checking or wrong or not complete or mapping == self._checked_draft:
            return
        self._checking = True
        self._check_wait = Wait()
        self._checked_draft = mapping
        draft = self.draft.copy()
        run(
            self,
            self.tasks,
            lambda: self._backend.preflight(draft),
            self._on_preflight_done,
            self._on_preflight_error,
            "checks",
        )
        self._draw()

    def _on_preflight_done(self, results: Sequence[PreflightResult]) -> None:
        self._checking = False
        self._preflight_error = ""
        self.results = {result.place: result for result in results}
        was_ready = self.ready
        self._check()
        if self.at == REVIEW_PAGE and self.ready != was_ready:
            self._begin_review()
        self._preflight_if_needed()
        self._draw()

    def _on_preflight_error(self, error: EtcdtuiError) -> None:
        self._checking, self._preflight_error = False, sanitize(str(error), 300)
        self.results = {}
        self._draw()

    # -- review ----------------------------------------------------------------------------

    def _begin_review(self) -> None:
        self._previewed = False
        self._preflight_if_needed()
        if not self.ready:
            errors = [
                pages.problem_line(p, pages.label_of(self.draft, p.where)) for p in self.problems if p.hard
            ]
            self._show_review([(Span("Required before you can continue:", "strong"),), *errors])
            return
        draft = self.draft
        run(
            self, self.tasks, lambda: self._backend.preview(draft), self._show_preview, self._on_preview_error
        )

    def _show_preview(self, parts: Sequence[tuple[str, str]]) -> None:
        if not self.ready:
            return

        self._previewed = True
        advice = [pages.problem_line(p, pages.label_of(self.draft, p.where)) for p in self.problems]
        self._show_review([*advice, *([()] if advice else ()), *pages.preview_lines(parts)])
        self._draw()

    def _on_preview_error(self, error: EtcdtuiError) -> None:
        self._show_review([(Span(sanitize(str(error)), "bad"),)])

    def _show_review(self, lines: list[Line]) -> None:
        self.query_one("#review-text", Static).update(prose(lines))

    def action_approve(self) -> None:
        """Approve the draft, once the review is complete."""
        if self.at == REVIEW_PAGE and self._previewed and self.ready:
            self.exit(self.draft)

    # -- drawing ---------------------------------------------------------------------------

    def on_resize(self) -> None:
        self._draw()

    def _current_results(self) -> dict[str, PreflightResult]:
        """Return the results of the hosts that are still in the table."""
        rows = range(len(self.draft.rows)) if self.draft.kind == HOSTS else ()
        hosts = {pages.host_of(self.draft, row) for row in rows}
        return {place: result for place, result in self.results.items() if place in hosts or not place}

    def _will_fail(self) -> bool:
        """Return whether the last checks have found an obstacle. The profile can be saved anyway."""
        return any(result.wrong for result in self._current_results().values())

    def _draw(self) -> None:
        results = self._current_results()
        # The review lists the problems itself.
        problems = () if self.at == REVIEW_PAGE else self.problems
        lines = pages.message_lines(self.draft, self.focused, problems, results, self._state())
        if self.at == REVIEW_PAGE and self._will_fail():
            lines.insert(0, (Span("The bootstrap will fail until you fix this:", "strong"),))
        if self._preflight_error:
            lines.append((Span("✖ ", "bad"), Span(self._preflight_error, "bad")))
        self.query_one("#messages", Static).update(prose(lines))
        for row in range(len(self.draft.rows)):
            result = self.results.get(pages.host_of(self.draft, row))
            self.query_one(f"#mark-{row}", Static).update(prose([(pages.sign_of(result, self._checking),)]))
        self.query_one("#tabs", Static).update(prose([pages.tabs(self.at, self.size.width)]))
        self.query_one("#keys", Static).update(Content(" " + self._keys()))

    def _state(self) -> str:
        if not self._checking:
            return ""
        place = "Kubernetes" if self.draft.kind == KUBE else plural(len(self.draft.rows), "host")
        return f"… checking {place} {self._check_wait.clock}".rstrip()

    def _keys(self) -> str:
        if self.at == REVIEW_PAGE:
            save = "save the profile anyway" if self._will_fail() else "save the profile and open the console"
            go = f"y: {save} · " if self._previewed and self.ready else ""
            return f"{go}↑↓ PgUp PgDn: scroll · Esc: back"
        table = "^n: add · ^x: delete · " if self.page_id == "member-table" else ""
        choose = "←→: select · " if self.focused is not None and self.focused.has_class("choice") else ""
        leave = "back" if self.at else "cancel"
        return f"{choose}Tab: move · {table}^l: check again · PgDn: next · Esc: {leave}"

"""The editor for a key's value, with its conflict screen and the form for a new key."""

from collections.abc import Callable
from typing import Literal

from textual.app import ComposeResult
from textual.binding import Binding
from textual.widgets import Input
from textual.worker import Worker

from etcdtui.errors import EtcdtuiError, UsageError
from etcdtui.etcd.values import KeyValue
from etcdtui.model.durations import spell_duration
from etcdtui.model.notes import Note, NoteKind
from etcdtui.model.text import sanitize
from etcdtui.model.views.draft import ValueDraft, merge_values
from etcdtui.model.views.value_syntax import Syntax, syntax_of
from etcdtui.ops.actions.keys import kubernetes_warning, plan_put
from etcdtui.ops.engine.action import Kind, Prompt
from etcdtui.ops.engine.plan import Outcome, Plan, Result
from etcdtui.ops.shared.keys.names import to_text
from etcdtui.runtime.keys.browser import KeyReader
from etcdtui.runtime.session import Session
from etcdtui.ui.external_editor import edit_externally
from etcdtui.ui.rendering.spans import Line, Span
from etcdtui.ui.rendering.value_diff import diff_lines
from etcdtui.ui.screens.action import Form
from etcdtui.ui.screens.panel import Panel
from etcdtui.ui.screens.text import Sheet
from etcdtui.ui.widgets.filter import FilterField
from etcdtui.ui.widgets.listing import text_of
from etcdtui.ui.widgets.value_area import ValueArea

Resolution = Literal["merge", "keep"]


class NewKeyForm(Form):
    """Asks for the name and the TTL of a new key."""

    def __init__(self, name: str, ttl: str = "", problem: str = "") -> None:
        prompts = (
            Prompt("key", "Key", Kind.TEXT, "the whole name", required=True, proposal=name),
            Prompt(
                "ttl",
                "TTL",
                Kind.TEXT,
                "etcd deletes the key after this time: 90s, 10m, 7d",
                required=False,
                proposal=ttl,
            ),
        )
        super().__init__("New key", prompts, problem)
        self.hint("Enter: edit the value · Tab: next field · Esc: cancel")

    def on_mount(self) -> None:
        # Typing continues the prefix instead of replacing it.
        name = self.query(Input).first()
        name.select_on_focus = False
        name.action_end()


class DiscardPanel(Panel[bool]):
    """Asks before unsaved text is lost. It ignores an Esc that is held down or pressed in a burst."""

    GUARDED = True
    ESCAPABLE = False

    def __init__(self) -> None:
        super().__init__("Discard your changes?", "Enter: keep editing · Esc again: discard them")

    def action_leave(self) -> None:
        self.dismiss(result=True)

    def action_take(self) -> None:
        self.dismiss(result=False)


class ConflictPanel(Panel[Resolution]):
    """Shows another client's change. Every answer returns to the editor, and none writes."""

    GUARDED = True
    BINDINGS = [  # noqa: RUF012
        Binding("m", "resolve('merge')", show=False),
        Binding("o", "resolve('keep')", show=False),
    ]

    def __init__(
        self, base: KeyValue | None, current: KeyValue | None, diff: list[Line], *, can_merge: bool
    ) -> None:
        if current is None:
            event = "The key was deleted" + (", or its lease has expired" if base and base.lease else "")
        elif base is None:
            event = f"Another client created the key at revision {current.create_revision}"
        elif current.create_revision != base.create_revision:
            event = f"The key was deleted, and created again at revision {current.create_revision}"
        else:
            event = f"Another client changed the key at revision {current.mod_revision}"
        ending = ". Their change:" if diff else ". Its value is the same." if current else "."
        keys = ["m: merge both"] if can_merge else []
        keys += ["o: use only my text" if current else "o: create it again", "Esc: back to my text"]
        lines: list[Line] = [(Span(event + ending, "warn"),), *diff]
        super().__init__("Conflict: your text was not written", " · ".join(keys), lines)
        self._can_merge = can_merge

    def action_resolve(self, how: Resolution) -> None:
        if how == "keep" or self._can_merge:
            self.dismiss(how)


class EditScreen(Sheet[bool]):
    """Edits a value until it is saved or discarded. The screen's result is True if it was saved.

    Args:
        base: the revision that the write replaces, or None for a new key.
        draft: the first text; by default an empty one.
        ttl: the lifetime of a new key in seconds; 0 for none.
    """

    FILTERED = "ValueArea"
    BINDINGS = [  # noqa: RUF012
        Binding("escape,ctrl+q", "back", show=False, priority=True),
        Binding("ctrl+s", "review", show=False, priority=True),
        Binding("ctrl+o", "external", show=False, priority=True),
        Binding("ctrl+f", "find", show=False, priority=True),
    ]

    def __init__(
        self,
        session: Session,
        key: bytes,
        base: KeyValue | None,
        kubernetes: bool,
        draft: ValueDraft | None = None,
        ttl: int = 0,
    ) -> None:
        super().__init__()
        self._session = session
        self._key = key
        self._base = base
        self._ttl = ttl
        self._warning = kubernetes_warning(key) if kubernetes else ""
        self._area = ValueArea(draft or ValueDraft(b""))
        self._finder = FilterField(
            lambda _: None, self._find, placeholder="find; Enter: go to the next match"
        )
        self._opened = self._value
        """The value at which leaving loses nothing."""
        self._overruled = ""
        """Describes the conflict that the operator has decided in favor of their own text."""
        self._outcome: Outcome | None = None
        """The outcome of the last plan, until its panel has closed."""
        self._external: Worker[None] | None = None

    def content(self) -> ComposeResult:
        self._finder.display = False
        yield self._area
        yield self._finder

    def on_mount(self) -> None:
        self._area.focus()
        self._say("")
        keys = (("Ctrl+S", "review"), ("Ctrl+O", "$EDITOR"), ("Ctrl+F", "find"), ("Ctrl+Z", "undo"))
        self.hint(*keys, ("Esc", "cancel"))

    @property
    def _value(self) -> bytes:
        return self._area.draft.value_of(self._area.text)

    def _say(self, message: str) -> None:
        """Draw the title, and a message that stays until the next one."""
        draft = self._area.draft
        base = self._base
        facts = (
            draft.syntax,
            draft.is_unfolded and "stored as one line",
            draft.has_crlf and "CRLF",
            base is not None and base.lease and "keeps its lease",
            base is None and self._ttl and f"TTL {spell_duration(self._ttl)}",
        )
        self.heading(
            Span("Edit " if base else "Create ", "title"),
            Span(sanitize(to_text(self._key), 300), "strong"),
            Span("  " + " · ".join(str(fact) for fact in facts if fact), "dim"),
        )
        self.about([(Span(sanitize(text), "warn"),) for text in (self._warning, message) if text])

    # -- editing ---------------------------------------------------------------------------

    def action_find(self) -> None:
        self._finder.display = True
        self.set_focus(self._finder)

    def _find(self) -> None:
        words = self._finder.value
        self._close_finder()
        self._say("" if self._area.find(words) else f"not found: {words}")

    def _close_finder(self) -> None:
        self.set_focus(self._area)
        self._finder.display = False

    def action_external(self) -> None:
        # A worker keeps the event loop running, so that a signal stops both the console and the editor.
        if not self._area.read_only and (self._external is None or self._external.is_finished):
            self._external = self.run_worker(self._edit_externally)

    async def _edit_externally(self) -> None:
        area = self._area
        before = self._value
        draft = area.draft
        try:
            edited = await edit_externally(self.app, before, (draft.syntax or "txt").lower())
            had_crlf, text = draft.has_crlf, draft.from_file(edited.content, before)
        except UsageError as error:
            self._say(f"{error}; your text is unchanged")
            return
        is_changed = draft.value_of(text) != before
        if is_changed:
            area.replace_all(text)
        if edited.failure:
            draft.has_crlf = had_crlf
            if is_changed:
                area.undo()
            offer = "; Ctrl+Y: load its file" if is_changed else ""
            self._say(f"{edited.failure}; your text is unchanged{offer}")
        elif is_changed:
            self.action_review()
        else:
            self._say("the editor changed nothing; a graphical editor needs a flag such as --wait")

    def action_back(self) -> None:
        """Close the search field or the editor. Ask first if there are unsaved changes."""
        if self._finder.display:
            self._close_finder()
        elif self._value == self._opened:
            self.dismiss(result=False)
        else:
            self.app.push_screen(DiscardPanel(), self._discard)

    def _discard(self, is_confirmed: bool | None) -> None:
        if is_confirmed:
            self.dismiss(result=False)

    # -- writing ---------------------------------------------------------------------------

    def action_review(self) -> None:
        """Open the review, or the conflict if the key has changed."""
        if self._base is not None and self._value == self._base.value:
            self._say("the value is unchanged: there is nothing to write")
        else:
            self._say("")
            self._unless_changed(self._review)

    def _review(self) -> None:
        session = self._session
        key = self._key
        base = self._base
        value = self._value
        draft = self._area.draft
        text = self._area.text

        def make() -> Plan:
            warnings = [Note(NoteKind.WARNING, self._overruled)] if self._overruled else []
            return plan_put(
                session.changes.request(),
                key,
                value,
                base,
                self._warning,
                ttl=0 if base else self._ttl,
                warnings=(*warnings, *_syntax_warnings(base, draft, text)),
                diff=[text_of(line) for line in diff_lines(base.value if base else b"", value)],
            )

        self.console.change("Write a key", make, self._ended)

    def _ended(self, result: Result) -> None:
        self._outcome = result.outcome
        # If the plan's panel has closed already, no further resume event may follow.
        self.call_later(self.on_screen_resume)

    def on_screen_resume(self) -> None:
        """Close the editor after a write. After a failure, check whether a conflict was its cause."""
        if self._outcome is None or self.app.screen is not self or self.console.busy:
            return
        outcome = self._outcome
        self._outcome = None
        if outcome is Outcome.DONE:
            self.dismiss(result=True)
        elif outcome is Outcome.UNKNOWN:
            self._say("your text may have been written; Ctrl+S checks that before it writes again")
        else:
            self._unless_changed(lambda: self._say("your text was not written"))

    def _unless_changed(self, proceed: Callable[[], object]) -> None:
        """Read the key, and call `proceed` unless it has changed. The text is locked meanwhile."""
        area = self._area
        base = self._base
        value = self._value
        if area.read_only:
            return
        area.read_only = True

        def read() -> Callable[[], object]:
            current = KeyReader(self._session, paced=False).get(self._key)
            if (current and current.mod_revision) == (base and base.mod_revision):
                return proceed
            if current is not None and current.value == value and (base or current.lease or not self._ttl):
                return self._already_written
            diff = diff_lines(base.value if base else b"", current.value) if current else []
            merged = merge_values(base.value, value, current.value) if base and current else None
            draft = None if merged is None else ValueDraft(merged)
            return lambda: self.app.push_screen(
                ConflictPanel(base, current, diff, can_merge=draft is not None),
                lambda how: self._resolve(current, draft if how == "merge" else None) if how else None,
            )

        def done(follow: Callable[[], object]) -> None:
            area.read_only = False
            if self.app.screen is self:
                follow()

        def failed(error: EtcdtuiError) -> None:
            done(lambda: self._say(f"the key cannot be read: {error}"))

        self.load(read, done, failed)

    def _already_written(self) -> None:
        self.console.say("The key already has this value")
        self.dismiss(result=True)

    def _resolve(self, current: KeyValue | None, merged: ValueDraft | None) -> None:
        """Continue on top of the current revision, with the merged text or with the operator's own."""
        old = self._base
        self._base = current
        self._opened = current.value if current else b""
        if merged is not None:
            self._area.draft = merged
            self._area.load_text(merged.text)
        elif current is not None:
            self._overruled = f"this overwrites another client's change at revision {current.mod_revision}"
        else:
            self._overruled = "the key was deleted meanwhile"
            self._overruled += ", and is created again without a lease" if old and old.lease else ""
        if current is not None and old is None and self._ttl:
            self._overruled += "; your TTL does not apply to an existing key"
        self.action_review()


def _syntax_warnings(base: KeyValue | None, draft: ValueDraft, text: str) -> list[Note]:
    """Warn if valid JSON or YAML has become invalid, or if a new value only looks like JSON."""
    if base is not None:
        syntax = syntax_of(base.value.decode(errors="replace"))
    else:
        syntax = draft.syntax or (Syntax.JSON if text.lstrip().startswith("{") else None)
    if syntax is None or (mistake := draft.mistake_in(text, syntax)) is None:
        return []
    place = f"line {mistake.line}, column {mistake.column}"
    verdict = f"the value is {'no longer' if base else 'not'} valid {syntax}: {place}"
    verdict += "; it is stored with the editor's line breaks" if draft.is_unfolded else ""
    return [Note(NoteKind.WARNING, verdict, lines=(sanitize(mistake.reason, 200),))]

"""Screens for a single key: its value, older revisions, diffs between revisions, and an editor."""

from __future__ import annotations

import base64
from collections.abc import Callable
from typing import NamedTuple

from textual.app import ComposeResult
from textual.binding import Binding
from textual.widgets import TextArea

from etcdtui.errors import EtcdtuiError
from etcdtui.etcd.values import KeyValue
from etcdtui.model.cluster import ClusterState
from etcdtui.model.text import duration, sanitize, si_bytes
from etcdtui.model.views.stored_values import StoredValue, compare, describe
from etcdtui.ops.engine.action import Kind, Prompt
from etcdtui.ops.engine.plan import Outcome, Result
from etcdtui.ops.keys.changes import kubernetes_warning, plan_delete, plan_put, to_bytes, to_text
from etcdtui.runtime.keys.browser import KeyReader, was_compacted
from etcdtui.runtime.session import Session
from etcdtui.ui.console import Console
from etcdtui.ui.rendering.spans import Line, Span
from etcdtui.ui.screens.action import Form
from etcdtui.ui.screens.key_reports import WatchScreen
from etcdtui.ui.screens.text import Sheet, TextView
from etcdtui.ui.threads import run

HIDDEN = "This Secret is hidden. x: show it"


class DecodedKey(NamedTuple):
    kv: KeyValue
    value: StoredValue
    ttl: int | None
    """Remaining TTL of the key's lease in seconds, or None if it has no lease."""

    @property
    def is_secret(self) -> bool:
        """Return whether the value is hidden by default."""
        return b"/secrets/" in self.kv.key or (self.value.object is not None and self.value.object.is_secret)


def decode_key(reader: KeyReader, kv: KeyValue) -> DecodedKey:
    """Decode a key's value and query the TTL of its lease."""
    return DecodedKey(kv, describe(kv.value), reader.lease_ttl(kv.lease) if kv.lease else None)


def about_lines(shown: DecodedKey) -> list[Line]:
    """Return the description of a key: revisions, lease, size, Kubernetes object."""
    kv, kube_object = shown.kv, shown.value.object
    parts = [
        f"changed at revision {kv.mod_revision}",
        f"version {kv.version}",
        f"created at revision {kv.create_revision}",
    ]
    if shown.ttl is not None:
        left = "expired" if shown.ttl < 0 else f"expires in {duration(shown.ttl)}"
        parts.append(f"lease {kv.lease:x} {left}")
    lines: list[Line] = [(Span(" · ".join([*parts, si_bytes(len(kv.value)), shown.value.form]), "dim"),)]
    if kube_object is not None:
        name = f"{kube_object.namespace}/{kube_object.name}" if kube_object.namespace else kube_object.name
        spans = [Span(f"{sanitize(kube_object.kind, 60)} ", "title"), Span(sanitize(name, 120), "strong")]
        spans += (
            [Span(f" · owner {sanitize(', '.join(kube_object.owners), 120)}")] if kube_object.owners else []
        )
        if kube_object.writes:
            write = kube_object.writes[0]
            when = f" at {sanitize(write.time, 30)}" if write.time else ""
            spans.append(Span(f" · last written by {sanitize(write.manager, 60)}{when}"))
        lines.append(tuple(spans))
    return lines


def difference_line(text: str) -> Line:
    return (Span(text, {"+": "ok", "-": "bad", "@": "dim"}.get(text[:1], "")),)


class ValueScreen(Sheet[bool]):
    """Shows a key. The screen's result is True if the key was changed."""

    BINDINGS = [  # noqa: RUF012
        Binding("left_square_bracket", "earlier", show=False),
        Binding("right_square_bracket", "later", show=False),
        Binding("m", "mark", show=False),
        Binding("c", "compare", show=False),
        Binding("x", "reveal", show=False),
        Binding("y", "copy", show=False),
        Binding("Y", "copy_text", show=False),
        Binding("w", "watch", show=False),
        Binding("e", "edit", show=False),
        Binding("D", "delete", show=False),
        Binding("r,ctrl+r", "latest", show=False),
        Binding("backspace", "back", show=False),
    ]

    def __init__(self, session: Session, reader: KeyReader, key: bytes, kubernetes: bool) -> None:
        super().__init__()
        self._session = session
        self._reader = reader
        self._key = key
        self._kubernetes = kubernetes
        self._shown: DecodedKey | None = None
        self._later: list[KeyValue] = []
        """The revisions that are newer than the displayed one, newest first."""
        self._marked: KeyValue | None = None
        self._comparing = False
        self._revealed = False
        self._changed = False
        self._stale_warning = ""

    def on_mount(self) -> None:
        self.query_one(TextView).focus()
        self.heading(Span(self._label, "title"))
        self.about(())
        changes = () if self._session.read_only else (("e", "edit"), ("D", "delete"))
        self.hint(
            ("[ ]", "earlier, later"),
            ("c", "compare with before"),
            *changes,
            ("/", "filter"),
            ("w", "watch"),
            ("y", "copy the stored value"),
            ("Y", "copy the text as shown"),
            ("m", "mark to compare with"),
            ("x", "show or hide a Secret"),
            ("r", "latest"),
            ("Esc", "close"),
        )
        self.action_latest()

    @property
    def _label(self) -> str:
        return sanitize(self._key.decode("utf-8", "backslashreplace"), 300)

    def action_latest(self) -> None:
        self._later = []
        self._read(lambda: self._reader.get(self._key), "the key no longer exists")

    def _read(self, read: Callable[[], KeyValue | None], missing: str) -> None:
        reader = self._reader

        def work() -> DecodedKey | None:
            kv = read()
            return None if kv is None else decode_key(reader, kv)

        def done(decoded: DecodedKey | None) -> None:
            if decoded is None:
                self._say(missing)
                return
            if self._shown is not None and decoded.kv.mod_revision < self._shown.kv.mod_revision:
                self._later.append(self._shown.kv)
            self._shown, self._comparing = decoded, False
            self._draw()

        run(self.app, work, self.while_open(done), self.while_open(self._failed))

    def _failed(self, error: EtcdtuiError) -> None:
        self._say("earlier revisions have been compacted" if was_compacted(error) else str(error))

    def _say(self, text: str) -> None:
        self.heading(Span(f"{self._label}  ", "title"), Span(sanitize(text), "warn"))

    @property
    def _hidden(self) -> bool:
        return self._shown is not None and self._shown.is_secret and not self._revealed

    def _draw(self) -> None:
        shown = self._shown
        if shown is None or not self.is_attached:
            return
        old = Span("  an earlier revision", "warn") if self._later else Span("")
        self.heading(Span(self._label, "title"), old)
        self._draw_about(shown)
        view = self.query_one(TextView)
        view.wrap = not shown.value.is_dump
        view.show([HIDDEN] if self._hidden else shown.value.lines or ["(empty)"])

    def _draw_about(self, shown: DecodedKey) -> None:
        self._stale_warning = warning = self._reader.stale_warning()
        self.about([*about_lines(shown), *([(Span(warning, "warn"),)] if warning else [])])

    def update_state(self, _: ClusterState) -> None:
        """Warn if the member that served the value has fallen behind."""
        if self._shown is not None and self._reader.stale_warning() != self._stale_warning:
            self.while_open(self._draw_about)(self._shown)

    # -- revisions -------------------------------------------------------------------------

    def action_earlier(self) -> None:
        if (shown := self._shown) is not None:
            missing = f"created at revision {shown.kv.create_revision}: no earlier revision"
            self._read(lambda: self._reader.before(shown.kv), missing)

    def action_later(self) -> None:
        if self._later:
            following = self._later.pop()
            self._read(lambda: following, "")

    def action_mark(self) -> None:
        """Mark this revision as the base for comparisons."""
        if self._shown is not None:
            self._marked = self._shown.kv
            self._say(f"revision {self._marked.mod_revision} marked; c compares with it")

    def action_compare(self) -> None:
        """Toggle between the value and a diff against the marked revision (default: the previous one)."""
        shown, marked = self._shown, self._marked
        if shown is None or self._hidden:
            return
        if self._comparing:
            self._comparing = False
            self._draw()
            return

        def work() -> tuple[int, list[str]] | None:
            other = marked if marked not in (None, shown.kv) else self._reader.before(shown.kv)
            if other is None:
                return None
            old, new = sorted((other, shown.kv), key=lambda kv: kv.mod_revision)
            return other.mod_revision, compare(old.value, new.value)

        def done(diff: tuple[int, list[str]] | None) -> None:
            if diff is None:
                self._say("no earlier revision")
                return
            self._comparing = True
            first, last = sorted((diff[0], shown.kv.mod_revision))
            self._say(f"changes from revision {first} to {last}")
            self.query_one(TextView).show(diff[1] or ["(no difference)"], difference_line)

        run(self.app, work, self.while_open(done), self.while_open(self._failed))

    # -- value -----------------------------------------------------------------------------

    def action_reveal(self) -> None:
        """Show or hide the value of a Secret."""
        self._revealed = not self._revealed
        self._comparing = False
        self._draw()

    def action_copy(self) -> None:
        """Copy the stored bytes. A terminal's clipboard holds only text, so binary values become base64."""
        if self._shown is None or self._hidden:
            return
        value = self._shown.kv.value
        text, note = value.decode(errors="replace"), ""
        if "\0" in text or text.encode() != value:
            text, note = base64.b64encode(value).decode(), " as base64, because it is binary"
        self.app.copy_to_clipboard(text)
        self._say(f"copied the stored value{note}")

    def action_copy_text(self) -> None:
        if self._shown is not None and not self._hidden:
            self.app.copy_to_clipboard("\n".join(self.query_one(TextView).lines))
            self._say("copied the text as shown")

    def action_watch(self) -> None:
        self.app.push_screen(WatchScreen(self._reader, self._key, one=True))

    def action_edit(self) -> None:
        """Edit the displayed value. Saving an older revision's value restores that value."""
        shown = self._shown
        if shown is None or self._session.read_only:
            return
        if self._hidden:
            self._say("press x to show the value before you edit it")
        elif not is_editable(shown.kv.value):
            self._say("only text can be edited")
        else:
            latest = self._later[0] if self._later else shown.kv
            screen = EditScreen(self._session, self._key, latest, self._kubernetes, shown.kv.value)
            self.app.push_screen(screen, self._edited)

    def _edited(self, changed: bool | None) -> None:
        self._changed = self._changed or bool(changed)
        if changed or not self._later:
            self.action_latest()

    def action_delete(self) -> None:
        """Delete the key after a review."""
        shown, session = self._shown, self._session
        if shown is None or session.read_only:
            return
        revision = (self._later[0] if self._later else shown.kv).mod_revision
        warning = kubernetes_warning(self._key) if self._kubernetes else ""
        self.console.change(
            f"Delete {self._label}",
            lambda: plan_delete(session.changes.request(), self._key, revision, warning),
            self._deleted,
        )

    def _deleted(self, result: Result) -> None:
        self._changed = self._changed or result.outcome is Outcome.DONE
        if result.outcome is Outcome.DONE:
            self._shown = None

    def on_screen_resume(self) -> None:
        """Close the screen if the key was deleted."""
        if self._changed and self._shown is None:
            self.dismiss(True)

    def action_close(self) -> None:
        self.dismiss(self._changed)


def is_editable(value: bytes) -> bool:
    """Return whether the editor can preserve a value: UTF-8 without control characters such as CR."""
    try:
        text = value.decode()
    except UnicodeDecodeError:
        return False
    return all(character.isprintable() or character in "\n\t" for character in text)


class EditScreen(Sheet[bool]):
    """Edits a value until it is saved or discarded. The screen's result is True if it was saved.

    Args:
        latest: the latest revision of the key, or None for a new key.
        value: initial text. Defaults to the latest value.
    """

    DEFAULT_CSS = """
    EditScreen TextArea { height: 1fr; border: none; padding: 0 1; background: $background; }
    EditScreen TextArea:focus { border: none; }
    """
    BINDINGS = [  # noqa: RUF012
        Binding("escape,ctrl+q", "back", show=False, priority=True),
        Binding("ctrl+s", "review", show=False, priority=True),
    ]

    def __init__(
        self,
        session: Session,
        key: bytes,
        latest: KeyValue | None,
        kubernetes: bool,
        value: bytes | None = None,
    ) -> None:
        super().__init__()
        self._session = session
        self._key = key
        self._latest = latest
        self._warning = kubernetes_warning(key) if kubernetes else ""
        present = latest.value if latest is not None else b""
        self._initial_text = to_text(present if value is None else value)
        self._written = False
        self._confirming = False
        """True after the first Esc with unsaved changes. A second Esc discards them."""

    def content(self) -> ComposeResult:
        yield TextArea(self._initial_text, soft_wrap=False, tab_behavior="indent", show_line_numbers=True)

    def on_mount(self) -> None:
        area = self.query_one(TextArea)
        area.cursor_blink = False
        area.focus()
        verb = "Edit" if self._latest is not None else "Create"
        self.heading(Span(f"{verb} ", "title"), Span(sanitize(to_text(self._key), 300), "strong"))
        self.about([(Span(self._warning, "warn"),)] if self._warning else [])
        self._hints()

    def _hints(self) -> None:
        self.hint(
            ("Ctrl+S", "review"),
            ("Esc again", "discard the changes") if self._confirming else ("Esc", "cancel"),
        )

    def on_text_area_changed(self) -> None:
        """Reset the discard confirmation when the user continues typing."""
        if self._confirming:
            self._confirming = False
            self._hints()

    def action_review(self) -> None:
        """Plan the write and open the review."""
        self._confirming = False
        self._hints()
        session, value = self._session, to_bytes(self.query_one(TextArea).text)
        self.console.change(
            "Write a key",
            lambda: plan_put(session.changes.request(), self._key, value, self._latest, self._warning),
            self._ended,
        )

    def _ended(self, result: Result) -> None:
        self._written = result.outcome is Outcome.DONE

    def on_screen_resume(self) -> None:
        """Close the screen if the value was written."""
        if self._written:
            self.dismiss(True)

    def action_back(self) -> None:
        """Close the editor. With unsaved changes, Esc must be pressed twice."""
        if self.query_one(TextArea).text == self._initial_text or self._confirming:
            self.dismiss(False)
        else:
            self._confirming = True
            self._hints()


def edit_key(console: Console, session: Session, key: bytes, ended: Callable[[bytes], object]) -> None:
    """Read a key and open the editor. `ended` is called with the key after a write."""
    reader = KeyReader(session, paced=False)

    def read() -> tuple[KeyValue | None, bool]:
        return reader.get(key), reader.has_kubernetes()

    def edit(found: tuple[KeyValue | None, bool]) -> None:
        kv, kubernetes = found
        if kv is None or not is_editable(kv.value):
            console.say("the key no longer exists" if kv is None else "only text can be edited", "warning")
        else:
            console.push_screen(EditScreen(session, key, kv, kubernetes), lambda saved: saved and ended(key))

    if not session.read_only:
        run(console, read, edit, lambda error: console.say(str(error), "error"))


def new_key(console: Console, session: Session, prefix: bytes, ended: Callable[[bytes], object]) -> None:
    """Ask for the name of a new key and open the editor. `ended` is called with the key after a write."""

    def edit(values: dict[str, str] | None) -> None:
        if values is not None:
            key = to_bytes(values["key"])
            console.push_screen(EditScreen(session, key, None, False), lambda saved: saved and ended(key))

    if not session.read_only:
        console.push_screen(
            Form("New key", [Prompt("key", "Key", Kind.TEXT, "", True, to_text(prefix))]), edit
        )

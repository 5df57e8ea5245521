"""Screens for a single key: its value, older revisions and diffs, and the ways into its editor."""

import base64
from collections.abc import Callable
from typing import NamedTuple

from textual.binding import Binding

from etcdtui.debug_log import suppress
from etcdtui.errors import EtcdtuiError, NotPermitted, UsageError
from etcdtui.etcd.values import KeyValue
from etcdtui.model.cluster import ClusterState
from etcdtui.model.text import duration, sanitize, si_bytes
from etcdtui.model.views.draft import ValueDraft
from etcdtui.model.views.stored_values import StoredValue, describe, is_secret
from etcdtui.ops.actions.keys import kubernetes_warning, parse_ttl, plan_delete
from etcdtui.ops.engine.plan import Outcome, Result
from etcdtui.ops.shared.keys.names import to_bytes, to_text
from etcdtui.runtime.keys.browser import KeyReader, was_compacted
from etcdtui.runtime.session import Session
from etcdtui.ui.console import Console
from etcdtui.ui.rendering.spans import Line, Span
from etcdtui.ui.rendering.value_diff import diff_lines
from etcdtui.ui.screens.key_editor import EditScreen, NewKeyForm
from etcdtui.ui.screens.key_reports import WatchScreen
from etcdtui.ui.screens.text import Sheet, TextView
from etcdtui.ui.threads import run
from etcdtui.ui.widgets.listing import text_of

HIDDEN = "This Secret is hidden. x: show it"
GONE = "the key no longer exists"


class DecodedKey(NamedTuple):
    kv: KeyValue
    value: StoredValue
    ttl: int | None
    """Remaining TTL of the key's lease in seconds, or None if it has no lease."""

    @property
    def is_secret(self) -> bool:
        """Return whether the value is hidden by default."""
        return is_secret(self.kv.key, self.kv.value)


def decode_key(reader: KeyReader, kv: KeyValue) -> DecodedKey:
    """Decode a key's value and query the TTL of its lease."""
    return DecodedKey(kv, describe(kv.value), reader.lease_ttl(kv.lease) if kv.lease else None)


def about_lines(shown: DecodedKey) -> list[Line]:
    """Return the description of a key: revisions, lease, size, Kubernetes object."""
    kv = shown.kv
    kube_object = shown.value.object
    parts = [
        f"changed at revision {kv.mod_revision}",
        f"version {kv.version}",
        f"created at revision {kv.create_revision}",
    ]
    if shown.ttl is not None:
        left = "expired" if shown.ttl < 0 else f"expires in {duration(shown.ttl)}"
        parts.append(f"lease {kv.lease:x} {left}")
    parts += [si_bytes(len(kv.value)), shown.value.form]
    if kv.value.endswith(b"\n") and not (shown.value.is_dump or kube_object):
        parts.append("final newline")
    lines: list[Line] = [(Span(" · ".join(parts), "dim"),)]
    if shown.value.limit:
        lines.append((Span(f"Not formatted: {shown.value.limit}", "warn"),))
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
        self._checked_revision = 0
        """The cluster's revision at which the key was last checked for changes."""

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
        self._read(lambda: self._reader.get(self._key), GONE, [])

    def _read(self, read: Callable[[], KeyValue | None], missing: str, later: list[KeyValue]) -> None:
        """Show a revision once it has been read. `later` has the revisions that are newer than it."""

        def work() -> DecodedKey | None:
            kv = read()
            return None if kv is None else decode_key(self._reader, kv)

        def done(decoded: DecodedKey | None) -> None:
            if decoded is None:
                self._say(missing)
            else:
                self._shown = decoded
                self._later = later
                self._comparing = False
                self._draw()

        self._request(work, done)

    def _request[T](self, work: Callable[[], T], done: Callable[[T], object]) -> None:
        """Read in the background. The result is dropped if another request has been made since."""
        self.load(work, done, self._failed, "request")

    def _failed(self, error: EtcdtuiError) -> None:
        self._say("earlier revisions have been compacted" if was_compacted(error) else str(error))

    def _say(self, text: str) -> None:
        self.heading(Span(f"{self._label}  ", "title"), Span(sanitize(text), "warn"))

    @property
    def _hidden(self) -> bool:
        return self._shown is not None and self._shown.is_secret and not self._revealed

    def _draw(self, *, top: bool = True) -> None:
        shown = self._shown
        if shown is None or not self.is_attached:
            return
        old = Span("  an earlier revision", "warn") if self._later else Span("")
        self.heading(Span(self._label, "title"), old)
        self._draw_about(shown)
        view = self.query_one(TextView)
        view.wrap = not shown.value.is_dump
        view.show([HIDDEN] if self._hidden else shown.value.lines or ["(empty)"], top=top)

    def _draw_about(self, shown: DecodedKey) -> None:
        self._stale_warning = warning = self._reader.stale_warning()
        self.about([*about_lines(shown), *([(Span(warning, "warn"),)] if warning else [])])

    def update_state(self, state: ClusterState) -> None:
        """Follow the key, and warn if the member that served the value has fallen behind."""
        if self._shown is not None and self._reader.stale_warning() != self._stale_warning:
            self.while_open(self._draw_about)(self._shown)
        revision = max((status.revision for status in state.answers), default=0)
        if revision != self._checked_revision and self._follows:
            self._checked_revision = revision
            self._follow()

    @property
    def _follows(self) -> bool:
        return self._shown is not None and not (self._later or self._comparing)

    def _follow(self) -> None:
        """Show a newer revision if there is one. The value is only read if the key has changed."""
        shown = self._shown
        reader = self._reader.renew()

        def work() -> DecodedKey | None:
            keys = reader.read(self._key, keys_only=True).keys
            if keys and shown is not None and keys[0].mod_revision <= shown.kv.mod_revision:
                return shown
            kv = reader.get(self._key) if keys else None
            return None if kv is None else decode_key(reader, kv)

        def done(latest: DecodedKey | None) -> None:
            if self._shown is not shown or latest is shown or not self._follows:
                return
            if latest is None:
                self._say(GONE)
            else:
                self._shown = latest
                self._draw(top=False)

        self.load(work, done, lambda _: None)

    # -- revisions -------------------------------------------------------------------------

    def action_earlier(self) -> None:
        if (shown := self._shown) is not None:
            missing = f"created at revision {shown.kv.create_revision}: no earlier revision"
            self._read(lambda: self._reader.before(shown.kv), missing, [*self._later, shown.kv])

    def action_later(self) -> None:
        if self._later:
            *later, following = self._later
            self._read(lambda: following, "", later)

    def action_mark(self) -> None:
        """Mark this revision as the base for comparisons."""
        if self._shown is not None:
            self._marked = self._shown.kv
            self._say(f"revision {self._marked.mod_revision} marked; c compares with it")

    def action_compare(self) -> None:
        """Toggle between the value and a diff against the marked revision (default: the previous one)."""
        shown = self._shown
        marked = self._marked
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
            return other.mod_revision, list(map(text_of, diff_lines(old.value, new.value, is_full=True)))

        def done(diff: tuple[int, list[str]] | None) -> None:
            if diff is None:
                self._say("no earlier revision")
                return
            # The key may have changed during the read.
            self._shown = shown
            self._comparing = True
            self._draw_about(shown)
            first, last = sorted((diff[0], shown.kv.mod_revision))
            self._say(f"changes from revision {first} to {last}")
            self.query_one(TextView).show(diff[1] or ["(no difference)"], difference_line)

        self._request(work, done)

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
        text = value.decode(errors="replace")
        note = ""
        if "\0" in text or text.encode() != value:
            text = base64.b64encode(value).decode()
            note = " as base64, because it is binary"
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
            return
        latest = self._later[0] if self._later else shown.kv
        _open_editor(
            self.console,
            self._session,
            self._key,
            lambda _: ValueDraft(shown.kv.value),
            self._edited,
            base=latest,
        )

    def _edited(self, _: bytes) -> None:
        self._changed = True
        self.action_latest()

    def action_delete(self) -> None:
        """Delete the key after a review."""
        shown = self._shown
        session = self._session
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
            self.dismiss(result=True)

    def action_close(self) -> None:
        self.dismiss(self._changed)


def edit_key(console: Console, session: Session, key: bytes, ended: Callable[[bytes], object]) -> None:
    """Read a key and open the editor. `ended` is called with the key after a write."""

    def prepare(latest: KeyValue | None) -> ValueDraft:
        if latest is None:
            raise UsageError("the key no longer exists")
        draft = ValueDraft(latest.value)
        if is_secret(key, latest.value):
            raise UsageError("this Secret is hidden", "open it with Enter, then press x and e")
        return draft

    _open_editor(console, session, key, prepare, ended)


def new_key(console: Console, session: Session, prefix: bytes, ended: Callable[[bytes], object]) -> None:
    """Ask for a name and a TTL, and open the editor. `ended` is called with the key after a write."""

    def prepare(latest: KeyValue | None) -> ValueDraft:
        if latest is not None:
            raise UsageError("this key already exists", "choose another name, or open and edit it")
        return ValueDraft(b"")

    def answered(values: dict[str, str] | None) -> None:
        if values is None:
            return

        def ask_again(error: EtcdtuiError) -> None:
            console.push_screen(NewKeyForm(values["key"], values["ttl"], str(error)), answered)

        try:
            if not values["key"]:
                raise UsageError("a key name is required")
            ttl = parse_ttl(values["ttl"])
        except UsageError as error:
            ask_again(error)
        else:
            _open_editor(console, session, to_bytes(values["key"]), prepare, ended, ttl=ttl, failed=ask_again)

    if session.read_only:
        console.say("Read-only mode", "warning")
    else:
        console.push_screen(NewKeyForm(to_text(prefix) if to_text(prefix).isprintable() else ""), answered)


def _open_editor(
    console: Console,
    session: Session,
    key: bytes,
    prepare: Callable[[KeyValue | None], ValueDraft],
    ended: Callable[[bytes], object],
    *,
    base: KeyValue | None = None,
    ttl: int = 0,
    failed: Callable[[EtcdtuiError], object] | None = None,
) -> None:
    """Read a key in the background and open the editor, unless the operator has left the screen.

    Args:
        prepare: gets the key as it is stored, and returns the first text or raises UsageError.
        base: the revision to replace, if the key has been read already.
    """
    if session.read_only:
        console.say("Read-only mode", "warning")
        return
    origin = console.screen
    reader = KeyReader(session, paced=False)

    def read() -> tuple[KeyValue | None, bool, ValueDraft]:
        latest = base or reader.get(key)
        kubernetes = False
        # A user who may write this key can lack the permission to read Kubernetes' keys.
        with suppress(NotPermitted):
            kubernetes = reader.has_kubernetes()
        return latest, kubernetes, prepare(latest)

    def edit(found: tuple[KeyValue | None, bool, ValueDraft]) -> None:
        if console.screen is origin:
            console.push_screen(EditScreen(session, key, *found, ttl), lambda saved: saved and ended(key))

    run(
        console,
        console.session.tasks,
        read,
        edit,
        failed or (lambda error: console.say(str(error), "warning")),
    )

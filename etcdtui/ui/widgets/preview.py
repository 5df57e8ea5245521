"""The part of a review that is known before all checks are in."""

from textual.widgets import Static

from etcdtui.model.notes import NoteKind
from etcdtui.model.text import plural, sanitize
from etcdtui.model.views.member_names import SAME_NAMES, MemberNames
from etcdtui.ops.engine.impact import LABELS
from etcdtui.ops.engine.plan import Plan
from etcdtui.ui.rendering.spans import Line, Span, prose
from etcdtui.ui.widgets.waits import CLOCK_INTERVAL, Wait

MAX_NOTES = 4


class Preview(Static):
    """Lies over the current screen, where the review will open. It takes no keys, so it can run nothing."""

    DEFAULT_CSS = """
    Preview { layer: preview; dock: bottom; width: 100%; height: auto; max-height: 50%; padding: 0 1; }
    Preview { background: $bar; border-top: heavy $accent; text-wrap: nowrap; text-overflow: ellipsis; }
    """

    def __init__(self, title: str, names: MemberNames = SAME_NAMES) -> None:
        self._names = names
        self._title = title
        self._hint = Span("Esc: cancel · You can approve it when all checks are in", "dim")
        self._draft: list[Line] = []
        self._wait = Wait("checking the members and their nodes")
        super().__init__(prose(self._lines()))

    def on_mount(self) -> None:
        self.set_interval(CLOCK_INTERVAL, self._draw)

    def show_draft(self, plan: Plan) -> None:
        self._title = plan.title
        self._draft = _draft_lines(plan)
        self.update(prose(self._lines()))

    def show_progress(self, text: str) -> None:
        self._wait.text = text
        self._draw()

    def report_early_yes(self) -> None:
        self._hint = Span("Your y was ignored: not all checks are in yet · Esc: cancel", "warn")
        self._draw()

    def _draw(self) -> None:
        self.update(prose(self._lines()), layout=False)

    def _lines(self) -> list[Line]:
        lines = [
            (Span(f"Preparing: {sanitize(self._title)}", "title"),),
            *self._draft,
            self._wait.line(),
            (self._hint,),
        ]
        return [tuple(span._replace(text=self._names.shown(span.text)) for span in line) for line in lines]


def _draft_lines(plan: Plan) -> list[Line]:
    lines: list[Line] = []
    # Only the checks can tell whether data is lost or writes stop.
    for note in (note for note in plan.notes if note.topic not in LABELS):
        if note.kind is NoteKind.WARNING:
            lines.append((Span(f"▲ {note.sentence()}", "warn"),))
        elif note.kind is NoteKind.EFFECT:
            lines.append((Span("▸ ", "title"), Span(note.sentence())))

    titles = ", ".join(sanitize(step.title) for step in plan.steps)
    steps = (Span(f"{plural(len(plan.steps), 'step')}: ", "dim"), Span(titles))
    return [*lines[:MAX_NOTES], steps]

"""The notes of a plan as text."""

from etcdtui.model.notes import NoteKind


def note_lines(plan):
    """Return the lines of the notes that a review shows, each with its label."""
    lines = []
    for note in plan.notes:
        if note.kind is not NoteKind.SUGGESTION:
            lines += [note.labelled(), *(f"  {line}" for line in note.lines)]
    return tuple(lines)

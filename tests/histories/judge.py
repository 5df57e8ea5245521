"""Checks a comparison against the ledger."""

from etcdtui.model.copies import Comparison, OwnWrites, Proof, Side
from tests.histories.ledger import Truth


def wrong_answers(comparison: Comparison, copy: Truth, kept: Truth) -> list[str]:
    """Return the false statements of a comparison. Unknown is never false."""
    mistakes = []
    for name, answer, truth in (("copy", comparison.copy, copy), ("kept", comparison.kept, kept)):
        if mistake := _mistake(answer, truth):
            mistakes.append(f"{name}: {mistake}, but it has {truth}")
    return mistakes


def _mistake(answer: Side, truth: Truth) -> str:
    if isinstance(answer, Proof) and truth.loses_data:
        return f"nothing is lost ({answer.value})"
    if not isinstance(answer, OwnWrites):
        return ""

    if truth.is_harmless:
        return f"{answer} of its own"
    exact = truth.own_requests if answer.unit == "write" else truth.own_revisions
    if answer.count not in (None, exact):
        return f"wrong count, {answer}"
    return ""

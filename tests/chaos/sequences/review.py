"""Reads a review as an operator does."""

import math
import re

_DATA_LOSS = re.compile(r"^\W*Data loss:(.*?)^\W*Writes\b", re.MULTILINE | re.DOTALL)
_COUNT = re.compile(r"\b(\d[\d,]*) (?:(?:acknowledged|client|committed|newer|raft) )*(?:revision|write|entr)")


def data_loss(review: str) -> str:
    """Return the text under "Data loss" in one line; empty if there is none."""
    match = _DATA_LOSS.search(review)
    return " ".join(match[1].split()) if match else ""


def named_writes(loss: str) -> float:
    """Return how many writes this text gives up. "Possible" names none."""
    if "how many is unknown" in loss or "all data of this cluster will be replaced" in loss:
        return math.inf
    return max((int(count.replace(",", "")) for count in _COUNT.findall(loss)), default=0)

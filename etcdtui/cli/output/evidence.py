"""The JSON of the evidence in `diagnose` and `report`."""

import time

from etcdtui.model.clues.clue import Clue
from etcdtui.model.text import sanitize


def clue_object(clue: Clue) -> dict[str, object]:
    return {
        "kind": clue.kind.value,
        "members": list(map(sanitize, clue.members)),
        "message": sanitize(clue.text),
        "count": clue.times,
        "first": _timestamp(clue.first),
        "last": _timestamp(clue.last),
        "example": sanitize(clue.example) or None,
        "changes": [
            {key: sanitize(value) or None for key, value in change._asdict().items()}
            for change in clue.changes
        ],
    }


def _timestamp(moment: float) -> str | None:
    return time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime(moment)) if moment else None

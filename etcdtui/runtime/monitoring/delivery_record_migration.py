"""Converts the records of open alerts that had one list for all targets."""

from typing import Any

from etcdtui.model.untrusted import read_json


def migrate(content: bytes) -> Any:
    stored = read_json(content)
    # The first records were only that list.
    if "format" not in stored:
        stored = {"format": 1, "told": stored}
    if stored["format"] == 1 and "targets" not in stored:
        stored["targets"] = dict.fromkeys(("command", "url"), stored["told"])
    return stored

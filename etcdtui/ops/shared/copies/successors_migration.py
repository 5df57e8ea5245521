"""Converts the file of a replaced cluster from the time before format numbers, when it held only an ID."""

from typing import Any

from etcdtui.model.untrusted import read_json


def migrate(content: bytes) -> Any:
    if content.startswith(b"{"):
        return read_json(content)
    return {"successor": content.decode().strip()}

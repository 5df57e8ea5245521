"""The records of the released versions."""

import json
from pathlib import Path
from typing import Any


def _date(folder: Path) -> str:
    return (folder / "released.txt").read_text()


RELEASES = sorted((file.parent for file in Path(__file__).parent.glob("*/released.txt")), key=_date)
"""Oldest first."""


def read(file: Path) -> Any:
    return json.loads(file.read_text())

"""The records of the released versions."""

import json
from pathlib import Path
from typing import Any


def _date(folder: Path) -> str:
    return (folder / "released.txt").read_text()


RELEASES = sorted((file.parent for file in Path(__file__).parent.glob("*/released.txt")), key=_date)
"""The folders with the data that each release has stored, oldest first."""
INTERFACE = Path(__file__).parent / "interface"
"""The folder with the documented interface of the newest release."""


def read(file: Path) -> Any:
    return json.loads(file.read_text())

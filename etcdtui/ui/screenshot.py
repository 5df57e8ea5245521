"""Saves screenshots."""

from __future__ import annotations

import time
from pathlib import Path
from typing import Any

from textual.app import App

from etcdtui.paths import replace_file, state_dir


def screen_text(app: App[Any]) -> str:
    """Return the screen as plain text, including open panels."""
    strips = app.screen._compositor.render_strips(app.size)
    return "\n".join("".join(segment.text for segment in strip).rstrip() for strip in strips)


def save(app: App[Any], name: str) -> Path:
    """Save the screen as SVG and as text, and return the path of the SVG file. Raises OSError."""
    folder = state_dir() / "screenshots"
    folder.mkdir(mode=0o700, parents=True, exist_ok=True)
    safe = "".join(char if char.isalnum() or char in "-_." else "_" for char in name)[:60]
    file = folder / f"{safe}-{time.strftime('%Y%m%d-%H%M%S')}.svg"
    replace_file(file, app.export_screenshot(title=f"etcdtui {name}"), durable=False)
    replace_file(file.with_suffix(".txt"), screen_text(app) + "\n", durable=False)
    return file

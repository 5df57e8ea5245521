"""Suspends the console on Ctrl+Z, like any other job of the shell."""

from __future__ import annotations

import os
import signal
from typing import Any

from textual.app import App


def suspend(app: App[Any]) -> None:
    """Give the terminal back to the shell, and return after ``fg``. Raises SuspendNotSupported.

    Textual's own action sends SIGSTOP to this process only. A parent such as make would then keep the
    terminal, and without a shell nothing could continue the process. The kernel ignores SIGTSTP in that case.
    """
    with app.suspend():
        handler = signal.signal(signal.SIGTSTP, signal.SIG_DFL)
        try:
            os.killpg(os.getpgrp(), signal.SIGTSTP)
        finally:
            signal.signal(signal.SIGTSTP, handler)

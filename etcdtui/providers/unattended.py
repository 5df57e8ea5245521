"""Lets a check that nobody has asked for fail instead of prompting for a sudo password."""

from __future__ import annotations

from contextvars import ContextVar

UNATTENDED: ContextVar[bool] = ContextVar("unattended", default=False)
"""Set it in a thread of its own."""

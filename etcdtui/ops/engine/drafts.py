"""Lets the console show a plan while its safety checks are still running."""

from collections.abc import Callable
from contextvars import ContextVar

from etcdtui.ops.engine.plan import Plan

DRAFT_LISTENER = ContextVar[Callable[[Plan], None] | None]("draft listener", default=None)


def report_draft(plan: Plan) -> None:
    """Pass on a plan that has not been through the safety passes. It is only for display."""
    if (listener := DRAFT_LISTENER.get()) is not None:
        listener(plan)

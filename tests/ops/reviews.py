"""Adds the answers of the preconditions to a plan that a test has made without a session."""

from dataclasses import replace

from etcdtui.ops.engine.preconditions import Facts, review
from etcdtui.ops.preconditions import PRECONDITIONS
from etcdtui.ops.shared.copies.reading import CopyReader


def facts_of(plan, request, **fields):
    return Facts(plan, plan.steps, request, CopyReader(request.provider, request.state), **fields)


def reviewed(plan, request, *checks, **fields):
    """Evaluate all preconditions, or only those with these functions."""
    table = [entry for entry in PRECONDITIONS if not checks or entry.check in checks]
    return review(table, facts_of(plan, request, **fields))


def with_reader(request):
    """Return the request of a real review, as opposed to a diagnosis. Its reader must not be used."""
    return replace(request, reader=NotImplemented)


def planned_by(planner, request):
    return reviewed(planner(request), request)

"""Fixtures for the container lab. Each test gets new hosts."""

import contextlib

import pytest

from tests.labs.containers.lab import booted, why_not
from tests.labs.containers.layouts import Cluster
from tests.support.tools import missing


@pytest.fixture
def start():
    """Return a function that boots the hosts of a layout, and starts its containers."""
    if reason := why_not():
        missing("the container lab", reason)
    with contextlib.ExitStack() as stack:
        yield lambda layout, **how: Cluster(stack.enter_context(booted(len(layout.files))), layout, **how)

"""Fixtures for all tests of the console."""

import math

import pytest

from etcdtui.ui.screens import main
from etcdtui.ui.widgets import waits


@pytest.fixture(autouse=True)
def never_outdated(monkeypatch):
    """A scripted state is sent only once, so on a slow machine its age would displace parts of the header."""
    monkeypatch.setattr(main, "STALE_GRACE", math.inf)


@pytest.fixture(autouse=True)
def no_clocks(monkeypatch):
    """On a slow machine, any wait would get a clock."""
    monkeypatch.setattr(waits, "SILENT_WAIT", 3600)

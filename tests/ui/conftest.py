"""Fixtures for all tests of the console."""

import math

import pytest

from etcdtui.ui.screens import main


@pytest.fixture(autouse=True)
def never_outdated(monkeypatch):
    """A scripted state is sent only once, so on a slow machine its age would displace parts of the header."""
    monkeypatch.setattr(main, "STALE_GRACE", math.inf)

"""Planned work on real hosts must not look like a failure."""

import pytest

from tests.labs.hosts.opened import opened
from tests.support.consoles import only_planned_events


@pytest.mark.long
@pytest.mark.timeout(400)
def test_restarts_and_scaling_raise_no_warning(lab, mixed, tmp_path):
    """Covers a systemd unit, a static pod and a plain process."""
    with opened(lab, tmp_path) as seen:
        seen.settled()
        with only_planned_events(seen.session):
            seen.done("rolling-restart")
            seen.done("scale", voters=1)
            seen.done("scale", voters=3)

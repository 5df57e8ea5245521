"""Commands resolve an action's options before planning."""

import time
from argparse import Namespace
from dataclasses import replace
from pathlib import Path
from typing import Any, cast

import pytest

from etcdtui.cli import planning
from etcdtui.errors import UsageError
from etcdtui.model.cluster import ClusterState
from etcdtui.runtime.monitoring.history import History, history_file
from etcdtui.runtime.session import Session
from tests.ui.scripted import healthy


class Options:
    """A fake session that returns the given options instead of a plan."""

    profile = "prod"

    def settled(self):
        return ClusterState("prod")

    def prepare(self, _action: str, _row: object, given: dict[str, Any]) -> dict[str, Any]:
        return given


def test_compact_by_age_finds_the_revision_in_the_history(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """A command runs too briefly to observe old revisions itself."""
    monkeypatch.setenv("XDG_STATE_HOME", str(tmp_path))

    def planned() -> Any:
        given = {"last": 3600.0, "physical": True}
        return planning.prepared(cast(Session, Options()), Namespace(action="compact", dry_run=True), given)

    with pytest.raises(UsageError, match=r"no record of the revision at .*\(use --keep or --revision"):
        planned()
    history = History(history_file("prod"), pytest.fail)
    history.record(replace(healthy(), wall_time=time.time() - 3605))
    history.close()
    assert planned() == {"physical": True, "revision": max(s.revision for s in healthy().answers)}

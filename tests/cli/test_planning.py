"""Commands resolve an action's options before planning."""

from __future__ import annotations

import math
import time
from argparse import Namespace
from dataclasses import replace
from pathlib import Path
from typing import Any, cast

import pytest

from etcdtui.cli import planning
from etcdtui.errors import UsageError
from etcdtui.model.cluster import RunState
from etcdtui.runtime.history import History, history_file
from etcdtui.runtime.session import Session
from tests.ops import worlds
from tests.ui.scripted import healthy


class Options:
    """A fake session that returns the given options instead of a plan."""

    profile = "prod"

    def prepare(self, _action: str, _row: object, given: dict[str, Any]) -> dict[str, Any]:
        return given


def test_compact_by_age_finds_the_revision_in_the_history(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """A command runs too briefly to observe old revisions itself."""
    monkeypatch.setenv("XDG_STATE_HOME", str(tmp_path))
    monkeypatch.setattr(planning, "wait_for_snapshot", lambda _session, _timeout: healthy())

    def planned() -> Any:
        given = {"last": 3600.0, "physical": True}
        return planning.prepared(
            cast(Session, Options()), 1, Namespace(action="compact", dry_run=True), given
        )

    with pytest.raises(UsageError, match=r"no record of the revision at .*\(use --keep or --revision"):
        planned()
    history = History(history_file("prod"), pytest.fail)
    history.record(replace(healthy(), wall_time=time.time() - 3605))
    history.close()
    assert planned() == {"physical": True, "revision": max(s.revision for s in healthy().answers)}


def test_name_is_looked_up_again_until_a_member_list_was_read(monkeypatch: pytest.MonkeyPatch) -> None:
    """With only endpoints given, member names are unknown until the member list has been read."""
    known = healthy()
    nameless = replace(
        known, members_known=False, rows=tuple(replace(row, member=None, node=None) for row in known.rows)
    )
    read = iter([nameless, known])
    monkeypatch.setattr(planning, "wait_for_snapshot", lambda _session, _timeout: next(read))
    asked = Namespace(action="remove-member", node="n2", dry_run=True)
    planned: Any = planning.prepared(cast(Session, Options()), 1, asked, {"a": 1})
    assert planned == {"a": 1}
    assert next(read, None) is None


def test_address_is_looked_up_once_its_host_is_discovered(monkeypatch: pytest.MonkeyPatch) -> None:
    """The first request for the member list times out, and then the login is slow."""
    members = tuple(map(worlds.member, (1, 2)))
    readings = {worlds.url(number): worlds.answer(number) for number in (1, 2)}
    found = replace(worlds.node(2), details=(("address", "10.0.0.2"),))
    stages = [(), (), (replace(found, run_state=RunState.UNKNOWN),), (found,)]
    polls = iter(worlds.picture(members, (worlds.node(1), *others), readings) for others in stages)
    monkeypatch.setattr(planning, "wait_for_snapshot", lambda _session, _timeout: next(polls))
    monkeypatch.setattr(planning, "DISCOVERY_WAIT", math.inf)
    monkeypatch.setattr(Options, "prepare", lambda _self, _action, row, _given: row.node)
    asked = Namespace(action="restart-node", node="10.0.0.2", dry_run=True)
    assert planning.prepared(cast(Session, Options()), 1, asked, {}) == found

"""The console on a real cluster: kill the leader, get a refusal for a second stop, and restart the member."""

from collections.abc import Callable, Iterator
from pathlib import Path

import pytest
from textual.pilot import Pilot

from etcdtui.model.cluster import EndpointRow, State
from etcdtui.model.state.events import fold_plans
from etcdtui.ops.engine.records.audit import AuditLog
from etcdtui.ops.engine.records.store import PlanStore
from etcdtui.providers.local.demo import open_demo
from etcdtui.providers.local.provider import LocalProvider
from etcdtui.runtime.session import Session
from etcdtui.ui.app import EtcdtuiApp
from tests.providers.local.support import QUICK
from tests.support.tools import etcd
from tests.ui.pilot import shows, until


@pytest.fixture
def provider(tmp_path: Path) -> Iterator[LocalProvider]:
    opened = open_demo(tmp_path / "demo", nodes=3, binary=etcd(), options=QUICK)
    try:
        yield opened
    finally:
        opened.shutdown(everything=True)


async def select(app: EtcdtuiApp, pilot: Pilot[int], wanted: Callable[[EndpointRow], bool]) -> EndpointRow:
    """Move the cursor to the first row that matches, wrapping around at the end of the table."""
    await pilot.press("g")
    while (row := app.main.selected) is None or not wanted(row):
        at_end = row is not None and row.key == app.main.state.rows[-1].key
        await pilot.press("g" if at_end else "j")
    return row


@pytest.mark.slow
async def test_kill_leader_then_refuse_second_stop_then_restart(
    provider: LocalProvider, tmp_path: Path
) -> None:
    audit, store = AuditLog(tmp_path / "audit" / "audit.jsonl"), PlanStore(tmp_path / "plans")
    session = Session(provider, profile="demo", refresh=0.2, timeout=1.0, audit=audit, store=store)
    app = EtcdtuiApp(session)
    try:
        async with app.run_test(size=(100, 40), notifications=True) as pilot:
            await until(pilot, lambda: "3 of 3 voters healthy" in _text(app), 30)
            old = await select(app, pilot, lambda row: row.state is State.LEADER)
            await pilot.press("K")
            await shows(app, pilot, "y: run")
            await pilot.press("y")
            await until(pilot, lambda: "Done" in _text(app), 30)
            await pilot.press("escape")
            await until(pilot, lambda: app.main.state.leader_id not in (None, old.member_id), 20)
            # The other follower may learn of the new leader slightly later.
            await shows(app, pilot, "Failure tolerance: 0", "✖ down")
            assert app.main.selected is not None and app.main.selected.key == old.key

            await select(app, pilot, lambda row: row.reading.answered)
            await pilot.press("x")
            await shows(app, pilot, "✖ refused", "type the cluster name")
            await pilot.press("escape")

            await pilot.press("c")
            await until(pilot, lambda: "Degraded" in _text(app), 30)
            await pilot.press("escape")
            await select(app, pilot, lambda row: row.key == old.key)
            await pilot.press("s")
            await shows(app, pilot, "y: run")
            await pilot.press("y")
            await until(pilot, lambda: "Done" in _text(app), 30)
            await pilot.press("escape")
            await until(pilot, lambda: "3 of 3 voters healthy" in _text(app), 20)
            *_, folded = (events for _, events in fold_plans(session.events()) if events)
            assert folded[0].text == f"start {old.name}: started"
            assert any(event.kind == "node" for event in folded)
    finally:
        session.close()


def _text(app: EtcdtuiApp) -> str:
    from tests.ui.pilot import screen_text

    return screen_text(app)

"""The list of gRPC methods, from constructed metrics."""

from dataclasses import replace

from etcdtui.model.monitoring.measures import Measures
from etcdtui.model.monitoring.traffic import Calls, Held, Traffic
from tests.ui.pilot import console, shows
from tests.ui.scripted import ScriptedSession, healthy

RECENT = {
    "Range": Calls({"OK": 110}, timed=100, spent=0.2, ours={"OK": 10}),
    "Put": Calls({"OK": 3, "Unavailable": 1}, timed=4, spent=0.02, is_apply_time=True),
    "Watch": Calls(open=7),
}
SINCE_START = RECENT | {"Put": Calls({"OK": 995, "Unavailable": 5})}


async def test_requests_of_all_members_are_summed_and_failures_come_first():
    state = healthy()
    traffic = (Traffic(10, RECENT), Traffic(600, SINCE_START, held={Held.WATCHERS: 700, Held.LEASES: 1}))
    measures = {row.endpoint: Measures(0, traffic=traffic) for row in state.rows[:2]}
    session = ScriptedSession(state)
    async with console(session, (100, 24)) as (app, pilot):
        app.action_list("requests")
        await shows(app, pilot, "No requests were measured yet")

        session.feed(replace(state, measures=measures))
        text = await shows(app, pilot, "Requests  3", "without metrics: n3", "n1 0.4/s, n2 0.4/s")

    lines = [" ".join(line.split()) for line in text.splitlines()]
    titles = lines.index("method rate failed latency open since start etcdtui errors")
    assert lines[titles + 1 : titles + 4] == [
        "Put 0.8/s 25% ≥ 5 ms 0 2,000 - 2 Unavailable",
        "Range 20/s - 2 ms 0 200 2/s",
        "Watch 0/s - - 14 0 -",
    ]
    assert "errors since start 10 Unavailable" in lines
    assert "Last 10s. Open: 1,400 watchers, 0 streams, 1 lease, 0 connections and files" in lines

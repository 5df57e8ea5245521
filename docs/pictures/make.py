"""Generates the README's screenshots from a real three-node cluster. Run `make pictures`."""

import asyncio
import math
import os
import random
import re
import shutil
import sys
import time
from collections.abc import Callable, Sequence
from contextlib import ExitStack
from pathlib import Path

from textual.pilot import Pilot

from etcdtui.config.profiles import EndpointsProfile, UiSettings
from etcdtui.model.cluster import State
from etcdtui.ops.engine.records.audit import AuditLog
from etcdtui.providers.endpoints import EndpointsProvider
from etcdtui.providers.local.demo import open_demo
from etcdtui.runtime.demo.samples import leader
from etcdtui.runtime.fleet import Fleet, NoCluster
from etcdtui.runtime.session import Session
from etcdtui.ui.app import EtcdtuiApp
from tests.support.etcd import EtcdCluster, running
from tests.support.tools import etcd
from tests.ui.pilot import screen_text, shows, until

HERE = Path(__file__).parent
# Always use the default theme, regardless of the terminal that runs this script.
os.environ["TERM"] = "xterm-256color"
SIZE = (110, 32)
WARM_UP = 100
"""Seconds for which a client writes before the first picture, so that the charts have data."""
WRITE_DURATION = 240
"""Duration in seconds of the write load shown in the charts."""


def screenshot(app: EtcdtuiApp, title: str) -> str:
    """Return the screen as an SVG that loads no fonts."""
    svg = app.export_screenshot(title=f"etcdtui · {title}")
    return re.sub(r"@font-face \{.*?\}\s*", "", svg, flags=re.DOTALL)


def keep(app: EtcdtuiApp, name: str) -> None:
    """Save a screenshot as ``<name>.svg``."""
    (HERE / f"{name}.svg").write_text(screenshot(app, name.replace("-", " ")))


def animate(frames: Sequence[str], seconds: int = 3) -> str:
    """Return an animated SVG of the frames. Viewers without animation support show the first frame."""
    total, share = seconds * len(frames), 100 / len(frames)
    style = (
        f".frame {{ visibility: hidden; animation: frame {total}s step-end infinite }}"
        f"@keyframes frame {{ 0% {{ visibility: visible }} {share:.3f}% {{ visibility: hidden }} }}"
    )
    later = [
        f'<g class="frame" style="animation-delay: {number * seconds}s">{frame}</g>'
        for number, frame in enumerate(frames[1:], 1)
    ]
    head = frames[0][: frames[0].index(">") + 1]
    return "\n".join((head, f"<style>{style}</style>", frames[0], *later, "</svg>"))


async def select(pilot: Pilot[int], wanted: Callable[[], bool]) -> None:
    """Move the cursor down until `wanted` returns True."""
    await pilot.press("g")
    for _ in range(9):
        if wanted():
            return
        await pilot.press("j")


async def warm_up(app: EtcdtuiApp, pilot: Pilot[int]) -> None:
    """Move the leader and write in waves, so that the timeline and the charts have content."""
    await select(pilot, lambda: bool(app.main.selected and app.main.selected.state is State.FOLLOWER))
    await pilot.press("L")
    await shows(app, pilot, "y: run")
    await pilot.press("y")
    await shows(app, pilot, "Done")
    await pilot.press("escape")

    for second in range(WARM_UP):
        for order in range(round(9 + 8 * math.sin(second / 12))):
            key = b"/shop/orders/%d" % order
            await asyncio.to_thread(leader(app.session).put, key, os.urandom(2000), 5)
        await pilot.pause(1)


async def scenes(session: Session) -> None:
    """Capture a healthy cluster, a leader kill, a refused stop, the health check and the recovery."""
    app = EtcdtuiApp(session)
    film: list[str] = []

    def shoot(name: str) -> None:
        keep(app, name)
        film.append(screenshot(app, "demo"))

    async with app.run_test(size=SIZE, notifications=True) as pilot:
        await until(pilot, lambda: "3 of 3 voters healthy" in screen_text(app), 30)
        await until(pilot, lambda: len(session.events()) > 0, 10)
        await warm_up(app, pilot)
        await shows(app, pilot, "disk fsync", "failure tolerance: 1")
        shoot("healthy")

        def on_leader() -> bool:
            return app.main.selected is not None and app.main.selected.state is State.LEADER

        await select(pilot, on_leader)
        old = app.main.selected
        if old is None:
            raise SystemExit("no row is selected")
        await pilot.press("K")
        await shows(app, pilot, "y: run")
        shoot("review")
        await pilot.press("y")
        await until(pilot, lambda: "Done" in screen_text(app), 30)
        await pilot.press("escape")
        await until(pilot, lambda: app.main.state.leader_id not in (None, old.member_id), 20)
        await until(pilot, lambda: "leads in term" in screen_text(app), 20)
        shoot("leader-killed")
        await select(pilot, lambda: bool(app.main.selected and app.main.selected.reading.answered))
        await pilot.press("x")
        await shows(app, pilot, "refused")
        shoot("refused")
        (HERE / "recording.svg").write_text(animate(film))
        await pilot.press("escape", "c")
        await until(pilot, lambda: "from \\ to" in screen_text(app), 30)
        await pilot.resize_terminal(SIZE[0], 24)
        await pilot.pause(1)
        keep(app, "health")
        await pilot.resize_terminal(*SIZE)
        await pilot.press("escape", "question_mark")
        await pilot.pause()
        keep(app, "help")
        await pilot.press("escape", "A")
        await shows(app, pilot, "y: run")
        await pilot.press("y")
        await until(pilot, lambda: "Done" in screen_text(app), 30)
        await pilot.press("escape", "S")
        await shows(app, pilot, "Voters")
        await pilot.press("enter")
        await shows(app, pilot, "grow to 5 voters", "y: run")
        keep(app, "scale")
        await pilot.press("escape")
        await select(pilot, on_leader)
        await pilot.press("K")
        await shows(app, pilot, "y: run")
        await pilot.press("y")
        await until(pilot, lambda: "Done" in screen_text(app), 30)
        await pilot.press("escape")
    for theme in ("light", "high-contrast"):
        other = EtcdtuiApp(session, UiSettings(theme=theme))
        async with other.run_test(size=SIZE) as pilot:
            await until(pilot, lambda app=other: "2 of 3 voters healthy" in screen_text(app), 30)  # type: ignore[misc]
            keep(other, f"theme-{theme}")
    await large(session)


async def snapshot_list(session: Session) -> None:
    """Capture the list of snapshots, with one that has just been verified."""
    app = EtcdtuiApp(session)
    async with app.run_test(size=(SIZE[0], 20), notifications=True) as pilot:
        await shows(app, pilot, "3 of 3 voters healthy")
        await pilot.press("colon", *"snapshots", "enter")
        api = session.provider.dial(session.provider.seeds()[0])
        for saved in range(1, 5):
            for order in range(40 * saved):
                api.put(b"/shop/orders/%d-%d" % (saved, order), os.urandom(2000), 5)
            await pilot.press("T")
            await shows(app, pilot, "y: run")
            await pilot.press("y")
            await shows(app, pilot, f"Snapshots  {saved}", "Done")
            app.clear_notifications()
        api.close()
        await pilot.press("g", "v")
        await shows(app, pilot, "just now")
        keep(app, "snapshots")


async def large(session: Session) -> None:
    """Capture the console in a large terminal."""
    app = EtcdtuiApp(session)
    async with app.run_test(size=(200, 50)) as pilot:
        await shows(app, pilot, "[c] Findings", "is down", "disk fsync")
        keep(app, "large")


async def charts(cluster: EtcdCluster, root: Path) -> None:
    """Write for a few minutes, then capture the metrics."""
    provider = EndpointsProvider("shop", tuple(cluster.urls))
    session = Session(provider, profile="shop", refresh=0.5, audit=AuditLog(root / "audit.jsonl"))
    app, end = EtcdtuiApp(session), time.monotonic() + WRITE_DURATION
    try:
        async with app.run_test(size=SIZE) as pilot:
            while time.monotonic() < end:
                await asyncio.to_thread(cluster.etcdctl, "put", "orders", "x" * random.randrange(1, 10_000))
                await pilot.pause(random.random() / 4)
            await pilot.press("m")
            await shows(app, pilot, "disk fsync")
            keep(app, "metrics")
    finally:
        session.close()


async def list_of_clusters(clusters: dict[str, EtcdCluster]) -> None:
    """Capture the cluster list with a degraded cluster, one without quorum and an unreachable one."""
    clusters["shop-us"].procs[1].kill()
    for proc in clusters["billing"].procs[1:]:
        proc.kill()
    profiles = [EndpointsProfile(name=name, endpoints=tuple(c.urls)) for name, c in clusters.items()]
    profiles.append(EndpointsProfile(name="old", endpoints=("127.0.0.1:9",)))
    fleet = Fleet(profiles, lambda _: UiSettings(refresh=0.5))
    app = EtcdtuiApp(Session(NoCluster(), profile=""), fleet=lambda: fleet, from_list=True)
    try:
        async with app.run_test(size=(SIZE[0], 16)) as pilot:
            await shows(app, pilot, "1 no quorum", "1 unreachable", "1 warning", "2 healthy")
            keep(app, "clusters")
    finally:
        fleet.close()


async def several(root: Path) -> None:
    """Take the screenshots that need several clusters."""
    sizes = {"billing": 3, "search": 1, "shop-eu": 3, "shop-us": 3}
    with ExitStack() as stack:
        clusters = {name: stack.enter_context(running(root / name, size)) for name, size in sizes.items()}
        await charts(clusters["shop-eu"], root)
        await list_of_clusters(clusters)


def main() -> int:
    """Start temporary clusters, take the screenshots and clean up."""
    root = Path("/tmp/etcdtui")  # the pictures show it  # noqa: S108
    root.mkdir()
    os.environ["XDG_STATE_HOME"] = str(root / "state")
    os.environ["XDG_DATA_HOME"] = str(root / "data")
    try:
        provider = open_demo(root / "demo", nodes=3, binary=etcd())
        try:
            session = Session(provider, profile="demo", refresh=0.5, audit=AuditLog(root / "audit.jsonl"))
            try:
                asyncio.run(snapshot_list(session))
                asyncio.run(scenes(session))
            finally:
                session.close()
        finally:
            provider.shutdown(everything=True)
        asyncio.run(several(root))
    finally:
        shutil.rmtree(root)
    return 0


if __name__ == "__main__":
    sys.exit(main())

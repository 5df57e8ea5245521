"""The cluster list with real clusters: sort order, opening and leaving clusters, and password prompts."""

import sqlite3
import threading
from collections.abc import Iterator
from contextlib import ExitStack, closing
from pathlib import Path

import pytest

from etcdtui import paths
from etcdtui.config.load import load
from etcdtui.config.profiles import EndpointsProfile, LocalProfile, Profile, UiSettings
from etcdtui.errors import UsageError
from etcdtui.model.state.events import Severity
from etcdtui.model.views.fleet import ClusterSummary, FleetCondition
from etcdtui.runtime.fleet import Fleet, NoCluster
from etcdtui.runtime.monitoring.history import history_file
from etcdtui.runtime.session import Session
from etcdtui.ui.app import EtcdtuiApp
from etcdtui.ui.prompter import ConsolePrompter
from tests.support.etcd import EtcdCluster, running
from tests.support.timeouts import scaled_timeout
from tests.ui.pilot import screen_text, shows, until

pytestmark = pytest.mark.usefixtures("patched_etcd")

NAMES = ("billing", "shop")


@pytest.fixture(scope="module")
def clusters(tmp_path_factory: pytest.TempPathFactory) -> Iterator[dict[str, EtcdCluster]]:
    """Two clusters of one member."""
    with ExitStack() as stack:
        yield {name: stack.enter_context(running(tmp_path_factory.mktemp(name), 1)) for name in NAMES}


@pytest.fixture
def profiles(clusters: dict[str, EtcdCluster]) -> list[Profile]:
    found: list[Profile] = [
        EndpointsProfile(name=name, endpoints=tuple(cluster.urls)) for name, cluster in clusters.items()
    ]
    return [*found, EndpointsProfile(name="gone", endpoints=("127.0.0.1:9",)),
            EndpointsProfile(name="locked", endpoints=tuple(clusters["shop"].urls), user="ann")]  # fmt: skip


@pytest.fixture
def fleet(profiles: list[Profile]) -> Iterator[Fleet]:
    made = Fleet(profiles, lambda _: UiSettings(refresh=0.2))
    yield made
    made.close()


@pytest.mark.slow
async def test_unhealthy_clusters_are_listed_first_and_clusters_can_be_switched(
    profiles: list[Profile],
) -> None:
    prompter = ConsolePrompter()
    fleet = Fleet(profiles, lambda _: UiSettings(refresh=0.2), prompter)
    nothing = Session(NoCluster(), profile="")
    app = EtcdtuiApp(nothing, prompter=prompter, fleet=lambda: fleet, from_list=True)
    try:
        async with app.run_test(size=(120, 36), notifications=True) as pilot:
            text = await shows(app, pilot, "2 healthy", "1 unreachable", "no password is set", "refused")
            lines = [line for line in text.splitlines() if line[1:2].isdigit()]
            assert [line.split()[1] for line in lines] == ["gone", "locked", "billing", "shop"]
            # The numbers follow the order of the profiles, not the display order.
            await pilot.press("2")
            await shows(app, pilot, " shop ", "1 of 1 voters healthy", "esc clusters")
            assert app.session.profile == "shop"
            await pilot.press("escape", "1")
            await until(pilot, lambda: app.session.profile == "billing")
            await pilot.press("escape", "tab")
            await until(pilot, lambda: app.session.profile == "shop")
            assert "billing" not in screen_text(app)

            await pilot.press("escape", "slash", *"bill", "enter")
            assert "gone" not in await shows(app, pilot, "1 of 4")
            await pilot.press("enter")
            await until(pilot, lambda: app.session.profile == "billing")
            await pilot.press("colon", *"shop", "enter")
            await until(pilot, lambda: app.session.profile == "shop")
    finally:
        fleet.close()


async def test_cancelled_open_does_not_switch_cluster_later(
    profiles: list[Profile], fleet: Fleet, monkeypatch: pytest.MonkeyPatch
) -> None:
    """A slow cluster connects after the operator has moved on. The next key must not go to it."""
    reached, opened, open_now = threading.Event(), list[str](), fleet.open

    def slowly(name: str) -> Session:
        assert name != "shop" or reached.wait(scaled_timeout(30))
        session = open_now(name)
        opened.append(name)
        return session

    monkeypatch.setattr(fleet, "open", slowly)
    app = EtcdtuiApp(Session(NoCluster(), profile=""), fleet=lambda: fleet, from_list=True)
    async with app.run_test(size=(120, 36)) as pilot:
        await shows(app, pilot, "2 healthy")
        await pilot.press("2")
        await shows(app, pilot, "opening shop")
        await pilot.press("escape", "1")
        await until(pilot, lambda: app.session.profile == "billing")
        reached.set()
        await until(pilot, lambda: "shop" in opened)
        await pilot.pause(0.3)
        assert app.session.profile == "billing"
        assert "shop" not in screen_text(app)


@pytest.mark.slow
async def test_failure_in_another_cluster_shows_a_notification(
    tmp_path: Path, clusters: dict[str, EtcdCluster]
) -> None:
    with running(tmp_path, 1) as other:
        urls = {"shop": clusters["shop"].urls, "other": other.urls}
        profiles = [EndpointsProfile(name=name, endpoints=tuple(item)) for name, item in urls.items()]
        fleet = Fleet(profiles, lambda _: UiSettings(refresh=0.2))
        app = EtcdtuiApp(Session(NoCluster(), profile=""), fleet=lambda: fleet, from_list=True)
        try:
            async with app.run_test(size=(120, 36), notifications=True) as pilot:
                await shows(app, pilot, "2 healthy")
                await pilot.press("1")
                await shows(app, pilot, " shop ", "1 of 1 voters healthy")
                other.procs[0].kill()
                await shows(app, pilot, "other: 0 of 1 voters healthy")
        finally:
            fleet.close()


async def test_password_prompt_appears_only_when_a_cluster_is_opened(profiles: list[Profile]) -> None:
    prompter = ConsolePrompter()
    fleet = Fleet(profiles, lambda _: UiSettings(refresh=0.2), prompter)
    app = EtcdtuiApp(Session(NoCluster(), profile=""), prompter=prompter, fleet=lambda: fleet, from_list=True)
    try:
        async with app.run_test(size=(80, 24), notifications=True) as pilot:
            await shows(app, pilot, "1 not opened")
            await pilot.press("4")
            await shows(app, pilot, "Password of etcd user ann")
            await until(pilot, lambda: getattr(app.screen, "ready", True))
            await pilot.press("escape")
            await shows(app, pilot, "locked: no password was given")
            assert app.session.profile == ""
    finally:
        fleet.close()


async def test_list_without_config_shows_searched_places_and_first_steps() -> None:
    fleet = Fleet([LocalProfile(name="demo")], lambda _: UiSettings(), configured=False)
    fleet.add((), "kubeconfig: no contexts")
    app = EtcdtuiApp(Session(NoCluster(), profile=""), fleet=lambda: fleet, from_list=True)
    async with app.run_test(size=(80, 24)) as pilot:
        text = await shows(app, pilot, "1 not running", "kubeconfig: no contexts", "a demo cluster")
        assert "etcdtui adopt NAME" in text
        # Esc does nothing, because no cluster is open behind the list.
        await pilot.press("escape")
        assert "1 not running" in screen_text(app)


async def test_enter_opens_the_first_offer_wherever_it_is_sorted(monkeypatch: pytest.MonkeyPatch) -> None:
    fleet = Fleet([], lambda _: UiSettings(), configured=False)
    offers = (
        ClusterSummary("here", FleetCondition.HEALTHY),
        ClusterSummary("other", FleetCondition.NO_QUORUM),
    )
    monkeypatch.setattr(fleet, "summaries", lambda: offers)
    app = EtcdtuiApp(Session(NoCluster(), profile=""), fleet=lambda: fleet, from_list=True)
    async with app.run_test(size=(80, 24), notifications=True) as pilot:
        await shows(app, pilot, "Clusters  2")
        await pilot.press("enter")
        await shows(app, pilot, "here: choose one")


def test_discovered_clusters_are_not_added_twice(fleet: Fleet, profiles: list[Profile]) -> None:
    fleet.start()
    fleet.add([EndpointsProfile(name="found", endpoints=("127.0.0.1:9",)), profiles[0]])
    assert [summary.name for summary in fleet.summaries()] == ["billing", "shop", "gone", "locked", "found"]


def test_opening_without_a_prompter_reports_the_missing_password(fleet: Fleet) -> None:
    with pytest.raises(UsageError, match="locked: no password"):
        fleet.open("locked")
    opened = fleet.open("shop")
    assert fleet.open("shop") is opened
    assert {s.condition for s in fleet.summaries() if s.name == "locked"} == {FleetCondition.CONNECTING}


async def test_cursor_follows_the_first_cluster_until_it_is_moved(monkeypatch: pytest.MonkeyPatch) -> None:
    fleet = Fleet([], lambda _: UiSettings())
    conditions = dict.fromkeys(("demo", "prod", "shop"), FleetCondition.CONNECTING)
    monkeypatch.setattr(fleet, "summaries", lambda: [ClusterSummary(*pair) for pair in conditions.items()])
    app = EtcdtuiApp(Session(NoCluster(), profile=""), fleet=lambda: fleet, from_list=True)

    async def selected_after(text: str, **changes: FleetCondition) -> str:
        conditions.update(changes)
        fleet.changes += 1
        await shows(app, pilot, text)
        return app.screen.selected.name

    async with app.run_test(size=(80, 24)) as pilot:
        assert await selected_after("3 connecting") == "prod"
        assert await selected_after("1 warning", shop=FleetCondition.WARNING) == "shop"
        await pilot.press("j")
        assert await selected_after("1 no quorum", prod=FleetCondition.NO_QUORUM) == "demo"


def test_suggested_commands_select_a_discovered_cluster_by_its_flags(fleet: Fleet, clusters) -> None:
    assert fleet.open("shop").target == f"--endpoints {clusters['shop'].urls[0]}"


async def test_adopt_switches_to_the_profile_and_its_records_follow(clusters, tmp_path: Path) -> None:
    url = clusters["shop"].urls[0]
    name = f"{url},{url}".replace("http://", "")
    file = tmp_path / "config.yaml"
    file.write_text("profiles:\n  taken: {kind: local}\n")
    process = paths.of_profile("processes", name, ".n1.json")
    paths.save_record(process, "{}")

    profile = EndpointsProfile(name=name, endpoints=(url,))
    fleet = Fleet([profile], lambda _: UiSettings(refresh=0.2), config=str(file))
    old = fleet.open(name)
    app = EtcdtuiApp(old, fleet=lambda: fleet)
    try:
        async with app.run_test(size=(80, 24), notifications=True) as pilot:
            await shows(app, pilot, "1 of 1 voters healthy")
            old.note(Severity.OK, "before the profile")
            await until(pilot, lambda: old.history and _has_event(name))
            await pilot.press("colon", *"adopt")
            assert "Take over" not in await shows(app, pilot, "Save as a profile")
            await pilot.press("enter")
            await shows(app, pilot, "No password is saved")
            await pilot.press(*"taken", "enter")
            await shows(app, pilot, "already named taken")
            await pilot.press("ctrl+u", *"prod", "enter")
            await shows(app, pilot, "Saved the profile prod", "1 of 1 voters healthy")

            assert app.session.target == f"prod --config {file}"
            assert [summary.name for summary in fleet.summaries()] == ["prod"]
            assert set(load(file, required=True).profiles) == {"taken", "prod"}
            assert _has_event("prod") and _has_event(name)
            assert paths.of_profile("processes", "prod", ".n1.json").exists() and process.exists()
            await pilot.press("colon", *"adopt again", "enter")
            await shows(app, pilot, "already has the profile prod")
    finally:
        fleet.close()


def _has_event(name: str) -> bool:
    with closing(sqlite3.connect(history_file(name))) as database:
        return bool(database.execute("SELECT 1 FROM events WHERE text = 'before the profile'").fetchall())

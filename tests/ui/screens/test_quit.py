"""Quitting asks for confirmation if it would stop a local cluster. `q` in a panel only closes the panel."""

from typing import cast

import pytest

from etcdtui.providers.endpoints import EndpointsProvider
from etcdtui.runtime.fleet import Fleet
from etcdtui.ui.screens.lists.clusters import ClustersScreen
from tests.ui.pilot import console, shows, until
from tests.ui.scripted import ScriptedSession, healthy


class Keeping(EndpointsProvider):
    """A provider whose nodes stop when the console exits."""

    keep_running = False
    started_here = ("n1", "n2")


def session() -> ScriptedSession:
    made = ScriptedSession(healthy())
    made.whole_provider = Keeping("demo", ("127.0.0.1:9",))
    return made


@pytest.mark.slow
@pytest.mark.parametrize(("key", "keeps"), [("y", False), ("k", True)])
async def test_quit_asks_whether_to_keep_the_cluster_running(key: str, keeps: bool) -> None:
    made = session()
    async with console(made) as (app, pilot):
        await pilot.press("q")
        await shows(app, pilot, "demo stops when this console exits: n1, n2 will be stopped", "y: stop")
        await pilot.press("q")
        await until(pilot, lambda: app.screen is app.main)
        await pilot.press("ctrl+q")
        await shows(app, pilot, "k: keep running")
        assert app.is_running
        await pilot.press(key)
        await until(pilot, lambda: app.return_value is not None)
    assert (app.return_value, cast(Keeping, made.whole_provider).keep_running) == (0, keeps)


async def test_quit_is_immediate_without_a_local_cluster() -> None:
    async with console(ScriptedSession(healthy())) as (app, pilot):
        await pilot.press("q")
        await until(pilot, lambda: app.return_value is not None)


async def test_q_closes_the_list_of_clusters() -> None:
    fleet = Fleet((), lambda _: app.settings)
    async with console(session(), fleet=lambda: fleet) as (app, pilot):
        await pilot.press("f")
        await until(pilot, lambda: isinstance(app.screen, ClustersScreen))
        await pilot.press("q")
        await until(pilot, lambda: app.screen is app.main)
        assert app.is_running

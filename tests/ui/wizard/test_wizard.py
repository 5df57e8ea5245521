"""Drives the wizard by keyboard, with a fake backend that contacts no host and writes no file."""

import re
from collections.abc import AsyncIterator, Sequence
from contextlib import asynccontextmanager
from functools import partialmethod
from typing import Any
from unittest.mock import Mock

import pytest
from textual.events import Key
from textual.pilot import Pilot

from etcdtui.config.draft import COLUMNS, FIELDS, KUBE, Draft
from etcdtui.errors import ProviderError
from etcdtui.providers.setup.bootstrap import PreflightResult
from etcdtui.ui.screens.action import Choice
from etcdtui.ui.wizard.app import WizardApp
from etcdtui.ui.wizard.pages import Cell
from tests.ui.pilot import SIZES, screen_text, until


class Script:
    """A fake backend with canned preflight results."""

    file = "/home/op/.config/etcdtui/config.yaml"

    def __init__(self) -> None:
        self.looked: list[dict[str, Any]] = []
        self.fails = ""

    def taken(self, name: str) -> bool:
        return name == "prod"

    def preflight(self, draft: Draft) -> Sequence[PreflightResult]:
        self.looked.append(draft.mapping())
        if self.fails:
            raise ProviderError(self.fails)
        if draft.kind == KUBE:
            return (PreflightResult("", summary="namespace etcd is there"),)
        ports = {draft.cell(row, "host"): draft.cell(row, "client_port") for row in range(len(draft.rows))}
        busy = ("port 2379 is taken: something listens there",)
        return [
            PreflightResult(h, busy if p == "2379" else (), summary="amd64, 9 GB free")
            for h, p in ports.items()
        ]

    def preview(self, draft: Draft) -> Sequence[tuple[str, str]]:
        return (("Written into the file", f"{draft.name}: [/x]"), ("Steps", "1. look\n2. start"))


@asynccontextmanager
async def wizard(
    size: tuple[int, int] = (80, 24), draft: Draft | None = None
) -> AsyncIterator[tuple[WizardApp, Pilot[Any], Script]]:
    script = Script()
    app = WizardApp(draft or Draft(), script)
    async with app.run_test(size=size) as pilot:
        yield app, pilot, script


def text(app: WizardApp) -> str:
    return screen_text(app)  # type: ignore[arg-type]


def test_every_help_text_fits_on_one_line_at_80_columns() -> None:
    helps = [about.help for about in (*FIELDS, *COLUMNS.values())]
    assert [text for text in helps if len(text) > 80 - 2] == []


@pytest.mark.parametrize("size", SIZES[:1])
@pytest.mark.slow
async def test_three_hosts_are_configured_by_keyboard(size: tuple[int, int]) -> None:
    async with wizard(size) as (app, pilot, _script):
        await pilot.press(*"new", "pagedown")
        await until(pilot, lambda: "address" in text(app) and "2380" in text(app))
        await pilot.press(*"h1", "down", *"h2", "down", *"h2")
        await until(pilot, lambda: "h2 is listed 2 times" in text(app))
        await pilot.press("backspace", "3", "tab", "tab", "tab", *"1237")
        await until(pilot, lambda: "✔ h3: amd64, 9 GB free" in text(app))
        # An error on a host other than the selected one is still shown.
        assert "✖ h1: port 2379 is taken" in text(app)
        await pilot.press("ctrl+n", *"h4")
        await until(pilot, lambda: "4 voters" in text(app))
        await pilot.press("ctrl+x", "pagedown")
        await until(pilot, lambda: "Installation source" in text(app) and "4 voters" not in text(app))
        await pilot.press("right", "tab", *"/no/where", "pagedown")
        await until(pilot, lambda: "file not found: /no/where" in text(app))
        await pilot.press("y", "escape", "left", "pagedown")
        await until(pilot, lambda: "new: [/x]" in text(app) and "y: save the profile" in text(app))
        await pilot.press("y")
    assert app.return_value is not None
    member = {"client_port": 2379, "peer_port": 2380}
    assert app.return_value.mapping() == {
        "kind": "ssh",
        "hosts": ["h1", "h2", "h3"],
        "bootstrap": {
            "tls": "generated",
            "members": [
                {"host": "h1", "name": "h1", **member},
                {"host": "h2", "name": "h2", **member},
                {"host": "h3", "name": "h3", **member, "client_port": 1237},
            ],
        },
    }


@pytest.mark.slow
async def test_fast_typing_reaches_the_field_revealed_by_a_choice() -> None:
    async with wizard(draft=Draft(rows=[{"host": "h1"}])) as (app, pilot, _script):
        # A duplicate profile name does not block the preflight checks.
        await pilot.press(*"prod", "pagedown")
        await until(pilot, lambda: "h1" in app.results)
        await pilot.press("pagedown")
        await until(pilot, lambda: "Installation source" in text(app))
        choice = app.query_one("#value-tls", Choice)
        app.screen.set_focus(choice)
        choice.action_turn(1)
        app.action_move(1)
        assert app.focused is app.query_one("#value-provided-ca")


@pytest.mark.slow
async def test_setting_shared_by_hosts_and_kubernetes_is_revalidated() -> None:
    async with wizard(draft=Draft({"run_as_user": "kv"})) as (app, pilot, _script):
        await pilot.press("tab", "right", "pagedown")
        await until(pilot, lambda: re.search(r"Run as user ID +kv", text(app)))
        await until(pilot, lambda: "Run as user ID: expected an integer" in text(app))


@pytest.mark.slow
async def test_keys_sent_at_once_are_handled_in_order() -> None:
    async with wizard() as (app, pilot, _script):
        await pilot.press("pagedown")
        cell = app.query_one("#cell-0-host", Cell)
        for key in ("a", "b", "backspace", "c", "home", "d", "end", "e"):
            app.post_message(Key(key, key if len(key) == 1 else None))
        await until(pilot, lambda: len(cell.value) == 4)
        assert cell.value == "dace"


@pytest.mark.slow
async def test_kubernetes_draft_shows_name_preflight_and_field_errors() -> None:
    async with wizard() as (app, pilot, script):
        await pilot.press(*"prod")
        await until(pilot, lambda: "already has a profile with this name" in text(app))
        script.fails = "the API server [/x] is not reached"
        await pilot.press("2", "tab", "right", "pagedown")
        await until(pilot, lambda: "Members" in text(app) and "StorageClass" in text(app))
        await until(pilot, lambda: "the API server [/x] is not reached" in text(app))
        script.fails = ""
        await pilot.press("4", "ctrl+l")
        await until(pilot, lambda: "4 voters" in text(app) and "✔ namespace etcd is there" in text(app))
        await pilot.press("backspace", "x")
        await until(pilot, lambda: "expected an integer" in text(app))
        await pilot.press("escape", "escape")
    assert app.return_value is None


@pytest.mark.slow
async def test_enter_moves_on_and_a_failed_preview_cannot_be_approved() -> None:
    async with wizard(draft=Draft(rows=[{"host": "h1"}])) as (app, pilot, script):
        script.preview = Mock(side_effect=ProviderError("cannot render [/x]"))
        await pilot.press("a", "enter")
        await until(pilot, lambda: "←→: select" in text(app))
        await pilot.press(*["enter"] * 4)
        await until(pilot, lambda: "^n: add" in text(app))

        await pilot.press("pagedown", "pagedown")
        await until(pilot, lambda: "cannot render [/x]" in text(app))
        await pilot.press("y")
        assert "y: save" not in text(app) and app.return_value is None

        # A terminal sends the same bytes for Alt+X as for Esc followed by X.
        await pilot.press("alt+x")
        await until(pilot, lambda: "Installation source" in text(app))


@pytest.mark.slow
def test_wizard_crash_prints_no_local_variables(monkeypatch, capfd):
    def crash(_app):
        password = "s3" + "cret"
        raise ValueError(len(password))

    monkeypatch.setattr(WizardApp, "on_ready", crash, raising=False)
    monkeypatch.setattr(WizardApp, "run", partialmethod(WizardApp.run, headless=True))
    with pytest.raises(ValueError, match="6"):
        WizardApp(Draft(), Script()).run_or_raise()
    assert "s3cret" not in "".join(capfd.readouterr())


@pytest.mark.slow
async def test_hosts_without_etcd_are_no_error_until_the_review(monkeypatch: pytest.MonkeyPatch) -> None:
    bare = [PreflightResult("h1", summary="amd64", lacks_etcd=True)]
    monkeypatch.setattr(Script, "preflight", lambda *_: bare)
    async with wizard(draft=Draft(rows=[{"host": "h1"}])) as (app, pilot, _script):
        await pilot.press("pagedown")
        await until(pilot, lambda: "Installation source: there is no etcd on h1 yet" in text(app))
        assert "✖" not in text(app)

        await pilot.press("pagedown", "pagedown")
        await until(pilot, lambda: "✖ Installation source" in text(app))
        await pilot.press("y")
        assert app.return_code is None


@pytest.mark.slow
async def test_review_warns_of_a_cluster_without_tls_and_ctrl_c_cancels() -> None:
    async with wizard(draft=Draft({"tls": "none"}, [{"host": "h1"}])) as (app, pilot, _script):
        await pilot.press("pagedown", "pagedown", "pagedown")
        await until(pilot, lambda: "y: save" in text(app))
        assert "▲ TLS: without TLS or a login, etcd listens on 0.0.0.0" in text(app)

        await pilot.press("ctrl+c")
        await until(pilot, lambda: app.return_code is not None)
    assert app.return_value is None


@pytest.mark.slow
@pytest.mark.parametrize(("port", "will_fail"), [("2379", True), ("12379", False)])
async def test_review_says_if_the_bootstrap_will_fail(port: str, will_fail: bool) -> None:
    async with wizard(draft=Draft(rows=[{"host": "h1", "client_port": port}])) as (app, pilot, _script):
        await pilot.press("pagedown", "pagedown", "pagedown")
        await until(pilot, lambda: "y: save" in text(app) and bool(app.results))
        assert ("The bootstrap will fail until you fix this:" in text(app)) == will_fail
        assert ("y: save the profile anyway" in text(app)) == will_fail


@pytest.mark.slow
async def test_wizard_opens_on_a_namespace() -> None:
    async with wizard(draft=Draft({"kind": KUBE, "namespace": "db", "tls": "none"})) as (app, pilot, _script):
        await pilot.press("pagedown", "pagedown", "pagedown")
        await until(pilot, lambda: "y: save" in text(app) and "any pod" in text(app))

"""Suggested commands appear as keys and palette names, and start with their target and options."""

from dataclasses import replace

import pytest

from etcdtui.errors import GuardRefused, UsageError
from etcdtui.model.health import Remedy
from etcdtui.model.notes import Note, task
from etcdtui.ops.engine.plan import Outcome, Summary
from etcdtui.ops.registry import ACTIONS
from etcdtui.suggestions import Command, Option
from etcdtui.ui.keymap import effective_keys
from etcdtui.ui.screens.commands import commands, search, split_target
from etcdtui.ui.screens.main import MainScreen
from etcdtui.ui.suggested import Offers
from tests.ui.pilot import console, shows, until
from tests.ui.scripted import IDS, ScriptedSession, healthy, interrupted

OFFERS = Offers(ACTIONS, {action.id: action.key for action in ACTIONS}, effective_keys({}))
N2 = f"{IDS[1]:x}"


@pytest.mark.parametrize(
    ("command", "step", "remedy"),
    [
        (Command("start", ("n2",)), "press s on n2", Remedy("start-node", N2)),
        (Command("stop-all", ("--waive=quorum-after-loss",)), "press X", Remedy("stop-all")),
        (Command("stop-all", ("--override=demo",)), "press X", Remedy("stop-all")),
        (Command("replace-member", ("n2", "--accept-data-loss")), "press R on n2",
         Remedy("replace-member", N2)),
        (Command("snapshot save"), "press T", Remedy("snapshot-save")),
        (Command("certs rotate-ca"), "`:certs-rotate-ca`", Remedy("certs-rotate-ca")),
        (Command("diagnose"), "press c", Remedy("health")),
        (Command("diagnose", ("--data",)), "`:health --data`", Remedy("health")),
        (Command("plans"), "press u", Remedy("unfinished")),
        (Command("scale", ("3",)), "`:scale 3`", Remedy("scale", "", (("voters", "3"),))),
        (Command("free-space", (), ("--before-alarm",)), "`:free-space --before-alarm`",
         Remedy("free-space", "", (("before_alarm", "yes"),))),
        (Command("settings set", ("a=1", "b=2")), "`:settings-set a=1 b=2`",
         Remedy("settings-set", "", (("settings", "a=1 b=2"),))),
        (Command("update-peer-urls", ("n2", "http://a:1")), "`:update-peer-urls n2 http://a:1`",
         Remedy("update-peer-urls", N2, (("peer_urls", "http://a:1"),))),
    ],
)  # fmt: skip
def test_typing_a_suggestion_starts_the_same_action(command: Command, step: str, remedy: Remedy) -> None:
    offer = OFFERS.of(command)
    assert OFFERS.wording(command, True) == step
    assert offer is not None and offer.remedy(healthy()) == remedy
    text = OFFERS.wording(command, False).strip("`:")
    name, row = split_target(text, {"n2": N2})
    if found := search(list(commands(*OFFERS, str)), name):
        assert Remedy(found[0].id, row) == remedy and "--" not in text
    else:
        typed = OFFERS.typed(text)
        assert typed is not None and OFFERS.of(typed) == offer


@pytest.mark.parametrize(
    ("command", "line"),
    [
        (Command.action("start", "n2"), "start n2 demo"),
        (Command.action("scale", voters=3), "scale 3 demo"),
        (Command.action("settings set", settings=("a=1", "b=2")), "settings set a=1 b=2 demo"),
        (Command.action("update-peer-urls", "n2", peer_urls="URL"), "update-peer-urls n2 URL demo"),
        (Command("free-space").with_option("before_alarm"), "free-space demo --before-alarm"),
        (Command("certs renew").with_option("from", "DIR"), "certs renew demo --from DIR"),
    ],
)
def test_data_and_words_of_a_command_start_the_same_action(command: Command, line: str) -> None:
    assert command.line(["demo"]) == f"etcdtui {line}"
    from_data = OFFERS.of(replace(command, arguments=(), flags=()))
    assert from_data and from_data == OFFERS.of(replace(command, node="", options=None))


def test_member_name_is_not_taken_for_an_option() -> None:
    offer = OFFERS.of(Command.action("replace-member", "--diverged"))
    assert (offer.member, offer.options) == ("--diverged", ())


def test_repeated_filter_in_the_palette_keeps_all_values() -> None:
    offer = OFFERS.of(OFFERS.typed("purge /app/ --except a --except b"))
    assert dict(offer.options) == {"prefix": "/app/", "except": "a,b"}


def test_command_stays_a_command_line_if_the_console_cannot_do_it() -> None:
    for command in (Command("rights"), Command("compact", ("5",)), Command("scale", ("3", "--unknown"))):
        assert OFFERS.wording(command, True) == ""
    assert OFFERS._replace(actions=()).wording(Command("start", ("n2",)), True) == ""
    assert OFFERS.typed("scale 'open") is None


def test_suggestion_without_a_known_member_cannot_be_started() -> None:
    vague = [Command("replace-member", ("NODE",)), Command("replace-member")]
    assert list(OFFERS.startable(vague, healthy())) == []


def finishing_with(monkeypatch, session: ScriptedSession, *tasks: Note) -> None:
    execute, summary = session.execute, Summary("Changed.", tasks=tasks)
    monkeypatch.setattr(session, "execute", lambda *a, **k: replace(execute(*a, **k), summary=summary))


@pytest.mark.slow
async def test_toast_names_the_key_and_the_palette_starts_the_step(monkeypatch) -> None:
    session, note = ScriptedSession(healthy()), task("start it", Command("start", ("n3",)))
    finishing_with(monkeypatch, session, note, task("check", Command("rights")))
    async with console(session) as (app, pilot):
        await pilot.press("x")
        await shows(app, pilot, "y: run")
        await pilot.press("y")
        await shows(app, pilot, "Next: start it: press s on n3", "Next: check: `etcdtui rights demo`")
        await pilot.press("colon")
        await shows(app, pilot, "Next: start n3")
        await pilot.press("enter")
        await until(pilot, lambda: session.prepared[-1] == ("start-node", IDS[2]))
    assert note.sentence(["demo"]) == "start it: `etcdtui start n3 demo`"


@pytest.mark.slow
async def test_digit_in_the_result_panel_reviews_the_undo(monkeypatch) -> None:
    session = ScriptedSession(healthy(), outcome=Outcome.FAILED)
    finishing_with(monkeypatch, session, task("a", Command("diagnose")), task("b", Command("undo", ("p7",))))
    async with console(session) as (app, pilot):
        await pilot.press("x")
        await shows(app, pilot, "y: run")
        await pilot.press("y")
        await shows(app, pilot, "Next: b: press 2", "1-2: next step")
        session.left = (interrupted("p7", "stop n2", "it failed"),)
        await pilot.press("3", "2")
        await shows(app, pilot, "undo: stop n2?")


@pytest.mark.slow
async def test_refusal_suggests_a_palette_entry_with_its_options() -> None:
    refusal = GuardRefused("too few", "grow first", command=Command("scale", ("7",)))
    async with console(ScriptedSession(healthy(), refuse=refusal)) as (app, pilot):
        await pilot.press("x")
        await shows(app, pilot, "too few (grow first: `:scale 7`)")
        await pilot.press("colon", *"scale 7", "enter")
        await shows(app, pilot, "Voters")
        assert app.screen.query_one("#field-0").value == "7"  # type: ignore[attr-defined]


async def test_palette_quotes_an_argument_with_spaces() -> None:
    async with console(ScriptedSession(healthy())) as (app, pilot):
        await pilot.press("colon", *"scale '7 8'")
        await shows(app, pilot, "Enter: run")
        assert [entry.title for entry in app.screen._shown] == ["scale '7 8'"]  # type: ignore[attr-defined]


@pytest.mark.slow
async def test_palette_opens_from_a_list_and_explains_unknown_names() -> None:
    async with console(ScriptedSession(healthy())) as (app, pilot):
        await pilot.press("e")
        await shows(app, pilot, "Audit log")
        await pilot.press("colon", *"zzz")
        await shows(app, pilot, 'Nothing matches "zzz"')
        await pilot.press("ctrl+u", *"harden")
        await shows(app, pilot, "Not available for this cluster")
        await pilot.press("ctrl+u", *"pause", "enter")
        await until(pilot, lambda: isinstance(app.screen, MainScreen) and app.session.paused)


async def test_refusal_that_names_a_field_opens_the_form(monkeypatch: pytest.MonkeyPatch) -> None:
    def refuse(*_: object) -> None:
        raise GuardRefused("too fast", f"raise {Option('pause')}")

    monkeypatch.setattr(ScriptedSession, "prepare", refuse)
    async with console(ScriptedSession(healthy())) as (app, pilot):
        await pilot.press("O")
        await shows(app, pilot, 'too fast (raise the option "Pause")', "Enter: review")


@pytest.mark.slow
async def test_form_keeps_an_option_that_has_no_field() -> None:
    session = ScriptedSession(healthy())
    async with console(session) as (app, pilot):
        scale = next(action for action in app.actions if action.id == "scale")
        app.begin(scale, {"ca_key": "/ca.key"})
        await shows(app, pilot, "Enter: review")
        await pilot.press("enter")
        await shows(app, pilot, "y: run")
    assert session.options[-1]["ca_key"] == "/ca.key"


async def test_refusal_that_names_a_palette_command_leaves_the_palette_free(monkeypatch) -> None:
    def refuse(*_: object) -> None:
        raise UsageError("no alarm", f"use {Option('before_alarm')}")

    free_space = next(action for action in ACTIONS if action.id == "free-space")
    monkeypatch.setattr(ScriptedSession, "prepare", refuse)
    async with console(ScriptedSession(healthy())) as (app, pilot):
        app.call_later(app.begin, free_space, {})
        await shows(app, pilot, "Refused", "use `:free-space --before-alarm`")
        assert app.screen is app.main

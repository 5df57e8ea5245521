"""Text has enough contrast in every theme, and the default theme suits the terminal."""

import re
from itertools import chain, product

import pytest
from rich.color import ColorSystem
from textual.color import Color
from textual.events import Key

from etcdtui import paths
from etcdtui.config.profiles import UiSettings
from etcdtui.ui.app import EtcdtuiApp
from etcdtui.ui.textual_patches.keyboard import Background, KeyParser
from etcdtui.ui.themes import available_themes, defaults
from tests.ui.pilot import console, shows, until
from tests.ui.scripted import ScriptedSession, healthy, leader_killed, verdict

ENOUGH = 4.5
"""Minimum contrast ratio for text according to WCAG 2."""
NAMES = ("black", "red", "green", "yellow", "blue", "magenta", "cyan", "white")
PALETTES = {
    "linux": "000000 aa0000 00aa00 aa5500 0000aa aa00aa 00aaaa aaaaaa "
             "555555 ff5555 55ff55 ffff55 5555ff ff55ff 55ffff ffffff",
    "xterm": "000000 cd0000 00cd00 cdcd00 0000ee cd00cd 00cdcd e5e5e5 "
             "7f7f7f ff0000 00ff00 ffff00 5c5cff ff00ff 00ffff ffffff",
}  # fmt: skip
"""The palettes of 16-color terminals."""
THEMES = available_themes(paths.theme_dirs()[:1])[0]


def luminance(color: Color) -> float:
    parts = (value / 255 for value in color.rgb)
    red, green, blue = (p / 12.92 if p <= 0.03928 else ((p + 0.055) / 1.055) ** 2.4 for p in parts)
    return 0.2126 * red + 0.7152 * green + 0.0722 * blue


def contrast(one: Color, other: Color) -> float:
    dark, light = sorted((luminance(one), luminance(other)))
    return (light + 0.05) / (dark + 0.05)


def in_256(color: Color) -> Color:
    """Return the closest color on a 256-color terminal."""
    shown = color.rich_color.downgrade(ColorSystem.EIGHT_BIT).get_truecolor()
    return Color(*shown)


@pytest.mark.parametrize(("theme", "palette"), [*product(THEMES, ["linux", "256 colors"]), ("ansi", "xterm")])
def test_all_theme_colors_have_enough_contrast(theme: str, palette: str) -> None:
    made = THEMES[theme].to_textual()
    values = {**defaults(made), **made.variables}
    colors = [Color.parse(f"#{code}") for code in PALETTES.get(palette, PALETTES["linux"]).split()]
    named = {f"ansi_{name}": colors[n] for n, name in enumerate(NAMES)}
    named |= {f"ansi_bright_{name}": colors[n + 8] for n, name in enumerate(NAMES)}

    def seen(color: str | None, usual: str) -> Color:
        result = usual if color in (None, "ansi_default") else str(color)
        shown = named.get(result) or Color.parse(result)
        return in_256(shown) if palette == "256 colors" and result not in named else shown

    backs = {name: values[name] for name in ("bar", "cursor", "cursor-blurred")} | {
        "background": made.background
    }
    texts = {name: values[name] for name in ("tone-leader", "tone-learner", "tone-dim")}
    texts |= {name: getattr(made, name) for name in ("foreground", "success", "warning", "error", "accent")}
    pairs = {
        f"{text} on {back}": (seen(color, "ansi_white"), seen(behind, "ansi_black"))
        for (text, color), (back, behind) in product(texts.items(), backs.items())
    }
    if "loud-style" not in made.variables:
        loud = seen(values["on-loud"], "ansi_black")
        pairs |= {
            f"on {name}": (loud, seen(getattr(made, name), "ansi_white"))
            for name in ("accent", "warning", "error")
        }
    faint = {name: round(result, 2) for name, pair in pairs.items() if (result := contrast(*pair)) < ENOUGH}
    assert not faint


def faint_texts(app: EtcdtuiApp) -> dict[str, float]:
    """Return the low-contrast texts on the screen with their contrast ratios."""
    result = {}
    for text, style, _ in chain.from_iterable(app.screen._compositor.render_strips(app.size)):
        # Skip borders and charts.
        if not re.search(r"\w", text) or style is None or style.color is None or style.bgcolor is None:
            continue
        colors = (Color(*color.get_truecolor()) for color in (style.color, style.bgcolor))
        if (seen := contrast(*colors)) < ENOUGH:
            result[text] = round(seen, 2)
    return result


@pytest.mark.slow
@pytest.mark.parametrize("theme", ["dark", "light", "high-contrast"])
async def test_screens_have_no_faint_text(theme: str) -> None:
    """Includes placeholders and disabled buttons, which use Textual's colors."""
    session = ScriptedSession(leader_killed(), verdict=(verdict(False, "quorum", True),))
    async with console(session, (120, 36), settings=UiSettings(theme=theme)) as (app, pilot):
        await shows(app, pilot, "n1 is down")
        assert not faint_texts(app)
        for key, text in {"x": "Override and run", "c": "index lag", "colon": "of an action"}.items():
            await pilot.press(key)
            await shows(app, pilot, text)
            assert not faint_texts(app)
            await pilot.press("escape")
            await until(pilot, lambda: app.screen is app.main)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("term", "colors", "theme", "light"),
    [
        ("xterm-256color", "", "dark", "light"),
        ("xterm-kitty", "", "dark", "light"),
        ("alacritty", "truecolor", "dark", "light"),
        # The 16 ANSI colors have too little contrast on a light background.
        ("xterm", "", "ansi", "plain"),
        ("linux", "", "ansi", "plain"),
        ("screen", "", "ansi", "plain"),
        ("vt100", "", "plain", "plain"),
    ],
)
async def test_theme_follows_the_terminal(
    monkeypatch: pytest.MonkeyPatch, term: str, colors: str, theme: str, light: str
) -> None:
    monkeypatch.setenv("TERM", term)
    monkeypatch.setenv("COLORTERM", colors)
    async with console(ScriptedSession(healthy())) as (app, pilot):
        assert app.theme == theme
        app.post_message(Background(light=False))
        app.post_message(Background(light=True))
        await until(pilot, lambda: app.theme == light)


async def test_configured_theme_ignores_the_terminal_background() -> None:
    async with console(ScriptedSession(healthy()), settings=UiSettings(theme="dark")) as (app, pilot):
        app.post_message(Background(light=True))
        await pilot.pause(0.2)
        assert app.theme == "dark"


async def test_selected_row_in_the_ansi_theme_has_no_solid_color_blocks() -> None:
    """Regression test: the empty errors column was drawn solid red."""
    async with console(ScriptedSession(leader_killed()), (120, 36), settings=UiSettings(theme="ansi")) as (
        app,
        _,
    ):
        strips = app.screen._compositor.render_strips(app.size)
        row = next(s for s in strips if "✖ down" in "".join(segment.text for segment in s))
        margin, *cells = row
        assert margin.text == " " and margin.style.bgcolor.is_default and not margin.style.reverse
        styles = [segment.style for segment in cells if segment.style is not None]
        assert all(style.reverse and (style.color is None or style.color.is_default) for style in styles)


def test_background_color_response_is_not_parsed_as_keys() -> None:
    parser = KeyParser()

    def typed(*parts: str) -> list[object]:
        events = [event for part in parts for event in parser.feed(part)]
        return [e.key if isinstance(e, Key) else e.light if isinstance(e, Background) else e for e in events]

    assert typed("a\x1b]11;rgb:ffff/ffff/f0f0\x07b") == [True, "a", "b"]
    assert typed("\x1b]11;rgb:12/16", "/1b\x1b", "\\j") == [False, "j"]

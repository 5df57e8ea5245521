"""Finds, validates and converts theme files. Invalid files are skipped and reported."""

import os
import re
from collections.abc import Iterator, Mapping
from functools import cache
from pathlib import Path
from typing import Any, NamedTuple

import yaml
lazy from textual.theme import BUILTIN_THEMES, Theme

from etcdtui import paths
from etcdtui.errors import ConfigError
from etcdtui.user_files import decode_text, read_user_file

DEFAULT = "dark"
"""The theme that is used if none is configured."""
LIGHT = "light"
ANSI = "ansi"
"""The theme for 16-color terminals."""
PLAIN = "plain"
"""The theme without color."""
COLORS = ("primary", "secondary", "accent", "foreground", "background", "surface", "panel", "boost",
           "success", "warning", "error")  # fmt: skip
"""Keys that take a color; `primary` is required."""
VARIABLES = ("tone-leader", "tone-learner", "tone-dim", "on-loud", "bar", "cursor", "cursor-blurred")
"""Color variables specific to etcdtui. `defaults` provides them for themes that do not set them."""
STYLE_VARIABLES = ("tone-dim-style", "cursor-style", "cursor-blurred-style", "loud-style")
"""Theme variables that take a text style, such as ``reverse`` or ``bold underline``."""
NO_STYLE = "not strike"
"""A no-op text style. ``none`` does not work: Textual parses it as a color and drops the whole style."""
_STYLES = {"none", "bold", "dim", "italic", "underline", "reverse", "strike", "not"}
_ANSI = {"black", "red", "green", "yellow", "blue", "magenta", "cyan", "white"}


class ThemeSpec(NamedTuple):
    name: str
    file: Path
    dark: bool
    ansi: bool
    colors: Mapping[str, str]
    variables: Mapping[str, str]

    def to_textual(self) -> Theme:
        variables = {key: NO_STYLE if value == "none" else value for key, value in self.variables.items()}
        if self.ansi:
            # Textual's style sheets need variables that only its own ansi themes have.
            basis = BUILTIN_THEMES["ansi-dark" if self.dark else "ansi-light"]
            variables = {**basis.variables, **variables}
        kwargs: dict[str, Any] = dict(self.colors)
        return Theme(name=self.name, dark=self.dark, ansi=self.ansi, variables=variables, **kwargs)


def for_terminal(name: str, *, no_color: bool) -> str:
    """Return the name of the theme to use: the configured one, or `PLAIN` if the terminal has no colors.

    Args:
        name: configured theme; empty for the default.
        no_color: whether NO_COLOR is set.
    """
    plain = no_color or re.fullmatch(r"dumb|vt\d+.*|.+-(m|mono)", os.environ.get("TERM", ""))
    return PLAIN if plain else name or (ANSI if has_few_colors() else DEFAULT)


def has_few_colors() -> bool:
    """Return whether Rich would treat the terminal as 16-color and approximate all other colors."""
    term = os.environ.get("TERM", "").lower()
    colorterm = os.environ.get("COLORTERM", "").strip().lower()
    many_colors = term.endswith(("-256color", "-kitty")) or colorterm in ("truecolor", "24bit")
    return bool(term) and not many_colors


def for_background(current: str, *, light: bool) -> str:
    """Return the theme that suits the terminal's background, replacing an automatically selected one."""
    return {DEFAULT: LIGHT, ANSI: PLAIN}.get(current, current) if light else current


def defaults(theme: Theme) -> dict[str, str]:
    """Return defaults for etcdtui's theme variables, derived from the theme's colors."""
    foreground = theme.foreground or ("#e0e0e0" if theme.dark else "#202020")
    background = theme.background or ("#121212" if theme.dark else "#f0f0f0")
    panel = theme.panel or theme.surface or background
    return {
        "tone-leader": theme.primary,
        "tone-learner": theme.accent or theme.primary,
        "tone-dim": theme.secondary or foreground,
        "on-loud": background,
        "bar": panel,
        "cursor": panel,
        "cursor-blurred": theme.surface or background,
        **dict.fromkeys(STYLE_VARIABLES, NO_STYLE),
    }


def is_color(value: object) -> bool:
    """Return whether a value is a color: ``#rgb``, ``#rrggbb`` or a name such as ``ansi_red``."""
    if not isinstance(value, str):
        return False
    if re.fullmatch(r"#(?:[0-9a-fA-F]{3}|[0-9a-fA-F]{6})", value):
        return True
    name = value.removeprefix("ansi_").removeprefix("bright_")
    return value.startswith("ansi_") and (name in _ANSI or value == "ansi_default")


def _line_of(text: str, key: str) -> int | None:
    pattern = re.compile(rf"^\s*{re.escape(key)}\s*:")
    return next((n for n, line in enumerate(text.splitlines(), 1) if pattern.match(line)), None)


def load(file: Path) -> ThemeSpec:
    """Read a theme file. Raises ConfigError."""
    try:
        # Themes copied from web pages often contain no-break spaces.
        content = _read_bundled().get(file) or read_user_file(file)
        text = decode_text(content).replace("\N{NO-BREAK SPACE}", " ")
        data = yaml.load(text, Loader=getattr(yaml, "CSafeLoader", yaml.SafeLoader))  # noqa: S506
    except OSError as error:
        raise ConfigError(str(file), None, "", f"cannot be read: {error.strerror or error}") from None
    except yaml.YAMLError as error:
        mark = getattr(error, "problem_mark", None)
        problem = getattr(error, "problem", None) or "not YAML"
        raise ConfigError(str(file), mark.line + 1 if mark else None, "", f"not YAML: {problem}") from None
    if not isinstance(data, dict):
        raise ConfigError(str(file), 1, "", "expected keys such as 'primary: \"#5fa8d3\"'")
    return _validate(file, text, data)


def _validate(file: Path, text: str, data: Mapping[Any, Any]) -> ThemeSpec:
    def wrong(key: str, expected: str) -> ConfigError:
        return ConfigError(str(file), _line_of(text, key.split(".")[-1]), key, expected)

    color = 'expected a color such as "#5fa8d3" or ansi_cyan'
    for key, value in data.items():
        if key in ("dark", "ansi"):
            if not isinstance(value, bool):
                raise wrong(key, "expected true or false")
        elif key in COLORS:
            if not is_color(value):
                raise wrong(key, color)
        elif key not in ("name", "variables"):
            raise wrong(str(key), f"unknown key; expected name, dark, ansi, variables, {', '.join(COLORS)}")
    if "primary" not in data:
        raise wrong("primary", f"is missing; {color}")
    name = data.get("name", file.stem)
    if not isinstance(name, str) or not re.fullmatch(r"[\w-]+", name):
        raise wrong("name", "expected a word of letters, digits and dashes")
    variables = data.get("variables") or {}
    if not isinstance(variables, dict):
        raise wrong("variables", "expected keys and values")
    for key, value in variables.items():
        if not isinstance(key, str) or not re.fullmatch(r"[a-z0-9-]+", key):
            raise wrong(f"variables.{key}", "expected a name of lowercase letters, digits and dashes")
        if key in VARIABLES and not is_color(value):
            raise wrong(f"variables.{key}", color)
        words = value.split() if isinstance(value, str) else []
        if key in STYLE_VARIABLES and not (words and _STYLES.issuperset(words)):
            raise wrong(f"variables.{key}", f"expected one or more of {', '.join(sorted(_STYLES))}")
        if not words or not re.fullmatch(r"[\w#%$. -]+", value):
            raise wrong(f"variables.{key}", "expected a color or a text style")
    colors = {k: data[k] for k in COLORS if k in data}
    return ThemeSpec(name, file, data.get("dark", True), data.get("ansi", False), colors, dict(variables))


def _files(dirs: list[Path] | None = None) -> Iterator[Path]:
    if dirs is None:
        yield from _read_bundled()
        dirs = paths.theme_dirs()[1:]
    for folder in dirs:
        yield from _files_in(folder)


def _files_in(folder: Path) -> list[Path]:
    if not folder.is_dir():
        return []
    return sorted(file for file in folder.iterdir() if file.suffix in (".yaml", ".yml"))


@cache
def _read_bundled() -> Mapping[Path, bytes]:
    """Return the files of the bundled themes. They are read once, because an update removes them."""
    return {file: file.read_bytes() for file in _files_in(paths.shipped("themes"))}


def available_themes(dirs: list[Path] | None = None) -> tuple[dict[str, ThemeSpec], list[ConfigError]]:
    """Return all valid themes by name, and the errors of the invalid ones.

    Later directories override earlier ones, so a user's ``dark.yaml`` replaces the built-in theme.
    """
    loaded: dict[str, ThemeSpec] = {}
    failed: list[ConfigError] = []
    for file in _files(dirs):
        try:
            spec = load(file)
        except ConfigError as error:
            failed.append(error)
        else:
            loaded[spec.name] = spec
    return loaded, failed


def find_theme(name: str) -> tuple[ThemeSpec | None, list[ConfigError]]:
    """Return a theme by name, and the errors of invalid files.

    Files named after the theme are tried first, because this runs before the first frame.
    """
    failed: list[ConfigError] = []
    for file in reversed([f for f in _files() if f.stem == name]):
        try:
            spec = load(file)
        except ConfigError as error:
            failed.append(error)
            continue
        if spec.name == name:
            return spec, failed
    loaded, failed = available_themes()
    return loaded.get(name), failed

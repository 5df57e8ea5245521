"""Valid and invalid user-defined keymaps and themes."""

import subprocess
import sys
from pathlib import Path

import pytest

from etcdtui import paths
from etcdtui.config.profiles import UiSettings
from etcdtui.errors import ConfigError, UsageError
from etcdtui.ui.app import EtcdtuiApp
from etcdtui.ui.keymap import KEYMAP_IDS, KEYS, format_key, keymap_problems
from etcdtui.ui.themes import available_themes, find_theme, load
from tests.support.timeouts import scaled_timeout
from tests.ui.pilot import console, shows, until
from tests.ui.scripted import ACTIONS, ScriptedSession, healthy


def test_default_keys_do_not_clash() -> None:
    actions = {f"action.{a.id}": a.key for a in ACTIONS}
    assert keymap_problems(actions) == []
    assert len(KEYMAP_IDS) == len(KEYS)


@pytest.mark.parametrize(
    ("keymap", "words"),
    [
        ({"helth": "f5"}, "helth: unknown ID"),
        ({"health": " "}, "health: expected a key"),
        ({"health": "q"}, "key 'q' is already bound"),
    ],
)
def test_invalid_keymap_error_names_the_problem(keymap: dict[str, str], words: str) -> None:
    assert words in " ".join(keymap_problems(keymap))


def test_unknown_key_id_prevents_console_start() -> None:
    with pytest.raises(UsageError, match="helth: unknown ID"):
        EtcdtuiApp(ScriptedSession(healthy()), UiSettings(keymap={"helth": "f5"}))


def test_key_names_are_displayed_in_short_form() -> None:
    assert [format_key(k) for k in ("ctrl+p", "question_mark", "plus,equals", "G")] == ["^p", "?", "+", "G"]


def test_keymap_and_theme_list_do_not_import_textual() -> None:
    code = (
        "import sys, etcdtui.ui.keymap, etcdtui.ui.themes as t; t.available_themes();"
        "assert not {'textual', 'rich'} & set(sys.modules)"
    )
    subprocess.run([sys.executable, "-c", code], check=True, timeout=scaled_timeout(30))


def test_bundled_themes_load_without_errors() -> None:
    loaded, failed = available_themes(paths.theme_dirs()[:1])
    assert failed == []
    assert {"dark", "light", "high-contrast", "ansi", "plain"} <= loaded.keys()


def test_default_theme_is_loaded_from_the_bundled_file(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("XDG_CONFIG_HOME", str(tmp_path))
    assert find_theme("dark") == (load(paths.theme_dirs()[0] / "dark.yaml"), [])


@pytest.mark.slow
@pytest.mark.parametrize("name", ["dark", "light", "high-contrast", "ansi", "plain"])
async def test_every_bundled_theme_renders(name: str) -> None:
    async with console(ScriptedSession(healthy()), settings=UiSettings(theme=name)) as (app, pilot):
        assert app.theme == name
        await pilot.press("c")
        await shows(app, pilot, "Healthy")


BROKEN = [
    ("primary: [", None, "not YAML"),
    ("- a\n", "", "expected keys"),
    ("dark: true\n", "primary", "is missing"),
    ('primary: "#12"\n', "primary", "expected a color"),
    ('primary: "#123456"\ndark: dunno\n', "dark", "expected true or false"),
    ('primary: "#123456"\nprimray: x\n', "primray", "unknown key"),
    ('primary: "#123456"\nname: "a b"\n', "name", "expected a word"),
    ('primary: "#123456"\nvariables: 3\n', "variables", "expected keys"),
    ('primary: "#123456"\nvariables:\n  cursor: blurb\n', "variables.cursor", "expected a color"),
    (
        'primary: "#123456"\nvariables:\n  cursor-style: loud\n',
        "variables.cursor-style",
        "expected one or more of",
    ),
    ('primary: "#123456"\nvariables:\n  border: "red; }"\n', "variables.border", "expected a color"),
]


@pytest.mark.parametrize(("text", "key", "expected"), BROKEN)
def test_invalid_theme_error_names_file_and_key(
    tmp_path: Path, text: str, key: str | None, expected: str
) -> None:
    file = tmp_path / "mine.yaml"
    file.write_text(text)
    with pytest.raises(ConfigError) as caught:
        load(file)
    assert caught.value.file == str(file)
    assert expected in str(caught.value)
    if key is not None:
        assert caught.value.key == key


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16", "latin-1"])
def test_theme_loads_with_any_common_encoding_and_no_break_spaces(tmp_path: Path, encoding: str) -> None:
    text = '# für Müde\nprimary: "#123456"\nvariables:\n\u00a0\u00a0bar: "#000000"\n'
    (tmp_path / "mine.yml").write_text(text, encoding=encoding)
    loaded, failed = available_themes([tmp_path])
    assert (loaded["mine"].variables, failed) == ({"bar": "#000000"}, [])


def test_endless_theme_file_is_rejected(tmp_path: Path) -> None:
    (tmp_path / "endless.yaml").symlink_to("/dev/zero")
    loaded, failed = available_themes([tmp_path])
    assert not loaded and "cannot be read: " in str(failed[0])


async def test_broken_theme_is_reported_and_skipped(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("XDG_CONFIG_HOME", str(tmp_path))
    folder = tmp_path / "etcdtui" / "themes"
    folder.mkdir(parents=True)
    (folder / "broken.yaml").write_text("primary: 3\n")
    (folder / "dark.yaml").write_text('name: dark\nprimary: "#ff00ff"\n')
    loaded, failed = available_themes()
    assert [e.file for e in failed] == [str(folder / "broken.yaml")]
    assert loaded["dark"].colors["primary"] == "#ff00ff"
    spec, _ = find_theme("dark")
    assert spec is not None and spec.file == folder / "dark.yaml"
    async with console(ScriptedSession(healthy()), settings=UiSettings(theme="broken")) as (app, pilot):

        def notes() -> list[str]:
            return [n.message for n in app._notifications if "theme ignored" in n.message]

        await until(pilot, lambda: app.theme_names and notes())
        assert len(notes()) == 1 and "broken.yaml:1: primary: expected a color" in notes()[0]
        assert app.theme == "dark"
        await pilot.press("t")
        assert app.theme == "high-contrast"

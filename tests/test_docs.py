"""Tests the documentation: links resolve, command lines run, recipes work and tables are complete."""

import json
import re
import shlex
import shutil
import subprocess
import sys
from pathlib import Path

import pytest

from bench import result
from bench.__main__ import list_topics
from docs import reference
from etcdtui.cli.entrypoint import command_first
from etcdtui.cli.parsing.parser import build_parser
from etcdtui.config.parse import KINDS, LOCK_KEYS, SNAPSHOTS_KEYS, UI_KEYS, profile_keys
from etcdtui.model.cluster import GLYPHS, RunState
from etcdtui.model.views import fleet
from etcdtui.ops.registry import ACTIONS
from etcdtui.ui.keymap import KEYS
from tests.cli.command import Cli
from tests.cli.conftest import cli, demo
from tests.examples.documented import DOCS, ROOT, Block, blocks, commands

__all__ = ["cli", "demo"]


def test_links_resolve() -> None:
    broken = []
    for file in (*DOCS, ROOT / "CHANGELOG.md"):
        for link in re.findall(r"\]\(([^)\s]+)\)", file.read_text()):
            path, _, heading = link.partition("#")
            if re.match(r"[a-z]+:", link):
                continue
            goal = (file.parent / path).resolve() if path else file
            if not goal.exists():
                broken.append(f"{file.name}: {link}")
            elif heading:
                titles = re.findall(r"^#+ (.+)$", goal.read_text(), re.M)
                anchors = {re.sub(r"[^\w -]", "", title.lower()).replace(" ", "-") for title in titles}
                if heading not in anchors:
                    broken.append(f"{file.name}: {link}: no such heading")
    assert not broken


def test_every_picture_is_shown() -> None:
    text = "".join(file.read_text() for file in DOCS)
    assert not [
        file.name for file in (ROOT / "docs/pictures").glob("*.svg") if f"pictures/{file.name})" not in text
    ]


def test_files_named_in_documents_exist() -> None:
    text = "".join(file.read_text() for file in DOCS)
    named = re.findall(r"`((?:etcdtui|tests|docs)/[\w/.-]+)`", text)
    # A name such as etcdtui/hold, without a suffix or a second slash, is a key in Kubernetes.
    named = [path for path in named if not re.fullmatch(r"etcdtui/[\w-]+", path)]
    assert len(named) > 20
    assert not [path for path in named if not (ROOT / path).exists()]


def test_every_guarantee_names_a_test_that_exists() -> None:
    rows = re.findall(r"^\| (?!promise ).*", (ROOT / "docs/guarantees.md").read_text(), re.M)
    assert len(rows) > 10
    for row in rows:
        tests = re.findall(r"\[`(test_\w+)`\]\(\.\./(\S+\.py)\)", row)
        assert tests, row
        assert not [name for name, file in tests if f"def {name}(" not in (ROOT / file).read_text()]


def test_command_lines_are_valid() -> None:
    documented = commands()
    assert len(documented) > 50
    wrong, parser = [], build_parser()
    for file, argv in documented:
        try:
            parser.parse_args(command_first(argv))
        except SystemExit as ended:  # --help and --version
            assert ended.code == 0
        except Exception as error:  # noqa: BLE001  # collect all errors and report them together
            wrong.append(f"{file}: etcdtui {shlex.join(argv)}: {error}")
    assert not wrong, "\n".join(wrong)


def apply(recipe: Block, root: Path) -> None:
    """Apply a recipe: write a new file, or apply a diff by matching its context lines."""
    if recipe.language == "python":
        path, _, text = recipe.text.partition("\n")
        (root / path.removeprefix("# ")).write_text(text)
        return
    name, *lines = recipe.text.splitlines(keepends=True)
    file = root / name.removeprefix("--- ").strip()
    text = file.read_text()
    for hunk in "".join(lines).split("@@\n"):
        rows = hunk.splitlines(keepends=True)
        before = "".join(row[1:] for row in rows if row[0] != "+")
        assert text.count(before) == 1, f"{file.name} has changed: {before}"
        text = text.replace(before, "".join(row[1:] for row in rows if row[0] != "-"))
    file.write_text(text)


@pytest.mark.timeout(180)
@pytest.mark.slow
def test_recipes_work(demo: Cli, tmp_path: Path) -> None:
    copy = tmp_path / "copy"
    # Copy the bytecode too, because recompiling would take most of the test's time.
    shutil.copytree(ROOT / "etcdtui", copy / "etcdtui")
    for block in blocks(ROOT / "docs/architecture.md"):
        if block.language in ("python", "diff"):
            apply(block, copy)

    def run(*argv: str, module: str = "etcdtui") -> str:
        command = [sys.executable, "-m", module, *argv]
        done = subprocess.run(
            command, cwd=copy, env=demo.environ(), capture_output=True, text=True, timeout=60, check=False
        )
        assert done.returncode == 0, done.stderr
        return done.stdout

    report = json.loads(run("health", "demo", "-o", "report"))
    assert "raft term" in {finding["check"] for finding in report["findings"]}
    (copy / "tests").symlink_to(ROOT / "tests")
    replayed = run("show", "tests/incidents/recorded/two-discovery-methods.yaml", module="tests.incidents")
    assert "has both discovery-srv and initial-cluster" in replayed.splitlines()[1]
    assert re.search(r"maintenance:\n(  .*\n)*  +note ", run("--help-all"))
    assert "etcdtui note " in run("note", "--help").partition("examples:")[2]
    assert "written at revision" in run("note", "Maintenance until 14:00", "demo", "--yes")
    urls = [row["endpoint"] for row in demo.rows()]
    (tmp_path / "urls").write_text("\n".join(urls))
    demo.config(f"profiles: {{servers: {{kind: url-file, file: {tmp_path}/urls}}}}\n")
    assert [row["state"] for row in json.loads(run("status", "servers", "-o", "json"))].count("leader") == 1


def test_generated_tables_are_current() -> None:
    pages = {file.name: file.read_text() for file in reference.PAGES}
    assert sorted(reference.PLACE.findall("".join(pages.values()))) == sorted(reference.TABLES)
    stale = [name for name, text in pages.items() if reference.with_current_tables(text) != text]
    assert not stale, "run `make docs`"


def test_readme_and_measurements_show_the_same_saved_benchmarks() -> None:
    runs = result.load()
    for file, text in result.render_files(runs, list_topics()).items():
        assert file.read_text() == text, f"{file.name} differs from bench/results.json"

    measured = {row.work for run in runs for rows in run.parts.values() for row in rows}
    assert result.HEADLINES.keys() <= measured


def test_every_key_is_documented() -> None:
    text = (ROOT / "docs/keys.md").read_text()
    ids = [*(key.id for key in KEYS), *(f"action.{action.id}" for action in ACTIONS)]
    assert not [name for name in ids if f"`{name}`" not in text]


def test_every_state_is_in_the_legend() -> None:
    text = (ROOT / "docs/screen.md").read_text()
    shown = [f"{sign} {state}" for state, sign in GLYPHS.items()]
    shown += [f"{sign} {condition}" for condition, (sign, _) in fleet.GLYPHS.items()]
    assert not [word for word in (*shown, *RunState) if f"| `{word}` |" not in text]


def test_every_setting_is_documented() -> None:
    text = (ROOT / "docs/configuration.md").read_text()
    keys = {*UI_KEYS, *LOCK_KEYS, *SNAPSHOTS_KEYS}
    keys |= {key for profile, _ in KINDS.values() for key in profile_keys(profile)}
    assert not [key for key in sorted(keys) if not re.search(rf"`([\w.]+\.)?{key}[`.]", text)]

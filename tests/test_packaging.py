"""Tests the published artifacts: release notes, the wheel and the Dockerfile."""

import re
import shutil
import subprocess
import sys
import zipfile
from pathlib import Path

import pytest

from etcdtui import __version__
from tests.support.tools import missing

ROOT = Path(__file__).parents[1]


def changelog_sections() -> list[str]:
    """Return the version of each section, newest first."""
    return re.findall(r"(?m)^## (\S+)", (ROOT / "CHANGELOG.md").read_text())


def test_version_ends_in_dev_exactly_between_releases() -> None:
    assert changelog_sections()[0] == ("Unreleased" if __version__.endswith(".dev") else __version__)
    assert subprocess.check_output([ROOT / "packaging/notes", __version__]).strip()


def test_release_notes_come_from_the_changelog() -> None:
    newest = next(version for version in changelog_sections() if version != "Unreleased")
    notes = subprocess.check_output([ROOT / "packaging/notes", newest], text=True)
    assert "### Added" in notes
    assert not re.search(r"(?m)^## ", notes)

    unknown = subprocess.run([ROOT / "packaging/notes", "99.0"], capture_output=True, text=True, check=False)
    assert unknown.returncode == 1
    assert "99.0" in unknown.stderr


@pytest.mark.slow
def test_wheel_contains_data_files_and_entry_points(tmp_path: Path) -> None:
    pytest.importorskip("hatchling")
    argv = [sys.executable, "-m", "hatchling", "build", "-t", "wheel", "-d", str(tmp_path)]
    subprocess.run(argv, cwd=ROOT, capture_output=True, check=True)
    with zipfile.ZipFile(next(tmp_path.glob("*.whl"))) as wheel:
        names = wheel.namelist()
        scripts = wheel.read(next(name for name in names if name.endswith("entry_points.txt"))).decode()
        wheel.extractall(tmp_path)
    printed = subprocess.check_output([sys.executable, "-m", "etcdtui", "--version"], cwd=tmp_path, text=True)
    head = subprocess.run(["git", "rev-parse", "HEAD"], cwd=ROOT, capture_output=True, text=True).stdout
    assert printed.startswith(f"etcdtui {__version__} ({head[:8]}" if head else f"etcdtui {__version__}\n")
    for name in (
        "etcdtui/themes/dark.yaml",
        "etcdtui/config.example.yaml",
    ):
        assert name in names
    shell_scripts = {str(file.relative_to(ROOT)) for file in (ROOT / "etcdtui").rglob("*.sh")}
    assert shell_scripts
    assert shell_scripts <= set(names)
    assert re.findall(r"^(\S+) =", scripts, re.MULTILINE) == [
        "etcdtui", "kubectl-etcdtui", "kubectl_complete-etcdtui",
    ]  # fmt: skip


def test_docker_context_contains_the_needed_files() -> None:
    """No image is built. This only checks that .dockerignore excludes nothing that the build needs."""
    text = (ROOT / "packaging/Dockerfile").read_text()
    assert re.findall(r"^(\w+)", text, re.MULTILINE)[0] == "FROM"
    left_out = (ROOT / ".dockerignore").read_text().split()
    needed = re.findall(r'^"([\w.]+)" = "etcdtui/', (ROOT / "pyproject.toml").read_text(), re.MULTILINE)
    assert needed
    assert not {
        *needed,
        "etcdtui",
        "packaging",
        "requirements",
        "pyproject.toml",
        "README.md",
        "LICENSE",
    } & set(left_out)


@pytest.mark.parametrize("file", ["packaging/standalone", "packaging/standalone.sh", "packaging/notes"])
def test_packaging_scripts_pass_shellcheck(file: str) -> None:
    if not (tool := shutil.which("shellcheck")):
        missing("shellcheck", "apt-get install shellcheck")
    subprocess.run([tool, ROOT / file], check=True)

"""Configuration files, and the errors that they cause."""

from pathlib import Path

from etcdtui.config.load import load
from etcdtui.errors import ConfigError

SSH = "profiles: {p: {kind: ssh, hosts: [u@a:22, b, c], bootstrap: {%s}}}\n"
EXAMPLE = Path(__file__).resolve().parents[2] / "config.example.yaml"


def write(tmp_path: Path, text: str) -> Path:
    file = tmp_path / "config.yaml"
    file.write_text(text, encoding="utf-8")
    file.chmod(0o600)
    return file


def complaint(tmp_path: Path, text: str) -> str:
    """Return the error line that the user sees, without the directory."""
    try:
        config = load(write(tmp_path, text), actions=lambda: {"node.stop": "x", "quit": "q"})
        (error,) = config.errors.values()
    except ConfigError as whole:
        error = whole
    line = str(error)
    assert "\n" not in line
    return line.replace(f"{tmp_path}/", "")

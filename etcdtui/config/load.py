"""Finds and reads the configuration file."""

import os
import stat
from collections.abc import Callable, Mapping
from pathlib import Path

from etcdtui import paths
from etcdtui.config.profiles import ClientProfile, Config
from etcdtui.errors import ConfigError
from etcdtui.model.text import sanitize
from etcdtui.user_files import decode_text, read_user_file, user_path
lazy from etcdtui.config.parse import parse
lazy from etcdtui.config.yaml_tree import Tree, compose

MAX_BYTES = 1_000_000
"""A size limit, in case a device or log file is given by mistake."""


def find_file(named: str | None, environ: Mapping[str, str] = os.environ) -> tuple[Path, bool]:
    """Return the configuration file, and whether it was set explicitly."""
    if word := named or environ.get("ETCDTUI_CONFIG", ""):
        return user_path(word), True
    return paths.config_file(), False


def load(
    file: Path, *, required: bool = True, actions: Callable[[], Mapping[str, str]] | None = None
) -> Config:
    """Read and validate a configuration file.

    Args:
        required: whether a missing file is an error; otherwise the defaults are returned.
        actions: returns each action's default keys by ID; called only if there is a keymap. If None, the
            keymap is not validated.

    Raises ConfigError with the file, line and key.
    """
    try:
        text = read_text(file)
    except FileNotFoundError:
        if required:
            raise ConfigError(str(file), None, "", "file not found") from None
        return Config()
    root = compose(str(file), text)
    if root is None:
        return Config(file=file)
    return _with_warnings(parse(Tree(str(file), root), file, actions), file)


def read_text(file: Path) -> str:
    """Return a file's text, tolerating editor encodings. Raises FileNotFoundError or ConfigError."""
    try:
        if file.is_file() and file.stat().st_mode & stat.S_IWOTH:
            # The file can contain commands, which would run as this user.
            raise ConfigError(str(file), None, "", "writable by all users: run chmod o-w")
        raw = read_user_file(file)
    except FileNotFoundError:
        raise
    except IsADirectoryError:
        raise ConfigError(str(file), None, "", "is a directory, expected a file") from None
    except OSError as error:
        raise ConfigError(str(file), None, "", f"cannot be read: {error.strerror or error}") from None
    if len(raw) > MAX_BYTES:
        raise ConfigError(str(file), None, "", f"expected at most {MAX_BYTES} bytes of YAML")
    # Indentation pasted from a web page may contain no-break spaces.
    return decode_text(raw).replace("\N{NO-BREAK SPACE}", " ")


def _with_warnings(config: Config, file: Path) -> Config:
    """Return the configuration with its warnings merged into one line per kind."""
    warnings = [f"{file}: {'; '.join(config.warnings)}"] if config.warnings else []
    if wrong := ", ".join(sanitize(name) for name in config.errors):
        warnings.append(f"{file}: profiles with errors: {wrong} (`etcdtui config check` explains them)")
    secret = [p.name for p in config.profiles.values() if isinstance(p, ClientProfile) and p.password]
    mode = stat.S_IMODE(file.stat().st_mode)
    if secret and mode & 0o044:
        warnings.append(
            f"{file}: profiles.{sanitize(secret[0])}.password is readable by other users "
            f"(mode {mode:04o}): run chmod 600, or use password_file or password_command"
        )
    return config._replace(warnings=tuple(warnings))

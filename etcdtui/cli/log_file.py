"""The flag `--log-file`, which every command accepts in any position before ``--``."""

import contextlib
import os
import re
import sys
from collections.abc import Iterator, Sequence
from importlib import metadata
from pathlib import Path

from etcdtui import debug_log, paths
from etcdtui.cli.version import version_line
from etcdtui.errors import UsageError
from etcdtui.model.redaction import without_logins
from etcdtui.user_files import user_path

FLAG = "--log-file"
VARIABLE = "ETCDTUI_LOG_FILE"
LOG = debug_log.logger("cli")
_LIBRARIES = ("textual", "grpcio", "protobuf", "paramiko", "cryptography", "kubernetes", "urllib3")


def split(argv: Sequence[str]) -> tuple[list[str], str | None]:
    """Return the other arguments and the log's path. The path is empty if the flag has no value."""
    others = []
    rest = list(argv)
    path = os.environ.get(VARIABLE) or None
    while rest and rest[0] != "--":
        word = rest.pop(0)
        if word == FLAG:
            path = rest.pop(0) if rest and not rest[0].startswith("-") else ""
        elif word.startswith(f"{FLAG}="):
            path = word.partition("=")[2]
        else:
            others.append(word)
    return [*others, *rest], path


@contextlib.contextmanager
def writing(path: str, command: str, config: str | None) -> Iterator[None]:
    """Write the log during the block. `config` is the value of ``--config``. Raises UsageError."""
    if not path:
        raise UsageError(f"{FLAG} needs a file name", f"for example, {FLAG} etcdtui.log")
    file = user_path(path)
    hint = f"choose another file with {FLAG} or {VARIABLE}"
    try:
        if _is_configuration(file, config):
            raise UsageError(f"cannot write the log to {path}: it is a configuration file", hint)
        if _is_binary(file):
            raise UsageError(f"cannot write the log to {path}: it is not a text file", hint)
        handler = debug_log.start(file, without_logins)
    except OSError as error:
        raise UsageError(f"cannot write the log to {path}: {error.strerror}", hint) from None
    try:
        LOG.debug("%s", ", ".join(_versions()))
        # The arguments can have passwords and values.
        LOG.debug("command: %s", command)
        yield
    finally:
        debug_log.stop(handler)


def _is_configuration(file: Path, config: str | None) -> bool:
    """Recognize it under any name, and also where the user typed `--log-file` for `--config`."""
    for name in filter(None, (config, os.environ.get("ETCDTUI_CONFIG"), str(paths.config_file()))):
        if os.path.realpath(os.path.expanduser(name)) == os.path.realpath(file):  # noqa: PTH111
            return not file.is_char_device()
    return re.search(rb"(?m)^profiles:", _head(file, 1 << 20)) is not None


def _head(file: Path, size: int) -> bytes:
    if not file.is_file():
        return b""
    with file.open("rb") as content:
        return content.read(size)


def _is_binary(file: Path) -> bool:
    """Recognize a snapshot, as in `snapshot status --log-file backup.db`. Appending would damage it."""
    return b"\0" in _head(file, 4096)


def _versions() -> Iterator[str]:
    system = os.uname()
    yield version_line()
    yield f"Python {sys.version.split()[0]}"
    yield f"{system.sysname} {system.release} {system.machine}"
    for name in _LIBRARIES:
        with contextlib.suppress(metadata.PackageNotFoundError):
            yield f"{name} {metadata.version(name)}"

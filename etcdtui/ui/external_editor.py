"""Lets the operator edit a text in `$VISUAL` or `$EDITOR`."""

import os
import shlex
import shutil
import tempfile
from pathlib import Path
from typing import Any, NamedTuple

from textual.app import App, SuspendNotSupported

from etcdtui.errors import UsageError, os_errors
from etcdtui.ui.custom_commands import in_terminal


class Edited(NamedTuple):
    content: bytes
    failure: str
    """Describes the editor's exit if it has failed; otherwise empty."""


def editor_command() -> list[str]:
    """Return the operator's editor with its arguments. Raises UsageError."""
    variable = next((name for name in ("VISUAL", "EDITOR") if os.environ.get(name, "").strip()), "")
    try:
        argv = shlex.split(os.environ[variable]) if variable else ["vi"]
    except ValueError as error:
        raise UsageError(f"${variable} cannot be parsed: {error}") from None
    if shutil.which(argv[0]) is None:
        raise UsageError(f"the editor {argv[0]} was not found", f"set ${variable or 'EDITOR'}")
    return argv


async def edit_externally(app: App[Any], content: bytes, suffix: str) -> Edited:
    """Run the editor on a temporary file. Raises UsageError."""
    argv = editor_command()
    # Values can be secret. The runtime directory is in memory, and a private directory also covers the
    # editor's swap and backup files.
    runtime = os.environ.get("XDG_RUNTIME_DIR", "")
    parent = runtime if os.access(runtime, os.W_OK) else None
    with (
        os_errors(UsageError, "the editor's temporary file cannot be used"),
        tempfile.TemporaryDirectory(prefix="etcdtui-", dir=parent, ignore_cleanup_errors=True) as directory,
    ):
        path = Path(directory, f"value.{suffix}")
        path.touch(0o600)
        path.write_bytes(content)
        try:
            code, status = await in_terminal(app, [*argv, str(path)])
        except SuspendNotSupported:
            raise UsageError("this terminal cannot run an editor") from None
        return Edited(path.read_bytes(), f"{argv[0]} failed ({status})" if code else "")

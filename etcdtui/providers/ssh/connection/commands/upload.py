"""Copies a file to a host on the stdin of a command, because a server may have no SFTP."""

from collections.abc import Callable
from contextlib import closing
from pathlib import Path

import paramiko

from etcdtui.errors import NodeError
from etcdtui.model.text import sanitize
from etcdtui.providers.script import Script, script, script_file
from etcdtui.providers.ssh.connection.commands.compression import blocks_for, useful_tools
from etcdtui.providers.ssh.connection.commands.launcher import launch
from etcdtui.providers.ssh.connection.commands.result import last_line

IDLE_TIMEOUT = 60.0
_CHUNK = 256 * 1024
# It prints the first letter of the offered tool that will unpack its input, or of cat.
# Several hosts may share the directory, and the command of a lost connection may still be running.
_RECEIVE = Script(script_file(__name__, "upload.sh"), needs="cat mv rm wc", optional="gzip zstd")


def upload(
    channel: paramiko.Channel, host: str, local: Path, path: str, progress: Callable[[int, int], None]
) -> None:
    """Raises NodeError if the host cannot write the file, and otherwise the channel's errors."""
    size = local.stat().st_size
    channel.settimeout(IDLE_TIMEOUT)
    with local.open("rb") as file:
        tools = useful_tools(file, size)
        stdout, stderr = launch(channel, script(_RECEIVE, path, host, str(size), " ".join(tools)))
        letter = stdout(_CHUNK) if tools else b""
        chosen = next((tool for tool in tools if tool[0].encode() == letter), "cat")
        with closing(blocks_for(chosen, file)) as blocks:
            for position, data in blocks:
                if channel.exit_status_ready():
                    break
                try:
                    channel.sendall(data)
                except OSError:
                    if not channel.exit_status_ready():
                        raise
                else:
                    progress(position, size)
    channel.shutdown_write()
    errors = b""
    while len(errors) < _CHUNK and (data := stderr(_CHUNK)):
        errors += data
    if not channel.status_event.wait(IDLE_TIMEOUT) or (code := channel.recv_exit_status()) < 0:
        raise EOFError
    if code or not stderr.has_started:
        why = sanitize(last_line(errors.decode("utf-8", "replace")) or f"exit code {code}", 160)
        raise NodeError(f"{host}: {path} cannot be written: {why} ({size} bytes are needed)")

"""Starts a command on a host in the same way under every login shell.

sshd passes a command line to the account's login shell, which may be csh or fish, and whose startup files may
print text or set a umask. So that shell gets only quoted words without special characters, and starts ``sh``.
"""

import re
import shlex
from collections.abc import Callable, Sequence

import paramiko

from etcdtui.providers.script import Script

RUN = Script('umask 022; export LC_ALL=C; [ "$1" = kill ] || exec "$@"; "$@"')
"""Runs its arguments. Scripts rely on this umask, and the errors of tools are matched in English.

On minimal hosts, `kill` exists only as a shell builtin, so `exec` cannot run it.
"""
_DECODE = Script('eval "$(printf %b "$@")"')
_MARK = b"\x02etcdtui\x03"
_START = Script(r"printf '\002etcdtui\003'; printf '\002etcdtui\003' >&2; ", RUN)
_WORD = 200
"""Bytes in one word before they are escaped. BSD's csh rejects words of more than about 1000 characters."""
_SPECIAL = re.compile(rb"[^ -~]|[!'\\]")
"""What some shell interprets even in single quotes. fish leaves a backslash before a digit alone."""
_MAX_BANNER = 1024 * 1024
_MAX_LINE = 4000
"""A longer line is sent on stdin. Dropbear drops a connection whose command has more than 9000 bytes."""
OPENSSH_MAX_LINE = 32_000
"""The limit for OpenSSH, which fits in one packet (RFC 4253, 6.1). Its stdin opens a round trip later."""
_READ = Script('IFS= read -r etcdtui_line && eval "$etcdtui_line"')
READ_LINE = f"exec sh -c '{_READ}'"
"""Runs the first line of stdin, unless it is incomplete, and leaves the rest to that command.

It prints nothing before, because Dropbear drops the connection if a session that it has closed has output.
"""
GREET_AND_READ_LINE = f"echo; {READ_LINE}"
"""For a master, which does not say whether a command has started."""
SESSION_ATTEMPTS = 20
"""Dropbear closes a session that has no command yet whenever another command exits."""


def escaped(data: bytes) -> bytes:
    """Return printable text, from which ``printf %b`` makes the data again."""
    return _SPECIAL.sub(lambda found: b"\\0%03o" % found[0][0], data)


def command_line(argv: Sequence[str]) -> str:
    """Return the line for the login shell that runs a command."""
    program = f"set -- {shlex.join(argv)}; {_START}"
    code = program.encode("utf-8", "surrogateescape")
    words = (escaped(code[at : at + _WORD]).decode() for at in range(0, len(code), _WORD))
    return f"exec sh -c '{_DECODE}' sh " + " ".join(f"'{word}'" for word in words)


class OutputStream:
    """One output stream of a command, without what the login shell printed before the command started.

    If the command never starts, the stream has the text of the login shell, which gives the reason.
    """

    def __init__(self, receive: Callable[[int], bytes]) -> None:
        self.has_started = False
        self._receive = receive
        self._banner: bytes | None = b""

    def __call__(self, size: int) -> bytes:
        """Return the next bytes, or none at the end. Raises what the channel raises, and can be repeated."""
        while self._banner is not None:
            data = self._receive(size)
            self._banner += data
            banner, mark, rest = self._banner.partition(_MARK)
            if mark or not data or len(banner) > _MAX_BANNER:
                self.has_started = bool(mark)
                self._banner = None
                if rest or not mark:
                    return rest if mark else banner
        return self._receive(size)


def launch(channel: paramiko.Channel, argv: Sequence[str]) -> tuple[OutputStream, OutputStream]:
    """Start a command, and return its stdout and stderr. Its stdin is that of the channel."""
    line = command_line(argv)
    # Some sessions run `READ_LINE` as soon as they are open.
    if not (reads_line := getattr(channel, "reads_line", False)):
        reads_line = len(line) > getattr(channel, "max_line", _MAX_LINE)
        channel.exec_command(READ_LINE if reads_line else line)
    if reads_line:
        try:
            channel.sendall(f"{line}\n".encode())
        except OSError:
            # If the login shell has exited, its output gives the reason.
            if not channel.closed:
                raise
    return OutputStream(channel.recv), OutputStream(channel.recv_stderr)

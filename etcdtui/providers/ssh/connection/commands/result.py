"""The result of a command on a host."""

from dataclasses import dataclass

MAX_OUTPUT = 16 * 1024 * 1024
"""Maximum output of one command, in bytes."""


@dataclass(frozen=True, slots=True)
class CommandResult:
    code: int
    out: bytes
    err: str

    @property
    def text(self) -> str:
        """The standard output as text; untrusted."""
        return self.out.decode("utf-8", "replace")

    @property
    def last_error(self) -> str:
        """The last line of standard error; untrusted."""
        return last_line(self.err)


def last_line(text: str) -> str:
    lines = [line for line in text.splitlines() if line.strip()]
    return lines[-1].strip() if lines else ""

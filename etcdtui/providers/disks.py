"""The provider capability for measuring the disk space that is available for a restore."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from typing import Protocol, runtime_checkable


@dataclass(frozen=True, slots=True)
class Disk:
    """A file system that a restore writes to."""

    name: str
    """An identifier that is unique across all file systems of all nodes."""
    path: str
    """The path that the restore writes to."""
    free: int
    """The free space in bytes."""


@runtime_checkable
class HasDisks(Protocol):
    """A provider that can measure the file systems of its nodes."""

    def restore_disks(self, node: str) -> tuple[Disk, ...]:
        """Return the file systems that a restore writes to: first for the data, then for each snapshot copy.

        Empty if they are unknown. Raises ProviderError.
        """


_MEASURE = """
for place; do
    path=$place
    while [ ! -e "$path" ] && [ "$path" != / ]; do path=$(dirname -- "$path"); done
    echo "$(stat -c %d -- "$path") $(stat -f -c '%a %S' -- "$path") $place"
done
"""


def measure(node: str, run: Callable[[Sequence[str]], bytes], *paths: str) -> tuple[Disk, ...]:
    """Return the file systems of these remote paths. The paths need not exist yet.

    Args:
        run: runs a remote command and returns its output; raises ProviderError.
    """
    disks = []
    for line in run(["sh", "-c", _MEASURE, "sh", *paths]).decode(errors="replace").splitlines():
        words = line.split(" ", 3)
        # The numbers are missing if this account may not access the path.
        if len(words) == 4 and all(word.isdecimal() for word in words[:3]):
            disks.append(Disk(f"{node} {words[0]}", words[3], int(words[1]) * int(words[2])))
    return tuple(disks)

"""Searches a node's directories for the names in the table of leftovers."""

from __future__ import annotations

import hashlib
from collections.abc import Callable, Iterator, Sequence
from typing import NamedTuple

from etcdtui.errors import NodeError
from etcdtui.model.leftovers import (
    ARCHIVE,
    FENCE,
    MAX_NOTE_BYTES,
    NOTE_FILE,
    Area,
    Kind,
    Leftover,
    Survey,
    kind_of_name,
)
from etcdtui.model.unknown import Unknown, attempt
from etcdtui.providers.offline.fence import IS_FENCE, UNFENCE
from etcdtui.providers.preludes import EXISTS, LISTABLE
from etcdtui.providers.script import Script, script, script_file

Run = Callable[[Sequence[str]], str]
"""Runs a command at a node and returns its output. Raises ProviderError."""
TIMEOUT = 300.0
_PATHS_PER_COMMAND = 200
_LIST = Script(LISTABLE, script_file(__name__, "list.sh"), needs="readlink")
# A copy keeps the mtime of its original, so an age comes from the ctime. Writing a note changes the ctime of
# its directory, and nothing can set that back. The note has the former ctime as its mtime.
_NOTE = Script(
    f"""
note={NOTE_FILE}
has_note() {{ [ -f "$1/$note" ] && [ ! -L "$1/$note" ]; }}
made_at() {{ if has_note "$1"; then stat -c %Y -- "$1/$note"; else stat -c %Z -- "$1"; fi; }}
""",
    needs="stat",
)
_MEASURE = Script(
    EXISTS,
    IS_FENCE,
    _NOTE,
    f"note_bytes={MAX_NOTE_BYTES}",
    script_file(__name__, "measure.sh"),
    needs="date ls",
    optional="du head tr",
)
_WRITE_NOTE = Script(_NOTE, script_file(__name__, "write_note.sh"), needs="mv rm", optional="sync touch")
_REMOVE = Script(EXISTS, UNFENCE, script_file(__name__, "remove.sh"), needs="grep ls mv")


class Place(NamedTuple):
    """A path that etcd or etcdtui uses. A leftover that contains it is in use."""

    area: Area
    path: str
    joint: str = ""
    """``/`` searches the directory, and ``.`` the names that extend the path. Empty searches nothing."""


def around_data(data_dir: str) -> list[Place]:
    places = [Place(Area.DATA, data_dir, joint) for joint in "./"]
    # Someone may have linked a part of an archive back, instead of moving it.
    return places + [Place(Area.DATA, f"{data_dir}/member/{part}") for part in ("wal", "snap/db")]


def or_unread(name: str, search: Callable[[], Survey]) -> Survey:
    """Return the result of a search, or a survey that says why it has failed."""
    survey = attempt(search)
    if isinstance(survey, Unknown):
        return Survey(unread=(f"{name} ({survey.reason})",))
    return survey


def find_files(node: str, places: Sequence[Place], run: Run) -> Survey:
    """Return the leftovers in these places. Symlinks are skipped. Raises ProviderError."""
    places = [place for place in dict.fromkeys(places) if place.path.startswith("/")]
    output = run(script(_LIST, *(word for place in places for word in (place.path, place.joint))))

    used: list[str] = []
    unread = []
    kinds: dict[str, Kind] = {}
    prefix = ""
    for word, value in _records(output, 2):
        if word == "place":
            used.append(value)
        elif word == "prefix":
            prefix = value
        elif word == "unread":
            unread.append(f"{node}: {value}")
        elif word == "name" and (kind := kind_of_name(places[len(used) - 1].area, value)):
            kinds[prefix + value] = kind
    if len(used) != len(places):
        raise NodeError(f"{node}: unexpected output while listing its files")

    return Survey(tuple(_measure(node, kinds, used, run)), tuple(dict.fromkeys(unread)))


def _measure(node: str, kinds: dict[str, Kind], used: Sequence[str], run: Run) -> Iterator[Leftover]:
    output = "".join(run(script(_MEASURE, *paths)) for paths in _batches(list(kinds)))
    records = _records(output, 6)
    if len(records) != len(kinds):
        raise NodeError(f"{node}: unexpected output while measuring its files")

    for (path, kind), record in zip(kinds.items(), records, strict=True):
        kilobytes, age, is_fence, data_dir, note, files = record
        if kind is FENCE and not is_fence:
            continue
        is_used = kind is not FENCE and any(f"{other}/".startswith(f"{path}/") for other in used)
        yield Leftover(
            kind,
            node,
            path,
            size=int(kilobytes) * 1024 if kilobytes.isdecimal() else None,
            age=int(age) if age.isdecimal() else None,
            data_dir=data_dir if kind is ARCHIVE else "",
            needed="etcd uses it" if is_used else "",
            note=note if kind is ARCHIVE else "",
            stamp=_digest(files) if kind is ARCHIVE else "",
        )


def _digest(files: str) -> str:
    """Return a `Leftover.stamp`. The order depends on the locale, and only some tools print the time zone."""
    lines = sorted(line.removesuffix(" +0000") for line in files.splitlines())  # text of stat
    if not lines:
        return ""
    return hashlib.sha256("\n".join(lines).encode(errors="replace")).hexdigest()[:32]


def write_note_file(data_dir: str, text: str, run: Run) -> None:
    """See `Leftovers.write_note`."""
    if len(text.encode()) > MAX_NOTE_BYTES:
        raise NodeError(f"{data_dir}: the note is longer than {MAX_NOTE_BYTES} bytes")
    run(script(_WRITE_NOTE, data_dir, text))


def remove_files(leftovers: Sequence[Leftover], run: Run) -> None:
    """Delete results of `find_files`. Raises ProviderError."""
    for kind in dict.fromkeys(leftover.kind for leftover in leftovers):
        for paths in _batches([leftover.path for leftover in leftovers if leftover.kind is kind]):
            run(script(_REMOVE, kind.name, *paths))


def _batches(paths: Sequence[str]) -> list[Sequence[str]]:
    return [paths[at : at + _PATHS_PER_COMMAND] for at in range(0, len(paths), _PATHS_PER_COMMAND)]


def _records(output: str, width: int) -> list[list[str]]:
    fields = output.split("\0")[:-1]
    return [fields[at : at + width] for at in range(0, len(fields) - width + 1, width)]

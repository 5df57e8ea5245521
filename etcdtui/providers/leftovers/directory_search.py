"""Searches a node's directories for the names in the table of leftovers."""

import hashlib
import posixpath
import re
from collections.abc import Callable, Iterable, Sequence
from dataclasses import replace
from typing import NamedTuple

from etcdtui.errors import NodeError
from etcdtui.model.leftovers import (
    ARCHIVE,
    BACKUP,
    BOOKKEEPING,
    FENCE,
    MADE_LIST,
    MAX_NOTE_BYTES,
    NOTE_FILE,
    RETIRED,
    STAGED,
    UPLOAD,
    VERSION,
    Area,
    Leftover,
    Survey,
    Wanted,
    is_reserved,
    kind_of_name,
)
from etcdtui.model.text import sanitize
from etcdtui.model.unknown import Unknown, attempt
from etcdtui.providers.offline.fence import IS_FENCE, UNFENCE
from etcdtui.providers.preludes import EXISTS, IN_USE, LISTABLE, MADE
from etcdtui.providers.script import Script, script, script_file

Run = Callable[[Sequence[str]], str]
"""Runs a command at a node and returns its output. Raises ProviderError."""
TIMEOUT = 300.0
_PATHS_PER_COMMAND = 200
_CONTENT = {
    ARCHIVE: "member",
    BACKUP: "copy",
    FENCE: "fence",
    STAGED: "work",
    UPLOAD: "binary",
    VERSION: "binary",
}
"""The word with which `_MEASURE` reports that a leftover has the content of its kind."""
_LIST = Script(LISTABLE, f"made_list={MADE_LIST}", script_file(__name__, "list.sh"), needs="readlink")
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
    IN_USE,
    MADE,
    _NOTE,
    f"note_bytes={MAX_NOTE_BYTES}",
    script_file(__name__, "measure.sh"),
    needs="date ls",
    optional="cmp du head",
)
_MENTIONS = Script(script_file(__name__, "mentions.sh"))
_USABLE = (ARCHIVE, BACKUP, RETIRED, VERSION)
"""The kinds that someone may have put back into service."""
_SUFFIX = re.compile(r"\.[a-z]+-(?=[^.]*$)")
"""Matches the part of a name that its ID or time follows, such as ``.before-``."""
_WRITE_NOTE = Script(_NOTE, script_file(__name__, "write_note.sh"), needs="mv rm", optional="sync touch")
_REMOVE = Script(EXISTS, UNFENCE, IN_USE, MADE, script_file(__name__, "remove.sh"), needs="mv")


class UsedPath(NamedTuple):
    """A path that etcd or etcdtui uses. A leftover that contains it is in use."""

    area: Area
    path: str
    joint: str = ""
    """``/`` searches the directory, and ``.`` the names that extend the path. Empty searches nothing."""


def around_data(data_dir: str) -> list[UsedPath]:
    places = [UsedPath(Area.DATA, data_dir, joint) for joint in "./"]
    # Someone may have linked a part of an archive back, instead of moving it.
    return places + [UsedPath(Area.DATA, f"{data_dir}/member/{part}") for part in ("wal", "snap/db")]


def named_places(paths: Iterable[str]) -> list[UsedPath]:
    """Return places that are in use, and are not searched."""
    return [UsedPath(Area.CONFIGURATION, path) for path in paths]


def or_unread(name: str, search: Callable[[], Survey]) -> Survey:
    """Return the result of a search, or a survey that says why it has failed."""
    survey = attempt(search)
    if isinstance(survey, Unknown):
        return Survey(unread=(f"{name} ({survey.reason})",), has_failed=survey.has_failed)
    return survey


def find_files(
    node: str,
    places: Sequence[UsedPath],
    run: Run,
    *,
    is_etcd_hidden: bool = False,
    only_archives: Wanted | None = None,
) -> Survey:
    """Return the leftovers in these places. Symlinks are skipped. Raises ProviderError.

    Args:
        is_etcd_hidden: whether etcd may be running in a PID namespace that `run` cannot see.
        only_archives: see `Leftovers.find`.
    """
    areas = {area for area, _ in ARCHIVE.patterns} if only_archives else set(Area)
    places = [place for place in dict.fromkeys(places) if place.path.startswith("/") and place.area in areas]
    output = run(script(_LIST, *(word for place in places for word in (place.path, place.joint))))

    targets: list[str] = []
    links = []
    unread = []
    found: dict[str, Leftover] = {}
    prefix = ""
    for word, value in _records(output, 2):
        if word == "place":
            targets.append(value)
        elif word == "link":
            links.append(value)
        elif word == "prefix":
            prefix = value
        elif word == "unread":
            unread.append(f"{node}: {value}")
        elif word == "list":
            found[value] = Leftover(BOOKKEEPING, node, value)
        elif word == "name" and (kind := kind_of_name(area := places[len(targets) - 1].area, value)):
            found[prefix + value] = Leftover(kind, node, prefix + value, is_ours=is_reserved(area, value))
    if len(targets) != len(places):
        raise NodeError(f"{node}: unexpected output while listing its files")
    if only_archives:
        found = {path: item for path, item in found.items() if item.kind is ARCHIVE and only_archives(item)}

    named = [*targets, *links, *(posixpath.normpath(place.path) for place in places)]
    hidden = "1" if is_etcd_hidden else ""
    unchecked = "its use was not checked" if only_archives else ""
    output = "".join(run(script(_MEASURE, hidden, unchecked, *paths)) for paths in _batches(list(found)))
    records = _records(output, 7)
    if len(records) != len(found):
        raise NodeError(f"{node}: unexpected output while measuring its files")

    measured = (_measured(*pair, named) for pair in zip(found.values(), records, strict=True))
    leftovers = _with_mentions(list(filter(None, measured)), targets, run)
    return Survey(tuple(leftovers), tuple(dict.fromkeys(unread)))


def _with_mentions(leftovers: Sequence[Leftover], files: Sequence[str], run: Run) -> list[Leftover]:
    """Mark the leftovers as needed that these files mention, or a file that they name, such as a wrapper."""
    spellings = {item: _spellings(item) for item in leftovers if item.kind in _USABLE and not item.needed}
    if not spellings:
        return list(leftovers)

    texts = dict.fromkeys(text for some in spellings.values() for text in some)
    output = run(script(_MENTIONS, "\n".join(texts), "\n".join(dict.fromkeys(files))))
    mentions = _records(output, 2)

    def with_reason(leftover: Leftover) -> Leftover:
        for file, text in mentions if leftover in spellings else ():
            if not text or text in spellings[leftover]:
                reason = f"{file} names it" if text else f"{file} may name it, and cannot be read"
                return replace(leftover, needed=sanitize(reason, 200))
        return leftover

    return list(map(with_reason, leftovers))


def _spellings(leftover: Leftover) -> list[str]:
    """Return the texts by which a script may refer to a leftover, also with a variable or a pattern."""
    if leftover.kind is VERSION:
        folder = posixpath.basename(posixpath.dirname(leftover.path))
        name, stem = f"{folder}/{leftover.name}", f"{folder}/"
    else:
        suffix = _SUFFIX.search(leftover.name)
        name, stem = leftover.name, suffix[0] if suffix else ""
    return [name, *(stem + rest for rest in ("$", '"$', "*", '"*') if stem)]


def _measured(leftover: Leftover, record: Sequence[str], named: Sequence[str]) -> Leftover | None:
    """Add a record of `_MEASURE` to a leftover. Returns None for a ``member`` that is not a fence."""
    kilobytes, age, use, words, data_dir, note, files = record
    kind = leftover.kind
    evidence = set(words.split())
    if kind is FENCE and "fence" not in evidence:
        return None

    if kind is not FENCE and any(f"{path}/".startswith(f"{leftover.path}/") for path in named):
        use = "etcd uses it"
    leftover = replace(
        leftover,
        size=int(kilobytes) * 1024 if kilobytes.isdecimal() else None,
        age=int(age) if age.isdecimal() else None,
        needed=sanitize(use, 200),
        is_ours=leftover.is_ours or "listed" in evidence or _CONTENT.get(kind) in evidence,
    )
    if kind is not ARCHIVE:
        return leftover
    return replace(leftover, data_dir=data_dir, note=note, stamp=_digest(files, data_dir))


def _digest(files: str, data_dir: str) -> str:
    """Return a `Leftover.stamp`. The order depends on the locale, and only some tools print the time zone."""
    relative = files.replace(f"{data_dir}/member/", "member/")
    lines = sorted(line.removesuffix(" +0000") for line in relative.splitlines())  # text of stat
    if not lines:
        return ""
    return hashlib.sha256("\n".join(lines).encode(errors="replace")).hexdigest()[:32]


def write_note_file(data_dir: str, text: str, run: Run) -> None:
    """See `Leftovers.write_note`."""
    if len(text.encode()) > MAX_NOTE_BYTES:
        raise NodeError(f"{data_dir}: the note is longer than {MAX_NOTE_BYTES} bytes")
    run(script(_WRITE_NOTE, data_dir, text))


def remove_files(leftovers: Sequence[Leftover], run: Run, *, is_etcd_hidden: bool = False) -> None:
    """Delete results of `find_files`. Raises ProviderError, also if a process has begun to use one."""
    hidden = "1" if is_etcd_hidden else ""
    for kind in dict.fromkeys(leftover.kind for leftover in leftovers):
        for paths in _batches([leftover.path for leftover in leftovers if leftover.kind is kind]):
            run(script(_REMOVE, hidden, kind.name, *paths))


def _batches(paths: Sequence[str]) -> list[Sequence[str]]:
    return [paths[at : at + _PATHS_PER_COMMAND] for at in range(0, len(paths), _PATHS_PER_COMMAND)]


def _records(output: str, width: int) -> list[list[str]]:
    fields = output.split("\0")[:-1]
    return [fields[at : at + width] for at in range(0, len(fields) - width + 1, width)]

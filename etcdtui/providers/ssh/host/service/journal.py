"""Reads etcd's entries in the journal.

etcd up to 3.4 sends only the text of a message to the journal, and its level and package as fields. Such a
journal is read as JSON, and each entry becomes the line that etcd would have written to a file.
"""

import re
from collections.abc import Iterable, Iterator
from datetime import datetime, tzinfo
from typing import Any, NamedTuple

from etcdtui.debug_log import suppress
from etcdtui.model.untrusted import read_json
from etcdtui.providers.script import Script, script, script_file

_READ = Script(script_file(__name__, "journal.sh"), needs="date grep", optional="journalctl")
_READ_TIMED = Script(
    """
# systemd before version 234 prints only whole seconds with a year.
format=short-iso
if journalctl --help 2>/dev/null | grep -q short-iso-precise; then format=short-iso-precise; fi
unit=$1 lines=$2; shift 2
exec journalctl --no-pager -q -u "$unit" -n "$lines" -o "$format" "$@"
""",
    needs="grep",
    optional="journalctl",
)
_JSON_HEADER = re.compile(r"journal as JSON, zone ([+-](?:0\d|1[0-4])[0-5]\d)")
_LEVELS = {"0": "C", "1": "C", "2": "C", "3": "E", "4": "W", "5": "N", "6": "I", "7": "D"}

_UNIT_LINES = 80
JOURNAL_BEGINS = "-- journal --"
"""The line between a log file and the journal, in the output of a command that prints both."""


class UnitRun(NamedTuple):
    """systemd's own lines about one run of a unit."""

    lines: tuple[tuple[float, str], ...] = ()
    """Each with its Unix time, and without the unit's name."""

    def find(self, pattern: str) -> tuple[float, str] | None:
        return next((line for line in self.lines if re.search(pattern, line[1])), None)


def unit_runs_command(unit: str) -> list[str]:
    """Return the command whose output `unit_runs` parses. No other process can log with ``_PID=1``."""
    options = ("--no-pager", "-q", "-b", "-n", str(_UNIT_LINES), "-o", "json")
    return ["journalctl", *options, "_PID=1", f"UNIT={unit}"]


def unit_runs(output: str) -> list[UnitRun]:
    """Return the runs, oldest first. Before version 232, systemd logs no invocation IDs."""
    runs: list[list[tuple[float, str]]] = []
    invocation = ""
    for line in output.splitlines():
        with suppress(ValueError, KeyError, TypeError):
            entry = read_json(line)
            time = int(entry["__REALTIME_TIMESTAMP"]) / 1e6
            text = _message(entry).removeprefix(f"{entry['UNIT']}: ")
            previous, invocation = invocation, entry.get("INVOCATION_ID") or invocation
            if not runs or invocation != previous or (not invocation and text.startswith("Starting ")):
                runs.append([])
            runs[-1].append((time, text))
    return [UnitRun(tuple(lines)) for lines in runs]


def journal_command(unit: str, *options: str, is_dated: bool = False) -> list[str]:
    """Return the command whose output `journal_lines` parses."""
    return script(_READ, unit, "short-iso" if is_dated else "cat", *options)


def timed_journal_command(unit: str, lines: int) -> list[str]:
    """Return the command for the last lines as text, with times that are as exact as possible.

    A start is compared with its files' change times, and a script can edit a file within the same second.
    """
    return script(_READ_TIMED, unit, str(lines))


def journal_lines(lines: Iterable[str], *, is_dated: bool = False) -> Iterator[str]:
    """Yield the lines of the log. If `is_dated`, those without a time of their own get the journal's."""
    zone = None
    for number, line in enumerate(lines):
        if number == 0 and (header := _JSON_HEADER.fullmatch(line)):
            zone = datetime.strptime(header[1], "%z").tzinfo
        elif zone is None:
            yield line
        else:
            yield from _entry_lines(line, zone, is_dated=is_dated)


def _entry_lines(line: str, zone: tzinfo, *, is_dated: bool) -> list[str]:
    with suppress(ValueError, KeyError, TypeError, OverflowError, OSError):
        entry = read_json(line)
        time = datetime.fromtimestamp(int(entry["__REALTIME_TIMESTAMP"]) / 1e6, zone)
        first, *rest = _message(entry).rstrip("\n").split("\n")

        # The JSON lines of zap have their own level and time.
        if "PACKAGE" in entry and not first.startswith("{"):
            level = _LEVELS[entry["PRIORITY"]]
            first = f"{time:%Y-%m-%d %H:%M:%S.%f} {level} | {entry['PACKAGE']}: {first}"
        elif is_dated:
            first = f"{time:%Y-%m-%dT%H:%M:%S.%f%z}: {first}"
        return [first, *rest]
    return [line]


def _message(entry: dict[str, Any]) -> str:
    """journalctl prints a text with control characters as a list of bytes."""
    message = entry["MESSAGE"]
    return bytes(message).decode("utf-8", "replace") if isinstance(message, list) else str(message or "")

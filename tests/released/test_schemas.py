"""Compares today's stored types with each release's, and its JSON output with the newest release's."""

import json
import re
from functools import cache

import msgspec
import pytest

from etcdtui.ops.arguments.base import CHECKS, VERBS
from etcdtui.ops.engine.plan_migration import _ANSWERS
from etcdtui.runtime.monitoring.history import decode
from tests.released import schema
from tests.released.json_paths import types_of
from tests.released.records import INTERFACE, RELEASES

EXPLAINED = {
    # Migrated when the history is read.
    "snapshots .facts.settings.*.problems[]: now object": "3a9ec6c3",
    # Old records with these fields are read, and nothing shows the fields any more.
    "snapshots .measures.*.*certificate_end: gone": "0d5309f4",
    "snapshots .rows[].reading.denied: gone": "f19b4703",
    # `history_migration` moves it to `.location.uid`.
    "snapshots .place: gone": "1d83a020",
    # Arguments that nothing has ever read.
    "check defragmented .apart: gone": "1d83a020",
    "check defragmented .version: gone": "1d83a020",
    "check member-listed .learner: gone": "1d83a020",
    "check no-member .member: gone": "1d83a020",
    "check node-retired .member: gone": "1d83a020",
    "check node-retired .peer_urls: gone": "1d83a020",
    "step store.compact .or_older: gone": "1d83a020",
    # `plan_migration` drops these stored answers, and the preconditions are asked again.
    **{f"check {name} : gone": "1d83a020" for name in _ANSWERS},
    # Unchanged, but `schema.py` cannot follow the old or the new code.
    "check change-lock : gone": "3a9ec6c3",
    "check settled .*: now unset": "0d5309f4",
    "check voters-as-planned .change: now required": "3a9ec6c3",
    "step restore.stage .*: now required": "3a9ec6c3",
    "step node.reconfigure .member: now unset": "3a9ec6c3",
    "step snapshot.check .copy_of: now unset": "3a9ec6c3",
}
"""Differences that break nothing, with the last release that each applies to. ``*`` matches a name."""


@cache
def recorded(release):
    sections = {"history": {}}
    for section, name, value in map(json.loads, (release / "schema.jsonl").read_text().splitlines()):
        sections.setdefault(section, {})[name] = value
    return sections


def breaks(old, new):
    """Return the paths that are gone, or that can have a type which the release never wrote."""
    found = {}
    for path, before in old.items():
        if path.startswith(tuple(gone + mark for gone in found for mark in ".[=")):
            continue
        if path not in new:
            # The keys of a map and the values of a string are not known.
            parent = re.sub(r"[.=][^.=]*$", "", path)
            is_open = path.endswith(".*") or f"{parent}.*" in new
            is_text = "=" in path and not any(own.startswith(f"{parent}=") for own in new)
            found[path] = "" if is_open or is_text else "gone"
        elif (
            "any" not in before
            and before - {"null", "unset"}
            and (more := new[path] - before - {"any", "null"})
        ):
            found[path] = f"now {' or '.join(sorted(more))}"
    return [f"{path}: {change}" for path, change in found.items() if change]


def samples(kind, classes):
    """Return values of a schema that together have each of its alternatives, and no empty collection."""

    def rows(items):
        columns = [samples(item, classes) for item in items]
        return [[own[min(at, len(own) - 1)] for own in columns] for at in range(max(map(len, columns)))]

    match kind:
        case str() if kind in classes:
            return samples(classes[kind], classes)
        case str():
            return [{"str": "a", "int": 1, "float": 1.5, "bool": True, "bytes": "YQ==", "null": None}[kind]]
        case dict():
            return [dict(zip(kind, row, strict=True)) for row in rows(kind.values())]
        case ["enum", *values]:
            return values
        case ["or", *items]:
            return [value for item in items for value in samples(item, classes)]
        case ["map", *items]:
            return [dict([row]) for row in rows(items)]
    return rows(kind[1:])


def newly_required(name, old):
    word, own = name.split()
    kinds = CHECKS.get(own, ()) if word == "check" else filter(None, [VERBS.get(own)])
    required = ([f".{f.encode_name}" for f in msgspec.structs.fields(kind) if f.required] for kind in kinds)
    missing = ([path for path in own if "unset" in old.get(path, {"unset"})] for own in required)
    return [f"{path}: now required" for path in min(missing, key=len, default=())]


def differences(release, today):
    for section in ("history", "arguments"):
        current = {name: types_of(kind, today["classes"]) for name, kind in today[section].items()}
        for name, kind in release[section].items():
            old = types_of(kind, release["classes"])
            lines = breaks(old, current.get(name, {}))
            lines += newly_required(name, old) if section == "arguments" else []
            yield from (f"{name} {line}" for line in lines)


def lost_output(today):
    current = {name: types_of(kind, today["classes"]) for name, kind in today["documents"].items()}
    for place, types in map(json.loads, (INTERFACE / "printed.jsonl").read_text().splitlines()):
        old = {path: set(own) for path, own in types.items()}
        # One function can write several documents. If it has moved, any document may be its own.
        own = [new for name, new in current.items() if name.rstrip("'") == place.rstrip("'")]
        own = own or current.values()
        least = min(len(old.keys() - new.keys()) for new in own)
        lines = min((breaks(old, new) for new in own if len(old.keys() - new.keys()) == least), key=len)
        yield from (f"{place} {line}" for line in lines)


@pytest.mark.slow
def test_no_stored_or_documented_field_is_lost_or_changes_its_type():
    today, names = schema.derive(), [release.name for release in RELEASES]
    wrong = list(lost_output(today))
    for at, release in enumerate(RELEASES):
        explained = "|".join(re.escape(line) for line, last in EXPLAINED.items() if last in names[at:])
        pattern = re.compile(explained.replace(r"\*", r"[\w*]*"))
        lines = differences(recorded(release), today)
        wrong += [f"{release.name}: {line}" for line in lines if not pattern.fullmatch(line)]
    assert not wrong, "\n".join(wrong)


@pytest.mark.parametrize("release", RELEASES[1:], ids=lambda path: path.name)
def test_every_kind_of_released_history_record_is_read(release):
    for table, kind in schema.history().items():
        for sample in samples(recorded(release)["history"][table], recorded(release)["classes"]):
            assert isinstance(decode(json.dumps(sample).encode(), kind), kind)


@pytest.mark.parametrize(
    ("new", "expected"),
    [
        ({"a": ["list", "str"], "b": ["enum", "x", "y"], "added": "int"}, []),
        ({"b": ["enum", "x"]}, [".a: gone"]),
        ({"a": ["list", {"text": "str"}], "b": ["enum", "y"]}, [".a[]: now object", ".b=x: gone"]),
        ({"a": ["or", ["list", "str"], "unset"], "b": "str"}, [".a: now unset"]),
    ],
)
def test_only_additions_are_compatible(new, expected):
    assert breaks(types_of({"a": ["list", "str"], "b": ["enum", "x"]}, {}), types_of(new, {})) == expected

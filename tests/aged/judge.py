"""Compares a salvaged snapshot with the aged cluster, and with the damaged database alone."""

import contextlib
import random
import shutil
import subprocess
from http.client import HTTPException
from typing import NamedTuple

from tests.salvage.damage import ALL_KINDS
from tests.support.aged import LAST_TAIL, served_state
from tests.support.aged_state import State

NOTHING = "nothing saved"
ROLLED_BACK = "database: rolled back"
DAMAGE = (*ALL_KINDS, ROLLED_BACK)
_NOT_SERVED = (OSError, HTTPException, subprocess.SubprocessError)


class Judgment(NamedTuple):
    verdict: str
    result: State | None
    database_alone: State | None
    """None if etcd cannot serve the damaged database."""
    differences: list[str]
    """Between the result and the cluster. v2 keys do not count, because a snapshot cannot hold them."""
    faults: list[str]


def damage_member(aged, name, data_dir, kind, seed):
    """Damage `data_dir`, which is a copy of a member's data."""
    if kind == ROLLED_BACK:
        shutil.copy(aged.older_database(name), data_dir / "member/snap/db")
    else:
        ALL_KINDS[kind](data_dir, random.Random(seed))


def _freshness(aged, state, key):
    """Return the position of a key's record in its history, or -1 if etcd never served that record."""
    record, versions = state.keys.get(key), aged.history.get(key, [(0, None)])
    # A key can be absent several times. Only a deletion that the state has reached explains its absence.
    positions = (
        position
        for position, (revision, known) in enumerate(versions)
        if known == record and (record or position == 0 or revision <= state.revision)
    )
    return max(positions, default=-1)


def regressions(aged, result, baseline):
    """Name everything that is right in `baseline`, and older, wrong or missing in `result`."""
    expected, worse = aged.state, []
    for key in sorted({*baseline.keys, *result.keys}):
        right, before, after = (state.keys.get(key) for state in (expected, baseline, result))
        # After a gap in the WAL, the last value with a wrong version is still better than an old value.
        gains_value = right and after and after.value == right.value and before != right
        # The files of a deposed leader cannot show whether the others committed its last entries.
        if after in (right, before) or gains_value or key.startswith(LAST_TAIL):
            continue
        if _freshness(aged, result, key) < _freshness(aged, baseline, key):
            worse.append(f"{key!r} is {after}, not {before}")
    for field in ("leases", "users", "roles"):
        right, before, after = (getattr(state, field) for state in (expected, baseline, result))
        # A lease may have been granted after the baseline, and revoked after the result.
        names = right if field == "leases" and result.revision > baseline.revision else {*right, *after}
        worse += [
            f"{field}: {name}" for name in names if right.get(name) == before.get(name) != after.get(name)
        ]
    if expected.authentication == baseline.authentication != result.authentication:
        worse.append("authentication")
    if result.revision < baseline.revision <= expected.revision:
        worse.append(f"revision {result.revision}, not {baseline.revision}")
    return worse


def judge(aged, data_dir, verdict, snapshot):
    """Judge the snapshot that was salvaged from `data_dir`. etcd runs next to the snapshot."""
    work, database = snapshot.parent, data_dir / "member/snap/db"
    result, baseline, faults = None, None, []
    if database.exists():
        with contextlib.suppress(*_NOT_SERVED):
            baseline = served_state(work / "alone", aged.version, database, "--skip-hash-check")
    if verdict != NOTHING:
        try:
            result = served_state(work / "served", aged.version, snapshot)
        except _NOT_SERVED as error:
            faults.append(f"etcd cannot serve the result: {error}")
    elif baseline and baseline.keys:
        faults.append(f"nothing was saved, but etcd serves {len(baseline.keys)} keys from the database alone")
    differences = aged.state.differences(result, ignore=["v2"]) if result else ["no result"]
    if verdict == "complete" and differences:
        faults.append('"complete" is wrong')
    if result and baseline and (worse := regressions(aged, result, baseline)):
        faults.append(f"worse than the database alone in {len(worse)} places: {'; '.join(worse[:3])}")
    return Judgment(verdict, result, baseline, differences, faults)

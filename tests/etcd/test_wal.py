"""The end of generated WALs. This does not prove that etcd agrees; tests/ops/actions/recovery does."""

import random

import pytest

from etcdtui.etcd.salvage.read_wal import _records
from etcdtui.etcd.storage.database import File
from etcdtui.etcd.storage.wal import (
    ENTRY,
    STATE,
    added_members,
    commit_record,
    find_damage,
    read_wal,
)
from etcdtui.model.wire import decode, encode
from tests.etcd.encoded import wal_of

NAME = "0000000000000000-0000000000000000.wal"
MEMBERSHIP_CHANGE = 1


def entry(term, index, kind=0, size=10):
    return ENTRY, encode((1, kind), (2, term), (3, index), (4, b"x" * size))


def file_of(content, preallocated=200_000):
    content += bytes(preallocated)

    def read(parts):
        return [content[first * 512 : (first + count) * 512] for first, count in parts]

    return File(read, NAME, len(content))


def record_for(content, committed):
    return commit_record(file_of(content), NAME, committed)


@pytest.mark.parametrize("seed", range(30))
def test_record_commits_the_final_log_up_to_a_membership_change(seed, tmp_path):
    generator = random.Random(seed)
    records, kinds, term, committed = [], [], 2, 0
    for _ in range(generator.randrange(1, 120)):
        if generator.random() < 0.1:
            # A new leader overwrites some uncommitted entries.
            term += 1
            del kinds[generator.randint(committed, len(kinds)) :]
        kinds.append(MEMBERSHIP_CHANGE if generator.random() < 0.03 else 0)
        records.append(entry(term, len(kinds), kinds[-1], generator.choice([1, 100, 9000])))
        if generator.random() < 0.1:
            committed = generator.randint(committed, len(kinds))
            records.append((STATE, encode((1, term), (3, committed))))
    expected = [*kinds, MEMBERSHIP_CHANGE].index(MEMBERSHIP_CHANGE, committed)
    content = wal_of(records)

    record = record_for(content, committed)

    if expected == committed:
        assert record is None
        return
    assert (record.offset, record.last_index) == (len(content), expected)
    (tmp_path / NAME).write_bytes(content + record.frame)
    with (tmp_path / NAME).open("rb") as stream:
        *_, (kind, data, _) = _records(stream.fileno(), len(content + record.frame))
    assert (kind, decode(data)[3]) == (STATE, expected)


@pytest.mark.parametrize("seed", range(200))
def test_record_replaces_a_torn_write(seed):
    generator = random.Random(seed)
    sizes = [generator.choice([1, 100, 700, 9000, 70_000]) for _ in range(generator.randint(3, 8))]
    records = [entry(2, index, size=size + generator.randrange(512)) for index, size in enumerate(sizes, 1)]
    synced, whole = wal_of(records[:-1]), wal_of(records)
    borders = [len(synced), *(at for at in range(0, len(whole) - 8, 512) if at > len(synced))]
    at = generator.choice([generator.choice(borders), *borders[:2]])
    hole = 512 - at % 512
    file = generator.choice(
        [file_of(whole[:at]), file_of(whole[:at], 0), file_of(whole[:at] + bytes(hole) + whole[at + hole :])]
    )
    record = commit_record(file, NAME, generator.randrange(len(records) - 1))
    assert (record.offset, record.last_index) == (len(synced), len(records) - 1)
    assert read_wal(file, NAME)[0][2:] == (2, len(records) - 1)
    assert find_damage(file) is None


def test_value_of_zeros_is_not_a_torn_write():
    content = wal_of([entry(2, 1), (ENTRY, encode((2, 2), (3, 2), (4, bytes(2000))))])
    assert record_for(content, 1).last_index == 2


def test_damage_before_later_entries_is_not_overwritten():
    start = wal_of([entry(2, 1), entry(2, 2)])
    whole = wal_of([entry(2, 1), entry(2, 2), entry(2, 3), entry(2, 4)])
    assert record_for(whole, 1).offset == len(whole)
    assert record_for(start + b"\xff" * 8 + whole[len(start) + 8 :], 1) is None


@pytest.mark.parametrize("seed", range(30))
def test_added_members_are_those_of_the_final_log_after_the_applied_index(seed):
    generator = random.Random(seed)
    records, log, term = [], [], 2
    for number in range(generator.randrange(1, 120)):
        if generator.random() < 0.1:
            term += 1
            del log[max(0, len(log) - generator.randrange(5)) :]
        # Add a voter, remove, update, add a learner. None is a write that looks like an addition.
        change = generator.choice([0, 1, 2, 3, None, None])
        member = b"%d" % number * generator.choice([1, 100, 5000])
        log.append(member if change in (0, 3) else None)
        kind, data = int(change is not None), encode((1, 5), (2, change or 0), (3, 7), (4, member))
        records.append((ENTRY, encode((1, kind), (2, term), (3, len(log)), (4, data))))
    applied = generator.randint(0, len(log))
    assert added_members(file_of(wal_of(records)), applied) == list(filter(None, log[applied:]))


def test_only_damage_before_later_frames_is_reported():
    start = wal_of([entry(2, 1), entry(2, 2)])
    whole = wal_of([entry(2, index) for index in range(1, 5)])
    assert find_damage(file_of(start + b"\xff" * 8 + whole[len(start) + 8 :])) == len(start)
    assert find_damage(file_of(start[:-12] + bytes(24) + whole[len(start) + 12 :])) == len(start)
    assert find_damage(file_of(whole)) is None
    assert find_damage(file_of(whole, 0)) is None
    assert find_damage(file_of(whole + b"\xff" * 100)) is None

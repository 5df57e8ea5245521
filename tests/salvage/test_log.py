"""Reads generated WALs and ranks their ends. This does not prove that etcd agrees; tests/aged does."""

import contextlib
import random

import pytest

from etcdtui.etcd.salvage.position import LogPosition
from etcdtui.etcd.salvage.read_wal import Wal
from etcdtui.etcd.salvage.requests import PUT
from etcdtui.etcd.storage.wal import ADD_LEARNER, ADD_VOTER, CONF_CHANGE, ENTRY, REMOVE_MEMBER, STATE
from etcdtui.model.wire import encode
from tests.etcd.encoded import wal_of


def loaded(directory, content):
    directory.mkdir(exist_ok=True)
    (directory / "0.wal").write_bytes(content)
    wal = Wal(directory / "wal.sqlite")
    wal.load([directory / "0.wal"])
    return contextlib.closing(wal)


def history(generator, term_steps):
    """Return the records of a log whose uncommitted entries are often overwritten, and the final log."""
    records, log, term, committed = [], [], 2, 0
    for number in range(200):
        if generator.random() < 0.1 and number < 170:
            term += generator.choice(term_steps)
            del log[generator.randint(committed, len(log)) :]
        log.append(encode((PUT, encode((1, b"key %d" % number)))))
        records.append((ENTRY, encode((2, term), (3, len(log)), (4, log[-1]))))
        if generator.random() < 0.2:
            committed = generator.randint(committed, len(log))
            records.append((STATE, encode((1, term), (3, committed))))
    return records, dict(enumerate(log, 1))


@pytest.mark.parametrize("seed", range(10))
def test_new_leader_and_force_new_cluster_both_overwrite_entries(seed, tmp_path):
    records, log = history(random.Random(seed), (0, 1))
    with loaded(tmp_path, wal_of(records)) as wal:
        assert dict(wal.writes(0, 999)) == log
        assert wal.last == len(log) and wal.forced


@pytest.mark.parametrize("seed", range(10))
def test_damage_never_brings_back_an_overwritten_entry(seed, tmp_path):
    generator = random.Random(seed)
    records, log = history(generator, (1,))
    for attempt in range(10):
        content = bytearray(wal_of(records))
        at = generator.randrange(len(content) - 1000)
        content[at : at + 512] = generator.choice((bytes, generator.randbytes))(512)
        with loaded(tmp_path / str(attempt), content) as wal:
            assert dict(wal.writes(0, 999)).items() <= log.items()
            assert wal.damaged and wal.last == len(log)


def test_removed_learners_and_uncommitted_removals_leave_the_voters(tmp_path):
    changes = [(ADD_VOTER, 1), (ADD_VOTER, 2), (ADD_LEARNER, 3), (REMOVE_MEMBER, 3), (REMOVE_MEMBER, 2)]
    records = [
        (ENTRY, encode((1, CONF_CHANGE), (2, 2), (3, index), (4, encode((2, kind), (3, member)))))
        for index, (kind, member) in enumerate(changes, 1)
    ]
    with loaded(tmp_path, wal_of([*records, (STATE, encode((1, 2), (3, 4)))])) as wal:
        assert wal.voters(set(), 0) == {1, 2}


@pytest.mark.parametrize(
    ("winner", "loser"),
    [
        pytest.param((3, 15, 15, ()), (2, 20, 10, ()), id="later term beats a deposed leader"),
        pytest.param((3, 16, 15, ()), (3, 15, 15, ()), id="longer log in the same term"),
        pytest.param((0, 30, 30, ()), (3, 20, 20, ()), id="database without a term"),
        pytest.param((2, 90, 90, ()), (5, 12, 12, ()), id="member that restarted empty"),
        pytest.param((2, 12, 12, (2,)), (9, 90, 90, ()), id="member that missed a recovery"),
    ],
)
def test_rank(winner, loser):
    both = [LogPosition(7, 1, *winner), LogPosition(7, 2, *loser)]
    assert both[0].rank(both) > both[1].rank(both)

"""Damage that leaves a valid tree is reported, in a compacted store whose WAL does not reach back."""

import random
import signal
import struct

import pytest

from etcdtui.errors import NodeError
from etcdtui.etcd.salvage.rescue import Completeness, rescue
from etcdtui.etcd.salvage.store import revision_key
from etcdtui.ops.shared.recovery.member_files import find_files
from tests.salvage.damage import BRANCH, PAGE, STRUCTURE_KINDS, used_pages
from tests.salvage.fuzz import no_etcd
from tests.salvage.members import member
from tests.salvage.samples import Writer, copy_data, pb, serving, wal_ends_at_a_sector_boundary
from tests.salvage.trial import read_values
from tests.support.etcd import running
from tests.support.tools import CURRENT, OLD
from tests.support.waiting import wait_until

AT_EXIT = "--backend-batch-interval=1h"
"""Puts the writes into the last transaction, so that the previous one has other pages."""
LARGE = random.Random(1).randbytes(3 * PAGE)


def put(writer, key, value):
    writer.put(pb.PutRequest(key=key, value=value))


def make_store(root, flush=AT_EXIT):
    """Return a restored member's directory and its values. Only the writes to /new/ are in its WAL."""
    with member(root) as (cluster, writer, _):
        for number in range(100, 160):
            put(writer, b"/app/key-%d" % number, b"%0100d" % number)
        put(writer, b"/large", LARGE)
        put(writer, b"/zeros", bytes(3 * PAGE) + b"end")
        cluster.etcdctl("compact", str(writer.revision), "--physical")
        put(writer, b"/app/key-105", b"updated")
        cluster.etcdctl("del", "/app/key-106")
        cluster.etcdctl("snapshot", "save", str(root / "first.db"))
    with serving(root / "restored", CURRENT, root / "first.db", flush) as cluster:
        writer = Writer(cluster.urls[0], random.Random(1)).connect()
        with writer.channel:
            for name in (b"first", b"second", b"third"):
                put(writer, b"/new/" + name, b"value of " + name)
            put(writer, b"/new/last", b"value of last")
            values = writer.read_values()
        # Unlike a kill, this commits the last writes to the database.
        cluster.procs[0].signal(signal.SIGTERM)
        wait_until(lambda: not cluster.procs[0].alive(), "etcd exits")
    data_dir = cluster.procs[0].data_dir
    return (
        make_store(root / "again", flush) if wal_ends_at_a_sector_boundary(data_dir) else (data_dir, values)
    )


@pytest.fixture(scope="module")
def original(tmp_path_factory):
    return make_store(tmp_path_factory.mktemp("evidence"))


class Copy:
    def __init__(self, original, work):
        self.data_dir, self.values = copy_data(original[0], work / "data"), original[1]
        self.path, self.output = self.data_dir / "member/snap/db", work / "out.db"
        self.data = bytearray(self.path.read_bytes())
        self.pages = used_pages(self.data)

    def find(self, text):
        """Return the offset of a text in a page that is in use."""
        return next(found for at, *_ in self.pages if (found := self.data.find(text, at, at + PAGE)) >= 0)

    def page_of(self, text):
        return self.find(text) // PAGE * PAGE

    @property
    def branch(self):
        return next(at for at, kind, _ in self.pages if kind == BRANCH)

    @property
    def key_root(self):
        """The offset of the reference to the root page of the keys."""
        return self.find(b"key" + struct.pack("<Q", self.branch // PAGE)) + 3

    def salvage(self):
        """Return the report, and whether the keys are exact."""
        self.path.write_bytes(self.data)
        rescued = rescue(find_files(self.data_dir), self.output, no_etcd)
        return rescued, read_values(self.output) == self.values


@pytest.fixture
def copy(original, tmp_path):
    return Copy(original, tmp_path)


def test_undamaged_store_gets_no_warning(copy):
    rescued, is_exact = copy.salvage()
    assert (rescued.verdict, rescued.damage, is_exact) == (Completeness.NO_LOSS_FOUND, (), True)


REPAIRABLE = {
    "leaf count": lambda copy: copy.page_of(b"/app/key-120") + 10,
    "leaf type": lambda copy: copy.page_of(b"/app/key-120") + 8,
    "leaf ID": lambda copy: copy.page_of(b"/app/key-120"),
    "leaf overflow": lambda copy: copy.page_of(LARGE[:20]) + 12,
    "element offset": lambda copy: copy.page_of(b"/app/key-120") + 16 * 3 + 4,
    "element size": lambda copy: copy.page_of(b"/app/key-120") + 16 * 3 + 12,
    "branch count": lambda copy: copy.branch + 10,
    "branch type": lambda copy: copy.branch + 8,
    "revision": lambda copy: copy.find(revision_key(22) + b"\x0a") + 6,
    "tombstone mark": lambda copy: copy.find(b"t\x0a\x0c/app/key-106"),
    "root count": lambda copy: copy.pages[0][0] + 10,
    "bucket name": lambda copy: copy.find(b"authUsers") + 5,
    "inline count": lambda copy: copy.find(b"members" + bytes(16)) + 7 + 16 + 10,
}


@pytest.mark.parametrize("place", REPAIRABLE)
def test_flipped_bit_in_the_structure_is_found_and_loses_no_key(copy, place):
    offset = REPAIRABLE[place](copy)
    for bit in (1, 2, 4, 16):
        copy.data[offset] ^= bit
        rescued, is_exact = copy.salvage()
        assert rescued.damage and is_exact, bit
        copy.data[offset] ^= bit


@pytest.mark.parametrize(
    ("text", "offset"),
    [
        pytest.param(b"/app/key-120", 11, id="name of another key"),
        pytest.param(b"/app/key-105\x10\x07\x18\x07", 1, id="name of a key that was updated"),
        pytest.param(b"t\x0a\x0c/app/key-106", 4, id="name of a deleted key"),
        pytest.param(b"value of second", 0, id="value that the WAL has"),
        pytest.param(b"/new/second", 1, id="name that the WAL has"),
    ],
)
def test_changed_record_is_reported(copy, text, offset):
    while (at := copy.data.find(text)) >= 0:
        copy.data[at + offset] ^= 1
    rescued, is_exact = copy.salvage()
    assert (rescued.verdict, is_exact) == (Completeness.INCOMPLETE, False) and rescued.holes


def test_erased_sector_in_a_value_is_reported(copy):
    at = copy.find(LARGE[:20]) // 512 * 512 + PAGE + 1024
    at += 512 * (at % PAGE == 0)
    # If etcd has flushed between two writes, a free page can have an intact copy.
    has_copy = copy.data.count(copy.data[at : at + 512]) > 1
    copy.data[at : at + 512] = bytes(512)
    rescued, is_exact = copy.salvage()
    assert rescued.verdict == Completeness.INCOMPLETE or (has_copy and is_exact)


def test_bucket_that_refers_to_one_of_its_leaves_is_found(copy):
    leaf = copy.page_of(b"/app/key-101") // PAGE
    struct.pack_into("<Q", copy.data, copy.key_root, leaf)
    rescued, is_exact = copy.salvage()
    assert rescued.damage and is_exact


def test_wrong_leaf_is_reported_also_if_both_transactions_refer_to_it(tmp_path):
    copy = Copy(make_store(tmp_path / "store", "--backend-batch-limit=1"), tmp_path)
    struct.pack_into("<Q", copy.data, copy.key_root, copy.page_of(b"/app/key-101") // PAGE)
    rescued, is_exact = copy.salvage()
    assert rescued.damage and (is_exact or rescued.holes)


@pytest.mark.parametrize("entries", [1, 4])
def test_wrong_consistent_index_is_reported(copy, entries):
    copy.data[copy.find(b"consistent_index") + 16 + 7] -= entries
    assert "does not match the WAL" in copy.salvage()[0].holes[0]


def test_lost_last_record_is_found(copy):
    page = copy.page_of(b"value of last")
    copy.data[page + 10] -= 1
    at = page + 16 * (copy.data[page + 10] + 1)
    end = copy.find(b"value of third") + len(b"value of third")
    # Rewrite the page as bbolt wrote it before the last put.
    copy.data[at : page + PAGE] = copy.data[at + 16 : end].ljust(page + PAGE - at, b"\0")
    for offset in range(page + 20, at, 16):
        struct.pack_into("<I", copy.data, offset, struct.unpack_from("<I", copy.data, offset)[0] - 16)
    rescued, is_exact = copy.salvage()
    assert rescued.damage and (is_exact or rescued.holes)


def test_reference_to_any_other_page_never_hides_a_loss(copy):
    """A free page can be an earlier version of the right one."""
    for offset in (copy.key_root, copy.branch + 16 * 2 + 8):
        right = copy.data[offset]
        for number in range(2, max(copy.pages)[0] // PAGE + 2):
            copy.data[offset] = number
            rescued, is_exact = copy.salvage()
            assert is_exact or rescued.holes, number
        copy.data[offset] = right


def test_invalid_member_id_is_left_out(copy):
    """`etcdutl snapshot restore` panics on it."""
    key = copy.find(b'{"id":') - 1
    copy.data[:] = copy.data.replace(copy.data[key - 8 : key + 7], copy.data[key - 8 : key] + b'r{"id":')
    assert copy.salvage()[0].damage
    assert b'r{"id":' not in copy.output.read_bytes()


def test_wrong_compaction_revision_is_found(copy):
    copy.data[copy.find(b"scheduledCompactRev") + 19 + 5] ^= 1
    rescued, _ = copy.salvage()
    assert rescued.losses or rescued.revision < 100


def test_browsing_does_not_skip_the_keys_after_a_wrong_count(copy):
    copy.data[REPAIRABLE["leaf count"](copy)] -= 1
    copy.path.write_bytes(copy.data)
    with pytest.raises(NodeError, match="wrong number of elements"):
        read_values(copy.data_dir)


@pytest.mark.parametrize("kind", STRUCTURE_KINDS)
def test_seeded_bit_in_the_structure_never_hides_a_loss(copy, kind):
    intact = bytes(copy.data)
    for seed in range(15):
        copy.path.write_bytes(intact)
        STRUCTURE_KINDS[kind](copy.data_dir, random.Random(seed))
        copy.data = copy.path.read_bytes()
        rescued, is_exact = copy.salvage()
        assert is_exact or rescued.verdict == Completeness.INCOMPLETE, seed


def test_wal_repairs_the_first_transaction_after_a_restore(tmp_path):
    """etcd 3.4 adds the restored member to the database only in that transaction."""
    snapshot = tmp_path / "first.db"
    with running(tmp_path / "first", 1, OLD, heartbeat_ms=10, election_ms=100) as cluster:
        writer = Writer(cluster.urls[0], random.Random(1)).connect()
        with writer.channel:
            for number in range(60):
                put(writer, b"/app/key-%d" % number, b"%0100d" % number)
        cluster.etcdctl("snapshot", "save", str(snapshot))
    with serving(tmp_path / "restored", OLD, snapshot, AT_EXIT) as cluster:
        writer = Writer(cluster.urls[0], random.Random(1)).connect()
        with writer.channel:
            put(writer, b"/new/first", b"value")
            values = writer.read_values()
        cluster.procs[0].signal(signal.SIGTERM)
        wait_until(lambda: not cluster.procs[0].alive(), "etcd exits")
    copy = Copy((cluster.procs[0].data_dir, values), tmp_path)
    copy.data[REPAIRABLE["branch count"](copy)] ^= 1
    rescued, is_exact = copy.salvage()
    assert rescued.damage and is_exact

"""The proofs that allow retention to delete a snapshot. The records are made up."""

import cProfile
import json
import pstats
import random
from dataclasses import asdict, replace
from pathlib import Path
from types import SimpleNamespace

import pytest

from etcdtui.etcd.values import HashKv
from etcdtui.model.identity import STATEFULSET
from etcdtui.model.location import Location
from etcdtui.model.unknown import Unknown
from etcdtui.ops.shared.backups import series
from etcdtui.ops.shared.backups.ownership import read_store_revision
from etcdtui.ops.shared.backups.retention import Kept, decide, reasons
from etcdtui.ops.shared.backups.series import link_to
from etcdtui.ops.shared.backups.snapshots import Origin, Saved, V2Record, Witness, parse_origin
from etcdtui.providers import machine

HOST = Location((("peer", "db#1 /var/lib/etcd"),), (("host", "10.0.0.1:22"),))
CLONE = replace(HOST, addresses=(("host", "10.0.0.2:22"),))
PODS = Location(((STATEFULSET, "db/etcd 5f3a"),))


def record(started: float | None, seen: float, location: Location = HOST, **changes) -> Origin:
    witness = replace(Witness("laptop", "a1", started, seen, is_direct=True), **changes)
    return Origin("prod", "c1", "n1", "3.6.0", seen, 1, "00", revision=9, location=location, witness=witness)


class Folder:
    """Saves records as the store does. A snapshot is known by its position, counted from 0."""

    def __init__(self, *of_earlier_versions: Origin) -> None:
        self.saved = [
            Saved(Path(f"{n}.db"), replace(o, number=n + 1)) for n, o in enumerate(of_earlier_versions)
        ]
        self.count = len(self.saved)

    def save(self, origin: Origin, keep: int = 1, history: HashKv | None = None) -> dict[int, Kept | None]:
        origin = replace(origin, number=self.count + 1)
        link = replace(link_to(self.saved, origin, lambda _revision: history), keep=keep)
        stored = parse_origin(json.dumps(asdict(replace(origin, link=link))).encode())
        self.saved.append(Saved(Path(f"{self.count}.db"), stored))
        self.count += 1

        decision = decide(self.saved, self.saved[-1].path, keep, 0, 0)
        files = {item.path: item for item in (*self.saved, *decision.linked)}
        self.saved = [item for path, item in files.items() if path not in decision.expired]
        kept = reasons(self.saved)
        return {int(item.path.stem): kept.get(item.path) for item in self.saved}


def night(number: int, revision: int = 0, name: str = "prod", **changes) -> Origin:
    """A save after a restart and a compaction, through a new tunnel."""
    tunnel = Location(addresses=(("endpoint", f"127.0.0.1:{number}"),))
    origin = record(number * 1000.01 + 1, number * 1000 + 500, tunnel, is_direct=False, **changes)
    return replace(origin, cluster=name, revision=revision or 100 + number, keys=1)


NEW = record(500.25, 900)


@pytest.mark.parametrize("has_link", [True, False])
@pytest.mark.parametrize(
    ("earlier", "reason"),
    [
        pytest.param(record(500.25, 600, CLONE, saver="colleague"), None, id="same process"),
        pytest.param(
            replace(record(500.25, 600, CLONE), cluster="alias"), None, id="same process, other name"
        ),
        pytest.param(record(100.5, 400), None, id="restarted"),
        pytest.param(record(100.5, 501), None, id="restarted within a second"),
        pytest.param(record(100.5, 600, member="b2"), None, id="other member"),
        pytest.param(record(499.25, 600), None, id="clock was set"),
        pytest.param(record(None, 400), None, id="no metrics"),
        pytest.param(record(100.5, 400, is_direct=False, history=77), None, id="forwarded, same history"),
        pytest.param(record(100.5, 400, history=78), Kept.OTHER_DATA, id="other history"),
        pytest.param(record(100.5, 400, is_direct=False), Kept.DOUBT, id="forwarded, unknown history"),
        pytest.param(record(100.5, 600), Kept.TWIN, id="ran at the same time"),
        pytest.param(record(100.5, 400, CLONE), Kept.DOUBT, id="another address"),
        pytest.param(replace(record(100.5, 400, CLONE, history=77), cluster="vm2"), Kept.TWIN, id="clone"),
        pytest.param(record(100.5, 400, saver="clone"), Kept.DOUBT, id="saved from elsewhere"),
        pytest.param(replace(NEW, witness=Witness()), Kept.DOUBT, id="no witness"),
    ],
)
def test_proof(earlier, reason, has_link):
    folder = Folder() if has_link else Folder(earlier)
    if has_link:
        folder.save(earlier)
    assert folder.save(NEW, history=HashKv(77, -1, 9)) == ({0: reason, 1: None} if reason else {1: None})


def test_twin_keeps_all_snapshots_of_its_process():
    assert list(Folder(record(100.5, 200), record(100.5, 600)).save(NEW)) == [0, 1, 2]


def test_restart_does_not_settle_which_of_two_twins_runs_now():
    assert list(Folder(record(100.5, 300), record(200.75, 400)).save(NEW)) == [0, 1, 2]


def test_twin_stays_after_the_old_record_that_showed_it_is_deleted():
    twin = record(100.5, 200, CLONE), record(100.5, 300, CLONE)
    folder = Folder(*twin, record(200.75, 400), record(500.25, 600))
    for seen in (700, 800, 900):
        kept = folder.save(record(500.25, seen), keep=2)
    assert kept == {0: Kept.TWIN, 1: Kept.TWIN, 5: None, 6: None}


@pytest.mark.parametrize(
    ("second", "is_one_cluster"),
    [
        pytest.param(record(100.5, 401), True, id="record and a cron job"),
        pytest.param(record(200.75, 401), False, id="two processes of one member"),
        pytest.param(record(200.75, 401, member="b2", saver="clone"), False, id="saved by a clone"),
    ],
)
def test_first_two_saves_at_once(second, is_one_cluster):
    folder = Folder()
    folder.save(record(100.5, 400))
    unaware = Folder()
    unaware.save(second)
    folder.saved.append(Saved(Path("1.db"), unaware.saved[0].origin))
    folder.count = 2

    assert bool(decide(folder.saved, Path("1.db"), 1, 0, 0).doubtful) is not is_one_cluster
    assert list(folder.save(NEW)) == ([2] if is_one_cluster else [0, 1, 2])


def test_unknown_processes_are_not_equal():
    assert list(Folder(record(None, 400, saver="clone")).save(record(None, 900))) == [0, 1]


def test_uid_of_a_statefulset_is_enough():
    assert list(Folder(record(100.5, 400, PODS, saver="colleague")).save(record(500.25, 900, PODS))) == [1]


def at_port(port: int, origin: Origin) -> Origin:
    return replace(origin, location=night(port).location)


@pytest.mark.parametrize("name", ["prod", "127.0.0.1:310{}"])
@pytest.mark.parametrize("has_one_port", [True, False])
def test_each_doubtful_snapshot_stays(name, has_one_port):
    def saved(n, **changes):
        origin = night(n, name=name.format(n), **changes)
        return at_port(1, origin) if has_one_port else origin

    folder = Folder(*map(saved, range(15)))
    for n in range(15, 25):
        kept = folder.save(saved(n, saver=f"job-{n}"), keep=2)
        assert kept == {**dict.fromkeys(range(n - 1), Kept.DOUBT), n - 1: None, n: None}


@pytest.mark.parametrize("has_location", [True, False])
@pytest.mark.parametrize("port", [0, 32000])
def test_twin_behind_a_port_forward_does_not_delete_the_only_snapshot(has_location, port):
    production = night(0, name="127.0.0.1:31000")
    folder = Folder(production if has_location else replace(production, location=Location()))
    for n in range(1, 15):
        # Staging restarts once.
        staging = replace(night(1 if n < 5 else 5, name="127.0.0.1:32000"), time=n, revision=100 + n)
        kept = folder.save(at_port(port, staging))
    assert kept == {0: Kept.DOUBT, 4: Kept.DOUBT, 14: None}


def test_doubt_ends_when_the_same_process_is_saved_again():
    folder = Folder()
    for n, member in enumerate(("a1", "b2", "a1", "b2", "a1")):
        kept = folder.save(record(100.5, 200 + n, member=member, is_direct=False))
    assert kept == {3: Kept.DOUBT, 4: None}


@pytest.mark.parametrize(
    ("flaw", "reason"),
    [({"suspicion": "corrupt"}, Kept.TRUSTED), ({"v2": V2Record(is_complete=False)}, Kept.V2_KEYS)],
)
def test_flawed_snapshots_do_not_replace_the_last_good_one(flaw, reason):
    good = replace(NEW, v2=V2Record(1, 100))
    folder = Folder()
    for origin in (good, good, replace(good, **flaw), replace(good, **flaw)):
        kept = folder.save(origin)
    assert kept == {1: reason, 3: None}
    assert folder.save(good) == {4: None}


@pytest.mark.parametrize(
    ("second", "doubtful"),
    [
        pytest.param(record(100.5, 300, CLONE), [1], id="the same process at a new address"),
        pytest.param(record(250.75, 300, CLONE), [0, 1], id="perhaps another cluster"),
    ],
)
def test_later_doubt_keeps_one_snapshot_of_each_possible_cluster(second, doubtful):
    folder = Folder()
    folder.save(record(100.5, 200), keep=3)
    folder.save(second, keep=3)

    for seen in (600, 700, 800, 900):
        kept = folder.save(record(500.25, seen, saver="colleague"), keep=3)
    assert kept == {**dict.fromkeys(doubtful, Kept.DOUBT), 3: None, 4: None, 5: None}


@pytest.mark.parametrize(("revision", "kept"), [(110, {1: None}), (50, {0: Kept.LOSS, 1: None})])
def test_member_revision_tells_a_compaction_from_a_loss(revision, kept):
    """etcd 3.4 compacts the last deletions away, so the newest key of a snapshot can be old."""
    folder = Folder()
    folder.save(replace(record(100.5, 400), revision=100, keys=1))
    assert folder.save(replace(record(500.25, 900, revision=revision), revision=2, keys=1)) == kept


def test_compaction_in_the_records_of_an_earlier_version_is_no_loss():
    folder = Folder(*(replace(record(500.25, 600 + n), revision=rev) for n, rev in enumerate((5, 2, 8, 2))))
    assert folder.save(NEW) == {4: None}


@pytest.mark.parametrize(
    "make",
    [
        pytest.param(lambda n: replace(record(0.25, n + 1), revision=n + 1), id="one process"),
        pytest.param(night, id="restarts"),
        pytest.param(lambda n: night(n, name=f"cluster-{n}"), id="many clusters"),
        pytest.param(lambda n: night(n, revision=1 + n % 3), id="many losses"),
    ],
)
def test_work_grows_linearly_with_the_records_of_an_earlier_version(make, monkeypatch):
    # The work for a record grows until these limits are reached.
    for limit in ("_MAX_DERIVED_CANDIDATES", "_MAX_ENDINGS", "_RECENT"):
        monkeypatch.setattr(series, limit, 3)

    def count_calls(count):
        folder = Folder(*map(make, range(count)))
        with cProfile.Profile() as profile:
            folder.save(make(count), keep=count - 1)
        return pstats.Stats(profile).total_calls

    assert count_calls(160) < 2.2 * count_calls(80)


def test_hosts_replaced_in_turn_keep_one_series():
    folder = Folder()
    for n, hosts in enumerate(("abc", "xbc", "xyc", "xyz", "xyz")):
        location = Location(tuple(zip("123", hosts, strict=True)), tuple(("host", host) for host in hosts))
        kept = folder.save(record(100.5, 200 + n, location, member=str(n)), keep=3)
    assert list(kept) == [2, 3, 4]


def test_other_name_behind_the_same_tunnel_is_not_pruned():
    folder = Folder(night(0), night(1), night(2))
    assert list(folder.save(replace(night(3, name="staging"), location=night(2).location))) == [0, 1, 2, 3]


@pytest.mark.parametrize(
    ("after", "reason"),
    [
        (night(3, revision=5), Kept.LOSS),
        (night(3, raft=(2, 4)), Kept.RESTORE),
        (night(3, first_keys=((8, 2, 2),)), Kept.OTHER_DATA),
        (night(3, first_keys=((7, 2, 50),)), Kept.OTHER_DATA),
        (night(3, revision=102, history=2, compacted=50), Kept.OTHER_DATA),
    ],
)
def test_protection_outlasts_its_evidence(after, reason):
    folder = Folder()
    for n in range(3):
        folder.save(night(n, raft=(5, 200), first_keys=((7, 2, 2),), history=1, compacted=50), keep=3)
    folder.save(after)
    folder.save(night(4))
    # The operator deletes the first snapshot after the incident, and the last one before it.
    folder.saved = [item for item in folder.saved if item.path.stem not in ("2", "3")]
    for n in range(5, 9):
        kept = folder.save(night(n))
    assert kept == {0: reason, 1: reason, **dict.fromkeys((4, 5, 6, 7), Kept.DOUBT), 8: None}


def test_twin_among_the_records_of_an_earlier_version_is_found_by_its_hash():
    folder = Folder(night(0, history=78), night(1, history=77), night(2, history=77))
    assert folder.save(night(3), history=HashKv(77, -1, 9)) == {0: Kept.OTHER_DATA, 1: Kept.DOUBT, 3: None}
    for n in range(4, 8):
        assert folder.save(night(n))[0] is Kept.OTHER_DATA


@pytest.mark.parametrize("twins", [1, 2, 3])
def test_random_months_lose_no_data_and_stay_bounded(twins):
    """The clusters have one name and ID. Each has an early key of its own, and is compacted all the time."""
    for seed in range(15):
        rng = random.Random(seed)
        folder = Folder()
        clusters = [{"data": at, "revision": 9, "started": 1 + at / 7} for at in range(twins)]
        saves: dict[int, list[int]] = {}
        restarts = 0
        for n in range(40):
            at = rng.randrange(twins)
            cluster = clusters[at]
            event = rng.choices(["nothing", "restart", "wipe"], [12, 6, 1])[0]
            if event != "nothing":
                restarts += 1
                cluster["started"] = night(n).witness.started + 0.5
            if event == "wipe":
                cluster.update(data=10 + n, revision=9)
            cluster["revision"] += rng.choice([0, 5, 500])

            origin = night(n, cluster["revision"], first_keys=((cluster["data"], 2, 2),))
            origin = replace(origin, witness=replace(origin.witness, started=cluster["started"]))
            has_own_address = seed % 2
            kept = folder.save(replace(origin, location=night(at if has_own_address else n).location), keep=2)

            saves.setdefault(cluster["data"], []).append(n)
            assert all(set(numbers[-2:]) <= kept.keys() for numbers in saves.values()), seed
            assert list(kept.values()).count(None) <= 2, seed
            if twins == 1:
                # Only a restart causes a doubt.
                assert list(kept.values()).count(Kept.DOUBT) <= restarts, seed
                assert len(kept) <= 3 * len(saves) + restarts, seed
            elif has_own_address:
                assert len(kept) <= 4 * len(saves) + restarts, seed


@pytest.mark.parametrize("witness", [None, [], {"started": "x"}, {"started": 1e308}, {"member": []}])
def test_invalid_witness_makes_a_record_unreadable(witness):
    assert parse_origin(json.dumps(asdict(NEW)).encode()) == NEW
    assert isinstance(parse_origin(json.dumps({**asdict(NEW), "witness": witness}).encode()), Unknown)


def test_clone_differs_by_its_first_network_card(tmp_path, monkeypatch):
    monkeypatch.setattr(machine, "_INTERFACES", tmp_path)

    def with_card(name: str, index: int, address: str) -> str:
        (tmp_path / name / "device").mkdir(parents=True, exist_ok=True)
        (tmp_path / name / "ifindex").write_text(f"{index}\n")
        (tmp_path / name / "address").write_text(address)
        return machine.this_hardware()

    assert with_card("ens3", 2, "52:01") == with_card("enp9", 10, "52:00") != with_card("ens3", 2, "52:02")


@pytest.mark.parametrize(
    ("polled", "newest_key", "afterwards", "recorded"),
    [
        pytest.param(6, 2, 7, 6, id="compacted"),
        pytest.param(6, 2, 2, None, id="wiped since the poll"),
        pytest.param(6, 7, 7, None, id="written since the poll"),
        pytest.param(1, 0, 1, None, id="never written"),
    ],
)
def test_member_revision_is_recorded_only_if_the_member_still_has_it(
    polled, newest_key, afterwards, recorded
):
    api = SimpleNamespace(status=lambda _timeout: SimpleNamespace(revision=afterwards))
    assert read_store_revision(api, polled, newest_key) == recorded

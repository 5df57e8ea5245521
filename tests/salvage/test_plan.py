"""Salvages local clusters of real etcd through the plan engine."""

import os
from pathlib import Path

import pytest

from etcdtui.config.profiles import Snapshots
from etcdtui.errors import GuardRefused
from etcdtui.model.health import Remedy
from etcdtui.ops.arguments.recovery import REVISION_BUMP
from etcdtui.ops.shared.recovery.member_files import current_fingerprint
from etcdtui.providers.offline.data_dir import LocalFiles
from etcdtui.runtime.diagnosis.remedies import RemedyPlanner
from tests.providers.local.support import etcdctl
from tests.salvage.damage import PAGE
from tests.salvage.samples import wal_ends_at_a_sector_boundary
from tests.support.consoles import cluster, console, do, done, prepare, ready
from tests.support.notes import note_lines
from tests.support.tools import OLD_TOO
from tests.support.waiting import wait_until

pytestmark = pytest.mark.timeout(180)


def database_of(provider, name):
    return Path(provider.data.data_files(name).path) / "member/snap/db"


def damage_database(provider, name):
    with database_of(provider, name).open("r+b") as stream:
        os.pwrite(stream.fileno(), bytes(20 * PAGE), 2 * PAGE)


@pytest.mark.parametrize("version", OLD_TOO)
def test_only_member_is_salvaged_and_its_data_is_archived(tmp_path, version):
    with cluster(tmp_path / "c", 1, version) as provider, console(provider, tmp_path) as session:
        ready(session, 1)
        etcdctl(provider, "put", "color", "blue")
        stop = prepare(session, "salvage", "n1")
        assert "is serving clients" in session.execute(stop).message
        done(session.execute(stop, override="demo"))
        stale = prepare(session, "salvage", "n1")
        # Write again if the WAL ends at a sector boundary, where the verdict cannot be "complete".
        while True:
            done(do(session, "start-node", "n1"))
            etcdctl(provider, "put", "color", "red")
            provider.lifecycle.plan_kill("n1").run()
            wait_until(lambda: session.fresh(3).node("n1").run_state.has_ended, "n1 has exited")
            if not wal_ends_at_a_sector_boundary(Path(provider.data.data_files("n1").path)):
                break
        damage_database(provider, "n1")
        damaged = database_of(provider, "n1").read_bytes()
        assert "has changed since the review" in session.execute(stale).message
        plan = prepare(session, "salvage", "n1")
        assert plan.title.endswith(" from n1 (complete)")
        result = session.execute(plan)
        done(result)
        assert not Path(plan.steps[0].args.path).exists(), "the plain snapshot is deleted"
        assert "the files of n1 have not changed" in [step.text for step in result.step_results]
        assert etcdctl(provider, "get", "color", "--print-value-only").strip() == "red"
        assert session.fresh(3).answers[0].revision > REVISION_BUMP
        assert (provider.directory / f"aside/n1-{plan.id}/n1/member/snap/db").read_bytes() == damaged


def test_fingerprint_shows_a_write_that_keeps_the_sizes_and_times(tmp_path):
    (wal := tmp_path / "data/member/wal/0-0.wal").parent.mkdir(parents=True)
    fingerprints = []
    for number, content in enumerate((b"old\0", b"old\0", b"old!")):
        wal.write_bytes(content)
        os.utime(wal, (1, 1))
        fingerprints.append(current_fingerprint(LocalFiles(tmp_path / "data"), tmp_path / str(number)))
    assert fingerprints[0] == fingerprints[1] != fingerprints[2]


@pytest.mark.slow
def test_best_member_is_taken_once_the_quorum_is_gone(tmp_path):
    with cluster(tmp_path / "c") as provider, console(provider, tmp_path) as session:
        ready(session)
        etcdctl(provider, "put", "color", "blue")
        done(do(session, "stop-node", "n1"))
        damage_database(provider, "n1")
        with pytest.raises(GuardRefused, match="replace-member n1"):
            prepare(session, "salvage", "n1")
        etcdctl(provider, "put", "color", "red")
        done(do(session, "stop-all", override="demo"))
        refused = session.execute(prepare(session, "salvage", "n1"))
        assert "n2, n3 may be able to form a quorum" in refused.message
        refused = session.execute(prepare(session, "salvage", "n1", {"only": True}))
        assert "n2, n3 may be able to form a quorum" in refused.message
        planner = RemedyPlanner(session.fresh(3), provider, Snapshots())
        with pytest.raises(GuardRefused, match="n2, n3 may be able to form a quorum"):
            planner.plan(Remedy("salvage", "n1"))

        damage_database(provider, "n2")
        damage_database(provider, "n3")
        assert " from n1 " in prepare(session, "salvage", "n1", {"only": True}).title
        plan = prepare(session, "salvage", "n1")
        assert " from n1 " not in plan.title and "may be incomplete" in plan.title
        done(session.execute(plan))
        ready(session)
        assert etcdctl(provider, "get", "color", "--print-value-only").strip() == "red"


@pytest.mark.slow
def test_newest_wal_continues_the_intact_database_of_a_stale_member(tmp_path):
    with cluster(tmp_path / "c") as provider, console(provider, tmp_path) as session:
        ready(session)
        etcdctl(provider, "put", "old", "only in the databases")
        done(do(session, "snapshot-save", directory=str(tmp_path / "saved")))
        done(do(session, "restore", override="demo", snapshot=str(*(tmp_path / "saved").glob("*.db"))))
        done(do(session, "stop-node", "n1"))
        etcdctl(provider, "put", "new", "only in two WALs")
        done(do(session, "stop-all", override="demo"))
        for name in ("n2", "n3"):
            database_of(provider, name).unlink()
        holes = session.verdicts(prepare(session, "salvage", "n2", {"only": True}))
        assert any(verdict.loses_data and "may be incomplete" in verdict.reason for verdict in holes)

        plan = prepare(session, "salvage", "n2")
        assert "the database is from n1" in str(note_lines(plan))
        done(session.execute(plan))
        assert "databases" in etcdctl(provider, "get", "old") and "WALs" in etcdctl(provider, "get", "new")

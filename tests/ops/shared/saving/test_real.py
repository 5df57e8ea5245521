"""`snapshot save` on a real cluster, in which a follower's database has a changed value."""

import json
from pathlib import Path

import pytest

from etcdtui import exit_codes
from tests.cli.conftest import cli
from tests.support.etcd import raise_alarm, running

__all__ = ["cli"]


@pytest.mark.timeout(120)
def test_member_with_other_data_is_not_saved(cli, tmp_path):
    def save(*flags):
        done = cli("snapshot", "save", "--endpoints", ",".join(cluster.urls), "--file", str(file), *flags)
        return done.returncode, b"GOODVALUE" in file.read_bytes()

    file = tmp_path / "backups" / "etcd.db"
    with running(tmp_path / "c") as cluster:
        cluster.etcdctl("put", "balance", "GOODVALUE")
        assert save() == (exit_codes.DONE, True)

        # The first follower is the first choice.
        leader = cluster.leader()
        wrong = next(proc for proc in cluster.procs if proc is not leader)
        cluster.etcdctl("put", "later", "1")
        # A snapshot makes the member commit its database.
        cli(
            "snapshot", "save", "--endpoints", wrong.client_url, "--member", wrong.name, "--to", str(tmp_path)
        )
        wrong.kill()
        database = wrong.data_dir / "member/snap/db"
        database.write_bytes(database.read_bytes().replace(b"GOODVALUE", b"EVILVALUE"))
        wrong.start()
        cluster.wait_healthy()

        assert save() == (exit_codes.DONE, True)
        assert save("--member", wrong.name) == (exit_codes.REFUSED, True)
        members = json.loads(cluster.etcdctl("member", "list", "-w", "json"))["members"]
        raise_alarm(leader.client_url, next(m["ID"] for m in members if m["name"] == wrong.name), "CORRUPT")
        assert save() == (exit_codes.DONE, True)
        assert json.loads(Path(f"{file}.json").read_text())["confirmed_by"]
        assert len(list(file.parent.glob("*.db"))) == 1

        assert save("--member", wrong.name, "--accept-data-loss") == (exit_codes.DONE, False)
        assert any(b"GOODVALUE" in kept.read_bytes() for kept in file.parent.glob("*.db"))
        assert cli("snapshot", "verify", str(file)).returncode == exit_codes.WARNINGS

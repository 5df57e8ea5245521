"""The data operations on real hosts whose members have a ``--wal-dir``. The data is read back."""

from collections.abc import Iterator
from pathlib import Path

import pytest

from etcdtui.errors import EtcdtuiError
from tests.labs.hosts.lab import Lab
from tests.labs.hosts.opened import Seen, opened
from tests.labs.hosts.scenes import colors, put
from tests.labs.hosts.wal_cluster import MOUNT_POINT, WalCluster

pytestmark = [pytest.mark.timeout(600), pytest.mark.long]


@pytest.fixture
def separate(hosts: Lab) -> Iterator[WalCluster]:
    cluster = WalCluster(hosts, ("unit", "static", "process"), ("inside", "beside", "mount"))
    cluster.up()
    yield cluster
    for machine in (*hosts.nodes, hosts.spare):
        cluster.remove(machine)


def assert_whole(seen: Seen, cluster: WalCluster, color: str) -> None:
    seen.settled()
    assert colors(seen) == {color}
    for machine in cluster.lab.nodes:
        assert machine.run("ls", "-A", f"{cluster.data_of(machine)}/member").split() == ["snap"]
        assert ".wal" in machine.run("ls", cluster.wal_of(machine))


def save(seen: Seen, folder: Path) -> str:
    seen.done("snapshot-save", directory=str(folder))
    (file,) = folder.glob("*.db")
    return str(file)


def test_restore_replacement_and_recovery(separate: WalCluster, tmp_path: Path) -> None:
    lab = separate.lab
    with opened(lab, tmp_path) as seen:
        seen.settled()
        put(seen, b"blue")
        snapshot = save(seen, tmp_path / "saved")
        put(seen, b"red")
        seen.done("restore", override="lab", snapshot=snapshot)
        assert_whole(seen, separate, "blue")
        for machine in lab.nodes:
            assert machine.run(
                "sh", "-c", f"grep -l red {separate.data_of(machine)}.shelf-*/member/wal/*.wal"
            )

        # The WAL that is left must not become a part of the new member.
        seen.done("stop-node", "n3")
        lab["n3"].run("rm", "-r", f"{separate.data_of(lab['n3'])}/member")
        seen.done("replace-member", "n3")
        assert_whole(seen, separate, "blue")

        put(seen, b"green")
        for name in ("n1", "n2"):
            separate.stays_dead(lab[name])
        seen.until(lambda state: not state.leader_id)
        seen.done("recover-quorum", override="lab", node="n3")
        seen.settled(1)
        seen.done("scale", voters=3)
        assert_whole(seen, separate, "green")


def test_wal_on_a_mount_point_is_restored_but_takes_no_new_member(
    separate: WalCluster, tmp_path: Path
) -> None:
    machine = separate.lab["n3"]
    wal = separate.wal_of(machine)
    with opened(separate.lab, tmp_path) as seen:
        seen.settled()
        seen.done("stop-node", "n3")
        machine.run("sh", "-ec", f"mkdir /run/wal; cp -a {wal}/. /run/wal; mount --bind /run/wal {wal}")
        try:
            seen.done("start-node", "n3")
            seen.settled()
            put(seen, b"blue")
            snapshot = save(seen, tmp_path / "saved")
            put(seen, b"red")
            seen.done("restore", override="lab", snapshot=snapshot)
            assert_whole(seen, separate, "blue")

            seen.done("stop-node", "n3")
            with pytest.raises(EtcdtuiError, match="is a mount point"):
                seen.session.prepare("replace-member", seen.row("n3"), {})
        finally:
            machine.run("sh", "-c", f"umount -l {wal} {MOUNT_POINT}; rm -r /run/wal")

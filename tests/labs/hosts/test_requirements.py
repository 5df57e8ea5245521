"""Missing prerequisites on a new host are reported before the membership changes."""

from pathlib import Path

import pytest

from etcdtui.errors import NodeError
from tests.labs.hosts.clusters import OLDER, LabCluster
from tests.labs.hosts.lab import Lab
from tests.labs.hosts.opened import opened

pytestmark = pytest.mark.timeout(240)


@pytest.mark.long
def test_add_member_is_refused_without_etcd_or_disk_space(hosts: Lab, tmp_path: Path) -> None:
    cluster, spare = LabCluster(hosts, ("unit",) * 3), hosts.spare
    cluster.up()
    with opened(hosts, tmp_path, hosts=("n1", "n2", "n3", "n4")) as seen:
        seen.settled()
        before = seen.session.fresh(5).members

        def refused(words: str) -> None:
            with pytest.raises(NodeError, match=words):
                seen.session.prepare("add-member")
            assert seen.session.fresh(5).members == before

        spare.run("mv", "/opt/etcd", "/opt/gone")
        refused("n4: there is no /opt/etcd/etcd: install it as on n")
        spare.run("mv", "/opt/gone", "/opt/etcd")
        spare.run("sh", "-c", OLDER)
        refused(r"/opt/etcd/etcd is etcd 3\.4\.23, and n\d runs 3\.")
        LabCluster.clear(spare)
        spare.run("mount", "-t", "tmpfs", "-o", "size=1m", "tmpfs", "/srv")
        refused("only 1.0 MB free for /srv/kv")
        spare.run("umount", "/srv")
        assert seen.session.prepare("add-member").steps


@pytest.mark.long
def test_another_console_finds_the_unit_of_an_added_member(hosts: Lab, tmp_path: Path) -> None:
    LabCluster(hosts, ("unit",) * 3).up()
    names = ("n1", "n2", "n3", "n4")
    with (
        opened(hosts, tmp_path, hosts=names) as seen,
        opened(hosts, tmp_path / "other", hosts=names) as other,
    ):
        seen.settled()
        other.settled()
        seen.done("add-member")
        # The other console has seen only the unused unit of Debian's package there.
        watched = other.provider.hosts()["n4"]
        assert watched.probe(full=True).processes and watched.etcd.unit == "kvstore.service"
        assert len(seen.session.fresh(5).voters) == 4

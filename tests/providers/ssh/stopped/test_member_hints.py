"""The member list that is taken from a stopped node's database."""

from etcdtui.model.cluster import Member
from etcdtui.providers.offline.data_dir import StoredData
from etcdtui.providers.offline.members import StoredCluster
from etcdtui.providers.ssh.stopped.hints import hint_of


def test_former_member_at_the_same_urls_is_left_out():
    own, former = (Member(member_id, "n1", ("http://localhost:2380",)) for member_id in (1, 2))
    other = Member(3, "n3", ("http://n3:2380",))
    assert hint_of(StoredCluster(StoredData("/data", 7, 1), (own, former, other))).members == (own, other)

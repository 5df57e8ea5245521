"""The members that a stopped node's database lists, and that have no host. The host is a stand-in."""

from types import SimpleNamespace
from unittest.mock import patch

import pytest

from etcdtui.model.cluster import Member
from etcdtui.providers.ssh.stopped.hints import MemberHint
from etcdtui.providers.ssh.stopped.other_hosts import OtherHosts


@pytest.mark.parametrize(("second", "unseen"), [("localhost", ()), ("n2", ("localhost", "n2"))])
def test_former_member_at_the_same_urls_needs_no_host(second, unseen):
    members = Member(1, "n1", ("http://localhost:2380",)), Member(2, "n1", (f"http://{second}:2380",))
    host = SimpleNamespace(available=False, etcd=SimpleNamespace(peer_urls=()))
    others = OtherHosts(SimpleNamespace(confirmed=lambda: [host]), None, None)
    with patch.object(OtherHosts, "newest", MemberHint(members)):
        assert others.unseen_members() == unseen

"""Reads the member list that a node has stored. It may be outdated, so it is only a hint."""

from functools import partial
from typing import NamedTuple

from etcdtui.debug_log import suppress
from etcdtui.etcd.storage.database import DAMAGED, File, bucket_items, parse_peer, read_root
from etcdtui.model.cluster import Member
from etcdtui.model.untrusted import read_json
from etcdtui.providers.offline.data_dir import DATABASE, DataFiles, StoredData, inspect


class StoredCluster(NamedTuple):
    data: StoredData
    members: tuple[Member, ...] = ()
    version: str = ""
    """The cluster version, such as ``3.5.0``; empty if it is unknown."""

    @property
    def own_member(self) -> Member | None:
        return next((member for member in self.members if member.id == self.data.member_id), None)


def read_cluster(node: str, files: DataFiles) -> StoredCluster:
    """Raises ProviderError if the data cannot be read, or DataDamaged."""
    data = inspect(node, files, wal_members=True)

    # A member that is only in the WAL has no name yet.
    members = {member_id: Member(member_id, peer_urls=urls) for member_id, urls in data.peers}
    version = b""
    if not data.empty:
        with suppress(TypeError, *DAMAGED):
            root, _ = read_root(File(partial(files.read, DATABASE), DATABASE, data.size))
            stored = (_parse_member(value) for _, value in bucket_items(root, b"members"))
            members |= {member.id: member for member in stored if member is not None}
            version = dict(bucket_items(root, b"cluster")).get(b"clusterVersion", b"")

    return StoredCluster(data, tuple(members.values()), version.decode(errors="replace"))


def _parse_member(value: bytes) -> Member | None:
    if (peer := parse_peer(value)) is None:
        return None

    fields = read_json(value)
    member_id, peer_urls = peer
    client_urls = tuple(map(str, fields.get("clientURLs") or ()))
    return Member(
        member_id, str(fields.get("name", "")), peer_urls, client_urls, bool(fields.get("isLearner"))
    )

"""Choosing how to turn one member's data into a new cluster, by version, membership, tools and disk space."""

import json
from dataclasses import replace

import pytest

from etcdtui.errors import NodeError
from etcdtui.etcd.storage.database import File
from etcdtui.etcd.storage.wal import added_members, read_ids
from etcdtui.model.state.membership import cluster_id, member_id
from etcdtui.providers.offline.data_dir import StoredData
from etcdtui.providers.offline.sole_member import RecoveryTools, SoleMember, choose

TOKEN = "lab"
URLS = tuple((f"http://10.0.0.{number}:2380",) for number in (1, 2, 3))
PEERS = tuple((member_id(urls, TOKEN), urls) for urls in URLS)
AS_FOUNDED = StoredData(
    "/data", cluster_id(peer for peer, _ in PEERS), PEERS[0][0], 2, 9, 5, members=3, peers=PEERS
)
REPLACED = replace(AS_FOUNDED, peers=(*PEERS[:2], (0xBAD, URLS[2])))
MEANS = RecoveryTools("/usr/bin/etcd", "3.6.17", "/usr/bin/etcdutl", copies=9)
OLD = replace(MEANS, version="3.5.24")


def chosen(held: StoredData, means: RecoveryTools) -> SoleMember:
    return choose("host", "n1", held, TOKEN, "new", means)


@pytest.mark.parametrize("means", [MEANS, OLD])
def test_cluster_with_its_original_members_keeps_its_id(means: RecoveryTools) -> None:
    result = chosen(AS_FOUNDED, means)
    assert (result.new_cluster_id, result.token, result.tool) == (None, TOKEN, "/usr/bin/etcdutl")
    given = result.flags[result.flags.index("--initial-cluster") + 1]
    assert sorted(part.split("=")[1] for part in given.split(",")) == [url for (url,) in URLS]
    assert "n1=http://10.0.0.1:2380" in given.split(",")


@pytest.mark.parametrize(
    "held",
    [
        REPLACED,
        replace(AS_FOUNDED, removed=(1,)),
        replace(AS_FOUNDED, cluster_id=1),
        replace(AS_FOUNDED, peers=PEERS[:2]),
    ],
)
def test_changed_membership_never_reuses_an_id_known_to_removed_members(held: StoredData) -> None:
    """Otherwise a removed member could overwrite the data of a member that does not know it."""
    kept = chosen(held, MEANS)
    assert kept.tool, "only a restore raises the revision"
    if len(held.peers) == held.members:
        assert (kept.new_cluster_id, kept.token) == (None, TOKEN)
        wal = File(lambda parts: [kept.log] * len(parts), "wal", len(kept.log))
        assert read_ids(wal) == (held.cluster_id, held.member_id)
        added = {json.loads(member)["id"] for member in added_members(wal, 1)}
        assert added == {*dict(held.peers), *held.removed}
    else:
        assert kept.new_cluster_id not in (None, held.cluster_id)

    new = chosen(held, OLD)
    assert new.new_cluster_id == cluster_id([member_id(URLS[0], "new")]) != held.cluster_id
    assert new.token == "new"


def test_wal_truncated_by_a_crash_is_not_kept() -> None:
    """This applies to every version, because etcd may never start again with such a WAL."""
    ahead = replace(REPLACED, ahead=True)
    assert chosen(ahead, MEANS).tool and not chosen(ahead, MEANS).applies
    assert chosen(replace(AS_FOUNDED, replayed=2), MEANS).applies


def test_low_disk_space_or_missing_tools_limit_the_method() -> None:
    assert chosen(AS_FOUNDED, MEANS).undoable
    # The bump matters more than the undo.
    assert chosen(AS_FOUNDED, replace(MEANS, copies=1)) == replace(chosen(AS_FOUNDED, MEANS), undoable=False)
    assert chosen(AS_FOUNDED, replace(MEANS, copies=0)) == SoleMember(token=TOKEN, undoable=False)
    assert not chosen(AS_FOUNDED, replace(OLD, copies=1)).undoable
    assert chosen(AS_FOUNDED, replace(MEANS, tool="")) == SoleMember(token=TOKEN)
    with pytest.raises(NodeError, match=r"host: there is no space .* etcd 3\.5\.24 can lose writes .*free"):
        chosen(AS_FOUNDED, replace(OLD, copies=0))
    for version in ("3.5.24", "3.6.5", "3.4.45", ""):
        with pytest.raises(
            NodeError, match=r"host: there is no etcdutl or etcdctl .*next to the etcd binary"
        ):
            chosen(AS_FOUNDED, replace(OLD, version=version, tool=""))

"""Converts etcd's protobuf messages to etcdtui's value types."""

from collections.abc import Iterator, Sequence
from typing import Any, overload

from etcdtui.errors import Refused
from etcdtui.etcd.values import KeyValue
from etcdtui.model.cluster import EndpointStatus, Member
from etcdtui.model.releases.versions import minor_version

DOWNGRADE_ACTIONS = {"validate": 0, "enable": 1, "cancel": 2}
"""DowngradeRequest.DowngradeAction."""


def number(what: str, value: str, numbers: dict[str, int]) -> int:
    """Return the protobuf enum number of `value`. Raises Refused if the value is unknown."""
    if value not in numbers:
        raise Refused(f"unknown {what} {value!r}", hint=f"one of {', '.join(numbers)}")
    return numbers[value]


class KeyValues(Sequence[KeyValue]):
    """A page of KeyValue messages that are converted on access, because a page can have 10,000 keys."""

    def __init__(self, messages: Any) -> None:
        self._messages = messages

    def __len__(self) -> int:
        return len(self._messages)

    @overload
    def __getitem__(self, index: int) -> KeyValue: ...

    @overload
    def __getitem__(self, index: slice) -> Sequence[KeyValue]: ...

    def __getitem__(self, index: int | slice) -> KeyValue | Sequence[KeyValue]:
        selected = self._messages[index]
        return KeyValues(selected) if isinstance(index, slice) else key_value(selected)

    def __iter__(self) -> Iterator[KeyValue]:
        return map(key_value, self._messages)

    def containing(self, text: bytes) -> list[KeyValue]:
        return [key_value(kv) for kv in self._messages if text in kv.key]

    def __eq__(self, other: object) -> bool:
        return isinstance(other, Sequence) and tuple(self) == tuple(other)


def key_value(kv: Any) -> KeyValue:
    return KeyValue(kv.key, kv.value, kv.create_revision, kv.mod_revision, kv.version, kv.lease)


def member(message: Any) -> Member:
    return Member(
        message.ID, message.name, tuple(message.peerURLs), tuple(message.clientURLs), message.isLearner
    )


def endpoint_status(m: Any) -> EndpointStatus:
    """Convert a StatusResponse message.

    proto3 cannot distinguish zero from a missing field, so the server's version decides. Fields 7 to 10
    were added in 3.4, and fields 11 to 13 in 3.6 (``versionpb.etcd_version_field`` in the source).
    """
    version = minor_version(m.version)
    from_34 = version >= (3, 4)
    from_36 = version >= (3, 6)
    return EndpointStatus(
        cluster_id=m.header.cluster_id,
        member_id=m.header.member_id,
        revision=m.header.revision,
        raft_term=m.raftTerm,
        version=m.version,
        db_size=m.dbSize,
        leader=m.leader,
        raft_index=m.raftIndex,
        raft_applied_index=m.raftAppliedIndex if from_34 else None,
        errors=tuple(m.errors),
        db_size_in_use=m.dbSizeInUse if from_34 else None,
        is_learner=m.isLearner,
        storage_version=m.storageVersion if from_36 else None,
        db_size_quota=m.dbSizeQuota if from_36 else None,
        downgrade_target_version=m.downgradeInfo.targetVersion if from_36 else None,
        downgrade_enabled=m.downgradeInfo.enabled if from_36 else None,
    )

"""Moved to `etcdtui.etcd.storage.snapshot_file`. Delete this file once nothing imports it."""

from etcdtui.etcd.storage.snapshot_file import SnapshotFile

__all__ = ["SnapshotFile"]

"""Moved to `etcdtui.ops.backups.snapshots`. Delete this file once nothing imports it."""

from etcdtui.ops.backups.snapshots import check, directory_for, list_snapshots

__all__ = ["check", "directory_for", "list_snapshots"]

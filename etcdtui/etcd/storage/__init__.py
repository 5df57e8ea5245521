"""Readers for etcd's files on disk: the bbolt database, snapshots and the write-ahead log."""

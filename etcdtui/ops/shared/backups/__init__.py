"""Saves, lists, verifies and deletes snapshots in files, directories and object storage."""

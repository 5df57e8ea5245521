"""Writes and deletes single keys, and saves deleted keys for `undelete`."""

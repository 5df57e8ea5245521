"""Membership changes: add, promote, remove, replace and scale."""

"""Revokes a lease, after saving its keys."""

"""Shared code for new clusters and new hosts."""

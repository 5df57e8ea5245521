"""Reconstructs what has happened to one cluster, from its stored states and the audit log."""

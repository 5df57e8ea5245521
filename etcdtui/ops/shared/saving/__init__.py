"""Backs up a running cluster: checks the member and the disk, and adds the v2 keys to its snapshot."""

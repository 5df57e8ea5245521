"""Patches and reboots the hosts of a cluster, one at a time."""

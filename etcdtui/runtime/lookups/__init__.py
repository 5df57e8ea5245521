"""Reads the leases, users and roles of an open cluster for the console's lists."""

"""Finds out what runs etcd on a host, and in which state it is."""

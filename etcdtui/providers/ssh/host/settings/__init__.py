"""Reads, tries and changes the settings of a host's etcd."""

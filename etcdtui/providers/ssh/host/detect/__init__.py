"""Detects the service manager and the state of a host's etcd."""

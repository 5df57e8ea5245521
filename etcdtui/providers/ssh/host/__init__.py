"""Manages one SSH host and the etcd that runs on it."""

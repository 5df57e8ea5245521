"""Adds steps and warnings for etcd's known clients to any plan."""

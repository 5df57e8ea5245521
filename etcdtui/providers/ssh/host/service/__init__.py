"""Starts and stops etcd as a unit, a static pod or a process, and reads its log."""

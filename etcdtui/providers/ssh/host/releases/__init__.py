"""The etcd versions on a host."""

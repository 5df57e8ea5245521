"""Bootstrap of a new etcd cluster on SSH hosts."""

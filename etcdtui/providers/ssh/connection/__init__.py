"""The SSH client, which knows nothing about etcd. Only this package imports paramiko."""

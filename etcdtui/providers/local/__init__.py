"""The local provider, which runs etcd members as child processes and stores their files in one directory."""

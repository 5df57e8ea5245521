"""A lab of hosts with real Docker, Compose and Podman. It needs root on Debian 12, and cgroup v1."""

"""Patches and reboots a host, and finds the files of its etcd that a reboot would take away."""

"""The data directory on a host."""

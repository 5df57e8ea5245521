"""The TLS files on a host."""

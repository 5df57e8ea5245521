"""The capabilities for new clusters and new hosts."""

"""The steps that rebuild a cluster from a snapshot or from one member's data."""

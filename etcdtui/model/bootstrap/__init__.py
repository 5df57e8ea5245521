"""The description of a new cluster."""

"""Polls the endpoints and the provider, and publishes the cluster state."""

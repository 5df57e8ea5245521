"""Decides how an interrupted plan goes on, from the cluster as it is now."""

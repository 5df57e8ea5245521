"""The steps that work on one node at a time: restarts, version changes and leadership transfers."""

"""Reads, compares and saves keys, for the actions that delete them or bring them back."""

"""Checks of the source that `make lint` runs after ruff and mypy."""

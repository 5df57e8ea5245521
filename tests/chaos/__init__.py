"""Chaos tests: run each operation with a continuous writer, and kill its console or nodes at every step."""

"""Soak test: runs the console in a real terminal for minutes or hours while faults are injected."""

"""Runs the example commands of the help, the README and the manual in a terminal, on real clusters."""

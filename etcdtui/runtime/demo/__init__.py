"""Gives a local cluster something to show: sample data, and incidents to practice on."""

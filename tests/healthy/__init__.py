"""Checks that healthy clusters of all kinds produce no findings."""

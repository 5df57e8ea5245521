"""Prints tables, JSON, verdicts and the progress of plans."""

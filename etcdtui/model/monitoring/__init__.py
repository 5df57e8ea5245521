"""Metrics, performance figures and log lines."""

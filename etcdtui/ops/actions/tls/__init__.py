"""Turning on TLS in a running cluster."""

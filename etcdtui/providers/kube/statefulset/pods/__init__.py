"""Starts, stops, adds and removes pods."""

"""Starts, stops, restarts and kills nodes."""

"""Reads the keys of an open cluster in small pages, without delaying its clients."""

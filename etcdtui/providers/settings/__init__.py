"""Reads, tries and replaces the settings and files of nodes."""

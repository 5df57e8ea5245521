"""Tests of changing files, settings and addresses."""

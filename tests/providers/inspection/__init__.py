"""Tests of the scripts that inspect a node."""

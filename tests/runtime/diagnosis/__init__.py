"""Tests of collecting facts for a diagnosis."""

"""Restores deleted keys: compares an earlier state with the cluster, and writes the selected keys back."""

"""Reads and compares the copies of the data, so that no plan discards writes unannounced."""

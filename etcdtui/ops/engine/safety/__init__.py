"""Safeguards for every plan: expectations, node records, split brain and the closing check."""

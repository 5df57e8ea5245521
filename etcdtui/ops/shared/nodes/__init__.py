"""The steps that start, stop and restart nodes, and the checks before them."""

"""etcd's settings: the parsers for each source, the effective values, and their checks."""

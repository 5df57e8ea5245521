"""Benchmarks that compare etcdtui with a peer in the same run. Run them with `make bench`."""

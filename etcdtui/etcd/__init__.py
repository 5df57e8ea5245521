"""The etcd client: its API, the gRPC implementation and the translation of errors."""

"""Kubernetes objects as the API server stores them in etcd: their keys and their encodings."""

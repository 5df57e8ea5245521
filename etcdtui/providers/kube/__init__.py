"""Providers for etcd in Kubernetes. Pods are reached through the API server."""

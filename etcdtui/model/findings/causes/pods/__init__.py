"""Causes that Kubernetes itself reports, and advice that names a field of the manifest or a chart's value."""

"""Renewal of certificates and rotation of their CA."""

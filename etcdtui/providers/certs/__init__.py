"""Reads, validates and issues certificates. `client`, `layout` and `member` do not import cryptography."""

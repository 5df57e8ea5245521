"""Certificates: reading, validating and issuing them. `client` and `layout` do not import cryptography."""

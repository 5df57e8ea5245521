"""Protects etcd's known clients in any plan: steps, warnings, and refusals that prevent a lockout."""

"""Providers manage the nodes that members run on.

Contains their protocols, shared code and implementations.
"""

"""Support for providers and actions that follow the recipes of released versions.

There, a provider is flat: one object has all the methods, and ``isinstance`` checks for a capability.
"""

"""Cluster operations: the actions, their plans, and the engine that runs plans."""

from __future__ import annotations

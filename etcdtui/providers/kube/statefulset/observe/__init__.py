"""Reads and interprets a StatefulSet, its pods and their events."""

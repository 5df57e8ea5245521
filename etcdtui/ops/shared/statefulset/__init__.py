"""Adapts any plan to a StatefulSet: its lost pods, its owner, and pods that would not come back."""

"""Helm and the other tools that own a StatefulSet."""

"""Turns values into styled lines and cells."""

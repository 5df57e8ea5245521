"""The checks of many types of step: disk space, permissions, tools and archived data."""

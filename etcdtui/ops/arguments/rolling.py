"""Steps and checks for rolling restarts and version changes."""

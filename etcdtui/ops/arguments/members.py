"""Steps and checks for membership changes."""

"""Steps and checks for new clusters."""

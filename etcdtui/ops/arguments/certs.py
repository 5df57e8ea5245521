"""Steps and checks for certificates."""

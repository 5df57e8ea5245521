"""The commands, their arguments and their help."""

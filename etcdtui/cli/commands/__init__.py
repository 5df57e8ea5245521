"""One file for each command, or for a group of related commands."""

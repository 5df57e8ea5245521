"""The actions that start, stop, restart and kill nodes."""

"""The middle floor: the steps, checks and comparisons that actions share. It knows no action."""

"""The life of a plan in an open cluster, apart from running it: planning, resuming and rolling back."""

"""Changes the settings of members, and hardens them."""

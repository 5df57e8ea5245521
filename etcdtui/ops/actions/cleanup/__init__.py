"""The action that removes leftovers, and its preconditions."""

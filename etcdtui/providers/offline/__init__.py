"""Works on the data of a stopped member, in the same way for all providers."""

"""The lists that an operator looks things up in. `base` has the screen that they share."""

"""Repeats reviews with each read in turn failing, late or outdated. Knowing less must never permit more."""

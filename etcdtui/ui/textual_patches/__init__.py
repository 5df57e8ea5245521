"""Replacements for Textual's driver, input parser and compositor. They depend on Textual's private names."""

"""The widgets that screens are built from, and the buffers that feed them."""

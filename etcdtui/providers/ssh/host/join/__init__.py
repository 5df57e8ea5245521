"""Makes a host ready for a new member, and decommissions it again."""

"""Deletes a flood of keys in batches: `selection` finds them, and they are saved for `undelete` first."""

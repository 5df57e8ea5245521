"""Follows the manual advice of a finding word for word."""

from tests.faults.world import World


def follow(world: World, manual_text: str) -> bool:
    """Return whether the advice was understood and applied."""
    return False

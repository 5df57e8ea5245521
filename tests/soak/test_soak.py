"""A short soak test that injects each fast fault of `make soak` once."""

from pathlib import Path
from random import Random

import pytest

from tests.cli.command import Cli
from tests.soak import world
from tests.soak.__main__ import Soak

FAULTS = (
    world.links_flap,
    world.certificates_are_renewed,
    world.ssh_connections_end,
    world.terminals_are_resized,
    world.terminals_are_blocked,
)


@pytest.mark.long
@pytest.mark.timeout(300)
def test_screen_is_correct_again_after_each_fault(tmp_path: Path) -> None:
    # Use generous limits. Timing is only checked by `make soak`, on an idle machine.
    soak = Soak(picture=60, quit=30)
    with world.watched(tmp_path, Cli(tmp_path).environ()) as watched:
        soak.run(watched, Random(1), FAULTS)
    assert not soak.wrong, soak.wrong[0]

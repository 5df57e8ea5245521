"""The events of a month. Each starts and ends with three healthy voters."""

import contextlib
from collections.abc import Callable, Iterator
from pathlib import Path
from random import Random

from tests.routine.hosts import HostWorld
from tests.routine.monitoring_faults import full_disk, missing_credentials, monitoring_restarts
from tests.routine.month import Month
from tests.routine.world import SIZE
from tests.support.tools import release

Event = Callable[[Month, Random], None]


def _any_member(month: Month, random: Random) -> str:
    return random.choice(sorted(month.world.members()))


def reboot(month: Month, random: Random) -> None:
    month.world.reboot(_any_member(month, random))


def eviction(month: Month, random: Random) -> None:
    month.world.evict(_any_member(month, random))


def rollout(month: Month, random: Random) -> None:
    month.world.roll_out()


def rolling_restart(month: Month, random: Random) -> None:
    month.change("rolling-restart")


def compaction(month: Month, random: Random) -> None:
    """This destroys the history with which retention compares two snapshots."""
    month.writers[-1].wait_for(5)
    month.change("compact", "--keep", "1")
    month.change("defrag", "--min-free-percent", "0", "--min-free-bytes", "0")


def certificates(month: Month, random: Random) -> None:
    month.change("certs", "renew")


def profile(month: Month, random: Random) -> None:
    month.world.respell_profile()
    month.restart_recorder()


def tunnel(month: Month, random: Random) -> None:
    month.world.move_tunnel()
    # `record` reads a changed kubeconfig again, but ssh's configuration only at its start.
    if isinstance(month.world, HostWorld):
        month.restart_recorder()


def colleague(month: Month, random: Random) -> None:
    """Somebody with another machine and route restarts a member, and saves into the same folder."""
    month.change("restart", _any_member(month, random), by=month.colleague)
    revision = month.world.statuses()[0]["header"]["revision"]
    month.world.etcdctl("compact", str(revision))
    month.save(by=month.colleague)


def scaling(month: Month, random: Random) -> None:
    world = month.world
    if isinstance(world, HostWorld):
        world.reinstall_free_host()

    month.change("scale", str(world.largest_size))
    world.wait_healthy(world.largest_size)
    month.save()
    month.change("scale", str(SIZE))


def upgrade(month: Month, random: Random) -> None:
    minor = int(month.world.statuses()[0]["version"].split(".")[1])
    version = release(f"3.{minor + 1}")

    month.change("upgrade", version, *month.world.upgrade_options(version))
    assert {status["version"] for status in month.world.statuses()} == {version}


def restore(month: Month, random: Random) -> None:
    """Take back a bad write. The writer pauses, so that all its writes must survive."""
    month.writers[-1].stop()
    try:
        month.save()
        file = month.snapshots()[-1]["file"]
        month.world.etcdctl("put", "mistake", "1")

        month.restores += 1
        month.change("restore", file, "--waive", "quorum-after-loss")
        assert not month.world.etcdctl("get", "mistake")
        if not isinstance(month.world, HostWorld):
            # The archives have the only copy of the mistake, so a replacement would not delete the last PVC.
            month.change("cleanup", "--remove", "archive", "--accept-data-loss")
    finally:
        month.start_writer()


def replacement(month: Month, random: Random) -> None:
    """Replace every host in turn. In the StatefulSet, each member gets a new volume."""
    world = month.world
    old = world.members()

    for name in random.sample(sorted(old), SIZE):
        if isinstance(world, HostWorld):
            world.reinstall_free_host()
            month.change("add-member")
            month.change("remove-member", name)
        else:
            month.change("replace-member", name)
        world.wait_healthy()

    assert not set(old.values()) & set(world.members().values())


def outage(month: Month, random: Random) -> None:
    month.expect_alert("quorum", month.without_majority(random), 60)


def broken_backups(month: Month, random: Random) -> None:
    month.expect_alert("snapshots", _unusable(month.backups), 150)


@contextlib.contextmanager
def _unusable(folder: Path) -> Iterator[None]:
    """Put a file in the place of a folder. Permissions would not stop root."""
    aside = folder.rename(folder.with_suffix(".aside"))
    folder.touch()
    try:
        yield
    finally:
        folder.unlink()
        aside.rename(folder)


TWICE = (reboot, eviction, compaction, profile, tunnel)
ONCE = (
    rollout,
    rolling_restart,
    certificates,
    colleague,
    scaling,
    upgrade,
    restore,
    replacement,
    outage,
    broken_backups,
    full_disk,
    missing_credentials,
    monitoring_restarts,
)
EVENTS: dict[str, Event] = {event.__name__: event for event in (*TWICE, *ONCE)}


def calendar(seed: int) -> list[str]:
    """Return the names of a whole month's events, in their order."""
    names = [event.__name__ for event in (*TWICE, *TWICE, *ONCE)]
    Random(seed).shuffle(names)
    return names

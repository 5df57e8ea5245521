"""``python -m tests.soak`` injects seeded faults for minutes or hours and prints the measurements."""

import argparse
import os
import sys
import tempfile
import time
from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, field
from pathlib import Path
from random import Random

from tests.cli.command import Cli
from tests.soak.world import FAULTS, Fault, World, watched
from tests.support.tmux import Footprint

GROWTH = Footprint(24 << 20, 3, 6)
"""Allowed growth of a console's resource usage from the second to the last third of the run."""


@dataclass
class Soak:
    """The measurements of a run and the limits they violated.

    Args:
        picture: seconds allowed for the screen to be correct after a fault is repaired.
        quit: seconds allowed for quitting with ``q``.
    """

    picture: float = 10.0
    quit: float = 2.0
    wrong: list[str] = field(default_factory=list)
    slowest: dict[str, list[float]] = field(default_factory=lambda: defaultdict(list))
    """Seconds until all screens were correct, by fault."""
    held: dict[str, list[Footprint]] = field(default_factory=lambda: defaultdict(list))
    """Resource usage after each fault, by console."""
    loads: dict[str, float] = field(default_factory=dict)
    quits: dict[str, float] = field(default_factory=dict)

    def run(self, world: World, random: Random, faults: Iterable[Fault]) -> None:
        """Inject and repair each fault, and check the consoles. Raises AssertionError if one has exited."""
        # Allow more time for the launch, which has to connect first.
        self.check(world, "launch", 3 * self.picture)
        for fault in faults:
            fault(world, random)
            self.check(world, fault.__name__.replace("_", " "), self.picture)
        self.check_growth()
        for console in world.consoles:
            took = self.quits[console.name] = console.quit()
            if took > self.quit:
                self.wrong.append(f"{console.name}: q took {took:.1f} s")

    def check(self, world: World, what: str, limit: float) -> None:
        """Wait until every console shows the true state. Records the delay and the resource usage."""
        truth, sound = world.wait_until_sound(), time.monotonic()
        for console in world.consoles:
            while lacking := console.lacking(truth):
                if time.monotonic() - sound > limit:
                    before, truth, sound = truth, world.wait_until_sound(), time.monotonic()
                    # If the state differs, there was a spontaneous election, so keep waiting.
                    if truth == before:
                        load = f"load average {os.getloadavg()[0]:.1f}"
                        text = f"{console.name}, {what}: no {lacking!r} after {limit:g} s ({load})"
                        self.wrong.append(f"{text}:\n{console.wide_picture()}")
                        break
                time.sleep(0.1)
            self.held[console.name].append(console.footprint)
            self.loads[console.name] = console.load
        self.slowest[what].append(time.monotonic() - sound)

    def check_growth(self) -> None:
        """Compare each console's resource usage in the last third with the second, in long enough runs."""
        for name, held in self.held.items():
            third = len(held) // 3
            if third < 10:
                continue
            # Use the minimum of each period, because some threads and connections are short-lived.
            before, after = least(held[third : 2 * third]), least(held[2 * third :])
            for what, old, new, most in zip(Footprint._fields, before, after, GROWTH, strict=True):
                if new - old > most:
                    self.wrong.append(f"{name}: {what} grew from {old} to {new}")

    def table(self) -> Iterator[str]:
        """Yield the results as readable lines."""
        for what, seconds in self.slowest.items():
            yield f"{what:<26} {len(seconds):>4} times   right after {max(seconds):4.1f} s at most"
        yield from self.figures()
        for name, took in self.quits.items():
            yield f"{name:<8} q took {took:.1f} s"

    def figures(self) -> Iterator[str]:
        """Yield each console's first and last resource usage."""
        for name, held in self.held.items():
            first, last = held[0], held[-1]
            yield (
                f"{name:<8} memory {first.memory >> 20} to {last.memory >> 20} MiB, "
                f"threads {first.threads} to {last.threads}, descriptors {first.descriptors} to "
                f"{last.descriptors}, processor {self.loads[name]:.1%}"
            )


def least(held: Sequence[Footprint]) -> Footprint:
    return Footprint(*map(min, zip(*held, strict=True)))


def shuffled(soak: Soak, random: Random, minutes: float) -> Iterator[Fault]:
    """Yield all faults in a new random order each round until the time is up, and print the progress."""
    began = time.monotonic()
    while True:
        for fault in random.sample(FAULTS, len(FAULTS)):
            if time.monotonic() >= began + 60 * minutes:
                return
            yield fault
        print(
            f"after {(time.monotonic() - began) / 60:.0f} min, {len(soak.wrong)} wrong",
            *soak.figures(),
            sep="\n  ",
            flush=True,
        )


def main() -> int:
    """Run the soak test. Returns 1 if any check failed."""
    parser = argparse.ArgumentParser(prog="python -m tests.soak", description=__doc__)
    parser.add_argument("--minutes", type=float, default=5.0)
    parser.add_argument("--seed", type=int, default=1, help="of the faults and their times")
    args = parser.parse_args()
    soak, random = Soak(), Random(args.seed)
    with tempfile.TemporaryDirectory() as folder:
        root = Path(folder)
        try:
            with watched(root, Cli(root).environ()) as world:
                soak.run(world, random, shuffled(soak, random, args.minutes))
        except (AssertionError, TimeoutError) as error:
            soak.wrong.append(str(error))
    print(*soak.table(), *soak.wrong, sep="\n")
    return 1 if soak.wrong else 0


if __name__ == "__main__":
    sys.exit(main())

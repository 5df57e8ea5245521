"""Plays one event a day, with a snapshot each night, and collects everything that goes wrong."""

import contextlib
import subprocess
import time
from collections.abc import Iterator, Sequence
from random import Random

from tests.routine import checks
from tests.routine.events import EVENTS
from tests.routine.month import Month
from tests.routine.recorder import SLOW_DISK


class Run:
    def __init__(self, month: Month, seed: int) -> None:
        self._month = month
        self._seed = seed
        self._problems: list[str] = []
        self._judged_alerts = 0

    def play(self, names: Sequence[str]) -> list[str]:
        """Return the problems. The month goes on after one, unless the cluster stays unhealthy."""
        with contextlib.closing(self._month):
            self._month.start()
            for day, name in enumerate(names, 1):
                # An event makes the same choices when it is played without the others.
                random = Random(f"{self._seed} {name} {names[:day].count(name)}")
                with self._reporting(f"day {day}, {name}"):
                    self._play_day(name, random)
                self._month.world.wait_healthy()
            self._finish()
        return self._problems

    def _play_day(self, name: str, random: Random) -> None:
        month = self._month
        began = time.time()

        EVENTS[name](month, random)
        month.world.wait_healthy()
        month.writers[-1].wait_for(1)

        month.save()
        month.recorder.wait_calm()
        month.days.append((began, time.time()))
        checks.backups_are_bounded(month)

    def _finish(self) -> None:
        month = self._month
        with self._reporting("the last snapshot"):
            month.close()
            month.save()

        for check in checks.AT_THE_END:
            with self._reporting(check.__name__.replace("_", " ")):
                check(month)

    @contextlib.contextmanager
    def _reporting(self, title: str) -> Iterator[None]:
        began = time.monotonic()
        problems = []
        try:
            yield
        except (AssertionError, TimeoutError, subprocess.SubprocessError) as error:
            problems.append(str(error) or repr(error))

        for alert in self._month.recorder.alerts()[self._judged_alerts :]:
            self._judged_alerts += 1
            if alert["finding"].startswith(SLOW_DISK):
                print(f"note {alert['text']}")
            elif alert not in self._month.true_alerts:
                problems.append(f"false alert at {alert['time']}, {alert['finding']}: {alert['text']}")

        sign = "FAIL" if problems else "ok  "
        print(f"{sign} {title} ({time.monotonic() - began:.0f} s)", *problems, sep="\n     ", flush=True)
        self._problems += [f"{title}: {problem}" for problem in problems]

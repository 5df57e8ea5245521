"""Finds the failed units and mounts without which systemd does not start etcd's unit."""

from collections.abc import Callable, Sequence
from typing import NamedTuple

from etcdtui.model.monitoring.log_line import is_from_systemd
from etcdtui.model.observed.surroundings import FailedDependency
from etcdtui.model.redaction import without_secrets
from etcdtui.model.unknown import Unknown
from etcdtui.providers.inspection import TIMEOUT
from etcdtui.providers.ssh.host.detect.unit import bus_words, journal

Run = Callable[[Sequence[str], float], str]
_REQUIREMENTS = ("Requires", "Requisite", "BindsTo")
"""systemd adds the mounts of ``RequiresMountsFor`` to ``Requires``."""
_STARTED = "InactiveExitTimestampMonotonic"
_PROPERTIES = ("Id", "LoadState", "ActiveState", _STARTED, *_REQUIREMENTS)
_UNUSABLE = ("not-found", "masked", "bad-setting", "error")
_MAX_DEPTH = 4


class Dependencies(NamedTuple):
    failed: tuple[FailedDependency, ...] = ()
    last_start: float = 0.0
    """Seconds after the boot at which one of them was last started."""
    unread: Unknown | None = None
    """Set if systemd has not described every unit, so that more of them may have failed."""


def read_dependencies(unit: str, run: Run) -> Dependencies:
    """Follow the requirements of a unit that is down. An active unit ends the search."""
    failed = []
    last_start = 0.0
    seen = {unit}
    inactive = _show([unit], run)
    is_complete = bool(inactive)
    for _ in range(_MAX_DEPTH):
        required = sorted({name for properties in inactive for name in _required(properties)} - seen)
        if not required:
            break
        seen.update(required)

        inactive = []
        shown = _show(required, run)
        is_complete = is_complete and len(shown) == len(required)
        for properties in shown:
            name = properties["Id"]
            if (microseconds := properties.get(_STARTED, "")).isdecimal():
                last_start = max(last_start, float(microseconds) / 1e6)

            if properties.get("ActiveState") == "active":
                continue
            if properties.get("LoadState") in _UNUSABLE:
                failed.append(FailedDependency(name, properties["LoadState"]))
            elif properties.get("ActiveState") == "failed":
                failed.append(FailedDependency(name, "failed", _last_line(name, run)))
            else:
                inactive.append(properties)

    unread = None if is_complete else Unknown(f"`systemctl show` has failed for {unit} or its requirements")
    return Dependencies(tuple(failed), last_start, unread)


def _show(units: Sequence[str], run: Run) -> list[dict[str, str]]:
    """systemd also describes a unit that does not exist, so only a failure leaves one out."""
    output = run(["systemctl", "show", *(f"-p{name}" for name in _PROPERTIES), "--", *units], TIMEOUT)
    shown = []
    for block in output.split("\n\n"):
        properties = {name: value for name, _, value in (line.partition("=") for line in block.split("\n"))}
        if properties.get("Id"):
            shown.append(properties)
    return shown


def _required(properties: dict[str, str]) -> list[str]:
    """Newer versions of systemd quote a name that has a backslash."""
    return [name for key in _REQUIREMENTS for name in bus_words(properties.get(key, ""))]


def _last_line(unit: str, run: Run) -> str:
    lines = run([*journal(unit), "-n", "20"], TIMEOUT).splitlines()
    etcd_lines = [line for line in lines if line.strip() and not is_from_systemd(line)]
    return without_secrets(etcd_lines[-1]) if etcd_lines else ""

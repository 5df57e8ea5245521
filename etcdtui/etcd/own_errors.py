"""A log of the errors that etcd has returned to this user's etcdtui processes.

etcd's counters do not name the client. Without this log, a diagnosis would report the probes of the previous
one, or the retries of a plan, as the errors of an application.
"""

import os
import time
from collections import Counter
from collections.abc import Iterator
from dataclasses import replace
from functools import lru_cache
from pathlib import Path

from etcdtui import paths
from etcdtui.debug_log import suppress
from etcdtui.etcd.access import Target
from etcdtui.model.monitoring.grpc_api import is_error
from etcdtui.model.monitoring.measures import Measures
from etcdtui.model.monitoring.traffic import Traffic

MAX_BYTES = 1 << 18
"""A file of this size has about 4,000 errors. It then replaces the older file."""
START_MARGIN = 2.0
"""Seconds by which a member may be older than its metrics say."""
ABANDONED = "abandoned"
"""Stands for the code of a request that etcdtui has not waited for."""
_COUNTED_AS = {ABANDONED: ("Canceled", "DeadlineExceeded", "Unknown")}
_Entry = tuple[float, str, str, str]


def _files() -> tuple[Path, Path]:
    file = paths.state_dir() / "own-errors"
    return file, file.with_suffix(".1")


def record_error(target: Target, method: str, code: str) -> None:
    """Append a line for an error, or for a login, which can excuse an error. Ignores disk errors."""
    is_login = (method, code) == ("Authenticate", "OK")
    if not is_login and not any(is_error(method, counted) for counted in _COUNTED_AS.get(code, (code,))):
        return
    file, older = _files()
    with suppress(OSError):
        file.parent.mkdir(parents=True, exist_ok=True, mode=0o700)
        with open(file, "ab", opener=lambda name, flags: os.open(name, flags, 0o600)) as log:
            log.write(f"{time.time():.3f}\t{target.log_name}\t{method}\t{code}\n".encode(errors="replace"))
            if log.tell() > MAX_BYTES:
                file.replace(older)


def with_own_errors(measures: Measures, url: str, scraped_at: float) -> Measures:
    """Add the logged errors to `Calls.ours` of each period. `scraped_at` is a Unix time."""
    address = Target(url, "").log_name
    entries = [entry for entry in _entries() if entry[1] == address]

    def add(period: Traffic, margin: float) -> Traffic:
        since = scraped_at - period.seconds - margin
        logged = Counter(
            (method, counted)
            for at, _, method, code in entries
            if at >= since
            for counted in _COUNTED_AS.get(code, (code,))
        )
        methods = dict(period.methods)
        for (method, code), count in logged.items():
            if (calls := methods.get(method)) and code in calls.codes:
                # The errors of this process are in both, unless the disk is read-only.
                ours = min(max(count, calls.ours.get(code, 0)), calls.codes[code])
                methods[method] = replace(calls, ours={**calls.ours, code: ours})
        return replace(period, methods=methods)

    periods = [add(period, 0) for period in measures.traffic[:-1]]
    return replace(
        measures, traffic=(*periods, *(add(total, START_MARGIN) for total in measures.traffic[-1:]))
    )


def _entries() -> Iterator[_Entry]:
    for file in _files():
        with suppress(OSError):
            if file.exists():
                status = file.stat()
                yield from _read(file, (status.st_size, status.st_mtime_ns))


@lru_cache(maxsize=4)
def _read(file: Path, _version: object) -> list[_Entry]:
    entries = []
    for line in file.read_text(encoding="utf-8", errors="replace").splitlines():
        with suppress(ValueError):
            at, address, method, code = line.split("\t")
            entries.append((float(at), address, method, code))
    return entries

"""Checks of certificates."""

from __future__ import annotations

import math
from collections.abc import Iterator

from etcdtui.model.cluster import ClusterSnapshot, EndpointRow
from etcdtui.model.events import Severity
from etcdtui.model.health import Finding
from etcdtui.model.measures import Measures
from etcdtui.model.text import duration, sanitize

DAY, WEEK = 86_400.0, 604_800.0
"""Seconds until a certificate expires, from which that is critical, and a warning."""


def served(snapshot: ClusterSnapshot, row: EndpointRow, its: Measures) -> Iterator[Finding]:
    """Check the expiry of a member's server certificate and of our client certificate."""
    ends = [(its.certificate_end, f"the certificate of {sanitize(row.name, 60)}")]
    if row.endpoint == next(iter(snapshot.measures)):
        ends.append((its.client_certificate_end, "the client certificate of this console"))
    for end, which in ends:
        yield from expiry(end, snapshot.wall_time, which)


def expiry(end: float | None, now: float, which: str) -> Iterator[Finding]:
    """Yield that a certificate has expired or soon will; nothing where its end is not known.

    Args:
        which: what to call it.
    """
    left = math.inf if end is None else end - now
    if left < WEEK:
        severity = Severity.CRITICAL if left < DAY else Severity.WARNING
        when = f"expires in {duration(left)}" if left > 0 else "has expired"
        yield Finding("certificates", severity, f"{which} {when}")

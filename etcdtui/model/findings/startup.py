"""Why a member does not start."""

from __future__ import annotations

import re
from collections.abc import Iterator

from etcdtui.model.cluster import ClusterSnapshot
from etcdtui.model.findings.base import critical, names
from etcdtui.model.health import Finding, Remedy
from etcdtui.model.text import sanitize

_ENDS: tuple[tuple[str, str, str, str], ...] = (
    # What etcd wrote when it ended, what was found, what to do, the action.
    (r"permanently removed from the cluster", "removed member",
     "its member was removed: its data cannot be used again", "replace-member"),
    (r"unmatched member while checking PeerURLs", "peer URLs",
     "its peer URLs are not those of the member list", "update-peer-urls"),
    (r"failed to purge|/member/\S*: no such file or directory", "lost data",
     "the files of its data are gone", "replace-member"),
    (r"crc mismatch|tocommit\(\d+\) is out of range|failed to find database snapshot|invalid database",
     "damaged data", "its data is damaged", "replace-member"),
    (r"no space left on device", "disk space", "its disk is full", ""),
    (r"certificate [^;]*has expired|not yet valid", "certificates", "a certificate has expired", ""),
)  # fmt: skip


def failures(snapshot: ClusterSnapshot) -> Iterator[Finding]:
    """Find out why nodes ended, from what their service manager or log says of it."""
    for row in snapshot.rows:
        reason = f"{row.reading.reason} {row.node.detail if row.node is not None else ''}"
        if row.reading.answered:
            continue
        for pattern, name, text, remedy in _ENDS:
            if found := re.search(pattern, reason):
                candidates = (Remedy(remedy, row.key),) if remedy else ()
                yield critical(
                    name, f"{names([row])}: {text} ({sanitize(found[0], 80)})", *candidates, row=row.key
                )
                break

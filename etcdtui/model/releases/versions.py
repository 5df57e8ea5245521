"""Parses and compares etcd versions, and lists their known issues."""

import re
from collections.abc import Iterable
from dataclasses import dataclass
from functools import cache


class Version(tuple[int, ...]):
    """A full version (3.5.1) or a minor version (3.5). Can be compared with plain tuples."""

    __slots__ = ()

    @property
    def minor(self) -> Version:
        """The minor version, such as 3.5 for 3.5.1."""
        return Version(self[:2])

    def __str__(self) -> str:
        return ".".join(map(str, self))


OLDEST_PATCHED = Version((3, 5, 0))
"""Older versions have received no patches since June 2026."""
HASHES_PASSWORDS_SINCE = Version((3, 5, 0))
"""Older versions store a password that a newer member replicates as an empty one."""
_VERSION = re.compile(r"v?(\d+)\.(\d+)(?:\.(\d+))?")


def parse_version(text: str) -> Version | None:
    """Parse the version at the start of a text such as ``3.5.1`` or ``v3.6.0-rc.1``; None if there is none.

    A pre-release suffix is ignored.
    """
    match = _VERSION.match(text)
    return Version((int(match[1]), int(match[2]), int(match[3] or 0))) if match else None


def minor_version(text: str) -> Version:
    """Return the minor version of a version string, or an empty tuple if it cannot be parsed."""
    return (parse_version(text) or Version()).minor


def may_have_v2_api(version: str) -> bool:
    """Return whether an etcd version can serve v2 keys, or is unknown."""
    return minor_version(version) < (3, 6)


def version_key(text: str) -> tuple[Version, bool]:
    """Return a sort key for version strings: invalid ones first, and a pre-release before its release."""
    return parse_version(text) or Version(), "-" not in text


def range_of(ranges: str, version: Version) -> tuple[Version, Version | None] | None:
    """Return the range that contains a version, or None. The end of an open range is None.

    Args:
        ranges: ranges with an inclusive start and an exclusive end, such as ``3.5.0<3.5.3 3.6.0<``.
    """
    for bounds in ranges.split():
        first, end = map(parse_version, bounds.split("<"))
        if first is not None and first <= version and (end is None or version < end):
            return first, end
    return None


@dataclass(frozen=True, slots=True)
class _Issue:
    """A known bug or vulnerability of some etcd versions."""

    text: str
    """The description, worded to follow ``etcd 3.5.1``."""
    releases: str
    """The affected versions in the format of `range_of`. Each range ends at the version with the fix."""
    notices: str = ""
    """The IDs of the security advisories, if any."""

    def fixed(self, version: Version) -> Version | None:
        """Return the version with the fix, or None if `version` is not affected."""
        affected = range_of(self.releases, version)
        return affected[1] if affected else None


_KILLED_WHILE_DEFRAGMENTED = _Issue("can diverge when killed while it is defragmented", "3.5.0<3.5.6")
_DEFRAG_WHILE_CATCHING_UP = _Issue(
    "can corrupt a member that is defragmented while it catches up", "0.0<3.4.38 3.5.0<3.5.23 3.6.0<3.6.5"
)
_FORCED = _Issue(
    # etcd issue 14009, pull requests 20071, 20339 and 20896.
    "can lose writes and keep removed members with --force-new-cluster",
    "0.0<3.5.25 3.6.0<3.6.6",
)
_REPLAYED_LEARNER = _Issue(
    # etcd issue 20340: while a member replays its log, a learner that was removed later is never promoted.
    "can refuse to start once a member that joined as a learner was removed: upgrade it before it restarts",
    "3.6.0<3.6.4",
)
_PROMOTED_BY_UPDATE = _Issue(
    "makes a learner a voter when its peer URLs are changed", "3.4.0<3.5.31 3.6.0<3.6.12"
)
_SHARED_PORT = _Issue(
    # etcd issue 15495: a race at each start.
    "can reject all plain gRPC clients on a port that also serves TLS",
    "0.0<3.4.25 3.5.0<3.5.8",
)
_KILLED_UNDER_LOAD = _Issue("can corrupt its data when killed under load", "3.5.0<3.5.3")
_CRASHED_ALONE = _Issue(
    "can lose an acknowledged write when it crashes as the only member", "0.0<3.4.21 3.5.0<3.5.5"
)
_ISSUES = (
    _KILLED_UNDER_LOAD,
    _KILLED_WHILE_DEFRAGMENTED,
    _Issue("can join with inconsistent data if authentication is enabled", "3.4.20<3.4.22 3.5.5<3.5.6"),
    _CRASHED_ALONE,
    _Issue("can go back to an earlier revision when it crashes in a compaction", "0.0<3.4.32 3.5.0<3.5.14"),
    _DEFRAG_WHILE_CATCHING_UP,
    _REPLAYED_LEARNER,
    _Issue("can apply half of a transaction that fails", "3.5.5<3.5.17"),
    _Issue("can delete the keys of renewed leases after its leader was suspended", "0.0<3.4.31 3.5.0<3.5.13"),
    _FORCED,
    _PROMOTED_BY_UPDATE,
    _Issue("can bring removed members back once it is upgraded to 3.6", "3.5.0<3.5.26"),
    _Issue("can hide events from watchers during a compaction", "0.0<3.4.36 3.5.0<3.5.18"),
    _Issue("can serve stale reads during a leader change", "0.0<3.4.42 3.5.0<3.5.28 3.6.0<3.6.9"),
    # Security advisories: github.com/etcd-io/etcd/security/advisories.
    _Issue(
        "lets clients call some APIs without authentication",
        "0.0<3.4.42 3.5.0<3.5.28 3.6.0<3.6.9",
        "CVE-2026-33413",
    ),
    _Issue(
        "lets users read and write more than their roles permit, in nested transactions",
        "0.0<3.4.42 3.5.0<3.5.28 3.6.0<3.6.9",
        "CVE-2026-33343",
    ),
    _Issue(
        "lets users read keys and use leases without permission, in transactions",
        "0.0<3.4.44 3.5.0<3.5.30 3.6.0<3.6.11",
        "CVE-2026-44283",
    ),
    _Issue(
        "lets users who may read one key watch all keys after it",
        "0.0<3.5.33 3.6.0<3.6.14 3.7.0<3.7.1",
        "CVE-2026-73499, GHSA-xg4h-6gfc-h4m8",
    ),
    _Issue(
        "can run out of resources because of unfinished TLS handshakes",
        "0.0<3.5.33 3.6.0<3.6.14 3.7.0<3.7.1",
        "CVE-2026-73500, GHSA-6vch-q96h-7gc3",
    ),
    _Issue(
        "accepts revoked certificates with --listen-client-http-urls",
        "3.4.25<3.5.32 3.6.0<3.6.13",
        "GHSA-3wh4-j44w-pg92",
    ),
    _Issue("reveals key names to users without permission", "0.0<3.4.26 3.5.0<3.5.9", "CVE-2023-32082"),
    _Issue("can reveal passwords through its debug pages", "0.0<3.4.25 3.5.0<3.5.8", "CVE-2021-28235"),
    _Issue("accepts weak TLS ciphers", "3.2.22<3.4.22", "GHSA-5x4g-q5rc-36jp"),
    _Issue(
        "has vulnerabilities in its WAL, gateway, file permissions and password handling",
        "0.0<3.3.23 3.4.0<3.4.10",
        "CVE-2020-15106, CVE-2020-15112, CVE-2020-15113, CVE-2020-15114, CVE-2020-15115, CVE-2020-15136, "
        "GHSA-j86v-2vjr-fg8f, GHSA-pm3m-32r3-7mfh, GHSA-vjg6-93fv-qv64",
    ),
    _Issue("accepts a certificate instead of a password", "3.2.0<3.2.26 3.3.0<3.3.11", "CVE-2018-16886"),
)
"""The known issues, most severe first: data loss, availability, security. Taken from etcd's changelogs and
advisories up to 3.5.36, 3.6.17 and 3.7.4, excluding issues of its dependencies. Add new issues only here.
"""


@cache
def known_issues(version: Version) -> tuple[str, ...]:
    """Return a version's known issues and the versions that fix them, most severe first."""
    return tuple(
        f"{issue.text} ({issue.notices}{', ' if issue.notices else ''}fixed in {fixed})"
        for issue in _ISSUES
        if (fixed := issue.fixed(version)) is not None
    )


def first_fixed(version: Version) -> Version:
    """Return the oldest version without known issues that is not older than this one."""
    while fixes := [fixed for issue in _ISSUES if (fixed := issue.fixed(version)) is not None]:
        version = max(fixes)
    return version


def known_defect(version: Version) -> str:
    """Return a version's most severe known issue, or "" if it has none."""
    return next(iter(known_issues(version)), "")


def force_new_cluster_is_safe(version: Version) -> bool:
    """Return whether a version's ``--force-new-cluster`` keeps all writes and removes all other members."""
    return _FORCED.fixed(version) is None


def learner_fault(versions: Iterable[Version]) -> str:
    """Return the reason that learners are unsafe in a cluster with these versions, or "" if they are safe."""
    known = sorted(versions)
    if known and known[0] < (3, 4, 0):
        return "learners require etcd 3.4 or newer"
    for version in known:
        if fixed := _REPLAYED_LEARNER.fixed(version):
            return (
                f"etcd {version} can refuse to start once a member that joined as a learner was removed "
                f"(fixed in {fixed})"
            )
    return ""


def promotes_by_update(versions: Iterable[Version]) -> Version | None:
    """Return the first of these versions that promotes a learner when its peer URLs change, or None."""
    return next((version for version in versions if _PROMOTED_BY_UPDATE.fixed(version)), None)


def can_share_port(version: Version) -> bool:
    """Return whether one client port reliably serves both plain HTTP and TLS."""
    return _SHARED_PORT.fixed(version) is None


def safe_defrag(version: Version) -> Version | None:
    """Return the fixed version if defragmenting `version` can corrupt a member that is catching up."""
    return _DEFRAG_WHILE_CATCHING_UP.fixed(version)


def kill_defects(version: Version, *, is_alone: bool) -> tuple[str, ...]:
    """Return the known issues by which a SIGKILL can lose data."""
    issues = (_KILLED_UNDER_LOAD, _CRASHED_ALONE) if is_alone else (_KILLED_UNDER_LOAD,)
    return tuple(f"{issue.text} (fixed in {fixed})" for issue in issues if (fixed := issue.fixed(version)))


def has_defrag_defect(version: Version) -> bool:
    """Return whether a crash or a leader's snapshot during a defragmentation can change a member's data."""
    return any(issue.fixed(version) for issue in (_DEFRAG_WHILE_CATCHING_UP, _KILLED_WHILE_DEFRAGMENTED))

"""Preconditions of upgrades and downgrades, from etcd's upgrade guides."""

from dataclasses import dataclass

from etcdtui.model.cluster import ClusterState
from etcdtui.model.releases.versions import Version, known_issues, parse_version
from etcdtui.model.state.quorum import is_staying_voter
from etcdtui.model.text import name_list, sanitize
from etcdtui.model.waivers import Risk

DEFAULT_QUOTA = 2 * 1024**3
"""The default of ``--quota-backend-bytes`` (``server/storage/quota.go``)."""
QUOTA_FULL_RATIO = 0.95
MIN_UPGRADE_SOURCE: dict[tuple[int, ...], Version] = {
    (3, 6): Version((3, 5, 32)),
    (3, 7): Version((3, 6, 11)),
}
"""The lowest version that can be upgraded to each minor version.

Older versions resurrect removed members or are incompatible (etcd.io, upgrade_3_6 and upgrade_3_7).
"""

MIN_DOWNGRADE_TO_34 = Version((3, 4, 32))
"""The first 3.4 version that can join a 3.5 cluster, using the flag below (etcd.io, downgrade_3_5)."""
DOWNGRADE_COMPAT_FLAG = "next-cluster-version-compatible"


@dataclass(frozen=True, slots=True)
class Gate:
    """The result of checking one precondition."""

    ok: bool
    text: str
    hard: bool = False
    """Whether a failure cannot be overridden, because etcd itself would fail."""
    risk: Risk | None = None
    """The harm of a failure, if it needs a consent of its own."""


def versions_of(state: ClusterState) -> dict[int, Version | None]:
    """Return the etcd version of every member by ID; None if it is unknown."""
    versions: dict[int, Version | None] = {}
    for member in state.members:
        row = state.row_of_member(member.id)
        status = row.reading.answer if row is not None else None
        versions[member.id] = parse_version(status.version) if status is not None else None
    return versions


def _known_versions(state: ClusterState) -> list[Version]:
    """Return the versions of the responding members, or else the versions that the nodes would start."""
    if running := [version for version in versions_of(state).values() if version]:
        return running
    return [version for node in state.nodes if (version := parse_version(node.etcd_version))]


def lowest(state: ClusterState) -> Version | None:
    """Return the lowest version of the responding members, an upper bound for the cluster version.

    Source: ``server/etcdserver/version/monitor.go``, membersMinimalServerVersion.
    """
    return min(_known_versions(state), default=None)


def highest(state: ClusterState) -> Version | None:
    """Return the highest version of the responding members."""
    return max(_known_versions(state), default=None)


def has_older_than(state: ClusterState, version: Version) -> bool:
    """Return whether any member is known to run an older version."""
    return any(known < version for known in _known_versions(state))


def downgrade_target(state: ClusterState) -> str:
    """Return the target version of an enabled downgrade; empty if none is enabled."""
    return next((s.downgrade_target_version or "?" for s in state.answers if s.downgrade_enabled), "")


def cluster_version(state: ClusterState) -> Version | None:
    """Return the cluster version: the lowest member's minor version, or an enabled downgrade's target.

    Source: ``server/etcdserver/version/monitor.go``, decideClusterVersion.
    """
    low = lowest(state)
    target = parse_version(downgrade_target(state))
    return min((version.minor for version in (low, target) if version is not None), default=None)


def upgrade_gates(state: ClusterState, target: Version) -> tuple[Gate, ...]:
    """Return the preconditions for upgrading all members to `target`, even from a partial upgrade.

    Sources: etcd.io/docs, "Upgrading etcd clusters and applications", upgrade_3_5 and upgrade_3_6.
    """
    return (*version_gates(state, target), *health_gates(state))


def version_gates(state: ClusterState, target: Version) -> tuple[Gate, ...]:
    """Return the preconditions on versions only. They also apply to a stopped cluster."""
    low = lowest(state)
    high = highest(state)
    works_as = cluster_version(state)
    if low is None or high is None or works_as is None:
        return (Gate(ok=False, text="the version of every member is unknown: start them first", hard=True),)
    if high.minor > target.minor:
        text = f"a member runs etcd {high}, newer than {target}: that is a downgrade"
        return (Gate(ok=False, text=text, hard=True),)
    if works_as < low.minor and target.minor > (works_as[0], works_as[1] + 1):
        text = f"a downgrade to {works_as} is enabled, and the cluster version is already {works_as}"
        return (Gate(ok=False, text=f"{text}: upgrade to {low} first, which cancels it", hard=True),)
    if target[0] != low[0] or target[1] > low[1] + 1:
        text = f"from etcd {low} to {target} skips a minor version: etcd supports only one at a time"
        return (Gate(ok=False, text=f"{text}, {low[0]}.{low[1] + 1} is next", hard=True),)
    mixed = "" if low.minor == high.minor else ", in the middle of this upgrade"
    gates = [Gate(ok=True, text=f"the members run etcd {low} to {high}{mixed}")]
    least = MIN_UPGRADE_SOURCE.get(target.minor, low)
    if low < least and low.minor < target.minor:
        text = f"etcd {low} can be upgraded to {target.minor} only through {least}"
        gates.append(
            Gate(ok=False, text=f"{text} or newer: upgrade to that first", risk=Risk.DEFECTIVE_VERSION)
        )
    return tuple(gates)


def health_gates(state: ClusterState) -> tuple[Gate, ...]:
    """Return the health preconditions: healthy members, no alarms, and free space within the quota."""
    gates = []
    unhealthy = [sanitize(row.name) for row in state.voters if not is_staying_voter(state, row)]
    if not state.members_known:
        gates.append(Gate(ok=False, text="the member list is not known"))
    health = f"not healthy: {', '.join(unhealthy)}" if unhealthy else "all members are healthy"
    gates.append(Gate(not unhealthy, health))
    return (*gates, *storage_gates(state))


def storage_gates(state: ClusterState) -> tuple[Gate, ...]:
    """Return a failed gate for the alarms, and for each database that is almost full."""
    gates = []
    if state.alarms:
        raised = ", ".join(
            f"{sanitize(a.kind)} of {sanitize(state.label(a.member_id))}" for a in state.alarms
        )
        gates.append(Gate(ok=False, text=f"alarms are raised: {raised}"))
    for row in state.rows:
        status = row.reading.answer
        if status is None or row.member is None:
            continue
        # With --quota-backend-bytes=-1 the quota is negative, which means unlimited.
        quota = status.db_size_quota or 0
        if quota > 0 and status.db_size > QUOTA_FULL_RATIO * quota:
            share = 100 * status.db_size / quota
            gates.append(
                Gate(ok=False, text=f"the database of {sanitize(row.name)} fills {share:.0f} % of its quota")
            )
    return tuple(gates)


def upgrade_notes(state: ClusterState, target: Version) -> tuple[str, ...]:
    """Return the notes that the operator should read before an upgrade to `target`."""
    low = lowest(state)
    notes: list[str] = []
    if issues := known_issues(target):
        notes.append(f"etcd {target} {'; '.join(issues)}")
    if low is not None and low.minor < target.minor:
        notes.append(
            f"until the last member runs {target.minor}, every member can be rolled back; "
            f"after that the cluster version changes, and a rollback needs {_way_back(target)}"
        )
    sizes = [s.db_size for s in state.answers if s.db_size_quota is None]
    if sizes and max(sizes) > QUOTA_FULL_RATIO * DEFAULT_QUOTA:
        notes.append(
            "a database is larger than etcd's default quota of 2 GiB: "
            "make sure the new etcd keeps the quota setting"
        )
    return tuple(notes)


def _way_back(upgraded: Version) -> str:
    if upgraded >= (3, 6, 0):
        return "the downgrade API"
    if upgraded >= (3, 5, 0):
        return f"a downgrade to {MIN_DOWNGRADE_TO_34} or newer, or a snapshot"
    return "a snapshot"


def downgrade_gates(state: ClusterState, target: Version) -> tuple[Gate, ...]:
    """Return the preconditions for downgrading all members to `target`.

    A partially upgraded cluster can simply be rolled back. After a complete upgrade, 3.6 and newer use the
    downgrade API (etcd.io/docs, downgrade_3_6), and 3.5 can go back to the 3.4 versions that have a
    compatibility flag. All other versions panic on the newer cluster version
    (``server/etcdserver/version/downgrade.go``, MustDetectDowngrade).
    """
    low = lowest(state)
    high = highest(state)
    if low is None or high is None:
        return (Gate(ok=False, text="the version of every member is unknown: start them first", hard=True),)
    if high <= target:
        return (Gate(ok=False, text=f"no member runs anything newer than etcd {target}", hard=True),)
    # An unresponsive member may or may not be the last one that runs the old version.
    silent = [mid for mid, version in versions_of(state).items() if version is None]
    gates = [downgrade_gate(low, high, target), *health_gates(state)]
    if silent and low.minor == target.minor:
        names = name_list(map(state.label, silent))
        gates.append(Gate(ok=False, text=f"the etcd version of these members is unknown: {names}"))
    return tuple(gates)


def downgrade_gate(low: Version, high: Version, target: Version) -> Gate:
    if low.minor == target.minor:
        same = high.minor == target.minor
        reason = "same minor version" if same else "the cluster version has not changed yet"
        return Gate(ok=True, text=f"from etcd {high} back to {target}: {reason}")
    if low.minor < target.minor:
        text = f"a member runs etcd {low}, older than {target}"
        return Gate(ok=False, text=f"{text}: upgrade it, or go back to its version", hard=True)
    if low[0] != target[0] or low[1] - target[1] > 1:
        text = f"from etcd {high} to {target} skips a minor version"
        return Gate(ok=False, text=f"{text}: one at a time is supported", hard=True)
    if high.minor <= (3, 5) and target < MIN_DOWNGRADE_TO_34:
        return Gate(
            ok=False,
            text=f"etcd {high.minor} does not support a downgrade to {target}: every member runs it, "
            f"the cluster version has changed, and only {MIN_DOWNGRADE_TO_34} and newer start on such data; "
            "a snapshot saved before the upgrade can be restored into a new cluster",
            hard=True,
        )
    if low.minor != high.minor:
        text = "the members run more than one minor version: wait until the current upgrade has finished"
        return Gate(ok=False, text=text, hard=True)
    method = "the downgrade API" if high >= (3, 6, 0) else f"--{DOWNGRADE_COMPAT_FLAG}"
    return Gate(ok=True, text=f"from etcd {high} to {target} using {method}")


def needs_api(state: ClusterState, target: Version) -> bool:
    """Return whether a downgrade to `target` must be enabled with the downgrade API first."""
    low = lowest(state)
    return low is not None and low >= (3, 6, 0) and low.minor > target.minor

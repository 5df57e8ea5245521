"""Reports data disks that are not mounted. Their members look as if they had lost their data."""

from collections.abc import Iterator, Mapping, Sequence

from etcdtui.model.cluster import ClusterState, EndpointRow
from etcdtui.model.findings.base import critical, names, not_checked, observing, on_node, run, warning
from etcdtui.model.findings.codes import Code
from etcdtui.model.health import Finding, Step
from etcdtui.model.observed.mounts import (
    MissingMount,
    NodeStorage,
    describe_missing,
    mount_instruction,
    mount_step,
)
from etcdtui.model.state.quorum import quorum_status, runs
from etcdtui.model.text import sanitize
from etcdtui.model.waivers import WAIVE_OUTAGE
from etcdtui.suggestions import Command

CHECK = "mounts"
_KEEP = "If the disk is gone for good, mount a new one there or remove the entry, and replace the member."
START_ALL = run("then run", Command("start-all"), otherwise="then start etcd")


def storage_of(state: ClusterState, row: EndpointRow) -> NodeStorage:
    known = state.facts.storage if state.facts and row.node else {}
    return known.get(row.node.name if row.node else "", NodeStorage())


def read_error(state: ClusterState, row: EndpointRow) -> str:
    """Return the error from reading a node's storage. A member that responds has its data anyway."""
    storage = storage_of(state, row)
    error = "" if row.reading.answered else storage.data_error
    return storage.unchecked or (error and f"{row.name}: {error}")


def missing_on(state: ClusterState, row: EndpointRow) -> tuple[MissingMount, ...]:
    return storage_of(state, row).missing(is_data_lost=state.data_loss is not None)


def is_cut_off(state: ClusterState, row: EndpointRow) -> bool:
    """Return whether a missing mount explains why a member is down, or why the cluster has lost its data."""
    return bool(missing_on(state, row)) and (not row.reading.answered or state.data_loss is not None)


@observing
def mounts(state: ClusterState) -> Iterator[Finding]:
    """Yield one finding for the members that a missing mount breaks, and one for each that serves."""
    rows = [row for row in state.rows if row.activity is None]
    if broken := [row for row in rows if is_cut_off(state, row)]:
        yield _broken(state, broken)
    for row in rows:
        name = names([row])
        missing = missing_on(state, row)
        if reason := read_error(state, row):
            yield not_checked(CHECK, reason, row.key)
        elif missing and row not in broken:
            yield warning(
                Code.RUNNING_WITHOUT_MOUNT,
                describe_missing(name, missing),
                row=row,
                note="The member runs on the disk below the mount point. Mounting will hide that data.",
                manual=(
                    on_node(name, "stop etcd and copy its data directory to another place"),
                    on_node(name, mount_instruction(missing)),
                    "start etcd with the data directory that has your keys. If the disk is no longer used, "
                    f"only remove it from {sanitize(missing[0].declared_in, 200)}",
                ),
            )


def _broken(state: ClusterState, rows: Sequence[EndpointRow]) -> Finding:
    groups: dict[tuple[MissingMount, ...], list[EndpointRow]] = {}
    for row in rows:
        groups.setdefault(missing_on(state, row), []).append(row)
    return critical(
        Code.DISK_NOT_MOUNTED,
        "; ".join(describe_missing(names(members), missing) for missing, members in groups.items()),
        row=rows[0].key if len(rows) == 1 else "",
        note=_KEEP,
        about=rows,
        manual=_steps(state, groups),
    )


def _steps(
    state: ClusterState, groups: Mapping[tuple[MissingMount, ...], list[EndpointRow]]
) -> Iterator[Step]:
    # A running etcd would write some of its files to each disk.
    if running := [row for rows in groups.values() for row in rows if runs(row)]:
        stop_all = run(
            "run",
            Command("stop-all", (WAIVE_OUTAGE,), options=()),
            otherwise="stop etcd on all members",
        )
        is_serving = quorum_status(state).has_quorum and state.data_loss is None
        yield f"stop etcd on {names(running)}" if is_serving else stop_all
    yield from (mount_step(names(rows), missing) for missing, rows in groups.items())
    yield START_ALL


def hides_etcd(host: str, missing: Sequence[MissingMount], row: str) -> Finding:
    """Report a host that seems to have no etcd, because its files are on the missing disk too."""
    text = describe_missing(host, missing)
    manual = (mount_step(host, missing), START_ALL)
    return critical(Code.DISK_NOT_MOUNTED, text, row=row, about=[host], note=_KEEP, manual=manual)


def reaches(state: ClusterState, _cause: Finding, finding: Finding) -> bool:
    """Return whether a problem is about a member that a missing mount breaks."""
    keys = {row.key for row in state.rows if row.activity is None and is_cut_off(state, row)}
    return finding.row in keys and finding.check not in (CHECK, "quorum")

"""Reports a cluster that has lost its data, and withdraws the advice that would destroy the last copy."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from dataclasses import replace

from etcdtui.model.cluster import ClusterState
from etcdtui.model.findings.base import critical
from etcdtui.model.health import Finding, Remedy
from etcdtui.model.text import sanitize

CHECK = "data loss"
_CONSEQUENCES = frozenset({
    "lost data", "data", "membership", "damaged data", "removed member", "cluster ID", "stuck member",
    "startup", "members", "quorum", "leader agreement", "index lag", "initial state", "network",
})  # fmt: skip


def data_loss(state: ClusterState) -> Iterator[Finding]:
    """Report `ClusterState.data_loss`."""
    if (loss := state.data_loss) is None:
        return
    if not loss.keeper:
        manual = (
            "mount the old disks again, or restore a snapshot. If the cluster was emptied on purpose, "
            "confirm that with --accept-data-loss for `snapshot save` or `start-all`"
        )
        yield critical(CHECK, loss.sentence(), Remedy("restore", override=True), manual=manual)
        return
    name = sanitize(loss.keeper, 60)
    yield critical(
        CHECK,
        loss.sentence(),
        Remedy("recover-quorum", options=(("node", loss.keeper),), override=True),
        cause="The other members lost their data and elected a leader without it. "
        f"Do not start, restart or replace {name}.",
        manual=f"stop all members, back up the data directory of {name}, and start it once with "
        "--force-new-cluster. Then add the others as new members with empty data directories",
    )


def subordinate(findings: Iterable[Finding]) -> Iterator[Finding]:
    """Mark the findings that take the majority's side as consequences of the loss, without a remedy."""
    for finding in findings:
        if finding.is_problem and finding.check in _CONSEQUENCES:
            yield replace(finding, follows=CHECK, remedy="", candidates=(), manual="")
        elif finding.check != "restored data":
            yield finding

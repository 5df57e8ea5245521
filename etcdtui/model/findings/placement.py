"""Checks the number of voters, and whether the loss of one machine would cost the quorum."""

from collections.abc import Collection, Iterator

from etcdtui.model.cluster import ClusterState, EndpointRow
from etcdtui.model.findings.base import names, observing, ok, warning
from etcdtui.model.findings.codes import Code
from etcdtui.model.health import Finding
from etcdtui.model.state.advertised import is_loopback, peer_hosts
from etcdtui.model.state.quorum import quorum_of
from etcdtui.model.text import plural, sanitize

_SPREAD_PODS = (
    "give the pods a required podAntiAffinity on kubernetes.io/hostname, then replace one member at a time"
)


def voters_by_machine(state: ClusterState) -> dict[str, list[EndpointRow]]:
    """Group the voters whose machine is known. Without nodes, the host of the peer URL stands for it."""
    if not state.members_known:
        return {}

    groups: dict[str, list[EndpointRow]] = {}
    for row in state.voters:
        machine = row.node.machine if row.node else ""
        if not state.nodes and row.member and not any(map(is_loopback, row.member.peer_urls)):
            machine = min(peer_hosts(row.member), default="")
        if machine:
            groups.setdefault(machine, []).append(row)
    return groups


@observing
def placement(state: ClusterState, spare_machines: Collection[str] = ()) -> Iterator[Finding]:
    """Check the voters' machines. `spare_machines` could run a member, but have no node."""
    groups = voters_by_machine(state)
    machines = {*groups, *spare_machines, *(node.machine for node in state.nodes)} - {""}
    voters = len(state.voters)
    for machine, rows in groups.items():
        if len(machines) > 1 and len(rows) > 1 and voters - len(rows) < quorum_of(voters):
            is_pod = any(row.node and row.node.describe_command for row in rows)
            yield warning(
                Code.VOTERS_SHARE_MACHINE,
                f"{names(rows)} run on {sanitize(machine, 100)}: if it fails, the cluster loses quorum",
                manual=_SPREAD_PODS if is_pod else (),
            )


@observing
def voter_count(state: ClusterState) -> Iterator[Finding]:
    if not state.members_known:
        return
    voters = sum(1 for member in state.members if not member.is_learner)
    if voters and voters % 2 == 0:
        yield warning(
            Code.EVEN_VOTERS,
            f"{voters} voters tolerate no more failures than {voters - 1}",
            follows="" if all(member.started or member.is_learner for member in state.members) else "members",
        )
    else:
        yield ok("number of voters", plural(voters, "voter"))

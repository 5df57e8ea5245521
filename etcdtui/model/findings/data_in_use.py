"""Reports running members whose next start would not find their data. A review refuses to stop them."""

from collections.abc import Iterator

from etcdtui.model.cluster import ClusterState, EndpointRow
from etcdtui.model.findings.base import critical, names, observing, warning
from etcdtui.model.findings.codes import Code
from etcdtui.model.health import Finding
from etcdtui.model.observed.data_use import DataUse
from etcdtui.model.state.comeback import Comeback, Obstacle
from etcdtui.model.state.host_comeback import data_comeback
from etcdtui.model.state.quorum import after_losing


def comeback_of(state: ClusterState, row: EndpointRow) -> Comeback:
    """The facts may be older than the poll, so they count only while the node has a process."""
    has_process = row.node is not None and row.node.run_state.has_process
    uses = state.facts.data_uses if state.facts and has_process and row.activity is None else {}
    return data_comeback(uses.get(row.name, DataUse()))


@observing
def data_in_use(state: ClusterState) -> Iterator[Finding]:
    """It is critical if the other voters are no quorum. `mounts` reports the disks that are missing."""
    hindered: dict[Obstacle, list[EndpointRow]] = {}
    for row in state.rows:
        for obstacle in comeback_of(state, row).obstacles:
            hindered.setdefault(obstacle, []).append(row)
    if not hindered:
        return

    affected = [row for obstacle, rows in hindered.items() if obstacle.is_certain for row in rows]
    report = critical if affected and not after_losing(state, affected).has_quorum else warning
    for obstacle, rows in hindered.items():
        verb = "would" if obstacle.is_certain else "may"
        text = f"the data of {names(rows)} {verb} not outlast a stop: {obstacle.reason}"
        yield report(Code.DATA_LOST_AT_STOP, text, about=rows, manual=obstacle.remedy)

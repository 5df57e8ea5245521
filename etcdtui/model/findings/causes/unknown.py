"""Describes a failure that no rule explains: the layers that work, and the most frequent error."""

from etcdtui.model.clues.logs import ONGOING_PERIOD, may_be_our_probe
from etcdtui.model.cluster import EndpointRow, State
from etcdtui.model.findings.causes.incident import Cause, Incident, is_running
from etcdtui.model.findings.causes.links import hangs, own_link
from etcdtui.model.findings.codes import Code
from etcdtui.model.findings.metrics import peers_see
from etcdtui.model.observed.evidence import LogTopic
from etcdtui.model.observed.network import Layer
from etcdtui.model.text import plural

_SYMPTOMS = (LogTopic.PEER_DOWN, LogTopic.WAITING, LogTopic.SLOW, LogTopic.PORT_CHECK)


def frequent_error(incident: Incident, row: EndpointRow) -> str:
    """Quote the most frequent current error of a failing member, with its count. Symptoms come last."""
    node = incident.node(row)
    since = max([node.last_logged - ONGOING_PERIOD, *(start.began_at for start in node.starts)])
    groups = [group for group in node.warnings if not (0 < group.last < since or may_be_our_probe(group))]
    if not node.log or not groups:
        return ""
    group = max(groups, key=lambda group: (group.times > 1 and group.topic not in _SYMPTOMS, group.times))
    without_fields = "".join(group.text.partition(f": {group.error}")[:2]) if group.error else group.text
    return f'"{without_fields[:240]}" ({plural(group.times, "time")})'


def hanging(incident: Incident, row: EndpointRow) -> Cause | None:
    """Report a pod whose etcd has served since its start, and now answers on no port."""
    is_starting = any(start.ready_at is None for start in incident.node(row).starts[-1:])
    if row.node is None or is_starting or not hangs(incident, row):
        return None
    return Cause(
        Code.MEMBER_FROZEN,
        "pod",
        (row,),
        f"{row.name} is frozen or hangs: etcd does not answer, not even from inside its pod",
        "Its process is suspended, or waits for its disk or for CPU time.",
        ("resume a suspended etcd (state T) with `kill -CONT` on its node; in state D, repair its volume",),
        is_warning=True,
        verify=f"run `ps -o pid,stat,args -C etcd` on {row.node.machine or 'its node'}",
    )


def unknown(incident: Incident, row: EndpointRow) -> Cause | None:
    """Report a member that runs without serving, or that has exited with an error."""
    node = incident.node(row)
    client_link = own_link(incident, row)
    if incident.serves(row) or row.state is State.NOT_PERMITTED or not incident.is_member(row):
        return None
    if (status := row.reading.answer) and not incident.state.is_ours(status):
        # The check "cluster ID" reports it.
        return None
    if client_link.failed is Layer.GRPC and (
        row.reading.hint or (row.node is None and peers_see(incident.state, row))
    ):
        # The check "members" has advice for the connection from here.
        return None
    if node.peer_port_answers:
        text = f"{row.name} runs: its peer port answers, but its client URL does not ({row.reading.reason})"
        return Cause(Code.CLIENT_URL_SILENT, row.name, (row,), text, is_warning=True)
    if row.node is None or not is_running(row) or client_link.failed is None:
        return None
    paths = [link for link in incident.links if link.source != link.target and row.name in link[:2]]
    paths = [link for link in paths if link.failed not in (Layer.HOST, Layer.PROCESS)]
    order = list(Layer)
    first = min(
        (client_link, *(link for link in paths if link.failed)),
        key=lambda link: order.index(link.failed or Layer.HOST),
    )
    before = order[: order.index(first.failed or Layer.HOST)]
    if not any(link.url.startswith("https:") for link in (client_link, *paths)):
        before = [layer for layer in before if layer is not Layer.TLS]
    unchecked = {Layer.SOCKET} if node.sockets is None else set()
    for link in paths:
        probe = incident.evidence[link.source].probes.get(link.url)
        reached = order.index(probe.passed if probe and probe.passed else Layer.SOCKET)
        unchecked |= set(order[reached + 1 : order.index(Layer.RAFT)])
    if not node.starts:
        unchecked.add(Layer.RAFT)
    reason = f"These layers work: {', '.join(layer for layer in before if layer not in unchecked)}."
    if skipped := [layer for layer in before if layer in unchecked]:
        reason += f" Not checked: {', '.join(skipped)}."
    error = frequent_error(incident, row)
    logged = f"; the most frequent error in its log is {error}" if error else ""
    text = f"{row.name} runs, but fails at the {first.failed} layer: {first.detail}{logged}"
    may_serve_others = client_link.failed is Layer.GRPC
    return Cause(Code.NOT_SERVING, str(first.failed), (row,), text, reason, is_warning=may_serve_others)

"""Names the clients behind a finding about requests. etcd's metrics have no addresses, users or keys."""

import re
from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from functools import partial

from etcdtui.debug_log import suppress
from etcdtui.errors import EtcdtuiError
from etcdtui.model.cluster import ClusterState, EndpointRow
from etcdtui.model.findings.causes.incident import client_urls
from etcdtui.model.findings.codes import Code
from etcdtui.model.findings.logs import LINES
from etcdtui.model.findings.rules import Trait, cause_of, has_trait
from etcdtui.model.health import Finding
from etcdtui.model.monitoring.log_line import read_line
from etcdtui.model.observed.evidence import parse_address
from etcdtui.model.text import plural, sanitize
from etcdtui.providers.inspection import TIMEOUT
from etcdtui.providers.inspection.node import read_connections
from etcdtui.runtime.diagnosis.logs import last_hour
from etcdtui.runtime.diagnosis.slow_clients import member_hosts
from etcdtui.runtime.open_cluster import OpenCluster
from etcdtui.tasks import run_all

MAX_NAMED = 4
_OWN_CONNECTIONS = 10
"""The probes of a diagnosis connect from the hosts of the members."""
_REFUSALS = ("failed to apply request", "invalid authentication was requested")
_FIELDS = {
    "user": r'username:"([^"]*)"|user-name=(\S+)',
    "key": r'\bkey:"((?:[^"\\]|\\.)*)"',
    "error": r"\berror=(.*)",
}


def with_clients(session: OpenCluster, state: ClusterState, findings: Sequence[Finding]) -> list[Finding]:
    """Add the clients of the first member that a finding names, as far as its node and its log show them."""
    wanted = {
        finding: row
        for finding in findings
        if finding.is_problem and not finding.follows and finding.code is not Code.HANDSHAKES_REFUSED
        if has_trait(finding, Trait.OF_CLIENTS)
        for row in state.rows
        if row.node is not None and finding.members[:1] == (row.name,)
    }
    connected = dict[str, str]()
    logged = dict[str, str]()

    def read(row: EndpointRow, node: str) -> None:
        with suppress(EtcdtuiError, OSError):
            if session.logs:
                lines = last_hour(session.logs.log_tail(node, LINES), state.wall_time)
                logged[row.name] = logged_refusal(line for _, line in lines)
            if node_access := session.provider.inspector.node_access:
                ports = {address.port for url in client_urls(row) if (address := parse_address(url))}
                connected[row.name] = _describe(state, row, *read_connections(node_access(node), ports))

    rows = {row.node.name: row for row in wanted.values() if row.node}
    run_all((partial(read, row, node) for node, row in rows.items()), "clients", state.scaled(TIMEOUT))

    def name(finding: Finding, member: str) -> Finding:
        refusal = logged.get(member) if finding.code is Code.REQUESTS_REFUSED else ""
        sentences = cause_of(finding), refusal, connected.get(member)
        return replace(finding, cause=sanitize(" ".join(filter(None, sentences))))

    return [name(finding, wanted[finding].name) if finding in wanted else finding for finding in findings]


def logged_refusal(lines: Iterable[str]) -> str:
    """Describe the last logged refusal of the user with the most refusals. Empty if there is none."""

    def fields(text: str) -> Iterator[tuple[str, str]]:
        for label, pattern in _FIELDS.items():
            if match := re.search(pattern, text):  # text of etcd
                yield label, sanitize("".join(match.groups("")), 120)

    texts = (
        read_line(line).text for line in lines if any(words in line for words in _REFUSALS)
    )  # text of etcd
    refusals = [dict(fields(text[:2000])) for text in texts]
    kinds = Counter((refusal.get("user"), refusal.get("error")) for refusal in refusals)
    for kind, count in kinds.most_common(1):
        last = next(
            refusal for refusal in reversed(refusals) if (refusal.get("user"), refusal.get("error")) == kind
        )
        listed = ", ".join(f"{label} {value}" for label, value in last.items())
        return f"Its log has {plural(count, 'refusal')} like this: {listed}."
    return ""


def _describe(state: ClusterState, row: EndpointRow, hosts: Counter[str], processes: Counter[str]) -> str:
    names = member_hosts(state)
    listed = [
        f"{count:,} from {host}" + (f" ({names[host]})" if host in names else "")
        for host, count in hosts.most_common(MAX_NAMED)
        if host not in names or count > _OWN_CONNECTIONS
    ]
    local = ", ".join(process for process, _ in processes.most_common(MAX_NAMED))
    text = f"The open and recent connections of {row.name}: {', '.join(listed)}." if listed else ""
    return f"{text} Clients on its host: {local}." if local else text

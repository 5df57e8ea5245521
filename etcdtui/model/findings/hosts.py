"""Checks for drift between the members and the units, processes and data on their hosts."""

from collections.abc import Iterator, Sequence
from functools import partial
from typing import NamedTuple
from urllib.parse import urlsplit

from etcdtui.model.cluster import ClusterState, EndpointRow, Member
from etcdtui.model.findings.base import critical, not_checked, observing, ok, problem, run, warning
from etcdtui.model.findings.codes import Code
from etcdtui.model.findings.mounts import START_ALL, hides_etcd
from etcdtui.model.health import Finding, Remedy
from etcdtui.model.observed.mounts import MissingMount
from etcdtui.model.state.availability import Absence
from etcdtui.model.state.events import Severity
from etcdtui.model.text import name_list, sanitize
from etcdtui.model.unknown import ABSENT, PRESENT, Presence, Unknown
from etcdtui.model.verdict import judge
from etcdtui.suggestions import Command, is_plain_word

CHECK = "drift"


class HostFacts(NamedTuple):
    name: str
    address: str
    etcd: Presence
    """Whether anything on the host is set up to run a member."""
    mismatches: Sequence[str]
    starts_empty: bool
    """Whether its etcd would bootstrap or vote again if it lost its data."""
    needs_password: bool
    lost_file: str = ""
    """The configuration file in its start command, if that file is missing or empty."""
    unmounted: Sequence[MissingMount] = ()
    """For a host without etcd, the missing mounts where etcd's files usually are."""
    trouble: str = ""
    """The reason why its running etcd does not respond."""
    unsearched: str = ""
    """For a host without etcd, the reason why the search may have missed a member's data."""
    others: Sequence[str] = ()
    """A description of each running etcd that is not the member. Untrusted text."""


@observing
def drift(hosts: Sequence[HostFacts], state: ClusterState) -> Iterator[Finding]:
    """Yield a finding for each mismatch, or an OK finding, and the advice to harden the hosts."""
    installed = (finding for host in hosts if host.etcd is PRESENT for finding in _mismatches(host, state))
    mismatches = [*_without_etcd(hosts, state), *installed]
    yield from mismatches or [ok(CHECK, "members, units, processes and data agree")]
    if judge(state).service.is_critical:
        # During an outage, this advice would be mistaken for the fix.
        return
    unused = {row.node.name for row in state.rows if row.node and not row.member and state.members_known}
    if names := [sanitize(host.name) for host in hosts if host.starts_empty and host.name not in unused]:
        text = f"{name_list(names)}: if its disk were lost, etcd could start empty and still vote"
        advise = partial(problem, Severity.ADVICE, Code.NOT_HARDENED, text)
        # Planning a remedy reads root's files, and advice does not justify a password prompt.
        if any(host.needs_password for host in hosts):
            harden = Command.action("harden").with_option("restart")
            yield advise(manual=run("to prevent that, with a restart only where it is needed, run", harden))
        else:
            yield advise(Remedy("harden"), Remedy("harden", options=(("restart", "yes"),)))


def _mismatches(host: HostFacts, state: ClusterState) -> Iterator[Finding]:
    name = sanitize(host.name)
    for text in host.mismatches:
        yield warning(Code.HOST_MISMATCH, f"{name}: {text}", about=[host.name])
    row = state.row_of_node(host.name)
    if host.trouble and not (row and judge(state).absence(row) in (Absence.WAITING, Absence.UNREACHABLE)):
        text = f"{name} is running but not responding: {sanitize(host.trouble)}"
        yield warning(Code.PROCESS_NOT_RESPONDING, text, about=[host.name])


def _without_etcd(hosts: Sequence[HostFacts], state: ClusterState) -> Iterator[Finding]:
    """Yield the members that are down and whose host has no etcd service."""
    if not state.rows:
        for node in hosts:
            if node.unmounted:
                yield hides_etcd(node.name, node.unmounted, "")
        for path in sorted({host.lost_file for host in hosts if not host.unmounted} - {""}):
            yield _lost_file([host.name for host in hosts if host.lost_file == path], path)
    for row in state.rows:
        if row.member is None or row.reading.answered:
            continue
        names = {urlsplit(url).hostname for url in (*row.member.peer_urls, *row.member.client_urls)}
        host = next((host for host in hosts if {host.address.lower(), host.name.lower()} & names), None)
        named = host or next((node for node in hosts if node.name == row.name), None)
        if named and named.unmounted:
            yield hides_etcd(named.name, named.unmounted, row.key)
        elif named and named.lost_file:
            yield _lost_file([named.name], named.lost_file, row.key)
        elif host is not None and isinstance(host.etcd, Unknown):
            yield not_checked(CHECK, f"{host.name}: {host.etcd.reason}", row.key)
        elif host is not None and host.etcd is ABSENT:
            yield _not_found(row, row.member, host)


def _not_found(row: EndpointRow, member: Member, host: HostFacts) -> Finding:
    """The search covers only the usual places, so the start comes first."""
    text = (
        f"member {sanitize(member.label)} ({member.hex_id}) is down, and nothing on {sanitize(host.name)} is "
        "set up to run it"
    )
    text += "".join(f"; {sanitize(other, 200)}" for other in host.others)
    name = member.label if is_plain_word(member.label) else member.hex_id
    start = Command.action("start", name).with_option("data_dir", "DIR")
    steps = [run("if its data is on the host, run", start)]
    if host.unsearched:
        note = f"It may still have its data: {sanitize(host.unsearched, 200)}."
    else:
        note = "Its data is not in the usual places."
        steps.append(run("if its data is lost, run", Command.action("replace-member", name)))
    return warning(Code.MEMBER_WITHOUT_NODE, text, row=row, note=note, manual=tuple(steps))


def _lost_file(hosts: Sequence[str], file: str, row: str = "") -> Finding:
    name = sanitize(", ".join(hosts))
    path = sanitize(file, 200)
    manual = f"on {name}, restore {path} from a backup or with your configuration management", START_ALL
    text = f"{name}: the configuration file {path} is missing or empty"
    return critical(Code.CONFIG_FILE_BROKEN, text, row=row, about=hosts, manual=manual)


def failed_login(host: str, reason: str) -> Finding:
    return critical(Code.LOGIN_FAILED, reason, check=host)


def working_connection(host: str, facts: str) -> Finding:
    return ok(host, facts)


def failed_trial(host: str, purpose: str, reason: str) -> Finding:
    return critical(Code.PERMISSION_MISSING, f"cannot {purpose}: {reason}", check=host)


def missing_tool(host: str, tool: str, purposes: Sequence[str]) -> Finding:
    return warning(Code.TOOL_MISSING, f"{tool} is missing: needed to {', '.join(purposes)}", check=host)


def root_access(host: str, access: str, *, is_enough: bool, can_ask: bool) -> Finding:
    """Judge an account's permissions on a host. With `can_ask`, a sudo password may still give it root."""
    if is_enough:
        return ok(host, access)
    text = f"{access}; changes need root, see {Command('rights')}"
    return (warning if can_ask else critical)(Code.PERMISSION_MISSING, text, check=host)

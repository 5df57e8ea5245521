"""Finds the member whose CA, cluster ID, member list, version or clock differs from the others."""

import re
from collections.abc import Callable, Iterator, Sequence

from etcdtui.model.cluster import EndpointRow
from etcdtui.model.findings import startup_errors
from etcdtui.model.findings.base import names, on_node, run
from etcdtui.model.findings.causes.incident import Cause, Incident, is_running, peer_urls
from etcdtui.model.findings.causes.links import identity_of
from etcdtui.model.findings.causes.search import Search
from etcdtui.model.findings.codes import Code
from etcdtui.model.findings.consistency import replace_manually
from etcdtui.model.findings.logs import MAX_CLOCK_SKEW
from etcdtui.model.findings.metrics import odd_clocks
from etcdtui.model.findings.steps import step_for
from etcdtui.model.health import Manual, Remedy, Step
from etcdtui.model.next_step import recovery_command
from etcdtui.model.observed.evidence import parse_address
from etcdtui.model.observed.facts import CertificateFact, Defect, Role
from etcdtui.model.observed.network import Layer
from etcdtui.model.releases.versions import parse_version
from etcdtui.model.settings.urls import split_urls
from etcdtui.model.state.advertised import is_loopback
from etcdtui.model.state.quorum import quorum_of, quorum_status
from etcdtui.model.tls_errors import EXPIRED, UNKNOWN_CA

_CAS = (Role.PEER_CA, Role.SERVER_CA)
JOIN_ERROR = (
    "member count is unequal|unmatched member while checking PeerURLs|no match found for existing member"
)
DEFAULT_MEMBER_ID = 0x8E9E05C52164694D
"""The ID of a member with the peer URL http://localhost:2380 and the default token."""
Rows = Sequence[EndpointRow]


def sides(incident: Incident, value_of: Callable[[EndpointRow], str | None]) -> tuple[Rows, Rows]:
    """Return the reference and the rows with another value. Both are empty if no side is clearly right.

    The reference is the side that has the data, then the side that is a quorum, then the side that serves.
    """
    groups: dict[str, list[EndpointRow]] = {}
    for row in incident.rows:
        if value := value_of(row):
            groups.setdefault(value, []).append(row)
    loss = incident.state.data_loss
    quorum = quorum_of(len(incident.members or incident.rows))

    def rank(rows: Rows) -> tuple[bool, ...]:
        return (
            any(loss and row.node and row.node.name == loss.keeper for row in rows),
            not all(map(incident.started_empty, rows)),
            any(_has_writes(incident, row) for row in rows),
            len(rows) >= quorum,
            any(map(incident.serves, rows)),
        )

    best, *others = sorted(groups.values(), key=rank, reverse=True) or [[]]
    if not others or rank(best) == rank(others[0]):
        return (), ()
    return best, [row for rows in others for row in rows]


def _has_writes(incident: Incident, row: EndpointRow) -> bool:
    data = incident.node(row).data
    status = row.reading.answer
    return status.revision > 1 if status else data is not None and data.has_writes


def other_ca(incident: Incident, row: EndpointRow) -> Cause | None:
    """Report a node that does not trust the cluster's CA. Both sides then reject each other."""
    related = tuple(
        finding
        for finding in incident.problems("certificates")
        if row.name in finding.members and any(defect.kind is Defect.UNTRUSTED for defect in finding.defects)
    )
    texts = {}
    steps = dict[str, Step]()
    for role in _CAS:
        if (member_ca := _ca(incident, row, role)) is None:
            continue
        reference, odd = sides(incident, lambda other, role=role: _fingerprint(incident, other, role))  # type: ignore[misc]
        if member_ca.certificate is None and not is_running(row):
            reference = incident.references(row)
        elif not any(member_ca.file in finding.terms for finding in related):
            continue
        elif row not in odd:
            if not odd and _only_ca_has_changed(incident, row, member_ca):
                texts[member_ca.file] = (
                    f"the CA in {member_ca.file} has changed, and did not issue the certificates"
                )
                steps[member_ca.file] = on_node(
                    row.name, f"restore the cluster's CA certificate in {member_ca.file}"
                )
            continue
        if reference and (right := _ca(incident, reference[0], role)) and right.certificate:
            texts[member_ca.file] = (
                f"it trusts another CA than {names(reference)}: {member_ca.file} has the fingerprint "
                f"{member_ca.certificate.fingerprint[:12]} instead of {right.certificate.fingerprint[:12]}"
                if member_ca.certificate
                else f"its CA file {member_ca.file} {member_ca.problems[0].text}"
            )
            steps[member_ca.file] = (
                f"copy {right.file} from {reference[0].name} to {member_ca.file} on {row.name}"
            )
    if not texts:
        return None
    foreign = [fact.file for fact in _own(incident, row) if fact.file and _is_foreign(incident, row, fact)]
    files = " and ".join(dict.fromkeys(foreign))
    reissue = on_node(row.name, f"replace {files} with certificates from that CA")
    return Cause(
        Code.CA_DIFFERS,
        "CA",
        (row,),
        f"{row.name}: {'; '.join(texts.values())}",
        "Members must trust the CA that issued the other members' certificates.",
        (*steps.values(), reissue) if foreign else tuple(steps.values()),
        needs_restart=True,
        explains=related,
    )


def outdated_ca(incident: Incident, row: EndpointRow) -> Cause | None:
    """Report a process that rejects its own valid certificate. etcd reloads certificates, but no CA."""
    node = incident.node(row)
    path = incident.settings(row).get("peer-trusted-ca-file")
    file = node.files.get(path)
    probes = map(node.probes.get, peer_urls(row, incident.members))
    # The start time is derived from the boot time, which is in whole seconds.
    if not is_running(row) or not file or not node.started or file.changed <= node.started + 1:
        return None
    if not any(probe and probe.failed is Layer.TLS for probe in probes):
        return None
    is_valid = not any(problem.is_fatal for fact in _own(incident, row) for problem in fact.problems)
    if not is_valid or not any(re.search(UNKNOWN_CA.pattern, line) for line in node.log):
        return None
    return Cause(
        Code.CA_DIFFERS,
        "outdated CA",
        (row,),
        f"{row.name} still trusts its old CA: {path} has changed since etcd started",
        "etcd uses a new certificate at once, but reads its CA files only at startup.",
        ("give the new CA to all members and clients that lack it",),
        needs_restart=True,
        proof="the file is newer than the process, which rejects the node's own peer certificate",
    )


def _own(incident: Incident, row: EndpointRow) -> list[CertificateFact]:
    return [fact for fact in incident.facts.certificates if fact.member == row.name]


def _ca(incident: Incident, row: EndpointRow, role: Role) -> CertificateFact | None:
    return next((fact for fact in _own(incident, row) if fact.role is role), None)


def _fingerprint(incident: Incident, row: EndpointRow, role: Role) -> str:
    fact = _ca(incident, row, role)
    return fact.certificate.fingerprint if fact and fact.certificate else ""


def _only_ca_has_changed(incident: Incident, row: EndpointRow, ca: CertificateFact) -> bool:
    leaves = [fact.file for fact in _own(incident, row) if fact.role in (Role.SERVER, Role.PEER)]
    return bool(incident.has_changed(row, ca.file)) and incident.has_changed(row, *leaves) is False


def _is_foreign(incident: Incident, row: EndpointRow, fact: CertificateFact) -> bool:
    """Return whether others reject a certificate too, so that the right CA file alone does not help."""
    is_rejected = any(problem.is_fatal and problem.kind is Defect.UNTRUSTED for problem in fact.problems)
    return is_rejected and incident.has_changed(row, fact.file) is not False


def cluster_id(incident: Incident, row: EndpointRow) -> str:
    known = row.reading.answer or incident.node(row).data
    return f"{known.cluster_id:x}" if known and known.cluster_id else identity_of(incident, row).cluster_id


def other_cluster(incident: Incident, row: EndpointRow) -> Cause | None:
    """Report a member whose peer port has another cluster ID. Both sides log the mismatch."""
    reference, odd = sides(incident, lambda other: cluster_id(incident, other))
    if row not in odd or not (incident.is_member(row) or is_running(row)):
        return None
    # An endpoint that answers may just be a mistake in the profile, or have keys that a client needs.
    was_added = row.member is not None and not row.member.started
    if row.reading.answered and (not was_added or _has_writes(incident, row)):
        return None
    ids = f"{cluster_id(incident, row)}, but {cluster_id(incident, reference[0])} on {names(reference)}"
    has_quorum = quorum_status(incident.state).has_quorum and all(map(incident.serves, reference))
    steps: Manual = (replace_manually(row),)
    if not has_quorum:
        steps = (
            f"stop {row.name}, and keep the data of {names(reference)}",
            f"start the other members of that cluster; once it has a quorum, add {row.name} as a new member",
        )
    explains = incident.problems("cluster ID")
    started = [other for other in incident.rows if other.member and other.member.started]
    if was_added and not has_quorum and started == [reference[0]] and (keeper := reference[0].node):
        # The only member that has ever run has all writes, and waits for the vote of this one.
        # The runner refuses a recovery while the other cluster answers.
        recovery = recovery_command(incident.state).with_option("node", keeper.name)
        steps = (on_node(row.name, "stop etcd"), run("then run", recovery))
        explains += incident.problems("quorum", "leader agreement")

    proof = "the cluster IDs differ"
    is_unread = incident.may_hide_writes(row)
    if is_unread:
        steps = (
            f"keep the data of {row.name}: it was not read, and may be the only copy of that cluster",
            f"give {row.name} back the data directory or the address that it had in this cluster",
        )
    elif any(_has_writes(incident, other) for other in reference):
        proof += f", and the data is on {names(reference)}"
    elif has_quorum:
        proof += f", and the quorum is on {names(reference)}"

    return Cause(
        Code.OTHER_CLUSTER,
        row.name,
        (row,),
        f"{row.name}: it belongs to another cluster (cluster ID mismatch: {ids})",
        "It has other data, or was bootstrapped with another initial-cluster or initial-cluster-token.",
        steps,
        remedies=(Remedy("replace-member", row.key),) if has_quorum and not is_unread else (),
        explains=tuple(explains),
        proof=proof,
    )


def default_identity(incident: Incident, row: EndpointRow) -> Cause | None:
    """Report a node that is set up for a cluster, but whose data was created with etcd's defaults."""
    status = row.reading.answer
    state = incident.state
    wanted = len(split_urls(incident.settings(row).get("initial-cluster")))
    splits = incident.problems("membership", "cluster ID")
    if status is None or status.member_id != DEFAULT_MEMBER_ID or wanted < 2 or not splits:
        return None
    if state.is_ours(status) and len(state.members) > 1:
        # A cluster that has grown from a single member keeps that ID.
        return None
    others = [
        other
        for other in incident.references(row)
        if cluster_id(incident, other) != cluster_id(incident, row)
    ]
    has_quorum = len(others) >= quorum_of(wanted) and any(_has_writes(incident, other) for other in others)
    steps: Manual = (
        "save a snapshot from each node, and decide which has the data to keep",
        "restore that snapshot on all nodes, each with its own --name and --initial-advertise-peer-urls and "
        "the same --initial-cluster",
    )
    if has_quorum:
        steps = (f"save a snapshot from {row.name} if clients have written to it", replace_manually(row))
    return Cause(
        Code.OTHER_CLUSTER,
        "defaults",
        (row,),
        f"{row.name} is a separate cluster of one member, although its initial-cluster lists {wanted}",
        "Its data is from a restore or a first start without that setting, so etcd now ignores it.",
        steps,
        explains=(*splits, *incident.problems("nodes", "peer URLs")),
        proof=f"it has the member ID {DEFAULT_MEMBER_ID:x}, which etcd derives from its default settings",
    )


def never_formed(incident: Incident, row: EndpointRow) -> Cause | None:
    """Report members with different cluster IDs if no side is clearly right."""
    ids = {other.name: other_id for other in incident.rows if (other_id := cluster_id(incident, other))}
    reference, _ = sides(incident, lambda other: ids.get(other.name))
    if len(set(ids.values())) < 2 or row.name not in ids or reference or incident.state.answers:
        return None
    return Cause(
        Code.CLUSTER_NEVER_FORMED,
        "",
        (row,),
        "the members have different cluster IDs: " + ", ".join(f"{ids[name]} ({name})" for name in ids),
        "etcd derives the ID from initial-cluster and initial-cluster-token, at the first start only.",
        (
            "if the cluster has never stored data, give all members the same values, move their data "
            "directories away and start them",
            run(
                "otherwise replace NAME with the node that has the data, and run",
                recovery_command(incident.state).with_option("node", "NAME"),
            ),
        ),
        explains=tuple(incident.problems("cluster ID")),
    )


def other_member(incident: Incident, row: EndpointRow) -> Cause | None:
    """Report a node that has started with a copy of another member's WAL, and so with its ID."""
    starts = incident.node(row).starts
    own_id = starts[-1].member_id if starts else ""
    for other in incident.rows:
        theirs = incident.node(other).starts
        is_same = bool(theirs) and theirs[-1].member_id == own_id
        if row.member and other.member and other is not row and other.member.hex_id == own_id and is_same:
            data = incident.settings(row).get("data-dir")
            return Cause(
                Code.COPIED_WAL,
                row.name,
                (row, other),
                f"{row.name} has the WAL of {other.name} in its data directory {data}: both use the member "
                f"ID {own_id}",
                "A data directory or a disk was copied between members.",
                (
                    replace_manually(row),
                    f"then restart {other.name}, so that it publishes its own name again",
                ),
                explains=(
                    *incident.problems("membership", "network", "peer URLs"),
                    *incident.with_code(Code.CERTIFICATE_LACKS_ADVERTISED_NAME),
                ),
            )
    return None


def loopback_peer_url(incident: Incident, row: EndpointRow) -> Cause | None:
    """Report a member that is listed with a loopback address, although its peers are on other machines."""
    listed = peer_urls(row, incident.members)
    node_addresses = set(incident.node(row).addresses)
    others = (incident.node(other).addresses for other in incident.rows if other is not row)
    if row.member is None or not listed or not all(map(is_loopback, listed)):
        return None
    is_remote = any(not is_loopback(url) for member in incident.members for url in member.peer_urls)
    if (
        not is_remote
        or not node_addresses
        or not any(addresses and node_addresses.isdisjoint(addresses) for addresses in others)
    ):
        return None
    wanted = incident.settings(row).get("initial-advertise-peer-urls")
    is_set = bool(parse_address(wanted)) and not is_loopback(wanted)
    steps: list[Step] = []
    if not is_set:
        steps.append(on_node(row.name, "put its own address into its peer URL settings"))
    if not quorum_status(incident.state).has_quorum:
        steps.append(
            run("bring back a quorum; if this member is needed for it, run", recovery_command(incident.state))
        )
    steps.append(f"run `etcdctl member update {row.member.hex_id} --peer-urls={wanted if is_set else 'URL'}`")
    # The member list is wrong, so the initial-cluster of new members must not be made to match it.
    joining = tuple(
        other
        for other in incident.rows
        if other is not row and re.search(JOIN_ERROR, incident.exit_error(other))
    )
    affected = {other.name for other in (row, *joining)}
    return Cause(
        Code.PEER_URL_MISMATCH,
        row.name,
        (row,),
        f"{row.name} has the peer URL {listed[0]} in the member list, which other machines cannot reach",
        "That is etcd's default at a first start or a restore. Later settings do not change the member list.",
        tuple(steps),
        needs_restart=not is_set or not is_running(row),
        explains=tuple(
            finding for finding in incident.problems("peer URLs") if affected & {*finding.members}
        ),
        held_back=joining,
    )


def other_version(incident: Incident, row: EndpointRow) -> Cause | None:
    """Report a member that fails with a binary of another minor version."""
    node = incident.node(row)
    good = incident.good_start(row)
    error = incident.exit_error(row)
    member_version = node.starts[-1].settings.get("etcd-version") if node.starts else ""
    member_version = (row.node.etcd_version if row.node else "") or member_version
    versions = {status.version for status in incident.state.answers}
    right = min(versions, default=good.settings.get("etcd-version", "") if good else "")
    if (
        not error
        or not member_version
        or not right
        or len(versions) > 1
        or member_version.split(".")[:2] == right.split(".")[:2]
    ):
        return None
    old = parse_version(right)
    new = parse_version(member_version)
    failure = startup_errors.recognize(error)
    if (
        old
        and new
        and new[:2] == (old[0], old[1] + 1)
        and failure
        and failure.repair
        and failure.check != "settings"
    ):
        # One step up is a regular upgrade, so the error says more than the version does.
        return None
    text = (
        f"{row.name} does not start: it has etcd {member_version}, but the cluster has {right}: {error[:240]}"
    )
    step = on_node(row.name, f"install etcd {right}{node.binary and f' as {node.binary}'}")
    reason = "Another minor version can reject the settings or the data. No upgrade may skip a minor version."
    return Cause(Code.BINARY_VERSION_WRONG, "", (row,), text, reason, (step,), needs_restart=True)


def other_clocks(search: Search) -> Iterator[Cause]:
    """Report nodes whose clock is so far from the others that it can break TLS."""
    incident = search.incident
    clocks = [(row, clock) for row in incident.rows if (clock := incident.node(row).clock)]
    for row, text in odd_clocks(clocks, MAX_CLOCK_SKEW):
        breaks_tls = any(re.search(EXPIRED.pattern, line) for line in incident.node(row).log)
        yield Cause(
            Code.CLOCK_SKEW,
            row.name,
            (row,) if breaks_tls else (),
            text,
            "At that time, the certificates of its peers are not valid." if breaks_tls else "",
            (step_for(Code.CLOCK_SKEW, [row.name]),),
            explains=tuple(incident.with_code(Code.CLOCK_SKEW, Code.TLS_EXPIRY_LOGGED)),
            is_warning=not breaks_tls,
        )

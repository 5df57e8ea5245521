"""Finds the nodes that have no place of their own in the cluster: no member, or the name of another."""

import re
from dataclasses import replace

from etcdtui.model.cluster import EndpointRow, RunState
from etcdtui.model.findings.base import names, run
from etcdtui.model.findings.causes.differences import Difference
from etcdtui.model.findings.causes.incident import Cause, Incident, peer_urls
from etcdtui.model.findings.causes.odd_one import JOIN_ERROR
from etcdtui.model.findings.causes.settings import blame
from etcdtui.model.findings.codes import Code
from etcdtui.model.findings.consistency import replace_manually
from etcdtui.model.findings.rules import Trait, has_trait
from etcdtui.model.findings.startup_errors import recognize
from etcdtui.model.health import Remedy
from etcdtui.model.settings.urls import cluster_entries, split_urls
from etcdtui.model.state.quorum import quorum_status
from etcdtui.suggestions import Command

_PEER_URLS = "initial-advertise-peer-urls"


def not_a_member(incident: Incident, row: EndpointRow) -> Cause | None:
    """Report a node that fails beside a serving cluster whose member list does not have it.

    This comes before its other faults: repaired, empty nodes could bootstrap a second cluster.
    """
    if row.node is None or incident.is_member(row) or row.reading.answered:
        return None
    if row.node.run_state is RunState.UNKNOWN or not quorum_status(incident.state).has_quorum:
        return None
    if _may_be_a_member(incident) or _has_data_of_former_member(incident, row):
        return None

    error = incident.exit_error(row)
    is_stopped = row.node.run_state is RunState.STOPPED
    if incident.node(row).has_crashed and not row.node.is_restarting:
        # It has served as a member, and does not try to join.
        return None
    is_failing = bool(error or incident.settings(row).problems)
    if not is_failing and (is_stopped or not _would_bootstrap(incident, row)):
        return None
    return never_added(incident, row)


def _may_be_a_member(incident: Incident) -> bool:
    """A wrong name or peer URL separates a node from its member, which is then silent and has no node."""
    return any(row.member and row.node is None and not row.reading.answered for row in incident.rows)


def _has_data_of_former_member(incident: Incident, row: EndpointRow) -> bool:
    """A finding about a removed member or lost data knows more about the node."""
    return any(
        finding.code is Code.MEMBER_REMOVED or has_trait(finding, Trait.DATA_GONE)
        for finding in incident.findings
        if finding.is_problem and finding.row == row.key
    )


def _would_bootstrap(incident: Incident, row: EndpointRow) -> bool:
    """Return whether etcd would start a new cluster on this node, if it has no data."""
    settings = incident.settings(row)
    if not settings.is_complete or settings.get("initial-cluster-state") == "existing":
        return False
    listed = [pair.partition("=")[0] for pair in split_urls(settings.get("initial-cluster"))]
    return not listed or settings.get("name") in listed


def never_added(incident: Incident, row: EndpointRow) -> Cause:
    """Return the cause for a node without a member."""
    error = incident.exit_error(row) or (row.node.detail if row.node else "")
    replace_member = Remedy("replace-member", row.key)
    text = f"{row.name} is not a member of this cluster, so it cannot join"
    reason = "A node can join only after `member add`. Changing its settings can start a second cluster."
    details = (f"{row.name}: {error}",) if error else ()
    explains = tuple(incident.problems("number of voters"))

    if incident.node(row).pod is None:
        steps = (replace_manually(row),)
        return Cause(
            Code.MEMBER_NOT_ADDED, row.name, (row,), text, reason, steps,
            remedies=(replace_member,), explains=explains, details=details,
        )  # fmt: skip

    # One plan adds all such pods.
    state = incident.state
    finish = Remedy("scale", options=(("voters", str(len(state.nodes))),))
    last_nodes = state.nodes[len(state.members) :]
    added = {other.node.name for other in incident.rows if other.node and not other.member}
    revert = Command.action("scale", voters=len(state.members))
    can_revert = added == {node.name for node in last_nodes}
    if can_revert:
        reason = (
            "Raising the replicas adds pods, but no members. Changing initial-cluster can start a second "
            f"cluster. To remove the new pods instead, scale to {len(state.members)} with etcdtui."
        )
    return Cause(
        Code.MEMBER_NOT_ADDED,
        "pods",
        (row,),
        text,
        reason,
        (run("remove the new pods with", revert) if can_revert else replace_manually(row),),
        remedies=(finish, replace_member) if len(added) > 1 else (replace_member,),
        explains=explains,
        details=details,
    )


def not_added(incident: Incident, row: EndpointRow) -> Cause | None:
    """Report a node that etcd's peers have turned away, because the member list lacks its peer URL."""
    urls = peer_urls(row, ())
    symptom = re.search(JOIN_ERROR, incident.exit_error(row))
    if incident.is_member(row) or not symptom or not urls or row.node is None:
        return None

    waiting = [other.member for other in incident.rows if other.member and not other.member.started]
    if not waiting:
        return never_added(incident, row)

    related = incident.with_code(Code.PEER_URL_MISMATCH, Code.MEMBER_NEVER_STARTED)
    return Cause(
        Code.PEER_URL_MISMATCH,
        row.name,
        (row,),
        f"{row.name} has the peer URL {urls[0]}, but was added with {', '.join(waiting[0].peer_urls)}",
        "`member add` was run with another URL.",
        (f"run `etcdctl member update {waiting[0].hex_id} --peer-urls={','.join(urls)}`",),
        needs_restart=True,
        explains=tuple(finding for finding in related if finding.row in (row.key, waiting[0].hex_id)),
    )


def shared_name(incident: Incident, row: EndpointRow) -> Cause | None:
    """Report a node of a new cluster that has the name of another node.

    etcd takes them for one member, and asks to advertise all their URLs, which founds separate clusters.
    """
    settings = incident.settings(row)
    name = settings.get("name")
    failure = recognize(incident.exit_error(row))
    if incident.state.members_known or not name or failure is None or not failure.is_of_first_start:
        return None

    twins = [other for other in incident.rows if incident.settings(other).get("name") == name]
    urls = {other.name: split_urls(incident.settings(other).get(_PEER_URLS)) for other in twins}
    entries = cluster_entries(settings.get("initial-cluster"))
    owners = {url: node for node, own in urls.items() for url in own}
    listed = [label for label, url in entries if url in urls[row.name]]
    if len(twins) < 2 or len(owners) < sum(map(len, urls.values())) or not listed:
        return None

    shared = [url for label, url in entries if label == listed[0]]
    suspects = []
    if set(shared) <= set(urls[row.name]):
        suspects.append(Difference("name", name, listed[0], ""))
    else:
        numbers = {node: n for n, node in enumerate(dict.fromkeys(owners.get(url, url) for url in shared), 1)}
        renamed = {url: f"{listed[0]}-{numbers[owners.get(url, url)]}" for url in shared}
        cluster = ",".join(f"{renamed.get(url, label)}={url}" for label, url in entries)
        own = next(renamed[url] for url in urls[row.name] if url in renamed)
        suspects.append(Difference("initial-cluster", settings.get("initial-cluster"), cluster, ""))
        suspects.append(Difference("name", name, own, ""))
    if suspects[-1].expected == name:
        return None

    text = f"{names(twins)} have the same name, {name}, but each member needs its own"
    return replace(blame(incident, row, suspects, ""), topic="shared name", message=text)

"""Compares the members' URLs with the Services and the cluster's DNS, which publishes the pods' names."""

import re
from collections.abc import Iterator
from dataclasses import replace
from ipaddress import ip_network

from etcdtui.model.cluster import EndpointRow
from etcdtui.model.findings.base import run
from etcdtui.model.findings.causes.incident import (
    Cause,
    Incident,
    client_urls,
    is_running,
    mentions,
    peer_urls,
)
from etcdtui.model.findings.causes.pods.common import of_pod, pods_of
from etcdtui.model.findings.codes import Code
from etcdtui.model.health import Manual, Step
from etcdtui.model.kubernetes.comeback import service_flaw, unready_flaw
from etcdtui.model.kubernetes.pods import Pod
from etcdtui.model.observed.evidence import parse_address
from etcdtui.model.observed.network import Layer
from etcdtui.model.settings.urls import split_urls
from etcdtui.model.state.advertised import parse_ip
from etcdtui.model.state.quorum import quorum_status
from etcdtui.model.unknown import Unknown
from etcdtui.model.waivers import WAIVE_ABSENT_MEMBERS
from etcdtui.suggestions import Command

_LOOKUP = re.compile(r"lookup ([\w.-]*\w)\.?(?: on \S+)?: ")
_USUAL_DOMAIN = "cluster.local"
_RECENT_LINES = 300


def _failed_names(incident: Incident, row: EndpointRow) -> set[str]:
    """Return the names for which a probe or etcd itself got no address."""
    node = incident.node(row)
    peers = (url for member in incident.members for url in member.peer_urls)
    urls = (url for url in peers if url in node.probes and node.probes[url].failed is Layer.DNS)
    names = {address.host for address in map(parse_address, urls) if address}
    return names | {
        name for line in (*node.log[-_RECENT_LINES:], node.exit_error) for name in _LOOKUP.findall(line)
    }


@of_pod
def unresolved_peers(incident: Incident, row: EndpointRow, pod: Pod) -> Cause | None:
    """Report the flaw that keeps the name of a pod from resolving. Any pod's name fails while it starts."""
    error = incident.exit_error(row)
    if not pod.address or (
        error and not incident.lacked_peers(row) and "resolve" not in error
    ):  # text of etcd
        return None
    failed = _failed_names(incident, row)
    listed = (entry.partition("=")[2] for entry in split_urls(incident.settings(row).get("initial-cluster")))
    urls = (*listed, *(url for other in incident.rows for url in peer_urls(other, incident.members)))
    hosts = {address.host for address in map(parse_address, urls) if address}
    placed = {other.name for other in pods_of(incident) if other.address and other.manifest == pod.manifest}
    # A start script may wait for the names without logging them.
    is_silent = not incident.serves(row) and not incident.node(row).starts
    suspects = sorted(failed)
    if is_silent:
        suspects += sorted(hosts - failed)

    for host in suspects:
        if host.partition(".")[0] in placed:
            for cause in _flaws(incident, row, pod, host, has_failed=host in failed):
                return replace(cause, is_warning=incident.serves(row))
    return None


def _flaws(incident: Incident, row: EndpointRow, pod: Pod, host: str, *, has_failed: bool) -> Iterator[Cause]:
    workload = pod.workload
    manifest = pod.manifest
    services = (
        {}
        if isinstance(workload.services, Unknown)
        else {listed.name: listed for listed in workload.services}
    )
    service, (name, *labels) = services.get(workload.service), host.split(".")

    def cause(flaw: str, *steps: str, edits: bool = False) -> Cause:
        return Cause(
            Code.POD_NAMES_UNRESOLVED,
            flaw,
            (row,),
            f"the name {host} does not resolve: {flaw}",
            "A headless Service publishes each pod as POD.SERVICE.NAMESPACE.svc.DOMAIN.",
            steps,
            needs_restart=edits,
            explains=tuple(incident.with_code(Code.POD_NAMES_UNRESOLVED)),
        )

    if not pod.uses_cluster_dns:
        policy = "ClusterFirstWithHostNet" if pod.uses_host_network else "ClusterFirst"
        step = manifest.change(f"set `dnsPolicy: {policy}`")
        yield cause("the pods use their node's DNS instead of the cluster's", step, edits=True)
    if not labels and (name in services or isinstance(workload.services, Unknown)):
        return
    if labels and labels[0] != workload.service and (labels[0] in services or not service):
        step = manifest.recreate(f"set `serviceName: {labels[0]}`")
        yield cause(f"the StatefulSet has serviceName {workload.service or 'unset'}", step, edits=True)
    domain = _USUAL_DOMAIN if isinstance(workload.cluster_domain, Unknown) else workload.cluster_domain
    right = f"{workload.service}.{manifest.namespace}.svc.{domain}"
    if has_failed and (not labels or not f"{right}.".startswith(f"{'.'.join(labels)}.")):
        is_domain = labels[:3] == right.split(".")[:3]
        flaw = f"the cluster domain is {domain}" if is_domain else f"the pods' names end in {right}"
        wrong = cause(flaw, *_rename(incident, pod, host, right, is_domain=is_domain))
        if is_domain and isinstance(workload.cluster_domain, Unknown):
            coredns = manifest.kubectl("get", "configmap", "coredns", "-o", "yaml", namespace="kube-system")
            verify = f"compare it with the domain in {coredns}"
            wrong = replace(
                wrong,
                message=f"the name {host} does not resolve: its cluster domain is unusual",
                verify=verify,
            )
        yield wrong
    if isinstance(workload.services, Unknown):
        return
    if found := service_flaw(workload.service, service, manifest, workload.selector):
        yield cause(*found)
    is_ready = any(peer.is_ready for peer in pods_of(incident) if peer.name == name)
    is_needed = not quorum_status(incident.state).has_quorum or not is_running(row)
    if service and not service.publishes_unready and not is_ready and is_needed:
        yield cause(*unready_flaw(service.name, manifest))


def _rename(incident: Incident, pod: Pod, host: str, right: str, *, is_domain: bool) -> Iterator[str]:
    """etcd stores the peer URLs at its first start, so other settings alone do not repair them."""
    manifest = pod.manifest
    pods = pods_of(incident)
    wrong = host.partition(".")[2]
    value = f"clusterDomain={right.split('.svc.', 1)[-1]}" if is_domain else ""
    edit = manifest.change(f"make the host of every member's URL `POD.{right}`", value)
    listed = [url for member in incident.members for url in member.peer_urls]
    if listed and not any(mentions(url.partition("//")[2], host) for url in listed):
        yield f"{edit}; then run {manifest.kubectl('delete', 'pod', pod.name)}"
        return
    rule = f"add the rule `rewrite name suffix .{wrong} .{right} answer auto` to CoreDNS"
    keep = (
        f"keep the URLs and the PVCs, and {rule if wrong else 'create a Service with the name of each pod'}"
    )
    yield keep
    has_writes = any(status.revision > 1 for status in incident.state.answers)
    if has_writes or any(map(incident.good_start, incident.rows)):
        return
    delete = manifest.kubectl("delete", "pod", *(peer.name for peer in pods))
    if claims := [claim for peer in pods for claim in peer.claims]:
        delete = f"{manifest.kubectl('delete', 'pvc', *claims, '--wait=false')} and {delete}"
    yield f"or, only if you know that the cluster has never stored data: {edit}"
    yield f"then run {delete}, because the volumes have recorded the old URLs"


@of_pod
def earlier_address(incident: Incident, row: EndpointRow, pod: Pod) -> Cause | None:
    """Report a member that is listed with the IP address of an earlier pod."""
    member = row.member or next(
        (listed_member for listed_member in incident.members if listed_member.name == pod.name), None
    )
    listed = parse_address(member.peer_urls[0]) if member and len(member.peer_urls) == 1 else None
    old = parse_ip(listed.host) if listed else None
    current = parse_ip(pod.address)
    if not member or not listed or not old or not current or old == current or pod.uses_host_network:
        return None
    # The address of a Service is in another network, and does not change.
    is_of_pod = old in ip_network(f"{current}/{current.max_prefixlen // 2}", strict=False)
    probes = list(filter(None, (node.probes.get(listed.url) for node in incident.evidence.values())))
    if not is_of_pod or (probes and not any(probe.failed for probe in probes)):
        return None
    zone = f"{pod.workload.service}.{pod.manifest.namespace}.svc"
    edit = f"put the names `POD.{zone}` into etcd's initial-advertise-peer-urls and initial-cluster"
    url = listed._replace(host=f"{pod.name}.{zone}").url
    update: Step = f"run `etcdctl member update {member.hex_id} --peer-urls={url}`"
    steps: Manual = (update, pod.manifest.change(edit))
    if not quorum_status(incident.state).has_quorum:
        # Without an answer it needs a node to start from. Its preconditions compare the volumes.
        node = () if incident.state.answers else (f"--node={pods_of(incident)[0].name}",)
        recover = Command("recover-quorum", flags=(*node, WAIVE_ABSENT_MEMBERS), options=())
        steps = (steps[1], run("the member list cannot change without a quorum, so then run", recover))
    return Cause(
        Code.PEER_URL_MISMATCH,
        "pod address",
        (row,),
        f"the member list has {listed.url} for {row.name}, but its pod now has the address {pod.address}",
        "Each new pod gets another address.",
        steps if pod.keeps_data else (update,),
        explains=tuple(incident.problems("peer URLs")),
        is_warning=incident.serves(row),
    )


@of_pod
def client_service(incident: Incident, row: EndpointRow, pod: Pod) -> Cause | None:
    """Report a Service for clients that leads nowhere. etcdtui's own port-forward does not pass it."""
    workload = pod.workload
    manifest = pod.manifest
    if isinstance(workload.services, Unknown) or not incident.serves(row):
        return None
    texts = (*client_urls(row), *incident.settings(row).values.values())
    ports = {int(port) for port in re.findall(r":(\d{1,5})\b", str(texts))}
    listening = {socket.port for socket in incident.node(row).sockets or ()}
    for service in workload.services:
        target = service.client_target
        if service.selects_nothing:
            flaw = f"selects {service.selector}, which no pod has"
            edit = f"`selector` to `{workload.selector}`"
        elif service.selects_pods and target and not service.is_headless and target not in ports | listening:
            flaw = f"has the targetPort {target}, where etcd does not listen"
            edit = "`targetPort` to etcd's client port"
        else:
            continue
        return Cause(
            Code.SERVICE_MISSES_PODS,
            service.name,
            (),
            f"Service {service.name} {flaw}",
            "Clients that use this Service cannot connect.",
            (f"in Service {service.name} ({manifest.kubectl('edit', 'service', service.name)}), set {edit}",),
            is_warning=True,
        )
    return None

"""A parsed StatefulSet: its desired pods, and the order in which the controller creates and deletes them.

The rules follow ``pkg/controller/statefulset`` in Kubernetes.
"""

import re
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field, replace

from etcdtui.model.formats import read_annotations
from etcdtui.model.state.record_parser import parse_records
from etcdtui.model.state.unfinished import OperationRecord
from etcdtui.providers.kube.statefulset.bitnami.scripts import (
    Files,
    file_at,
    has_member_script,
    initial_size,
    joins_by_script,
    script_maps,
)
from etcdtui.providers.kube.statefulset.observe.resources import (
    CLIENT,
    PEER,
    POD,
    Json,
    Mount,
    container_of,
    has_second_etcd,
    has_tls,
    mounts_of,
    options,
    ports_of,
    resolve_container,
    selector_text,
)
from etcdtui.providers.kube.statefulset.ownership.owners import StatefulSetOwner, last_scaled_by, owners_of
from etcdtui.suggestions import CURRENT_CONTEXT, Kubectl

STOPPED_FROM = "etcdtui/stopped-from"
"""Annotation that records the previous replica count while nodes are stopped."""
FOREIGN_VOLUMES = "etcdtui/foreign-volumes"
"""Annotation that lists the UIDs of the PVCs on which a pod ran another cluster."""
OPERATIONS = "etcdtui/operations"
"""Annotation with the records of unfinished operations."""
DATA_DIR = "etcdtui/data-dir"
"""Annotation that records the pods' data directory (`EtcdSet.known_data_dir`) while nodes are stopped."""
SAVED_STRATEGY = "etcdtui/update-strategy"
"""Annotation that records the original update strategy while it is replaced with ``OnDelete``."""
HOLD = "etcdtui/hold"
"""The scheduling gate that keeps pods from running while their data is replaced."""


@dataclass(frozen=True, slots=True)
class EtcdSet:
    """The fields of a StatefulSet that etcdtui uses."""

    name: str
    namespace: str
    uid: str
    version: str
    """The resourceVersion. A patch that includes it fails if the object has changed."""
    generation: int
    """Incremented on every change to the spec."""
    service: str
    """The headless Service that provides the pods' DNS names."""
    selector: str
    """The pods' label selector, in query string syntax."""
    labels: Mapping[str, str]
    start: int
    """The ordinal of the first pod."""
    replicas: int
    """The number of pods that are to run; 0 while the gate `HOLD` keeps all of them from running."""
    ready: int
    updated: int
    stopped_from: int | None
    """The replica count before nodes were stopped; None if no node is stopped."""
    scaled_away: tuple[str, ...]
    """The pods that another client has stopped by lowering the replicas. The reader fills this in."""
    in_order: bool
    """Whether Kubernetes creates a pod only once all pods with lower ordinals are ready."""
    container: str
    image: str
    template: Json
    """The etcd container from the pod template."""
    client_port: int
    is_port_guessed: bool
    """Whether nothing that was read names `client_port`."""
    has_second_etcd: bool
    """Whether another container of the pod runs an etcd server."""
    has_host_network: bool
    peer_port: int
    tls: bool
    """Whether the client URLs on etcd's command line use TLS."""
    scripted: bool
    """Whether the pods run scripts that add and remove their own members."""
    registers_at_start: bool
    """Whether a start script in the template or in a ConfigMap changes the member list."""
    joins_itself: bool
    """Whether scripts in the image add the member when a pod starts without data."""
    initial_size: int | None
    """The first ordinal for which the scripts add the member; None if unknown."""
    leaves_at_end: bool
    """Whether a preStop script in the template or a ConfigMap removes the member. See also `PreStop`."""
    script_maps: tuple[str, ...]
    """The ConfigMaps that contain scripts run by the pods."""
    config_map: str
    """The ConfigMap with etcd's configuration files; empty if there is none."""
    config_file: str
    """The key of a pod's file in `config_map`. Contains ``{pod}`` if each pod has its own file."""
    pvcs: tuple[str, ...]
    """The names of the volumeClaimTemplates."""
    foreign_volumes: tuple[str, ...]
    """See `FOREIGN_VOLUMES`."""
    mounts: tuple[Mount, ...]
    pinned: bool
    """Whether all pods are pinned to one Kubernetes node."""
    data_dir: str
    """The data directory from etcd's command line, with ``{pod}`` for the pod name; empty if not set."""
    wal_dir: str
    """Likewise for the WAL."""
    known_data_dir: str
    """The data directory reported by the pods, in the format of `data_dir`; empty if not queried yet."""
    grace: int
    """The pods' termination grace period in seconds."""
    on_delete: bool
    """Whether the update strategy is ``OnDelete``, which updates pods only when they are deleted."""
    partition: int
    """The rolling update partition: this many pods at the start keep the old template, even if recreated."""
    peer_urls: str
    """The peer URLs from etcd's command line, with ``{pod}`` for the pod name; empty if not set."""
    client_urls: str
    """The client URLs from etcd's command line, in the format of `peer_urls`."""
    initial_cluster: str
    """The value of ``--initial-cluster``; empty if not set."""
    deletes_pvcs: bool
    """Whether Kubernetes deletes the PVCs of pods that are removed by scaling."""
    revision: str
    """The controller's revision name for the current template; empty until the controller has observed it."""
    owners: tuple[StatefulSetOwner, ...]
    kubectl: Kubectl
    scaled_by: str
    """The field manager that last set the replicas; empty if it is unknown or etcdtui."""
    deleted: bool
    """Whether the StatefulSet is being deleted, in which case its controller no longer creates pods."""
    operations: tuple[OperationRecord, ...] = field(default=(), kw_only=True)
    gates: tuple[str, ...] = field(default=(), kw_only=True)
    """The scheduling gates of the pod template."""
    has_saved_strategy: bool = field(default=False, kw_only=True)
    held_replicas: int = field(default=0, kw_only=True)
    """The replicas that `replicas` leaves out, because all their pods wait at the gate."""
    created: str = field(default="", kw_only=True)

    def command(self, *words: str) -> str:
        """Return a kubectl command for its namespace."""
        return self.kubectl.line(*words, namespace=self.namespace)

    @property
    def declared_replicas(self) -> int:
        """The field ``spec.replicas``."""
        return self.replicas + self.held_replicas

    def with_pods(self, pods: Iterable[Json]) -> EtcdSet:
        """Count the held replicas if someone has let a pod through the gate."""
        for pod in pods:
            if self.owns(pod) and not is_held(pod) and "deletionTimestamp" not in pod["metadata"]:
                return replace(self, replicas=self.declared_replicas, held_replicas=0)
        return self

    @property
    def is_held(self) -> bool:
        return HOLD in self.gates

    @property
    def own_file(self) -> bool:
        """Whether each pod has its own configuration file in a ConfigMap."""
        return bool(self.config_map) and POD in self.config_file

    @property
    def size(self) -> int:
        """The number of nodes, including stopped nodes."""
        return max(self.replicas + len(self.scaled_away), self.stopped_from or self.held_replicas)

    @property
    def end(self) -> int:
        """The ordinal of the pod that Kubernetes creates next."""
        return self.start + self.replicas

    @property
    def wanted(self) -> tuple[str, ...]:
        """The names of the desired pods. When scaling down, Kubernetes deletes the last pod first."""
        return tuple(map(self.pod, range(self.start, self.end)))

    @property
    def stopped(self) -> tuple[str, ...]:
        """The names of the pods that were stopped."""
        return tuple(map(self.pod, range(self.end, self.start + self.size)))

    @property
    def moves_from(self) -> int | None:
        """The first ordinal whose pod changes the member list when it is deleted; None if no pod does."""
        if not self.scripted:
            return None
        return self.initial_size if self.initial_size is not None or not self.leaves_at_end else 0

    def set_back(self) -> str:
        """Describe the current replica count and the field manager that set it."""
        if self.is_held and not self.replicas:
            return f"stopped by etcdtui, with the scheduling gate {HOLD}"
        by = f" by {self.scaled_by}" if self.scaled_by else ""
        return f"the replicas were set to {self.replicas}{by}"

    def pod(self, ordinal: int) -> str:
        return f"{self.name}-{ordinal}"

    def ordinal(self, pod: str) -> int | None:
        """Return the ordinal of a pod, or None if the name does not belong to this StatefulSet."""
        match = re.fullmatch(re.escape(self.name) + r"-(0|[1-9]\d*)", pod)
        return int(match[1]) if match else None

    def pod_at(self, host: str) -> str:
        """Return the pod with this full or shortened DNS name; empty for any other host."""
        name, *domain = host.split(".")
        full = (self.service, self.namespace, "svc")
        ours = all(given == expected for given, expected in zip(domain, full, strict=False))
        return name if ours and self.ordinal(name) is not None else ""

    def count_with(self, pod: str) -> int:
        """Return the replica count at which this pod is the last pod. It must belong to the StatefulSet."""
        return (self.ordinal(pod) or 0) - self.start + 1

    def owns(self, pod: Json) -> bool:
        """Return whether the StatefulSet's controller owns the pod or would adopt it."""
        meta = pod["metadata"]
        if self.ordinal(meta["name"]) is None:
            return False
        owners = [owner for owner in meta.get("ownerReferences") or () if owner.get("controller")]
        return not owners or not self.uid or owners[0].get("uid") == self.uid

    def host(self, pod: str) -> str:
        """Return the DNS name of a pod inside the cluster."""
        return f"{pod}.{self.service}.{self.namespace}.svc.cluster.local"

    def client_url(self, pod: str, *, tls: bool | None = None) -> str:
        """Return the client URL that is used for the first contact with a pod."""
        secure = self.tls if tls is None else tls
        # Prefer the advertised host name: it is often the only name in the certificate.
        host = host_of(self.client_urls).replace(POD, pod) or self.host(pod)
        return f"{'https' if secure else 'http'}://{host}:{self.client_port}"

    def pvc_names(self, pod: str) -> tuple[str, ...]:
        return tuple(f"{template}-{pod}" for template in self.pvcs)


def read_set(data: Json, files: Files | None = None, kubectl: Kubectl = CURRENT_CONTEXT) -> EtcdSet:
    """Parse the JSON of a StatefulSet. If no container runs etcd, the first container is used.

    Args:
        files: the contents of its `script_maps`; None if they have not been read yet.
        kubectl: needed if the result is used for advice.
    """
    meta = data["metadata"]
    spec = data["spec"]
    status = data.get("status") or {}
    pod = spec["template"]["spec"]
    container = resolve_container(data)
    at_start, at_end = (has_member_script(data, files, at_end=end) for end in (False, True))
    ports = ports_of(container)
    config_map, config_file = file_at(next(iter(options(container, "config-file")), "/"), pod, container)
    annotations = read_annotations(data)
    annotation = str(annotations.get(STOPPED_FROM, ""))
    strategy = spec.get("updateStrategy") or {}
    retention = spec.get("persistentVolumeClaimRetentionPolicy")
    return EtcdSet(
        name=meta["name"],
        namespace=meta["namespace"],
        uid=meta.get("uid", ""),
        version=meta.get("resourceVersion", ""),
        generation=meta.get("generation", 0),
        service=spec.get("serviceName") or meta["name"],
        selector=selector_text(spec.get("selector")),
        labels=(spec["template"].get("metadata") or {}).get("labels") or {},
        start=(spec.get("ordinals") or {}).get("start") or 0,
        replicas=0 if is_held(spec["template"]) else spec.get("replicas", 1),
        held_replicas=spec.get("replicas", 1) if is_held(spec["template"]) else 0,
        created=meta.get("creationTimestamp") or "",
        gates=_gates(spec["template"]),
        ready=status.get("readyReplicas") or 0,
        updated=status.get("updatedReplicas") or 0,
        stopped_from=int(annotation) if annotation.isdecimal() else None,
        scaled_away=(),
        in_order=spec.get("podManagementPolicy") != "Parallel",
        container=container.get("name", ""),
        image=container.get("image", ""),
        template=container_of(data),
        client_port=ports.get("client", CLIENT),
        is_port_guessed="client" not in ports,
        has_second_etcd=has_second_etcd(pod),
        has_host_network=bool(pod.get("hostNetwork")),
        peer_port=ports.get("peer", PEER),
        tls=has_tls(container),
        scripted=at_start or at_end,
        registers_at_start=at_start,
        joins_itself=joins_by_script(container),
        initial_size=initial_size(container),
        leaves_at_end=at_end,
        script_maps=script_maps(data),
        config_map=config_map,
        config_file=config_file,
        pvcs=tuple(c["metadata"]["name"] for c in spec.get("volumeClaimTemplates") or ()),
        foreign_volumes=tuple(annotations.get(FOREIGN_VOLUMES, "").split()),
        mounts=mounts_of(data, container),
        pinned="kubernetes.io/hostname" in (pod.get("nodeSelector") or {}) or bool(pod.get("nodeName")),
        data_dir=next(iter(options(container, "data-dir")), ""),
        wal_dir=next(iter(options(container, "wal-dir")), ""),
        operations=parse_records(str(annotations.get(OPERATIONS, ""))),
        known_data_dir=str(annotations.get(DATA_DIR, "")),
        grace=pod.get("terminationGracePeriodSeconds", 30),
        on_delete=strategy.get("type") == "OnDelete",
        has_saved_strategy=SAVED_STRATEGY in annotations,
        partition=(strategy.get("rollingUpdate") or {}).get("partition") or 0,
        peer_urls=_urls(data, container, "initial-advertise-peer-urls", ports.get("peer", PEER)),
        client_urls=_urls(data, container, "advertise-client-urls", ports.get("client", CLIENT)),
        initial_cluster=next(iter(options(container, "initial-cluster")), ""),
        deletes_pvcs=(retention or {}).get("whenScaled") == "Delete",
        revision=_revision(meta, status),
        owners=owners_of(meta, kubectl),
        kubectl=kubectl,
        scaled_by=last_scaled_by(meta),
        deleted="deletionTimestamp" in meta,
    )


def _gates(pod: Json) -> tuple[str, ...]:
    return tuple(gate["name"] for gate in (pod.get("spec") or {}).get("schedulingGates") or ())


def is_held(pod: Json) -> bool:
    """Return whether a pod or a pod template has the gate `HOLD`."""
    return HOLD in _gates(pod)


def host_of(url: str) -> str:
    """Return the host of the first URL in a comma-separated list; empty if there is none."""
    return re.split(r"[:/,]", url.partition("://")[2])[0]


def _revision(meta: Json, status: Json) -> str:
    observed = status.get("observedGeneration", 0) >= meta.get("generation", 0)
    return status.get("updateRevision") or "" if observed else ""


def _urls(data: Json, container: Json, flag: str, port: int) -> str:
    """Return the URL set by a flag, with ``{pod}`` for the pod name; empty if the flag is not set."""
    namespace = data["metadata"]["namespace"]
    url = next((text for text in options(container, flag) if "://" in text), "")
    if url and ("$" in url or "`" in url or POD not in url):
        # A script builds the URL from its own variables, so only the scheme is usable.
        service = data["spec"].get("serviceName") or data["metadata"]["name"]
        return f"{url.partition('://')[0]}://{POD}.{service}.{namespace}.svc.cluster.local:{port}"
    return url

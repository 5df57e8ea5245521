"""Kubernetes manifests for a new cluster, including the Secrets with generated certificates."""

import base64
from collections.abc import Sequence
from dataclasses import dataclass
from typing import Any

from etcdtui.model.bootstrap.plan import (
    METRICS_PORT,
    PEER_PORT,
    KubeBootstrap,
    PodAntiAffinity,
    Tls,
    planned_version,
)
from etcdtui.model.settings.etcd_config import KUBE_TLS, as_yaml, pod_settings
from etcdtui.model.state.advertised import CLIENT_PORT
from etcdtui.model.state.quorum import quorum_of
from etcdtui.providers.certs.issue import Names
from etcdtui.providers.certs.store import OPERATOR, PkiStore
from etcdtui.providers.kube.connection.api import Json
from etcdtui.providers.kube.statefulset.observe.resources import MANAGED_BY, MANAGER

TERMINATION_GRACE_PERIOD = 30
"""Termination grace period of the pods in seconds. A leadership transfer takes one or two seconds."""
_FIRST_WITH_LIVEZ = {4: (3, 4, 29), 5: (3, 5, 11)}
"""First patch release of each minor version that serves ``/livez`` and ``/readyz``."""


@dataclass(frozen=True)
class Manifests:
    """Builds the Kubernetes objects of one cluster."""

    plan: KubeBootstrap
    name: str
    """The name of the StatefulSet and its headless Service, and the prefix of all other object names."""
    namespace: str

    @property
    def labels(self) -> dict[str, str]:
        """Labels that select the cluster's pods."""
        return {"app.kubernetes.io/name": "etcd", "app.kubernetes.io/instance": self.name}

    @property
    def cluster(self) -> str:
        """Cluster name from which the cluster token is derived."""
        return f"{self.namespace}/{self.name}"

    @property
    def pods(self) -> tuple[str, ...]:
        return tuple(f"{self.name}-{ordinal}" for ordinal in range(self.plan.members))

    @property
    def domain(self) -> str:
        """The DNS name of the headless Service."""
        return f"{self.name}.{self.namespace}.svc.{self.plan.cluster_domain}"

    @property
    def secrets(self) -> tuple[str, str]:
        """Names of the server and peer TLS Secrets. Both are empty without TLS."""
        if self.plan.tls is Tls.PROVIDED:
            return self.plan.secrets
        return (f"{self.name}-server", f"{self.name}-peer") if self.plan.tls is Tls.GENERATED else ("", "")

    def all(self, *, bootstrapped: bool = False) -> tuple[Json, ...]:
        """Return every object except the Secrets, in the order in which they are applied."""
        return (
            self.budget(),
            self.headless_service(),
            self.client_service(),
            self.config_map(bootstrapped=bootstrapped),
            self.stateful_set(),
        )

    # -- PodDisruptionBudget, Services and ConfigMap --------------------------------------------

    def object(self, version: str, kind: str, name: str, **fields: Any) -> Json:
        """Build a manifest with the cluster's namespace and labels."""
        labels = {**self.labels, MANAGED_BY: MANAGER}
        meta = {"name": name, "namespace": self.namespace, "labels": labels}
        return {"apiVersion": version, "kind": kind, "metadata": meta, **fields}

    def budget(self) -> Json:
        """Return the PodDisruptionBudget that keeps a quorum running during a node drain."""
        spec = {"minAvailable": quorum_of(self.plan.members), "selector": {"matchLabels": self.labels}}
        return self.object("policy/v1", "PodDisruptionBudget", self.name, spec=spec)

    def headless_service(self) -> Json:
        """Return the headless Service.

        It also publishes unready pods, because members must resolve each other to form a quorum.
        """
        spec = {
            "clusterIP": "None",
            "publishNotReadyAddresses": True,
            "selector": self.labels,
            "ports": [_port("client", CLIENT_PORT), _port("peer", PEER_PORT)],
        }
        return self.object("v1", "Service", self.name, spec=spec)

    def client_service(self) -> Json:
        spec = {"selector": self.labels, "ports": [_port("client", CLIENT_PORT)]}
        return self.object("v1", "Service", f"{self.name}-client", spec=spec)

    def config_map(self, *, bootstrapped: bool) -> Json:
        """Return the ConfigMap with a configuration file for each pod.

        Args:
            bootstrapped: see `etcdtui.model.settings.etcd_config.host_settings`.
        """
        data = {f"{pod}.yaml": self.file(pod, self.pods, bootstrapped=bootstrapped) for pod in self.pods}
        return self.object("v1", "ConfigMap", f"{self.name}-config", data=data)

    def file(self, pod: str, pods: Sequence[str], *, bootstrapped: bool) -> str:
        return as_yaml(
            pod_settings(self.plan, pod, pods, self.domain, self.cluster, bootstrapped=bootstrapped)
        )

    # -- the StatefulSet -----------------------------------------------------------------------

    def stateful_set(self) -> Json:
        """Return the StatefulSet. Its pods run etcd directly, so the image needs no shell."""
        plan = self.plan
        spec: Json = {
            "replicas": plan.members,
            "serviceName": self.name,
            # With OrderedReady, the first pod would never become ready, because readiness needs a quorum.
            "podManagementPolicy": "Parallel",
            # A Kubernetes rolling update ignores etcd's health, so etcdtui restarts the pods instead.
            "updateStrategy": {"type": "OnDelete"},
            "selector": {"matchLabels": self.labels},
            "template": {"metadata": {"labels": self.labels}, "spec": self._pod()},
        }
        if plan.storage:
            spec["volumeClaimTemplates"] = [self._pvc_template()]
        return self.object("apps/v1", "StatefulSet", self.name, spec=spec)

    def _pvc_template(self) -> Json:
        spec: Json = {
            "accessModes": ["ReadWriteOnce"],
            "resources": {"requests": {"storage": self.plan.storage}},
        }
        if self.plan.storage_class:
            spec["storageClassName"] = self.plan.storage_class
        # Teardown uses this label to find the PVCs that it may delete, even if the StatefulSet is gone.
        return {"metadata": {"name": "data", "labels": {MANAGED_BY: MANAGER}}, "spec": spec}

    def _pod(self) -> Json:
        user = self.plan.run_as_user
        volumes: list[Json] = [{"name": "config", "configMap": {"name": f"{self.name}-config"}}]
        for kind, secret in zip(("server", "peer"), self.secrets, strict=True):
            if secret:
                # Mode 0440 lets etcd read the files through the pod's fsGroup.
                volumes.append(
                    {"name": f"tls-{kind}", "secret": {"secretName": secret, "defaultMode": 0o440}}
                )
        if not self.plan.storage:
            volumes.append({"name": "data", "emptyDir": {}})
        out: Json = {
            "automountServiceAccountToken": False,
            "enableServiceLinks": False,
            "terminationGracePeriodSeconds": TERMINATION_GRACE_PERIOD,
            "securityContext": {
                "runAsUser": user,
                "runAsGroup": user,
                "fsGroup": user,
                "runAsNonRoot": user != 0,
                "seccompProfile": {"type": "RuntimeDefault"},
            },
            "containers": [self._container()],
            "volumes": volumes,
        }
        if affinity := self._affinity():
            out["affinity"] = affinity
        return out

    def _affinity(self) -> Json:
        term = {"labelSelector": {"matchLabels": self.labels}, "topologyKey": "kubernetes.io/hostname"}
        match self.plan.pod_anti_affinity:
            case PodAntiAffinity.REQUIRED:
                return {"podAntiAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": [term]}}
            case PodAntiAffinity.PREFERRED:
                rule = {"weight": 100, "podAffinityTerm": term}
                return {"podAntiAffinity": {"preferredDuringSchedulingIgnoredDuringExecution": [rule]}}
            case PodAntiAffinity.NONE:
                return {}

    def _container(self) -> Json:
        mounts = [
            {"name": "data", "mountPath": "/var/lib/etcd"},
            {"name": "config", "mountPath": "/etc/etcd"},
        ]
        mounts += [
            {"name": f"tls-{kind}", "mountPath": f"{KUBE_TLS}/{kind}"}
            for kind, secret in zip(("server", "peer"), self.secrets, strict=True)
            if secret
        ]
        ports = (("client", CLIENT_PORT), ("peer", PEER_PORT), ("metrics", METRICS_PORT))
        return {
            "name": "etcd",
            "image": self.plan.image,
            "imagePullPolicy": "IfNotPresent",
            # Kubernetes itself expands $(POD_NAME).
            "command": ["etcd", "--config-file=/etc/etcd/$(POD_NAME).yaml"],
            "env": [{"name": "POD_NAME", "valueFrom": {"fieldRef": {"fieldPath": "metadata.name"}}}],
            "ports": [{"name": name, "containerPort": port, "protocol": "TCP"} for name, port in ports],
            **probes(planned_version(self.plan) or (3, 5, 0)),
            "resources": self._resources(),
            "securityContext": {
                "allowPrivilegeEscalation": False,
                "readOnlyRootFilesystem": True,
                "capabilities": {"drop": ["ALL"]},
            },
            "volumeMounts": mounts,
        }

    def _resources(self) -> Json:
        requests = {"cpu": self.plan.cpu, "memory": self.plan.memory}
        out: Json = {"requests": {key: value for key, value in requests.items() if value}}
        if self.plan.memory_limit:
            out["limits"] = {"memory": self.plan.memory_limit}
        return out


def probes(version: tuple[int, ...]) -> Json:
    """Return the probes that this etcd version supports.

    A pod is unready while its member has no leader. It is restarted only if etcd itself hangs, never because
    other members are down.
    """
    first = _FIRST_WITH_LIVEZ.get(version[1], (3, 6, 0))
    if version >= first:
        alive = _http("/livez")
        ready = _http("/readyz")
    elif version >= (3, 5, 0):
        alive = _http("/health?exclude=NOSPACE&serializable=true")
        ready = _http("/health")
    else:
        # In etcd 3.4, /health needs a quorum. As a liveness probe, it would restart every pod after quorum
        # loss.
        alive = {"tcpSocket": {"port": "metrics"}}
        ready = _http("/health")
    return {
        "startupProbe": {**alive, "periodSeconds": 5, "timeoutSeconds": 5, "failureThreshold": 60},
        "livenessProbe": {**alive, "periodSeconds": 10, "timeoutSeconds": 10, "failureThreshold": 6},
        "readinessProbe": {**ready, "periodSeconds": 5, "timeoutSeconds": 5, "failureThreshold": 3},
    }


def _http(path: str) -> Json:
    return {"httpGet": {"path": path, "port": "metrics", "scheme": "HTTP"}}


def _port(name: str, number: int) -> Json:
    # Server-side apply needs the protocol to identify a port.
    return {"name": name, "port": number, "targetPort": name, "protocol": "TCP"}


NAMED_PODS = 9
"""Number of pods named in the certificates. etcd verifies a peer's address by resolving these names."""


def tls_secrets(made: Manifests, store: PkiStore) -> list[dict[str, Any]]:
    """Return the Secrets with generated certificates for servers, peers and the operator."""
    inside = ("", f".{made.namespace}", f".{made.namespace}.svc")
    clients = (*inside, f".{made.namespace}.svc.{made.plan.cluster_domain}")
    hosts = [
        *(f"{made.name}-{n}.{made.domain}" for n in range(max(NAMED_PODS, made.plan.members))),
        *(f"*.{made.domain}", made.domain),
        *(f"{made.name}-client{end}" for end in clients),
        *("localhost", "127.0.0.1"),
    ]
    ca = store.ca()
    out = []
    for kind, names in (
        ("server", Names(made.name, tuple(hosts), server=True)),
        ("peer", Names(made.name, tuple(hosts), server=True)),
        ("client", OPERATOR),
    ):
        pair = store.pair(kind, names)
        data = {"ca.crt": ca.cert, "tls.crt": pair.cert, "tls.key": pair.key}
        encoded = {key: base64.b64encode(value).decode() for key, value in data.items()}
        secret = made.object("v1", "Secret", f"{made.name}-{kind}", data=encoded)
        out.append({**secret, "type": "kubernetes.io/tls"})
    return out

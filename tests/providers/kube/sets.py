"""Generates etcd StatefulSets in third-party styles, with any combination of `DEVIATIONS`."""

import itertools
import json
import random
from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any

Json = dict[str, Any]
SIZE = 3


@dataclass(frozen=True)
class Shape:
    """The design of an etcd StatefulSet. The defaults match `tests/labs/kube/manifests/config-files`."""

    settings: str = "files"
    """The source of etcd's settings: per-pod ``files``, ``flags``, ``variables``, or a shared ``script``."""
    start: int = 0
    sets: Mapping[str, int] = field(default_factory=lambda: {"etcd": SIZE})
    """The StatefulSets of the cluster, with their replicas."""
    volume: Json | None = None
    """A volume source that holds the data instead of PVCs."""
    sidecar: bool = False
    """Whether a sidecar is the first container, and the etcd container and Service have unusual names."""
    policy: str = "Parallel"
    ready_seconds: int = 0
    strategy: Json = field(default_factory=lambda: {"type": "RollingUpdate"})
    retention: Json = field(default_factory=dict)
    budget: Json | None = None
    """Selector of a PodDisruptionBudget."""
    autoscaler: tuple[int, int] | None = None
    """The minimum and maximum replicas of a HorizontalPodAutoscaler."""
    set_back: bool = False
    """Whether another client reverts every change to the replicas."""

    @property
    def container(self) -> str:
        """Return the name of etcd's container."""
        return "db" if self.sidecar else "etcd"

    def pods(self, name: str) -> list[str]:
        """Return the initial pods of a StatefulSet."""
        return [f"{name}-{ordinal}" for ordinal in range(self.start, self.start + self.sets[name])]

    def service(self, name: str) -> str:
        """Return the headless Service of a StatefulSet."""
        return f"{name}-headless" if self.sidecar else name


DEVIATIONS: dict[str, dict[str, Any]] = {
    "flags": {"settings": "flags"},
    "variables": {"settings": "variables"},
    "script": {"settings": "script"},
    "from-one": {"start": 1},
    "two-sets": {"sets": {"etcd": 2, "more": 1}},
    "empty-dir": {"volume": {"emptyDir": {}}, "retention": {}},
    "sidecar": {"sidecar": True},
    "in-order": {"policy": "OrderedReady"},
    "late": {"ready_seconds": 5},
    "partition": {"strategy": {"type": "RollingUpdate", "rollingUpdate": {"partition": 2}}},
    "on-delete": {"strategy": {"type": "OnDelete"}},
    "scaled-delete": {"retention": {"whenScaled": "Delete", "whenDeleted": "Retain"}},
    "deleted-delete": {"retention": {"whenScaled": "Retain", "whenDeleted": "Delete"}},
    "budget-for-all": {"budget": {}},
    "budget-by-tier": {"budget": {"matchLabels": {"tier": "db"}}},
    "autoscaler": {"autoscaler": (SIZE, SIZE + 1), "set_back": False, "sets": {"etcd": SIZE}},
    "set-back": {"set_back": True, "sets": {"etcd": SIZE}},
}


def refusal(shape: Shape, action: str) -> str:
    """Return part of the documented reason for refusing an action; empty if it is allowed."""
    if shape.retention.get("whenScaled") == "Delete" and action in ("stop-node", "stop-all", "restore"):
        return "set its whenScaled to Retain first"
    if shape.autoscaler and action == "stop-node":
        return "it would revert scaling to"
    if shape.volume and action in ("restart-node", "kill-node", "stop-node"):
        return "the data is lost with the pod"
    if shape.volume and action in ("stop-all", "rolling-restart", "upgrade", "restore"):
        return "lost with the pod"
    return ""


def pairs(seed: int = 30) -> list[tuple[str, str]]:
    """Return all compatible pairs of deviations, shuffled with the seed."""
    every = itertools.combinations(DEVIATIONS, 2)
    items = [(one, two) for one, two in every if DEVIATIONS[one].keys().isdisjoint(DEVIATIONS[two])]
    random.Random(seed).shuffle(items)
    return items


def shape_of(*deviations: str) -> Shape:
    """Return the shape with these deviations."""
    return Shape(**{key: value for name in deviations for key, value in DEVIATIONS[name].items()})


def objects(shape: Shape, namespace: str, image: str) -> list[Json]:
    """Return the manifests of a cluster. The image must contain a shell."""
    hosts = {
        pod: f"{pod}.{shape.service(name)}.{namespace}.svc.cluster.local"
        for name in shape.sets
        for pod in shape.pods(name)
    }
    cluster = ",".join(f"{pod}=http://{host}:2380" for pod, host in hosts.items())
    resources = [
        resource for name in shape.sets for resource in _one_set(shape, name, namespace, image, cluster)
    ]
    if shape.budget is not None:
        budget = {"maxUnavailable": 1, "selector": shape.budget}
        resources.append(_object("policy/v1", "PodDisruptionBudget", "pdb", spec=budget))
    if shape.autoscaler is not None:
        least, most = shape.autoscaler
        target = {"apiVersion": "apps/v1", "kind": "StatefulSet", "name": "etcd"}
        usage = {"name": "cpu", "target": {"type": "Utilization", "averageUtilization": 80}}
        spec = {
            "scaleTargetRef": target,
            "minReplicas": least,
            "maxReplicas": most,
            "metrics": [{"type": "Resource", "resource": usage}],
        }
        resources.append(_object("autoscaling/v2", "HorizontalPodAutoscaler", "hpa", spec=spec))
    return resources


def _object(version: str, kind: str, name: str, **rest: Any) -> Json:
    return {"apiVersion": version, "kind": kind, "metadata": {"name": name}, **rest}


def _settings(host: str, name: str, cluster: str) -> dict[str, str]:
    """Return a pod's settings, keyed by etcd flag name."""
    return {
        "name": name,
        "data-dir": "/var/lib/etcd/data",
        "listen-peer-urls": "http://0.0.0.0:2380",
        "listen-client-urls": "http://0.0.0.0:2379",
        "advertise-client-urls": f"http://{host}:2379",
        "initial-advertise-peer-urls": f"http://{host}:2380",
        "initial-cluster": cluster,
        "initial-cluster-state": "new",
    }


def _one_set(shape: Shape, name: str, namespace: str, image: str, cluster: str) -> list[Json]:
    labels, service = {"app": name}, shape.service(name)
    domain = f"{service}.{namespace}.svc.cluster.local"
    own = _settings(f"$(POD_NAME).{domain}", "$(POD_NAME)", cluster)
    env: list[Json] = [{"name": "POD_NAME", "valueFrom": {"fieldRef": {"fieldPath": "metadata.name"}}}]
    files: dict[str, str] = {}
    if shape.settings == "flags":
        command = ["etcd", *(f"--{key}={value}" for key, value in own.items())]
    elif shape.settings == "variables":
        command = ["etcd"]
        env += [{"name": f"ETCD_{k.upper().replace('-', '_')}", "value": v} for k, v in own.items()]
    elif shape.settings == "script":
        command = ["sh", "/etc/etcd/start.sh"]
        flags = " \\\n  ".join(f"--{k}={v}" for k, v in own.items()).replace("$(POD_NAME)", "$POD_NAME")
        files["start.sh"] = f"exec etcd \\\n  {flags}\n"
    else:
        command = ["etcd", "--config-file=/etc/etcd/$(POD_NAME).yaml"]
        for pod in shape.pods(name):
            # JSON strings are valid YAML.
            lines = (f"{k}: {json.dumps(v)}\n" for k, v in _settings(f"{pod}.{domain}", pod, cluster).items())
            files[f"{pod}.yaml"] = "".join(lines)
    container: Json = {
        "name": shape.container,
        "image": image,
        "imagePullPolicy": "IfNotPresent",
        "command": command,
        "env": env,
        "ports": [{"name": "client", "containerPort": 2379}, {"name": "peer", "containerPort": 2380}],
        "readinessProbe": {"tcpSocket": {"port": 2379}, "periodSeconds": 2},
        "volumeMounts": [{"name": "data", "mountPath": "/var/lib/etcd"}],
    }
    pod_spec: Json = {"terminationGracePeriodSeconds": 10, "containers": [container], "volumes": []}
    if files:
        container["volumeMounts"].append({"name": "config", "mountPath": "/etc/etcd"})
        pod_spec["volumes"].append({"name": "config", "configMap": {"name": f"{name}-config"}})
    if shape.sidecar:
        waits = {
            "name": "proxy",
            "image": image,
            "command": ["sh", "-c", "trap exit TERM; sleep 9999 & wait"],
        }
        pod_spec["containers"].insert(0, {**waits, "ports": [{"name": "metrics", "containerPort": 9000}]})
    spec: Json = {
        "replicas": shape.sets[name],
        "serviceName": service,
        "podManagementPolicy": shape.policy,
        "minReadySeconds": shape.ready_seconds,
        "updateStrategy": shape.strategy,
        "selector": {"matchLabels": labels},
        "template": {"metadata": {"labels": {**labels, "tier": "db"}}, "spec": pod_spec},
    }
    if shape.start:
        spec["ordinals"] = {"start": shape.start}
    if shape.retention:
        spec["persistentVolumeClaimRetentionPolicy"] = shape.retention
    if shape.volume is not None:
        pod_spec["volumes"].append({"name": "data", **shape.volume})
    else:
        asked = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}
        spec["volumeClaimTemplates"] = [{"metadata": {"name": "data"}, "spec": asked}]
    ports = [{"name": "client", "port": 2379}, {"name": "peer", "port": 2380}]
    headless = {"clusterIP": "None", "publishNotReadyAddresses": True, "selector": labels, "ports": ports}
    return [
        *([_object("v1", "ConfigMap", f"{name}-config", data=files)] if files else []),
        _object("v1", "Service", service, spec=headless),
        _object("apps/v1", "StatefulSet", name, spec=spec),
    ]


def checked(operation):
    """Check an operation as a new plan does."""
    operation.check()
    return operation

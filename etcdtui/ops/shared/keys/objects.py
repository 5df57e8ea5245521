"""Reads the fields of stored Kubernetes objects that decide whether restoring them is safe."""

from typing import Any, NamedTuple

from etcdtui.model.kubernetes.keys import CLAIMS, VOLUMES, KubernetesKey, parse_key
from etcdtui.model.kubernetes.objects import decode, identity
from etcdtui.model.text import sanitize

_MAX_NAME = 400
"""The maximum length of a key in a message."""


def field(tree: Any, *path: str) -> Any:
    """Return a nested field; None if it is missing or a parent is not a mapping."""
    for name in path:
        tree = tree.get(name) if isinstance(tree, dict) else None
    return tree


def body_of(value: bytes) -> Any:
    """Return the object in a value as nested dictionaries; None if it cannot be decoded."""
    decoded = decode(value)
    return None if decoded is None else decoded.body


class Volume(NamedTuple):
    """The binding of a PersistentVolume."""

    claim_namespace: str
    claim_name: str
    claim_uid: str
    """Empty if the volume is unbound or only reserved. Kubernetes does not reclaim such a volume."""
    is_retained: bool
    """False for the reclaim policies Delete and Recycle, which erase the disk."""
    is_released: bool

    @property
    def needs_claim(self) -> bool:
        """Return whether Kubernetes erases the disk if the volume exists without its claim."""
        return bool(self.claim_uid) and not self.is_retained

    @property
    def is_being_erased(self) -> bool:
        """Return whether a provisioner erases the disk. CSI provisioners do not look at the claim again."""
        return self.is_released and not self.is_retained

    def claim_key(self, volume_key: bytes) -> bytes:
        claim = f"{self.claim_namespace}/{self.claim_name}"
        return claims_prefix(volume_key) + claim.encode(errors="replace")


def claims_prefix(volume_key: bytes) -> bytes:
    """Return the prefix of all claims in the Kubernetes cluster that a volume belongs to."""
    return volume_key.rpartition(f"{VOLUMES}/".encode())[0] + f"{CLAIMS}/".encode()


def read_volume(value: bytes) -> Volume | None:
    """Return the binding of a PersistentVolume; None if the value cannot be decoded."""
    if (body := body_of(value)) is None:
        return None
    namespace, name, uid = (
        str(field(body, "spec", "claimRef", part) or "") for part in ("namespace", "name", "uid")
    )
    is_retained = field(body, "spec", "persistentVolumeReclaimPolicy") == "Retain"
    return Volume(namespace, name, uid, is_retained, field(body, "status", "phase") in ("Released", "Failed"))


def uid_of(value: bytes) -> str:
    """Return the UID of the object in a value; empty if it cannot be read."""
    stored = identity(value)
    return "" if stored is None else stored.uid


def is_terminating(value: bytes) -> bool:
    """Return whether the object in a value has a deletionTimestamp."""
    stored = identity(value)
    return stored is not None and stored.is_deleted


def items(tree: Any, *path: str) -> list[Any]:
    """Return a nested list; empty if it is missing or not a list."""
    value = field(tree, *path)
    return value if isinstance(value, list) else []


def true_conditions(body: Any) -> list[Any]:
    """Return the status conditions of an object that currently hold."""
    conditions = items(body, "status", "conditions")
    return [condition for condition in conditions if field(condition, "status") == "True"]


def service_addresses(value: bytes) -> list[str]:
    """Return the addresses that no two Services may share, such as ``node port 30080``."""
    spec = field(body_of(value), "spec")
    ips = [field(spec, "clusterIP"), *items(spec, "clusterIPs")]
    ports = [field(spec, "healthCheckNodePort"), *(field(port, "nodePort") for port in items(spec, "ports"))]
    addresses = [f"ClusterIP {ip}" for ip in ips if ip and ip != "None"]
    return list(dict.fromkeys(addresses + [f"node port {port}" for port in ports if port]))


def describe(key: bytes, parts: KubernetesKey | None = None) -> str:
    """Return a key for messages: ``deployments shop/web`` for a Kubernetes object."""
    parts = parts or parse_key(key)
    if parts is None:
        return sanitize(key.decode(errors="replace"), _MAX_NAME)
    return sanitize(f"{kind_of(parts)} {'/'.join(filter(None, (parts.namespace, parts.name)))}", _MAX_NAME)


def kind_of(parts: KubernetesKey) -> str:
    """Return the resource of a key as kubectl names it."""
    return parts.resource.removeprefix("apiextensions.k8s.io/").removesuffix("/specs")

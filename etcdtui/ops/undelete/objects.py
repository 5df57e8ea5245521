"""Reads the fields of stored Kubernetes objects that decide whether restoring them is safe."""

from __future__ import annotations

from typing import Any, NamedTuple

from etcdtui.model.kubernetes_keys import CLAIMS, VOLUMES
from etcdtui.model.kubernetes_objects import decode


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
    """How a PersistentVolume is bound."""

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
        """Return the key of the claim."""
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

"""Where the API server of Kubernetes stores an object in etcd, and what must exist before the object.

Keys are ``/registry/RESOURCE/NAMESPACE/NAME``, without the namespace where a resource has none; those of
custom resources have their group before the resource.
"""

from __future__ import annotations

from typing import NamedTuple

ROOTS = (b"/registry/", b"/kubernetes.io/")
"""The second one is OpenShift's."""
DEFINITIONS = "apiextensions.k8s.io/customresourcedefinitions"
NAMESPACES = "namespaces"
VOLUMES, CLAIMS = "persistentvolumes", "persistentvolumeclaims"
SHORT_LIVED = frozenset({"pods", "events", "leases", "endpoints", "endpointslices", "masterleases"})
"""Resources that Kubernetes makes anew by itself."""
_TWO_PARTS = ("services", "apiextensions.k8s.io", "apiregistration.k8s.io")
"""First parts of the resources that have two, other than custom ones."""
_RESOURCES = {
    "Node": "minions",
    "Service": "services/specs",
    "Endpoints": "services/endpoints",
    "Ingress": "ingress",
    "ReplicationController": "controllers",
    "CustomResourceDefinition": DEFINITIONS,
    "APIService": "apiregistration.k8s.io/apiservices",
}
"""Those whose place in etcd is not the plural of their kind."""


class KubernetesKey(NamedTuple):
    """The parts of an object's key."""

    root: bytes
    resource: str
    """As in the key, such as ``deployments``, ``services/specs`` or ``example.com/widgets``."""
    namespace: str
    """Empty where there is none."""
    name: str

    @property
    def is_custom(self) -> bool:
        """Return whether a CustomResourceDefinition defines the resource."""
        group, _, resource = self.resource.partition("/")
        return bool(resource) and group not in _TWO_PARTS

    @property
    def is_short_lived(self) -> bool:
        """Return whether Kubernetes makes such an object anew by itself."""
        return self.resource.rpartition("/")[2] in SHORT_LIVED and not self.is_custom

    @property
    def definition(self) -> bytes:
        """Return the key of the CustomResourceDefinition of a custom resource."""
        group, _, resource = self.resource.partition("/")
        return self.root + f"{DEFINITIONS}/{resource}.{group}".encode()

    @property
    def namespace_key(self) -> bytes:
        """Return the key of the namespace that the object is in."""
        return self.root + f"{NAMESPACES}/{self.namespace}".encode()


def parse_key(key: bytes) -> KubernetesKey | None:
    """Return the parts of a key; None if it is not that of an object of Kubernetes."""
    root = next((root for root in ROOTS if key.startswith(root)), None)
    if root is None:
        return None
    parts = key[len(root) :].decode("utf-8", "surrogateescape").split("/")
    # The name of a group has a dot; no built-in resource has one.
    length = 2 if parts[0] in _TWO_PARTS or "." in parts[0] else 1
    resource, place = "/".join(parts[:length]), parts[length:]
    if not all(parts) or not 1 <= len(place) <= 2:
        return None
    return KubernetesKey(root, resource, place[0] if len(place) == 2 else "", place[-1])


def group_of(key: bytes, by: str) -> bytes:
    """Return what a key is in: its ``prefix``, or the ``kind`` or ``namespace`` of an object of Kubernetes.

    Keys that are no such objects are known by their prefix.
    """
    parts = parse_key(key)
    if by == "prefix" or parts is None:
        return key[: key.rfind(b"/") + 1]
    return (parts.resource if by == "kind" else parts.namespace).encode("utf-8", "surrogateescape")


def possible_keys(root: bytes, api_version: str, kind: str, namespace: str, name: str) -> tuple[bytes, ...]:
    """Return where an object may be that another one in `namespace` names as its owner."""
    lower = kind.lower()
    if lower.endswith(("s", "x", "ch", "sh")):
        plural = f"{lower}es"
    else:
        plural = f"{lower[:-1]}ies" if lower.endswith("y") and lower[-2:-1] not in "aeiou" else f"{lower}s"
    resource, group = _RESOURCES.get(kind, plural), api_version.rpartition("/")[0]
    found = [f"{resource}/{place}" for place in (f"{namespace}/{name}", name)[not namespace :]]
    if "." in group and kind not in _RESOURCES:
        # Of a custom resource, or of a built-in one such as policy or networking.k8s.io.
        found = [f"{group}/{each}" for each in found] + found
    return tuple(root + each.encode() for each in found)

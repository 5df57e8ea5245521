"""The keys under which the Kubernetes API server stores objects in etcd.

A key is ``/registry/RESOURCE/NAMESPACE/NAME``. Cluster-scoped objects have no namespace, and custom resources
have their API group before the resource. The flag ``--etcd-prefix`` replaces the root ``/registry/``.
"""

from collections.abc import Iterator
from typing import NamedTuple

ROOTS = (b"/registry/", b"/kubernetes.io/")
"""The default roots of Kubernetes and OpenShift."""
DEFINITIONS = "apiextensions.k8s.io/customresourcedefinitions"
NAMESPACES = "namespaces"
VOLUMES = "persistentvolumes"
CLAIMS = "persistentvolumeclaims"
SERVICES = "services/specs"
ENDPOINTS = "services/endpoints"
_API_SERVICES = "apiregistration.k8s.io/apiservices"
_TWO_PART_RESOURCES = (SERVICES, ENDPOINTS, DEFINITIONS, _API_SERVICES)
_IRREGULAR_RESOURCES = {
    "Node": "minions",
    "Service": SERVICES,
    "Endpoints": ENDPOINTS,
    "Ingress": "ingress",
    "ReplicationController": "controllers",
    "CustomResourceDefinition": DEFINITIONS,
    "APIService": _API_SERVICES,
}
"""Built-in kinds that are not stored under their plural."""
_BUILT_IN_GROUPS = frozenset(
    f"{name}.k8s.io"
    for name in (
        "admissionregistration", "apiextensions", "apiregistration", "certificates", "coordination",
        "discovery", "events", "flowcontrol.apiserver", "internal.apiserver", "networking", "node",
        "rbac.authorization", "resource", "scheduling", "storage", "storagemigration",
    )
)  # fmt: skip
"""Built-in API groups with a dot. Every group without a dot is built in."""


class KubernetesKey(NamedTuple):
    root: bytes
    resource: str
    """The resource in the key, such as ``deployments``, ``services/specs`` or ``example.com/widgets``."""
    namespace: str
    """Empty for a cluster-scoped object."""
    name: str

    @property
    def is_custom(self) -> bool:
        """Return whether a CustomResourceDefinition defines the resource."""
        return "/" in self.resource and self.resource not in _TWO_PART_RESOURCES

    @property
    def definition(self) -> bytes:
        """Return the key of the CustomResourceDefinition of a custom resource."""
        group, _, resource = self.resource.partition("/")
        return self.key_of(DEFINITIONS, f"{resource}.{group}")

    @property
    def namespace_key(self) -> bytes:
        return self.key_of(NAMESPACES, self.namespace)

    @property
    def containers(self) -> list[bytes]:
        """Return the keys of the namespace and the CustomResourceDefinition that the object needs."""
        keys = []
        if self.namespace:
            keys.append(self.namespace_key)
        if self.is_custom:
            keys.append(self.definition)
        return keys

    def key_of(self, *parts: str) -> bytes:
        """Return the key of another object in the same cluster. Empty parts are skipped."""
        return self.root + "/".join(filter(None, parts)).encode("utf-8", "replace")


def parse_key(key: bytes, roots: tuple[bytes, ...] = ROOTS) -> KubernetesKey | None:
    """Return the parts of a key; None if it is not the key of a Kubernetes object below one of the roots."""
    if not key.startswith(roots):
        return None
    root = next(root for root in roots if key.startswith(root))
    parts = key[len(root) :].decode("utf-8", "surrogateescape").split("/")
    # The name of an API group has a dot, and no built-in resource has one.
    length = 2 if parts[0] == "services" or "." in parts[0] else 1
    resource = "/".join(parts[:length])
    place = parts[length:]
    if not all(parts) or not 1 <= len(place) <= 2:
        return None
    return KubernetesKey(root, resource, place[0] if len(place) == 2 else "", place[-1])


def interpretations(key: bytes) -> Iterator[KubernetesKey]:
    """Yield the parts of a key for every root that it could have, the shortest root first."""
    segments = key.split(b"/")
    for length in range(max(1, len(segments) - 4), len(segments) - 1):
        if parts := parse_key(key, (b"/".join(segments[:length]) + b"/",)):
            yield parts


def group_of(key: bytes, by: str, roots: tuple[bytes, ...] = ROOTS) -> bytes:
    """Return the ``prefix`` of a key, or the ``kind`` or ``namespace`` of a Kubernetes object.

    Other keys are always grouped by prefix.
    """
    parts = parse_key(key, roots)
    if by == "prefix" or parts is None:
        return key[: key.rfind(b"/") + 1]
    return (parts.resource if by == "kind" else parts.namespace).encode("utf-8", "surrogateescape")


def is_built_in(group: str) -> bool:
    """Return whether the API server serves an API group without a CustomResourceDefinition."""
    return "." not in group or group in _BUILT_IN_GROUPS


def resource_of(group: str, kind: str) -> str:
    """Return the resource under which a kind is stored. For a custom kind the plural is a guess."""
    lower = kind.lower()
    if lower.endswith(("s", "x", "ch", "sh")):
        plural = f"{lower}es"
    else:
        plural = f"{lower[:-1]}ies" if lower.endswith("y") and lower[-2:-1] not in "aeiou" else f"{lower}s"
    return _IRREGULAR_RESOURCES.get(kind, plural) if is_built_in(group) else f"{group}/{plural}"

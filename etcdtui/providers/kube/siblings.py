"""Support for a cluster that spans several StatefulSets: discovers them and routes calls to the right one."""

import threading
from collections.abc import Callable, Iterable, Sequence
from functools import partial
from typing import Any, cast

from etcdtui.model.text import sanitize
from etcdtui.providers.kube.connection.api import ApiForbidden
from etcdtui.providers.kube.statefulset.provider_base import KubeProviderBase
from etcdtui.providers.parts.nodes import NewNode

Merge = Callable[[Sequence[Any]], Any]


def join_texts(results: Sequence[str]) -> str:
    """Join the distinct, non-empty results of all StatefulSets with semicolons."""
    return "; ".join(dict.fromkeys(filter(None, results)))


def concat_unique(results: Sequence[tuple[Any, ...]]) -> tuple[Any, ...]:
    """Concatenate the results of all StatefulSets, dropping duplicates."""
    return tuple(dict.fromkeys(item for result in results for item in result))


def on_all_sets[Method: Callable[..., Any]](merge: Merge) -> Callable[[Method], Method]:
    """Mark a method that `Siblings.route` calls for every StatefulSet. `merge` combines the results."""

    def mark(method: Method) -> Method:
        vars(method)["merge"] = merge
        return method

    return mark


class _Routed[OfSet: KubeProviderBase]:
    def __init__(self, siblings: Siblings[OfSet], part_of: Callable[[OfSet], object]) -> None:
        self._siblings = siblings
        self._part_of = part_of

    def __getattr__(self, name: str) -> Any:
        attribute = getattr(self._part_of(self._siblings.all()[0]), name)
        if not self._siblings.found or not callable(attribute):
            return attribute
        return partial(self._call, name, getattr(attribute, "merge", None))

    def _call(self, name: str, merge: Merge | None, /, *args: Any, **options: Any) -> Any:
        node = args[0].name if args and isinstance(args[0], NewNode) else args[0] if args else ""
        sets = self._siblings.all() if merge else [self._siblings.of(str(node))]
        results = [getattr(self._part_of(one), name)(*args, **options) for one in sets]
        return merge(results) if merge else results[0]


class Siblings[OfSet: KubeProviderBase]:
    """The other StatefulSets whose pods are members of the cluster, in any namespace.

    Nodes are identified by name, so a StatefulSet with the same name in another namespace is ignored.

    Args:
        provider: the provider for the StatefulSet in the profile.
        make: creates a sibling's provider from its namespace and name. None if `provider` is itself a
            sibling.
    """

    def __init__(self, provider: OfSet, make: Callable[[str, str], OfSet] | None) -> None:
        self._provider = provider
        self._make = make
        self._lock = threading.Lock()
        self._none: set[tuple[str, str]] = set()
        self.found: dict[str, OfSet] = {}
        """Sibling providers by StatefulSet name."""
        self.forbidden: tuple[str, ...] = ()
        """A message for each StatefulSet that may be a sibling, but could not be read."""

    def all(self) -> tuple[OfSet, ...]:
        return (self._provider, *self.found.values())

    def route[Part](self, part_of: Callable[[OfSet], Part]) -> Part:
        """Return a part that passes each call to the StatefulSet of the node in its first argument."""
        return cast(Part, _Routed(self, part_of))

    def of(self, node: str) -> OfSet:
        """Return the provider that owns a node, or the profile's provider if the node is unknown."""
        owners = (
            sibling for sibling in self.found.values() if sibling.state().etcd.ordinal(node) is not None
        )
        return next(owners, self._provider)

    def look_for(self, hosts: Iterable[str]) -> None:
        """Discover siblings from DNS names that appear in our pods' settings. Raises ProviderError."""
        for host in hosts:
            self.at(host, trusted=True)

    def at(self, host: str, *, trusted: bool = False) -> OfSet | None:
        """Return the sibling provider for a pod's DNS name, or None if the name belongs to no sibling.

        Args:
            trusted: allow a sibling in another namespace. Off by default, because a member can advertise any
                name.

        Raises ProviderError.
        """
        pod, _service, namespace, svc, *_ = (*host.split("."), "", "", "", "")
        name, _, ordinal = pod.rpartition("-")
        etcd = self._provider.state().etcd
        if self._make is None or svc != "svc" or not ordinal.isdecimal():
            return None
        if name == etcd.name or (namespace, name) in self._none:
            return None
        if name not in self.found and (namespace == etcd.namespace or trusted):
            if self._exists(namespace, name):
                self._add(name, self._make(namespace, name))
            else:
                self._none.add((namespace, name))
        sibling = self.found.get(name)
        return sibling if sibling is not None and sibling.state().etcd.namespace == namespace else None

    def _add(self, name: str, sibling: OfSet) -> None:
        """Keep a provider unless it fails to connect or another thread was faster. Raises ProviderError."""
        try:
            self._provider.tasks.own(sibling, KubeProviderBase.close).refresh()
            with self._lock:
                self.found = {**self.found, name: self.found.get(name, sibling)}
        finally:
            if self.found.get(name) is not sibling:
                sibling.close()

    def _exists(self, namespace: str, name: str) -> bool:
        """Return whether the StatefulSet exists and we are allowed to read it. Raises ProviderError."""
        path = f"/apis/apps/v1/namespaces/{namespace}/statefulsets/{name}"
        try:
            return self._provider.reader().api.find(path) is not None
        except ApiForbidden:
            text = sanitize(f"may not get StatefulSet {namespace}/{name}")
            with self._lock:
                self.forbidden = concat_unique((self.forbidden, (text,)))
            return False

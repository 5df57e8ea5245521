"""One cluster in the pods of several StatefulSets: finds the others, and routes calls to the right one."""

from __future__ import annotations

import threading
from collections.abc import Callable, Iterable, Sequence
from functools import partial
from typing import Any, Generic, Protocol, TypeVar

from etcdtui.providers.capabilities import NewNode
from etcdtui.providers.kube.connection.api import ApiError
from etcdtui.providers.kube.statefulset.provider_base import KubeProviderBase

Merge = Callable[[Sequence[Any]], Any]
OfSet = TypeVar("OfSet", bound=KubeProviderBase)
"""The provider of one StatefulSet."""


class HasSiblings(Protocol):
    """A provider whose cluster may have pods of several StatefulSets."""

    @property
    def siblings(self) -> Siblings[Any]:
        """The other StatefulSets of the cluster."""


def join_texts(results: Sequence[str]) -> str:
    """Return the different texts of all StatefulSets in one."""
    return "; ".join(dict.fromkeys(filter(None, results)))


def add_up(results: Sequence[tuple[Any, ...]]) -> tuple[Any, ...]:
    """Return what all StatefulSets have."""
    return tuple(dict.fromkeys(each for result in results for each in result))


def leave_out(results: Sequence[Any]) -> None:
    """Return None: this is only known for a single StatefulSet."""
    del results


class PartCall:
    """A method of a part of the provider, whose module is imported on first use.

    Args:
        part: attribute of the provider.
        merge: makes one result of those of all StatefulSets; None to call only that of the node, which is the
            first argument.
    """

    def __init__(self, part: str, merge: Merge | None = None) -> None:
        self._part = part
        self._merge = merge

    def __set_name__(self, owner: type, name: str) -> None:
        self._name = name

    def __get__(self, provider: HasSiblings | None, owner: type) -> Any:
        if provider is None:
            return self
        return partial(self._call, provider) if provider.siblings.found else self._of(provider)

    def _of(self, provider: HasSiblings) -> Any:
        return getattr(getattr(provider, self._part), self._name)

    def _call(self, provider: HasSiblings, *args: Any, **options: Any) -> Any:
        if self._merge is not None:
            return self._merge([self._of(each)(*args, **options) for each in provider.siblings.all()])
        node = args[0].name if args and isinstance(args[0], NewNode) else args[0] if args else ""
        return self._of(provider.siblings.of(str(node)))(*args, **options)


class Siblings(Generic[OfSet]):
    """The other StatefulSets whose pods are members of the cluster, also those of other namespaces.

    Nodes are told apart by name: a StatefulSet with the same name in another namespace is left out.

    Args:
        provider: that of the StatefulSet which the profile names.
        make: creates the provider of another one by namespace and name; None for a sibling's own.
    """

    def __init__(self, provider: OfSet, make: Callable[[str, str], OfSet] | None) -> None:
        self._provider = provider
        self._make = make
        self._lock = threading.Lock()
        self._none: set[tuple[str, str]] = set()
        self.found: dict[str, OfSet] = {}
        """By the name of the StatefulSet."""

    def all(self) -> tuple[OfSet, ...]:
        """Return the providers of all StatefulSets, that of the profile first."""
        return (self._provider, *self.found.values())

    def of(self, node: str) -> OfSet:
        """Return the provider of a node; that of the profile for an unknown one."""
        owners = (each for each in self.found.values() if each.state().etcd.ordinal(node) is not None)
        return next(owners, self._provider)

    def look_for(self, hosts: Iterable[str]) -> None:
        """Find the StatefulSets of DNS names in the settings of our pods. Raises ProviderError."""
        for host in hosts:
            self.at(host, trusted=True)

    def at(self, host: str, *, trusted: bool = False) -> OfSet | None:
        """Return the provider of the StatefulSet whose pod has a DNS name; None if it is no sibling's.

        Args:
            trusted: whether it may be in another namespace: a member can advertise any name.

        Raises ProviderError.
        """
        pod, _service, namespace, svc, *_ = (*host.split("."), "", "", "", "")
        name, _, ordinal = pod.rpartition("-")
        etcd = self._provider.state().etcd
        if self._make is None or svc != "svc" or not ordinal.isdecimal():
            return None
        if name == etcd.name or (namespace, name) in self._none:
            return None
        with self._lock:
            if (found := self.found.get(name)) is not None:
                return found if found.state().etcd.namespace == namespace else None
            if namespace != etcd.namespace and not trusted:
                return None
            if not self._exists(namespace, name):
                self._none.add((namespace, name))
                return None
            made = self._make(namespace, name)
            made.refresh()
            self.found = {**self.found, name: made}
            return made

    def _exists(self, namespace: str, name: str) -> bool:
        """Return whether there is a StatefulSet that we may read. Raises ProviderError."""
        path = f"/apis/apps/v1/namespaces/{namespace}/statefulsets/{name}"
        try:
            return self._provider.reader().api.find(path) is not None
        except ApiError as error:
            if error.status != 403:
                raise
            return False

    def close(self) -> None:
        """Close their connections; does not wait."""
        for each in self.found.values():
            each.close()

"""The documented capabilities, and the view of a composed provider as a flat one."""

from typing import Any, Protocol, runtime_checkable

from etcdtui.model.cluster import Node


class Capability(type(Protocol)):  # type: ignore[misc]
    """Makes ``isinstance`` see the methods of `find_in_parts`, which protocols ignore."""

    def __instancecheck__(cls, provider: object) -> bool:
        if Protocol not in cls.__bases__:
            return cls in type(provider).__mro__
        methods = (name for name in dir(cls) if name[0] != "_" and callable(getattr(cls, name)))
        return all(getattr(provider, name, None) for name in methods)


@runtime_checkable
class HasNodes(Protocol, metaclass=Capability):
    def nodes(self) -> tuple[Node, ...]:
        """Return the current nodes. Called from a worker thread; may block for a few seconds."""


@runtime_checkable
class StartStop(Protocol, metaclass=Capability):
    """A provider that can start and stop etcd on a node.

    The ``describe_*`` methods return a line for the review and change nothing.
    """

    def describe_start(self, node: str) -> str:
        """Describe `start_node`. Raises ProviderError if it is impossible."""

    def describe_stop(self, node: str) -> str:
        """Describe `stop_node`. Raises ProviderError if it is impossible."""

    def start_node(self, node: str) -> str:
        """Start etcd without waiting for it to become healthy, and return a result message.

        Idempotent: does nothing if the node is already running.
        """

    def stop_node(self, node: str, timeout: float) -> str:
        """Stop etcd gracefully, wait for it to exit, and return a result message."""


Startable = StartStop
_PARTS = (
    "inspector", "lifecycle", "locking", "provisioning", "data", "settings", "host_access",
    "control_planes", "orchestration",
)  # fmt: skip


def is_flat(kind: type) -> bool:
    return all(hasattr(kind, name) for name in ("seeds", "dial", "close"))


def find_in_parts(provider: Any, name: str) -> Any:
    """Return a method of a flat provider from the part that has it now. Raises AttributeError."""
    if name[0] != "_" and name != "observer" and hasattr(provider, "observer"):
        start_stop = {
            "describe_start": lambda node: provider.lifecycle.plan_start(node).summary,
            "describe_stop": lambda node: provider.lifecycle.plan_stop(node).summary,
            "start_node": lambda node: provider.lifecycle.plan_start(node).run().text,
            "stop_node": lambda node, timeout: provider.lifecycle.plan_stop(node, timeout).run().text,
        }
        if name in start_stop and provider.lifecycle is not None:
            return start_stop[name]
        if name == "nodes":
            return provider.observer.nodes
        if name in ("log_tail", "log_from", "log_follow"):
            return getattr(provider.inspector.logs, name)
        parts = [getattr(provider, part) for part in _PARTS]
        for part in (*parts, *(provider.orchestration or ())):
            if callable(method := getattr(part, name, None)):
                return method
    raise AttributeError(f"{type(provider).__name__!r} object has no attribute {name!r}")

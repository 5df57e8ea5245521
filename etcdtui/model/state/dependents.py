"""Dependents: the known clients of a member, each with a readiness check."""

from dataclasses import dataclass
from enum import StrEnum

from etcdtui.model.distributions import Server
from etcdtui.model.text import sanitize
from etcdtui.suggestions import Command

POD = "pod"
"""The name of the dependent that is the member's own pod, as its Service sees it."""


class Readiness(StrEnum):
    READY = "ready"
    NOT_READY = "not ready"
    UNKNOWN = "unknown"
    """The check could not be made."""


@dataclass(frozen=True, slots=True)
class Dependent:
    """A client that needs the member on a node, and the result of its readiness check."""

    name: str
    node: str
    readiness: Readiness
    detail: str = ""
    """The reason why it is not ready, or could not be checked. Untrusted."""
    check: str = ""
    """The readiness check, for the review."""
    run: str = ""
    """Identifies the current process. Empty if it is not running."""
    can_restart: bool = False
    needs_repair: bool = False
    """Whether waiting cannot make it ready, for example because its certificate has expired."""
    repair: str = ""
    """An instruction for the operator, if the provider knows the cause. Untrusted."""
    command: Command | None = None
    """The etcdtui command that carries out `repair`."""
    is_disconnected: bool = False
    """Whether it is running and reports that it cannot reach etcd."""
    was_denied: bool = False
    """Whether it is not ready, and its log ends with requests that etcd's authentication has rejected."""
    files: tuple[str, ...] = ()
    """Paths of the TLS files with which it connects to etcd."""
    endpoints: tuple[str, ...] = ()
    """The etcd URLs that it is configured with."""
    probe_time: float = 0.0
    """Seconds that its readiness probe may need to pass after a start."""
    is_new: bool = False
    """Whether it is not ready, but started less than `probe_time` ago."""
    server: Server | None = None
    """The server of k3s, RKE2 or k0s that runs it."""

    @property
    def is_pod(self) -> bool:
        return self.name == POD

    @property
    def is_ready(self) -> bool:
        return self.readiness is Readiness.READY

    @property
    def label(self) -> str:
        return label_of(self.name, self.node)

    def sentence(self) -> str:
        result = "could not be checked" if self.readiness is Readiness.UNKNOWN else f"is {self.readiness}"
        return f"{self.label} {result}" + (f": {sanitize(self.detail, 240)}" if self.detail else "")


def label_of(name: str, nodes: str) -> str:
    """Name a dependent, for example ``kube-apiserver on n1`` or ``pod etcd-0``."""
    return sanitize(f"{name} {nodes}" if name == POD else f"{name} on {nodes}")

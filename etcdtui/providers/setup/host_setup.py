"""The capability to install etcd's accounts, binaries and certificates on a host before it joins."""

from __future__ import annotations

from collections.abc import Collection
from typing import NamedTuple, Protocol, runtime_checkable

from etcdtui.model.notes import Note
from etcdtui.providers.capabilities import NewNode
from etcdtui.providers.operation import Operation


class HostSetup(NamedTuple):
    member: str = ""
    """The name of the new member. Empty if the host keeps the name that it is configured with."""
    operation: Operation | None = None
    """Installs the missing files and checks the certificates. None if the host has everything."""
    notes: tuple[Note, ...] = ()


@runtime_checkable
class SetsUpHosts(Protocol):
    """`ca_key` is the path of a CA key on this machine, or empty. All methods raise ProviderError."""

    def plan_setup(self, node: NewNode, ca_key: str, taken: Collection[str]) -> HostSetup:
        """Check a host and its certificates, and change nothing. `taken` has the member names in use."""

    def blank_node(self, peer_urls: Collection[str]) -> NewNode | None:
        """Return the host at a member's address if it has no etcd, as after a reinstallation."""

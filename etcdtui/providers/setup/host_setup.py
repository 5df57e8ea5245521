"""The installation of etcd's accounts, binaries and certificates on a host before it joins."""

from typing import NamedTuple

from etcdtui.model.notes import Note
from etcdtui.providers.operation import Operation


class HostSetup(NamedTuple):
    member: str = ""
    """The name of the new member. Empty if the host keeps the name that it is configured with."""
    operation: Operation | None = None
    """Installs the missing files and checks the certificates. None if the host has everything."""
    notes: tuple[Note, ...] = ()

"""A cluster's machines and the route to them. `etcdtui.model.identity` compares these values."""

from dataclasses import dataclass
from typing import Any


@dataclass(frozen=True, slots=True)
class Location:
    """Stored in plans and snapshot records. Earlier versions left it empty."""

    sites: tuple[tuple[str, str], ...] = ()
    """Pairs of a subject and its site, such as a member's peer URL and its machine with the data directory.

    A site is read from the place itself, so it is the same for every profile and account.
    """
    addresses: tuple[tuple[str, str], ...] = ()
    """Pairs of a kind of connection and its destination. They are known even if nothing is reachable."""
    uid: str = ""
    """Changes if the StatefulSet or the local cluster is recreated."""

    @classmethod
    def from_json(cls, data: Any) -> Location:
        """Raises KeyError, TypeError or ValueError if it is invalid."""
        sites = tuple((str(subject), str(site)) for subject, site in data["sites"])
        addresses = tuple((str(kind), str(address)) for kind, address in data["addresses"])
        return cls(sites, addresses, str(data.get("uid", "")))

    def __bool__(self) -> bool:
        return bool(self.sites or self.addresses)

    def updated(self, newer: Location) -> Location:
        """Return a newer location with the sites that only this one knows, as of unreachable hosts."""
        subjects = dict(newer.sites)
        unseen = (pair for pair in self.sites if pair[0] not in subjects)
        addresses = {*self.addresses, *newer.addresses}
        return Location(
            tuple(sorted({*newer.sites, *unseen})), tuple(sorted(addresses)), newer.uid or self.uid
        )

    def renamed(self, old: str, new: str) -> Location:
        """Return it under another profile name, which is part of an address with a relative host."""
        addresses = []
        for kind, address in self.addresses:
            plain = address.removesuffix(f" of {old}")
            addresses.append((kind, address if plain == address else f"{plain} of {new}"))
        return Location(self.sites, tuple(addresses), self.uid)

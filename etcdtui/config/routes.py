"""The routes over which the clusters of one name were seen, as `record_names` stores them."""

from msgspec import Struct

from etcdtui.model.identity import Identity, Process
from etcdtui.model.location import Location


class Route(Struct, frozen=True):
    """A cluster as it was last seen under one name and address."""

    number: int
    name: str
    sites: tuple[tuple[str, str], ...]
    addresses: tuple[tuple[str, str], ...]
    uid: str = ""
    cluster_id: str = ""
    processes: tuple[Process, ...] = ()
    news: str = ""
    """The evidence for a split that has not been announced yet."""
    is_checked: bool = False
    """False until `record_names_migration` has confirmed the number that an earlier version chose."""

    @classmethod
    def of(cls, number: int, cluster: Identity, news: str = "", *, is_checked: bool = True) -> Route:
        location = cluster.location
        place = location.sites, location.addresses, location.uid
        return cls(number, cluster.name, *place, cluster.cluster_id, cluster.processes, news, is_checked)

    @property
    def cluster(self) -> Identity:
        location = Location(self.sites, self.addresses, self.uid)
        return Identity(self.name, self.cluster_id, location, processes=self.processes)


class Routes(Struct, frozen=True):
    clusters: list[Route]


def numbered(shared: str, number: int) -> str:
    """Return the name of the state files of one of the clusters that share a name."""
    return shared if number == 1 else f"{number}~{shared}"

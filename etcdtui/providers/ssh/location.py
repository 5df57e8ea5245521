"""The `Location` of a cluster on hosts."""

from collections.abc import Collection, Iterator

from etcdtui.model.location import Location
from etcdtui.providers.machine import qualified
lazy from etcdtui.providers.ssh.host.host import Detection, Host

_DEFAULT_PEER_URL = "http://localhost:2380"


def location_of(hosts: Collection[Host], profile: str) -> Location:
    """Free hosts do not count, because two clusters may have the same spare."""
    used = [host for host in hosts if not host.available] or hosts
    sites = {site for host in used for site in _sites(host.detection)}
    addresses = {("host", _address(host, profile)) for host in used}
    return Location(tuple(sorted(sites)), tuple(sorted(addresses)))


def _sites(known: Detection) -> Iterator[tuple[str, str]]:
    """Yield two sites for a member, so that it is still recognized after one has changed."""
    etcd = known.etcd
    if not known.machine or known.available:
        return
    places = [etcd.data_dir] if etcd.data_dir.startswith("/") else []
    if etcd.container is not None:
        places.append(f"container {etcd.container.name}")
    elif etcd.unit or etcd.manifest:
        places.append(etcd.unit or etcd.manifest)
    elif etcd.contained or (etcd.supervisor is not None and etcd.supervisor.container):
        # The container could not be inspected, and its paths and ports may belong to any other.
        return
    elif listeners := etcd.settings.get("listen-client-urls"):
        places.append(listeners)
    for place in places:
        yield min(etcd.peer_urls, default=_DEFAULT_PEER_URL), f"{known.machine} {place}"


def _address(host: Host, profile: str) -> str:
    """Return the route to a host without the accounts, and the profile's choice among its services."""
    hops = [] if host.connection.is_local else [link.hop for link in host.connection.chain()]
    chosen = host.configured
    route = [f"{hop.host}:{hop.port}" for hop in hops] or ["this host"]
    words = (*route, chosen.unit, chosen.manifest, chosen.pid_file, *chosen.container, host.container)
    return qualified(" ".join(filter(None, words)), hops[0].host if hops else "", profile)

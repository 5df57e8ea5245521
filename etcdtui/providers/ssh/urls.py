"""Makes the client URLs of hosts unique.

By default, etcd and k0s advertise the same loopback URL everywhere.
"""

from __future__ import annotations

from typing import TYPE_CHECKING
from urllib.parse import urlsplit

from etcdtui.model.advertised import is_loopback

if TYPE_CHECKING:
    from etcdtui.providers.ssh.host.host import Host


def own_urls(host: Host) -> dict[str, str]:
    """Map the URLs that etcdtui uses for a host's etcd to the URLs that etcd advertises.

    etcdtui replaces a loopback address with the host's address, so that each host has a distinct URL.
    """
    address, given = host.connection.hop.host, host.etcd.client_urls
    if is_loopback(f"//{address}") or not all(map(is_loopback, given)):
        return {url: url for url in given}
    name = f"[{address}]" if ":" in address else address
    return {urlsplit(url)._replace(netloc=f"{name}:{urlsplit(url).port}").geturl(): url for url in given}


def served_at(host: Host, url: str) -> str:
    """Translate a URL that etcdtui uses back to the URL that works on the host itself."""
    return own_urls(host).get(url, url)

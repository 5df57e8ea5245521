"""The form that etcd demands of the URLs in its settings (``types.NewURLs``)."""

import re
from collections.abc import Collection, Mapping

_SCHEME = re.compile(r"(?i)https?://")
_PORT = re.compile(r":\d*$")


def url_repair(url: str) -> str:
    """Return the edit that makes etcd accept a URL. Empty if it does, or if the URL is a unix socket."""
    if url.startswith(("unix:", "unixs:")):
        return ""
    scheme = _SCHEME.match(url)
    if scheme is None:
        return "begin each URL with http:// or https://, without quotes"

    authority, slash, _ = url[scheme.end() :].partition("/")
    address = authority.rpartition("@")[2]
    if address.count(":") > 1 and not address.startswith("["):
        return "put each IPv6 address in brackets, as in [::1]:2379"
    if not _PORT.search(address):
        return "end each URL with a port"
    if slash:
        return "remove the slash and any path after the port"
    return ""


def bracketed(host: str) -> str:
    """Return a host as it is written before a port: ``::1`` becomes ``[::1]``, and a name is unchanged."""
    return f"[{host}]" if ":" in host else host


def split_urls(text: str) -> tuple[str, ...]:
    return tuple(url.strip() for url in text.split(",") if url.strip())


def cluster_entries(text: str) -> list[tuple[str, str]]:
    """Return the name and the peer URL of each entry of ``initial-cluster``."""
    pairs = (entry.partition("=") for entry in split_urls(text))
    return [(name, url) for name, _, url in pairs]


def valid_urls(text: str) -> tuple[str, ...]:
    """Return the URLs of a setting, or none if etcd rejects it: its hosts and ports would be guesses."""
    urls = split_urls(text)
    return () if any(map(url_repair, urls)) else urls


def is_plain(url: str) -> bool:
    return url.startswith("http://")


def with_tls(url: str) -> str:
    return f"https{url.removeprefix('http')}" if is_plain(url) else url


def client_schemes(settings: Mapping[str, str]) -> list[str]:
    """Return the schemes with which a member serves its clients. By default, etcd serves plain HTTP."""
    listeners = settings.get("listen-client-urls") or "http://localhost:2379"
    urls = split_urls(f"{listeners},{settings.get('listen-client-http-urls', '')}")
    return sorted({url.partition(":")[0] for url in urls})


def _host_of(url: str) -> str:
    return _PORT.sub("", url.partition("://")[2])


def lacking_tls(urls: Collection[str]) -> tuple[str, ...]:
    """Return the plain URLs whose host has no URL with TLS."""
    hosts = {_host_of(url) for url in urls if url.startswith("https://")}
    return tuple(url for url in urls if is_plain(url) and _host_of(url) not in hosts)


def preferring_tls(urls: Collection[str]) -> tuple[str, ...]:
    """Drop each plain URL whose host also serves TLS, as it does while TLS is being turned on."""
    return tuple(url for url in urls if not is_plain(url) or url in lacking_tls(urls))


def has_tls_only_host(urls: Collection[str]) -> bool:
    hosts = {_host_of(url) for url in urls if is_plain(url)}
    return any(url.startswith("https:") and _host_of(url) not in hosts for url in urls)

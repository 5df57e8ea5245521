"""The form that etcd demands of the URLs in its settings (``types.NewURLs``)."""

import re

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

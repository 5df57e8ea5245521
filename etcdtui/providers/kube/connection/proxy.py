"""Proxy settings for connections to the Kubernetes API server."""

import ipaddress
import os
import re
from collections.abc import Mapping
from importlib.util import find_spec
from typing import Any
from urllib.parse import SplitResult, unquote, urlsplit

lazy from urllib3.util import make_headers

from etcdtui.debug_log import suppress
from etcdtui.errors import ProviderError
from etcdtui.model.state.advertised import parse_ip
from etcdtui.model.text import sanitize
from etcdtui.paths import install_command
from etcdtui.providers.certs.client import client_context

SOCKS = ("socks5", "socks5h")


def set_proxy(configuration: Any, url: str) -> None:
    """Set the proxy of a client configuration, following kubectl's behavior.

    Credentials in the URL are sent to the proxy, and a SOCKS proxy resolves hostnames.

    Args:
        configuration: a configuration in which the server and its CA are already set.
        url: the kubeconfig's ``proxy-url``. If empty, the proxy comes from the environment.

    Raises ProviderError if the proxy type is unsupported. The message omits the password.
    """
    # The kubernetes library interprets the proxy variables differently from kubectl.
    configuration.proxy = url or proxy_of(configuration.host, os.environ) or None
    configuration.no_proxy = configuration.proxy_ssl_context = None
    if not configuration.proxy:
        return
    parts, host = _parts(configuration.proxy)
    shown = sanitize(f"{parts.scheme}://{host}" if host else configuration.proxy.rpartition("@")[2], 100)
    if parts.scheme not in ("http", "https", *SOCKS) or not host:
        raise ProviderError(
            f"proxy {shown}: cannot be used",
            "use http://HOST:PORT, https://HOST:PORT or socks5://HOST:PORT",
        )
    rest = configuration.proxy.partition(":")[2]
    if parts.scheme in SOCKS:
        if find_spec("socks") is None:
            raise ProviderError(
                f"proxy {shown}: SOCKS requires an additional package", install_command("PySocks")
            )
        configuration.proxy = f"socks5h:{rest}"
        return
    if parts.scheme == "https":
        # The library sees a plain HTTP proxy. The `transport` module adds TLS to the proxy, using this
        # context.
        configuration.proxy = f"http:{rest}" if parts.port else f"http://{parts.netloc}:443"
        context = client_context(configuration.ssl_ca_cert, verify=configuration.verify_ssl)
        context.load_default_certs()
        configuration.proxy_ssl_context = context
    if parts.username:
        login = f"{unquote(parts.username)}:{unquote(parts.password or '')}"
        configuration.proxy_headers = make_headers(proxy_basic_auth=login)


def proxy_of(server: str, environ: Mapping[str, str]) -> str:
    """Return the proxy that the environment variables select for a server, or an empty string.

    Follows the rules of ``golang.org/x/net/http/httpproxy``.
    """
    parts = urlsplit(server)
    host = parts.hostname or ""
    port = str(parts.port or (443 if parts.scheme == "https" else 80))

    def value(name: str) -> str:
        return environ.get(name.upper()) or environ.get(name) or ""

    proxy = value(f"{parts.scheme}_proxy")
    local = host == "localhost" or ((address := parse_ip(host)) is not None and address.is_loopback)
    if (
        not proxy
        or local
        or any(_matches_no_proxy(e, host, port) for e in value("no_proxy").lower().split(","))
    ):
        return ""
    return proxy if "://" in proxy else f"http://{proxy}"


def _matches_no_proxy(entry: str, host: str, port: str) -> bool:
    """Return whether a ``NO_PROXY`` entry (wildcard, CIDR, IP address or domain) matches a server."""
    entry = entry.strip()
    address = parse_ip(host)
    if entry == "*":
        return True
    if "/" in entry:
        with suppress(ValueError):
            return address is not None and address in ipaddress.ip_network(entry, strict=False)
    if (both := re.fullmatch(r"(\[.+\]|[^:]+):(\d+)", entry)) is not None:
        entry = both[1].strip("[]")
        if both[2] != port:
            return False
    if (named := parse_ip(entry)) is not None or address is not None:
        return named == address
    domain = entry[1:] if entry.startswith("*.") else entry
    return bool(domain) and (host == domain or host.endswith(f".{domain.removeprefix('.')}"))


def _parts(proxy: str) -> tuple[SplitResult, str]:
    """Return the parsed proxy URL and its host. Both are empty if the URL is invalid."""
    try:
        parts = urlsplit(proxy)
        host, _port = parts.hostname or "", parts.port
    except ValueError:
        return urlsplit(""), ""
    return parts, host

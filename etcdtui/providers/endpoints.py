"""The provider for a cluster that is known only by its client URLs, and the parser for those URLs."""

from collections.abc import Sequence
from urllib.parse import urlsplit

from etcdtui.errors import ProviderError, UsageError
from etcdtui.etcd.access import ClientTls, Credentials, Login, Target
from etcdtui.etcd.api import EtcdWriter
from etcdtui.model.identity import ENDPOINT
from etcdtui.model.location import Location
from etcdtui.model.settings.urls import bracketed
from etcdtui.model.text import sanitize
from etcdtui.providers.base import LoggedIn, Provider
from etcdtui.providers.machine import qualified
lazy from etcdtui.etcd.rpc import dial

_HINT = "write it as host:2379, https://host:2379, http://[::1]:2379 or unix:///run/etcd.sock"


def normalize(url: str, *, tls: bool = False) -> str:
    """Return the endpoint as a full URL: ``scheme://host:port`` or ``unix:///path``.

    The default scheme is ``https`` if `tls` is set, otherwise ``http``, as in etcd's client
    (``client/v3/internal/endpoint/endpoint.go``).

    Raises UsageError if the endpoint is invalid. The message never includes a password.
    """
    text = url.strip()
    if "@" in text:
        # The part before the @ may be a password, so leave it out of the message.
        raise UsageError(
            f"endpoint {_shown(text.rsplit('@', 1)[1])}: an endpoint cannot contain a user",
            "use --user",
        )
    if "://" not in text:
        if text.startswith(("unix:", "unixs:")):
            scheme, path = text.split(":", 1)
            return _socket_url(scheme, path, url)
        text = f"{'https' if tls else 'http'}://{text}"
    scheme, rest = text.split("://", 1)
    scheme = scheme.lower()
    if scheme in ("unix", "unixs"):
        return _socket_url(scheme, rest, url)
    if scheme not in ("http", "https"):
        raise UsageError(f"endpoint {_shown(url)}: unknown scheme {_shown(scheme)}", _HINT)
    return f"{scheme}://{_host_and_port(text, url)}"


def is_tls(url: str) -> bool:
    return url.startswith(("https://", "unixs://"))


def target(url: str, tls: ClientTls | None = None, login: Login | None = None) -> Target:
    """Return the connection settings for `url`. The TLS files are used only if the URL uses TLS.

    Raises ProviderError if the URL is invalid, since a member can advertise any string.
    """
    try:
        full = normalize(url, tls=tls is not None)
    except UsageError as error:
        raise ProviderError(error.message) from None
    scheme, rest = full.split("://", 1)
    return Target(
        url=full,
        address=f"unix:{rest}" if scheme in ("unix", "unixs") else rest,
        tls=(tls or ClientTls()) if is_tls(full) else None,
        login=login,
    )


def _socket_url(scheme: str, path: str, original: str) -> str:
    if not path or "\0" in path:
        raise UsageError(f"endpoint {_shown(original)}: the path of the socket is missing", _HINT)
    return f"{scheme}://{path}"


def _host_and_port(text: str, original: str) -> str:
    try:
        parts = urlsplit(text)
        port = parts.port
    except ValueError as error:
        raise UsageError(f"endpoint {_shown(original)}: {sanitize(str(error), 80)}", _HINT) from None
    # Avoid parts.hostname: it converts to lower case, but the member list may spell the host with capitals.
    host = parts.netloc.rpartition(":")[0].strip("[]")
    if not parts.hostname:
        raise UsageError(f"endpoint {_shown(original)}: the host is missing", _HINT)
    if not port:
        raise UsageError(f"endpoint {_shown(original)}: the port is missing", _HINT)
    if not host.isprintable() or any(ch in " ,;%" for ch in host):
        raise UsageError(f"endpoint {_shown(original)}: invalid host name", _HINT)
    if parts.path not in ("", "/") or parts.query or parts.fragment:
        raise UsageError(f"endpoint {_shown(original)}: nothing may follow the port", _HINT)
    return f"{bracketed(host)}:{port}"


def _shown(text: str) -> str:
    return repr(sanitize(text, 100))


class EndpointsProvider(Provider, LoggedIn):
    """A cluster that is known only by its client URLs, so its nodes cannot be managed.

    Args:
        urls: one or more endpoints as the user wrote them; see `normalize`.
        tls: None for plain text. Also used for members discovered later that advertise an https URL.
        credentials: the etcd user; None without authentication.

    Raises UsageError if there is no endpoint or an endpoint is invalid.
    """

    kind = "endpoints"

    def __init__(
        self,
        name: str,
        urls: Sequence[str],
        *,
        tls: ClientTls | None = None,
        credentials: Credentials | None = None,
    ) -> None:
        if not urls:
            raise UsageError(f"{name}: no endpoint is given", "use --endpoints host:2379")
        self.name = name
        self.observer = self
        self._tls = tls
        # Remove duplicates, keeping the order.
        self._seeds = tuple(dict.fromkeys(normalize(url, tls=tls is not None) for url in urls))
        self._login = Login(credentials, tls_only=any(is_tls(url) for url in self._seeds))

    def seeds(self) -> tuple[str, ...]:
        return self._seeds

    def location(self) -> Location:
        return Location(addresses=tuple((ENDPOINT, self._address(url)) for url in self._seeds))

    def _address(self, url: str) -> str:
        scheme, address = url.split("://", 1)
        return qualified(
            address, "" if scheme in ("unix", "unixs") else urlsplit(url).hostname or "", self.name
        )

    def dial(self, url: str) -> EtcdWriter:
        """Return the API of an endpoint or an advertised client URL, with the profile's TLS and user.

        Raises ProviderError if `url` is invalid, since a member can advertise any string.
        """
        return dial(target(url, self._tls, self._login))

    def close(self) -> None:
        """Do nothing: the callers of `dial` close their connections."""

"""What it takes to talk to an endpoint: its address, certificates and an etcd user."""

from __future__ import annotations

import os
from dataclasses import dataclass, field
from typing import IO, TYPE_CHECKING

from etcdtui.errors import NotPermitted

if TYPE_CHECKING:
    import ssl


@dataclass(frozen=True, slots=True)
class ClientTls:
    """What a TLS connection needs, in memory, PEM-encoded; never printed."""

    ca: bytes = field(default=b"", repr=False)
    """Trusted CA certificates; empty for the system's."""
    cert: bytes = field(default=b"", repr=False)
    key: bytes = field(default=b"", repr=False)
    server_name: str = ""
    """The name to check in the server's certificate instead of the one dialed."""
    verify: bool = True
    """Whether the server's certificate is checked at all."""
    ca_file: str = field(default="", compare=False)
    """The source of `ca`, for messages: a path or a Secret. `cert_file` is the source of `cert`."""
    cert_file: str = field(default="", compare=False)

    def show_in(self, context: ssl.SSLContext) -> None:
        """Have connections of a context show the certificate. Raises OSError or ssl.SSLError."""
        # OpenSSL reads keys only from files. These have no name, nor place on a disk that may be read-only.
        with anonymous_file() as cert, anonymous_file() as key:
            for file, data in ((cert, self.cert), (key, self.key)):
                file.write(data)
                file.seek(0)
            context.load_cert_chain(f"/dev/fd/{cert.fileno()}", f"/dev/fd/{key.fileno()}", password="")


def anonymous_file() -> IO[bytes]:
    """Return a file without a name, in memory if the system supports it. Closing it deletes it."""
    if hasattr(os, "memfd_create"):
        return os.fdopen(os.memfd_create("client"), "w+b")
    import tempfile

    return tempfile.TemporaryFile()


@dataclass(frozen=True, slots=True)
class Credentials:
    """An etcd user; the password is never printed."""

    user: str
    password: str = field(repr=False)


class Login:
    """The etcd user for all endpoints of a provider; it may change while connections are open."""

    def __init__(self, credentials: Credentials | None = None, *, tls_only: bool = False) -> None:
        self.credentials = credentials
        """None for no user."""
        self.tls_only = tls_only
        """Whether the cluster has TLS: then a member that advertises ``http://`` gets no password."""

    def for_endpoint(self, url: str) -> Credentials | None:
        """Return the user for an endpoint; None without one, or if the password would go in plain text."""
        return None if self.tls_only and url.startswith("http:") else self.credentials

    def refusal(self, url: str) -> NotPermitted | None:
        """Return the error for an endpoint from which the password is withheld; None for any other."""
        if self.credentials is None or self.for_endpoint(url) is not None:
            return None
        return NotPermitted(
            f"{url} has no TLS: the password of {self.credentials.user} is not sent to it",
            hint="correct --advertise-client-urls of that member",
        )


@dataclass(frozen=True, slots=True)
class Target:
    """How to dial one endpoint."""

    url: str
    """The endpoint as the member list or the operator names it; shown in messages."""
    address: str
    """What gRPC dials: ``host:port`` or ``unix:/path``."""
    tls: ClientTls | None = None
    """None for plain text."""
    login: Login | None = None
    """The etcd user; None for nobody."""

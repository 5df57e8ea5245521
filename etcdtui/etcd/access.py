"""The connection settings for an endpoint: address, certificates and etcd user."""

import ctypes
import os
import re
import ssl
import tempfile
from collections.abc import Callable
from dataclasses import dataclass, field
from typing import IO, Any

from etcdtui.errors import NotPermitted

_MFD_CLOEXEC = 1


@dataclass(frozen=True, slots=True)
class ClientTls:
    """The PEM-encoded TLS files for a connection, held in memory and never printed."""

    ca: bytes = field(default=b"", repr=False)
    """Trusted CA certificates; empty to use the system's CAs."""
    cert: bytes = field(default=b"", repr=False)
    key: bytes = field(default=b"", repr=False)
    server_name: str = ""
    """The name to verify in the server's certificate instead of the host name."""
    verify: bool = True
    ca_file: str = field(default="", compare=False)
    """The source of `ca`, for messages: a path or a Secret. `cert_file` is the source of `cert`."""
    cert_file: str = field(default="", compare=False)

    @property
    def is_only_a_name(self) -> bool:
        """Whether only `server_name` is set. It then applies to the files that a provider finds."""
        return bool(self.server_name) and not (self.ca or self.cert or self.key)

    def load_into(self, context: ssl.SSLContext) -> None:
        """Load the client certificate into an SSL context. Raises OSError or ssl.SSLError."""
        # OpenSSL reads keys only from files. Anonymous files leave no path and need no writable disk.
        with anonymous_file() as cert, anonymous_file() as key:
            for file, data in ((cert, self.cert), (key, self.key)):
                file.write(data)
                file.seek(0)
            context.load_cert_chain(f"/dev/fd/{cert.fileno()}", f"/dev/fd/{key.fileno()}", password="")


def anonymous_file() -> IO[bytes]:
    """Return a file without a name, in memory if the system supports it. Closing it deletes it."""
    return memory_file() or tempfile.TemporaryFile()


def memory_file() -> IO[bytes] | None:
    """Return a file that exists only in memory; None if the system has no such files. Raises OSError."""
    if hasattr(os, "memfd_create"):
        return os.fdopen(os.memfd_create("etcdtui"), "w+b")

    # A Python that was built for an old glibc, such as conda-forge's, omits that function on every system.
    create = getattr(ctypes.CDLL(None, use_errno=True), "memfd_create", None)
    if create is None:
        return None

    descriptor = create(b"etcdtui", _MFD_CLOEXEC)
    if descriptor < 0:
        raise OSError(ctypes.get_errno(), os.strerror(ctypes.get_errno()))
    return os.fdopen(descriptor, "w+b")


@dataclass(frozen=True, slots=True)
class Credentials:
    """An etcd user and password. The password is never printed."""

    user: str
    password: str = field(repr=False)


class Login:
    """The etcd user for all endpoints of a provider. It may change while connections are open."""

    def __init__(self, credentials: Credentials | None = None, *, tls_only: bool = False) -> None:
        self.credentials = credentials
        """None without authentication."""
        self.tls_only = tls_only
        """Whether the cluster uses TLS. If so, a member that advertises ``http://`` gets no password."""
        self.hint = ""
        """Replaces the general advice if etcd requires a user and there is none."""
        self.connections: set[Any] = set()
        """The open `GrpcConnection`s. A connection to a learner logs in through the others."""

    def for_endpoint(self, url: str) -> Credentials | None:
        """Return the credentials for an endpoint; None if unset or if they would be sent unencrypted."""
        return None if self.tls_only and url.startswith("http:") else self.credentials

    def refusal(self, url: str) -> NotPermitted | None:
        """Return an error if the password is withheld from this endpoint, otherwise None."""
        if self.credentials is None or self.for_endpoint(url) is not None:
            return None
        return NotPermitted(
            f"{url} has no TLS: the password of {self.credentials.user} is not sent to it",
            hint="correct --advertise-client-urls of that member",
        )


@dataclass(frozen=True, slots=True)
class Target:
    """The settings for connecting to one endpoint."""

    url: str
    """The endpoint as given by the member list or the user, for messages."""
    address: str
    """The gRPC target: ``host:port`` or ``unix:/path``."""
    tls: ClientTls | None = None
    """None for plain text."""
    login: Login | None = None
    """The etcd user; None without authentication."""
    find_metrics: Callable[[], Target | None] | None = field(default=None, compare=False, repr=False)
    """Returns the listener with the metrics if this one serves only gRPC. That may turn out later."""

    @property
    def log_name(self) -> str:
        """The host and port, without the parts of the URL that can hold a password."""
        return re.split("[/?#]", self.url.rpartition("@")[2].split("://", 1)[-1])[0] or "unix socket"

    def for_metrics(self) -> Target:
        return (self.find_metrics and self.find_metrics()) or self

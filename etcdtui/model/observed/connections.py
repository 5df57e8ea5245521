"""A connection to a client port that serves both plain HTTP and TLS."""

from dataclasses import dataclass

PING_INTERVAL = 5
"""Seconds after which etcd pings an idle gRPC client without TLS, while it serves both."""
WATCH_PERIOD = PING_INTERVAL + 2
_SMALL_PACKET = 536
"""Linux reports this size until a larger packet has arrived."""


@dataclass(frozen=True, slots=True)
class ClientConnection:
    address: str
    server: tuple[str, int]
    """The address and the port that it has connected to."""
    program: str
    """The client's name if it runs on the same host, or else empty. Untrusted text."""
    pid: int | None
    has_sent_tls: bool | None
    """None if it has sent nothing while it was watched."""
    idle: float
    """Seconds since it has last sent data."""
    largest_packet: int

    @property
    def label(self) -> str:
        return f"{self.address} ({self.program}, PID {self.pid})" if self.program else self.address

    def uses_tls(self, *, is_pinged: bool) -> bool | None:
        """Return None if that is unknown.

        Args:
            is_pinged: whether etcd has the `PING_INTERVAL`, so that no plain gRPC client can be silent.
        """
        if self.has_sent_tls is not None:
            return self.has_sent_tls

        # An idle HTTP/1 client has sent only small requests. A handshake with a certificate is larger.
        is_silent = self.idle > PING_INTERVAL + 1
        return True if is_pinged and is_silent and self.largest_packet > _SMALL_PACKET else None

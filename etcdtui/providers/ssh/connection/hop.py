"""The login settings for one SSH server on the route to a host."""

import os
import re
from dataclasses import dataclass
from enum import Enum, StrEnum, auto
from typing import NewType

from etcdtui.debug_log import logger, timed
from etcdtui.errors import UsageError
from etcdtui.model.text import sanitize

_LOG = logger("ssh")
CONNECT_TIMEOUT = 10.0
"""Default timeout in seconds for each phase: TCP connect, key exchange and authentication."""
CLOSE_CHECK_INTERVAL = 0.1
"""Seconds after which a wait that no other thread can interrupt checks whether its owner is closed."""
ALIVE_INTERVAL = 3.0
"""Seconds between keepalive requests (ssh's ServerAliveInterval)."""
ALIVE_COUNT = 3
"""The number of missed keepalives after which a connection is lost (ssh's ServerAliveCountMax)."""
METHODS = {
    "publickey": "pubkeyauthentication",
    "keyboard-interactive": "kbdinteractiveauthentication",
    "password": "passwordauthentication",
}
"""The authentication methods, each with the ssh option that controls it."""
PASSWORD_ATTEMPTS = 3
"""The number of attempts for a password or passphrase (ssh's NumberOfPasswordPrompts)."""
INTERACTIVE_LOGIN_TIMEOUT = 120.0
"""Timeout in seconds for a login that may wait for the user. Matches sshd's default LoginGraceTime."""
CHANNEL_TIMEOUT = 5.0
"""Timeout in seconds for opening a channel, which includes the server's own TCP connect."""
NO_BANNER_MESSAGE = "connected, but no SSH greeting: not an SSH server, or overloaded"

HostId = NewType("HostId", str)
"""Identifies a host within its provider: the name with which it was added, even after it is renamed."""
NODE_NAME = re.compile(r"[A-Za-z0-9][\w.-]{0,252}", re.ASCII)
"""The member names that can also name a host."""
_HOST = re.compile(r"(?:(?P<user>\S+)@)?(?P<host>\[[^\]\s]+\]|[^:@\s\[\]]+|[0-9a-fA-F:]*::[0-9a-fA-F:]*)"
                   r"(?::(?P<port>\d{1,5}))?")  # fmt: skip


@dataclass(frozen=True, slots=True)
class HostSpec:
    """A parsed ``[user@]host[:port]``. Omitted parts are None or empty."""

    host: str
    user: str = ""
    port: int | None = None


@dataclass(frozen=True, slots=True)
class Hop:
    """The settings for one SSH login. Equal hops share one connection."""

    name: str
    """The name or alias that the user gave."""
    host: str
    port: int = 22
    user: str = ""
    identity_files: tuple[str, ...] = ()
    certificate_files: tuple[str, ...] = ()
    methods: tuple[str, ...] = tuple(METHODS)
    password_attempts: int = PASSWORD_ATTEMPTS
    is_retry: bool = False
    """Whether a failed login is repeated automatically. Then no password or code is sent, even to a proxy."""
    algorithms: tuple[tuple[str, str], ...] = ()
    """ssh's Ciphers, MACs and KexAlgorithms, by lower-case keyword."""
    transport: str = "auto"
    """``paramiko`` or ``openssh`` to force a transport."""
    ssh: tuple[str, ...] = ()
    """The arguments that give ssh this hop's destination and settings. Empty if ssh cannot be used."""
    ssh_only: str = ""
    """A configured option that only ssh supports."""
    uses_kerberos: bool = False
    """ssh's GSSAPIAuthentication. Many systems enable it by default, so it does not show a need."""
    control_path: str = ""
    """The socket of a master connection that the operator may have open (ssh's ControlPath)."""
    identities_only: bool = False
    agent: str = ""
    """The agent's socket path; empty for SSH_AUTH_SOCK, ``none`` to disable the agent."""
    known_hosts: tuple[str, ...] = ()
    """The files searched for host keys. An accepted key is added to the first file."""
    known_hosts_command: str = ""
    """A command that prints additional host keys (ssh's KnownHostsCommand)."""
    revoked_keys: tuple[str, ...] = ()
    """Files that list revoked host keys (ssh's RevokedHostKeys)."""
    trusts_loopback: bool = False
    """Whether to skip host key checks on loopback (ssh's NoHostAuthenticationForLocalhost)."""
    key_alias: str = ""
    """The name to use instead of `host` in known_hosts (ssh's HostKeyAlias)."""
    strict: bool = False
    """Whether an unknown host key is refused without asking."""
    accept_new: bool = False
    """Whether an unknown host key is accepted without asking. A changed key is never accepted."""
    hash_known_hosts: bool = False
    family: str = "any"
    """``inet`` or ``inet6`` to use only one address family (ssh's AddressFamily)."""
    bind_address: str = ""
    """The local address to connect from (ssh's BindAddress)."""
    bind_interface: str = ""
    """The network interface to connect from (ssh's BindInterface)."""
    proxy_command: str = ""
    passes_socket: bool = False
    """Whether the ProxyCommand passes back a connected socket instead of relaying (ssh's ProxyUseFdpass)."""
    connect_timeout: float = CONNECT_TIMEOUT
    alive_interval: float = ALIVE_INTERVAL
    alive_count: int = ALIVE_COUNT
    hint: str = ""
    """Advice that is shown if the login is refused."""
    node: str = ""
    """Gives a node a connection of its own, if it shares its machine with others."""

    @property
    def account(self) -> bytes:
        """The user name as ssh sends it: the raw bytes from the configuration, which may be Latin-1."""
        return os.fsencode(self.user)

    @property
    def may_send_password(self) -> bool:
        return bool(self.password_attempts) and not self.is_retry

    @property
    def label(self) -> str:
        """``user@name``, with the port if it is not 22; sanitized."""
        port = "" if self.port == 22 else f":{self.port}"
        return sanitize(f"{self.user}@{self.name}{port}")

    def logged(self, what: str) -> timed:
        """Log a request to this server. `what` must hold no argument, input or output of a command."""
        return timed(_LOG, f"{self.label} {what}")

    @property
    def key_name(self) -> str:
        """The name in known_hosts: ``host`` or ``[host]:port``."""
        if self.key_alias:
            return self.key_alias
        return self.host if self.port == 22 else f"[{self.host}]:{self.port}"


def parse_host(text: str) -> HostSpec:
    """Parse ``[user@]host[:port]``, including ``ssh://...`` and IPv6 addresses in brackets.

    As in ssh, the host starts after the last ``@``, so the user can be ``jane@example.com``.

    Raises UsageError if the text is not a valid host.
    """
    word = text.strip().removeprefix("ssh://").rstrip("/")
    match = _HOST.fullmatch(word)
    port = int(match["port"]) if match and match["port"] else None
    if match is None or (port is not None and not 0 < port < 65536):
        raise UsageError(f"{sanitize(text, 80)!r} is not a host", "write it as [user@]host[:port]")
    return HostSpec(match["host"].strip("[]"), match["user"] or "", port)


class SessionUse(Enum):
    """The purpose of a session."""

    COMMAND = auto()
    LASTING = auto()
    """Not worth waiting for: a lock, or a log that is followed."""
    IDLE = auto()
    """Kept only to save time, and closed if a command needs its place."""


class Status(StrEnum):
    """The status of the connection to a hop."""

    IDLE = "idle"
    CONNECTING = "connecting"
    UP = "up"
    LOST = "lost"
    REFUSED = "refused"
    CLOSED = "closed"

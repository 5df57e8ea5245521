"""An SSH connection that is monitored and reconnects automatically."""

import contextlib
import errno
import logging
import socket
import threading
import time
from collections.abc import Callable
from concurrent.futures import CancelledError, Future
from dataclasses import replace
from functools import partial
from pathlib import Path
from typing import Any

import paramiko
from paramiko.ssh_exception import ChannelException as ChannelException  # only this folder imports paramiko
from paramiko.ssh_exception import IncompatiblePeer, SSHException

from etcdtui.debug_log import logger, suppress
from etcdtui.errors import NotYet, ProviderError
from etcdtui.model.text import sanitize
from etcdtui.providers.ssh.connection import choice, proxy_login
from etcdtui.providers.ssh.connection.attempts import (
    NOLOGIN,
    LoginError,
    LoginFailed,
    LoginUnknown,
    RetryLater,
    describe_retry,
    shared_login,
)
from etcdtui.providers.ssh.connection.builtin.login import login
from etcdtui.providers.ssh.connection.builtin.tcp import dial, is_loopback
from etcdtui.providers.ssh.connection.builtin.transport import Transport, no_algorithm
from etcdtui.providers.ssh.connection.commands.sessions import Sessions
from etcdtui.providers.ssh.connection.commands.upload import upload
from etcdtui.providers.ssh.connection.hints import Hints
from etcdtui.providers.ssh.connection.hop import CHANNEL_TIMEOUT, NO_BANNER_MESSAGE, Hop, SessionUse, Status
from etcdtui.providers.ssh.connection.host_keys import known_kinds, require_unrevoked, verify
from etcdtui.providers.ssh.connection.openssh import login as openssh
from etcdtui.providers.ssh.connection.openssh.master import Master
from etcdtui.providers.ssh.connection.secrets import Secrets
from etcdtui.providers.ssh.connection.tunnel import ProxyCommandSocket
from etcdtui.tasks import Tasks, close_when_done


def describe_channel_error(error: ChannelException, server: str) -> str:
    """Describe why a server refused to open a channel."""
    reasons = {
        1: f"{server} does not allow forwarding (AllowTcpForwarding or PermitOpen of its sshd)",
        2: f"{server} cannot connect: connection refused or no route",
        4: f"{server} has no resources left for a channel",
    }
    return reasons.get(error.code, f"{server} refused the channel: {sanitize(error.text, 80)}")


def describe_error(error: BaseException) -> str:
    """Return a message for a socket or paramiko exception."""
    if isinstance(error, socket.gaierror):
        return "the host name cannot be resolved"
    if isinstance(error, TimeoutError):
        return "connection timed out"
    if isinstance(error, EOFError):
        return "the server closed the connection"
    if isinstance(error, OSError) and error.strerror:
        return error.strerror if error.errno == errno.EADDRNOTAVAIL else error.strerror.lower()
    if isinstance(error, IncompatiblePeer):
        return no_algorithm(str(error))
    text = sanitize(str(error), 160)
    if "Timeout opening" in text:  # text of paramiko
        return "no answer in time"
    if "banner" in text.lower():  # text of paramiko
        return NO_BANNER_MESSAGE
    return text or type(error).__name__


RECONNECT_BACKOFF = (0.3, 0.5, 1.0, 2.0, 4.0, 8.0)
"""Seconds to wait before each reconnection attempt. The last value repeats."""
REFUSED_RETRY_DELAY = 60.0
"""Seconds before retrying a server whose host key was not accepted, or that is booting."""
SHARED_PROXY_TIMEOUT = 2.0
"""Seconds to wait for another host's login to the same jump host. It is short: that host may be down."""
_BROKEN = (SSHException, EOFError, OSError, ValueError)
"""paramiko raises ValueError for data that it cannot parse."""
EARLY_TUNNEL_LIFETIME = 3.0
"""Seconds after which a channel that was opened on a hint is closed unless it is used."""

# Otherwise paramiko writes errors to stderr, which is the console's terminal.
logging.getLogger("paramiko").setLevel(logging.CRITICAL + 1)
logging.getLogger("paramiko").propagate = False


class Connection:
    """A connection to one hop, tunneled through the connection to the previous hop.

    Args:
        via: the connection to the previous hop; None for a direct connection.
        changed: called in the connection's thread with the old and the new status.
    """

    is_local = False
    """Whether the host is this machine, reached without SSH."""

    def __init__(
        self,
        hop: Hop,
        via: Connection | None,
        secrets: Secrets,
        changed: Callable[[Connection, Status, Status], None] = lambda _connection, _old, _new: None,
        hints: Hints | None = None,
    ) -> None:
        self.hop = hop
        self.via = self._jump = via
        """None while the operator's master is used, which has its own route."""
        self.openssh_reason = ""
        """The reason for OpenSSH in the latest attempt; empty if it used paramiko."""
        self.sessions = Sessions(self, self._another)
        self.status = Status.IDLE
        self.reason = f"connecting to {hop.label}"
        self.fallback_reason = ""
        """The failure of OpenSSH, if the latest attempt has returned to paramiko."""
        self._login_error: LoginError | None = None
        """The result of the latest attempt, if its login has failed."""
        self._proxy: ProxyCommandSocket | None = None
        """The ProxyCommand of the latest attempt."""
        self.time_factor = 1.0
        """Extends the timeouts of commands and tunnels on a slow host."""
        self.hints = hints or Hints()
        self.tasks = Tasks(hop.label)
        """The work that uses this connection, and fails as soon as it is closed."""
        self._early_tunnel: dict[tuple[str, int], Future[paramiko.Channel]] = {}
        """The channel to etcd's last known address, which is opened while the host is being probed."""
        self._times_up = 0
        self._secrets = secrets
        self._changed = changed
        self._transport: Transport | Master | None = None
        self._handshake_need = ""
        """The reason for OpenSSH that the server has shown."""
        self._is_incompatible = False
        """Whether paramiko has no algorithm in common with the server."""
        self._cv = threading.Condition()
        self._hurry = False
        self._login = shared_login(tuple(link.hop for link in self.chain()))
        self._proxy_login = shared_login(proxy_login.without_target(hop.proxy_command))
        self._abort: Callable[[], None] = lambda: None
        """Closes the ProxyCommand or the transport of the latest attempt."""
        self._was_login_interrupted = False
        self._pinging = threading.Lock()
        self._last_received = 0.0

    # -- public API --------------------------------------------------------------------------

    def open(self) -> None:
        """Start connecting in the background, unless already started."""
        with self._cv:
            if self.status is not Status.IDLE:
                return
            self.status = Status.CONNECTING
        if self.via is not None and not self.hop.control_path:
            self.via.open()
        self.tasks.spawn("connection", self._run)

    def hurry(self) -> None:
        """Skip the backoff and retry now, even a failed login. Call this only at the operator's request."""
        self._login.allow_retry()
        self._proxy_login.allow_retry()
        self.sessions.allow_retry()
        with self._cv:
            self._hurry = True
            self._cv.notify_all()

    def wait(self, timeout: float) -> None:
        """Wait up to `timeout` seconds for the connection. Raises like `transport`."""
        self.transport(timeout)

    def transport(self, timeout: float) -> Transport | Master:
        """Wait up to `timeout` seconds for the connection and return its transport.

        Raises ProviderError with the reason if it is not connected by then.
        """
        self.open()
        deadline = time.monotonic() + timeout
        with self._cv:
            while True:
                if self._transport is not None and self._transport.is_active():
                    return self._transport
                left = deadline - time.monotonic()
                if self.status in (Status.LOST, Status.REFUSED, Status.CLOSED):
                    raise ProviderError(self.why())
                if left <= 0:
                    raise NotYet(self.why())
                self._cv.wait(left)

    @property
    def login_error(self) -> LoginError | None:
        """The result of the latest attempt, if the server has not accepted its login."""
        return self._login_error

    @property
    def needs_operator(self) -> bool:
        """Whether a login has failed, and only `hurry` starts another attempt."""
        return (error := self._login_error) is not None and error.needs_person

    @property
    def reconnects(self) -> int:
        return max(0, self._times_up - 1)

    def wait_for_reconnect(self, before: int, timeout: float) -> bool:
        """Return whether the connection was lost and came back within `timeout` seconds.

        Args:
            before: the value of `reconnects` before the suspected loss.
        """
        # Commands fail slightly before the loss is detected, so send a keepalive to find out.
        if not self._times_up or (self.reconnects == before and self.answers(self.hop.alive_interval)):
            return False
        with self._cv:
            self._cv.wait_for(
                lambda: self.reconnects > before or self.status in (Status.REFUSED, Status.CLOSED), timeout
            )
            return self.reconnects > before and self.status is Status.UP

    def channel(self, host: str, port: int, timeout: float = CHANNEL_TIMEOUT) -> paramiko.Channel:
        """Open a TCP connection from the server to an address.

        Raises:
            ProviderError: if the SSH connection is down or the server does not respond.
            ChannelException: if the server refuses. Code 1 means forbidden, code 2 that the connect failed.
        """
        if early := self._early_tunnel.pop((host, port), None):
            with suppress(TimeoutError, CancelledError, ProviderError, ChannelException):
                if not ((channel := early.result(timeout)).closed or channel.eof_received):
                    return channel
            close_when_done(early)
        return self._open_channel(host, port, timeout)

    def expect_tunnel(self, host: str, port: int) -> None:
        """Hint that the next connection to this server will need a channel to an address."""
        self.hints.host = host
        self.hints.port = port

    def _open_early_tunnel(self) -> None:
        address = self.hints.host, self.hints.port
        early = self.tasks.submit("tunnel", partial(self._open_channel, *address, CHANNEL_TIMEOUT))
        self._early_tunnel[address] = early

        def expire() -> None:
            if self._early_tunnel.pop(address, None):
                close_when_done(early)

        self.tasks.schedule("unused tunnel", expire, EARLY_TUNNEL_LIFETIME)

    def _open_channel(self, host: str, port: int, timeout: float) -> paramiko.Channel:
        transport = self.transport(timeout)
        try:
            with self.hop.logged(f"tunnel to {host}:{port}"):
                return transport.open_channel("direct-tcpip", (host, port), ("127.0.0.1", 0), timeout=timeout)
        except ChannelException:
            raise
        except (SSHException, EOFError, OSError) as error:
            raise ProviderError(
                f"{host}:{port} cannot be reached from {self.hop.label}: {describe_error(error)}"
            ) from None

    def session(
        self, timeout: float, *, must_finish: bool = False, use: SessionUse = SessionUse.COMMAND
    ) -> paramiko.Channel:
        """Open a channel for a command. Raises ProviderError.

        Args:
            must_finish: protect the command from SIGPIPE if etcdtui exits. sshd cannot do that.
        """
        del must_finish
        try:
            return self.sessions.open(timeout, use)
        except (SSHException, EOFError, OSError) as error:
            raise ProviderError(f"{self.hop.label}: no session: {describe_error(error)}") from None

    def _another(self) -> Connection:
        """Return a further connection to the same server. Unless it is refused, it closes when it fails."""

        def changed(connection: Connection, _old: Status, new: Status) -> None:
            if new is Status.LOST and connection._login_error is None:
                connection.close()

        other = Connection(replace(self.hop, control_path=""), self._jump, self._secrets, changed)
        other.hints.keys, other._handshake_need = self.hints.keys, self._handshake_need
        return other

    def answers(self, timeout: float) -> bool:
        """Return whether the server responds within `timeout` seconds. Concurrent callers share a ping."""
        called_at = time.monotonic()
        transport = self._transport
        if transport is None or not transport.is_active():
            return False
        self.tasks.spawn("keepalive", partial(self._ping, transport, called_at))
        with self._cv:
            while self._last_received < called_at and self._transport is transport and transport.is_active():
                left = called_at + timeout - time.monotonic()
                if left <= 0:
                    return False
                self._cv.wait(left)
        return self._transport is transport and bool(transport.is_active())

    def chain(self) -> tuple[Connection, ...]:
        """Return the connections to all hops, from the first jump host to this connection."""
        return (*(self.via.chain() if self.via else ()), self)

    def why(self) -> str:
        """Return the error of the first hop that is not connected."""
        for connection in self.chain():
            if connection.status is not Status.UP:
                return connection.reason
        return self.reason

    def close(self) -> None:
        """Close the connection, also during a login, without waiting."""
        self.tasks.close()
        with self._cv:
            self.status = Status.CLOSED
            self.reason = f"{self.hop.label}: closed"
            self._transport = None
            self._cv.notify_all()
        self._abort()
        self.sessions.close()

    def _abort_on_close(self, abort: Callable[[], None]) -> None:
        """Let `close` end the current attempt. Raises ProviderError if it has been called already."""
        self._abort = abort
        if self.status is Status.CLOSED:
            abort()
            raise ProviderError(self.reason)

    # -- the connection's thread ---------------------------------------------------------------

    def _run(self) -> None:
        attempt = 0
        way = "with a ProxyCommand" if self.hop.proxy_command else "directly"
        if self.via is not None:
            way = f"through {self.via.hop.label}"
        failed_logins = 0
        while self.status is not Status.CLOSED:
            if self._hurry:
                failed_logins = 0
            self._hurry = False
            pause = RECONNECT_BACKOFF[min(attempt, len(RECONNECT_BACKOFF) - 1)]
            try:
                with self.hop.logged(f"connect {way}"):
                    transport = self._connect(replace(self.hop, is_retry=failed_logins > 0))
            except LoginError as error:
                # A retry would also repeat the login of the ProxyCommand.
                error.needs_person |= self._proxy is not None and self._proxy.needs_person
                pause = error.retry_delay(failed_logins)
                failed_logins += 1
                status = Status.REFUSED if isinstance(error, LoginFailed) else Status.LOST
                self._set(status, f"{error}; {describe_retry(pause)}", login_error=error)
            except RetryLater as error:
                pause = REFUSED_RETRY_DELAY
                self._set(Status.REFUSED, str(error))
            except ProviderError as error:
                self._set(Status.LOST, str(error))
            else:
                attempt = failed_logins = 0
                pause = RECONNECT_BACKOFF[0]
                self._monitor(transport)
            attempt += 1
            self._wait_before_retry(pause)

    def _wait_before_retry(self, pause: float) -> None:
        """Wait before the next attempt, or until the jump host has reconnected."""
        deadline = time.monotonic() + pause
        broken = self._login_error is None and self.via is not None and self.via.status is not Status.UP
        while self.status is not Status.CLOSED and (left := deadline - time.monotonic()) > 0:
            if broken and self.via is not None and self.via.status is Status.UP:
                return
            with self._cv:
                if self._cv.wait_for(lambda: self._hurry or self.status is Status.CLOSED, min(left, 0.2)):
                    return

    def _set(
        self,
        status: Status,
        reason: str,
        transport: Transport | Master | None = None,
        *,
        login_error: LoginError | None = None,
    ) -> None:
        with self._cv:
            if self.status is Status.CLOSED:
                return
            old = self.status
            self._login_error = login_error
            self.status = status
            self.reason = reason
            self._transport = transport
            self._times_up += status is Status.UP
            self._cv.notify_all()
        if old is not status or login_error:
            logger("ssh").debug("%s: %s, was %s", self.hop.label, status, old)
            self._changed(self, old, status)

    def _monitor(self, transport: Transport | Master) -> None:
        """Monitor the connection with keepalive requests until it is lost."""
        self._last_received = time.monotonic()
        self._set(Status.UP, "", transport)
        if self.hints.port and not self.reconnects:
            self._open_early_tunnel()
        missed = 0
        reason = ""
        while transport.is_active() and self.status is not Status.CLOSED:
            transport.join(self.hop.alive_interval)
            # A paramiko Transport still reports `is_active()` after its thread has crashed.
            if not (transport.is_active() and transport.is_alive()):
                break
            if isinstance(transport, Master):
                # ssh sends the keepalives. Each of our pings would add a line to the server's log.
                continue
            missed = 0 if self.answers(self.hop.alive_interval) else missed + 1
            if missed >= self.hop.alive_count:
                reason = f"no response for {missed * 2 * self.hop.alive_interval:g} s"
                break
        reason = reason or _disconnect_reason(transport)
        transport.close()
        self._set(Status.LOST, f"connection to {self.hop.label} lost: {reason}; reconnecting")

    def _ping(self, transport: Transport | Master, asked: float) -> None:
        with self._pinging:
            if self._last_received >= asked or not transport.is_active():
                return
            sent = time.monotonic()
            transport.ping()
        if transport.is_active():
            with self._cv:
                self._last_received = max(self._last_received, sent)
                self._cv.notify_all()

    # -- files -----------------------------------------------------------------------------------

    def upload(self, local: Path, path: str, progress: Callable[[int, int], None]) -> None:
        """Upload a file atomically, readable only by the SSH user.

        Raises:
            NodeError: if the server cannot write the file.
            ProviderError: if the server is unreachable or the connection is lost.
        """
        with self.hop.logged(f"upload {path}"), contextlib.closing(self.session(10.0)) as channel:
            try:
                upload(channel, self.hop.name, local, path, progress)
            except (SSHException, EOFError, OSError) as error:
                problem = f"the upload of {local.name} was interrupted: {describe_error(error)}"
                raise ProviderError(f"{self.hop.name}: {problem}") from None

    # -- connecting ----------------------------------------------------------------------------

    def _connect(self, hop: Hop) -> Transport | Master:
        """Connect with one transport. The other is tried only if no credential has been rejected."""
        self.fallback_reason = ""
        if hop.transport != "paramiko" and (master := openssh.find_master(hop, self._abort_on_close)):
            self.via, self.openssh_reason = None, f"a master is open at {sanitize(hop.control_path)}"
            return master
        self.via, self.openssh_reason = self._jump, self._handshake_need or choice.configured_need(hop)
        if not self.openssh_reason:
            try:
                return self._connect_paramiko(hop)
            except choice.NeedsOpenSsh as need:
                self.openssh_reason = self._handshake_need = str(need)
        try:
            return self._connect_openssh(hop)
        except choice.NeedsParamiko as failure:
            self.openssh_reason = ""
            self.fallback_reason = str(failure)
        return self._connect_paramiko(replace(hop, transport="paramiko"))

    def _connect_openssh(self, hop: Hop) -> Master:
        closed = self.tasks.closed
        has_fallback = choice.may_switch(hop) and not self._is_incompatible
        ssh = None
        if not hop.ssh:
            problem = "ssh is needed, but is not installed or cannot run as this user"
            raise RetryLater(f"{hop.label}: {self.openssh_reason}: {problem}", hop.hint)
        if self.via is not None:
            self._wait_for_jump(self.via)
        shared = self._proxy_login.attempt(self._secrets, SHARED_PROXY_TIMEOUT, closed)
        try:
            with (
                contextlib.ExitStack() as on_failure,
                self._login.attempt(self._secrets, hop.connect_timeout, closed),
            ):
                with shared if hop.proxy_command else contextlib.nullcontext():
                    sock = self._socket(hop) if self.via or hop.proxy_command else None
                    ssh = on_failure.enter_context(
                        contextlib.closing(
                            openssh.SshProcess(hop, self._secrets, sock, has_fallback=has_fallback)
                        )
                    )
                    self._abort_on_close(ssh.close)
                    ssh.wait_for_greeting()
                master = ssh.log_in()
                on_failure.pop_all()
        except EOFError as error:
            self._note_interrupted_login(str(error), needs_person=ssh is not None and ssh.needs_person)
            raise ProviderError(f"{hop.label}: {error}") from None
        except OSError as error:
            if has_fallback:
                raise choice.NeedsParamiko(describe_error(error)) from None
            raise ProviderError(f"{hop.label}: ssh cannot be used: {describe_error(error)}") from None
        self._was_login_interrupted = False
        return master

    def _connect_paramiko(self, hop: Hop) -> Transport:
        closed = self.tasks.closed
        shared = self._proxy_login.attempt(self._secrets, SHARED_PROXY_TIMEOUT, closed)
        sock = transport = None
        try:
            with shared if hop.proxy_command else contextlib.nullcontext():
                sock = self._socket(hop)
                transport = Transport(sock, self.tasks)
                self._abort_on_close(transport.abort)
                self._exchange_keys(transport, hop, sock)
            try:
                require_unrevoked(hop, key := transport.get_remote_server_key())
                if not (hop.trusts_loopback and is_loopback(sock)):
                    verify(hop, key, self._secrets)
            except ProviderError as error:
                raise RetryLater(error.message, self._hint(error)) from None
            with self._login.attempt(self._secrets, hop.connect_timeout, closed):
                self._log_in(transport, hop)
        except ProviderError, choice.NeedsOpenSsh:
            _close_quietly(transport, sock)
            raise
        except _BROKEN as error:
            reason = _proxy_command_exit(sock) or describe_error(error)
            _close_quietly(transport, sock)
            if isinstance(error, IncompatiblePeer) and choice.may_switch(hop):
                self._is_incompatible = True
                raise choice.NeedsOpenSsh(describe_error(error)) from None
            raise ProviderError(f"{hop.label}: {reason}") from None
        return transport

    def _exchange_keys(self, transport: Transport, hop: Hop, sock: Any) -> None:
        transport.daemon = True
        transport.banner_timeout = transport.handshake_timeout = hop.connect_timeout
        # This limits only the server's responses. Time spent typing a passphrase does not count.
        transport.auth_timeout = max(hop.connect_timeout, 15.0)
        transport.restrict(hop.algorithms)
        transport.prefer(known_kinds(hop))
        if isinstance(sock, ProxyCommandSocket):
            proxy_login.start_client(transport, sock, hop, self._secrets)
        else:
            transport.start_client(timeout=hop.connect_timeout)
        if not transport.initial_kex_done:
            raise transport.get_exception() or ProviderError(f"{hop.label}: {NO_BANNER_MESSAGE}")

    def _log_in(self, transport: Transport, hop: Hop) -> None:
        """Log in. The type of an error decides whether the login is retried automatically."""
        label = self.hop.label
        try:
            login(transport, hop, self._secrets, self.hints)
        except (ProviderError, *_BROKEN) as error:
            if NOLOGIN.search(getattr(transport.auth_handler, "banner", None) or transport.login_banner):
                raise RetryLater(f"{label}: the host is booting or shutting down") from None
            if isinstance(error, ProviderError):
                raise LoginFailed(
                    error.message, self._hint(error), needs_person=transport.needs_person
                ) from None
            if transport.disconnect_reason:
                raise LoginFailed(
                    f"{label}: login refused: {transport.disconnect_reason}",
                    needs_person=transport.needs_person,
                ) from None
            self._note_interrupted_login(describe_error(error), needs_person=transport.needs_person)
            raise
        self._was_login_interrupted = False

    def _note_interrupted_login(self, reason: str, *, needs_person: bool) -> None:
        """A server may reject a login by hanging up. That looks like a broken link, unless it recurs."""
        if self._was_login_interrupted:
            raise LoginUnknown(f"{self.hop.label}: {reason}", needs_person=needs_person) from None
        self._was_login_interrupted = True

    def _hint(self, error: ProviderError) -> str:
        fallback = self.fallback_reason and f"ssh has failed too: {self.fallback_reason}"
        return "; ".join(filter(None, (error.hint, self.hop.hint, fallback)))

    @staticmethod
    def _wait_for_jump(jump: Connection) -> None:
        jump.open()
        # The jump host has its own timeouts, and may be waiting at a prompt.
        with jump._cv:
            jump._cv.wait_for(lambda: jump.status is not Status.CONNECTING)

    def _socket(self, hop: Hop) -> Any:
        if self.via is not None:
            self._wait_for_jump(self.via)
            try:
                return self.via.channel(hop.host, hop.port, min(hop.connect_timeout, CHANNEL_TIMEOUT))
            except ChannelException as refusal:
                raise ProviderError(
                    f"{hop.label}: {describe_channel_error(refusal, self.via.hop.label)}"
                ) from None
        if hop.proxy_command:
            try:
                command = proxy_login.with_errors(hop.proxy_command, is_retry=hop.is_retry)
                proxy = self._proxy = ProxyCommandSocket(command)
                self._abort_on_close(proxy.close)
                if hop.passes_socket:
                    proxy.take_over(hop.connect_timeout)
                return proxy
            except OSError as error:
                raise ProviderError(
                    f"{hop.label}: its ProxyCommand cannot be run: {describe_error(error)}"
                ) from None
        try:
            return dial(hop, self.tasks.closed)
        except OSError as error:
            raise ProviderError(f"{hop.label}: {hop.host}:{hop.port}: {describe_error(error)}") from None


def _disconnect_reason(transport: Transport | Master) -> str:
    """Return the reason for a lost connection, as far as its client knows it."""
    if isinstance(transport, Master):
        return transport.why_lost()
    error = transport.get_exception()
    if reason := _proxy_command_exit(transport.sock):
        return reason
    if transport.disconnect_reason:
        return f"the server disconnected: {transport.disconnect_reason}"
    if error is None or isinstance(error, EOFError):
        return "connection closed by the server"
    return describe_error(error)


def _proxy_command_exit(sock: Any) -> str:
    """Describe the ProxyCommand's exit; empty if it is still running or there is none."""
    return sock.ended() if isinstance(sock, ProxyCommandSocket) else ""


def _close_quietly(transport: Transport | None, sock: Any) -> None:
    with suppress(SSHException, EOFError, OSError):
        if transport is not None:
            transport.close()
        if sock is not None:
            sock.close()

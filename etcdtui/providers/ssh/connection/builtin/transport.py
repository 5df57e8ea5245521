"""A paramiko Transport subclass that behaves more like OpenSSH."""

import contextlib
import math
import socket
import threading
import time
from collections.abc import Iterable
from typing import Any

import paramiko
from paramiko.common import MSG_CHANNEL_CLOSE, MSG_CHANNEL_EOF, MSG_SERVICE_ACCEPT, MSG_SERVICE_REQUEST
from paramiko.message import Message
from paramiko.ssh_exception import ChannelException, SSHException
from paramiko.transport import ChannelMap

from etcdtui.debug_log import log_error, suppress
from etcdtui.model.text import sanitize
from etcdtui.providers.ssh.connection.commands.launcher import OPENSSH_MAX_LINE, READ_LINE, SESSION_ATTEMPTS
from etcdtui.providers.ssh.connection.host_keys import CERTIFICATE
from etcdtui.tasks import Tasks


class Transport(paramiko.Transport):  # type: ignore[misc]  # paramiko has no types
    """A paramiko Transport that never sends a message on a closed channel.

    paramiko builds a message under the channel's lock, but sends it after releasing the lock. If another
    thread or the server closes the channel in between, the message follows the close message, which must be
    the last one (RFC 4254, 5.3). OpenSSH then drops the whole connection, including all other channels, with
    "packet referred to nonexistent channel" (paramiko issues 1115 and 1705).

    A loop that opened and closed channels lost 32 connections in 40 s, and none with this class. Reconnecting
    is not enough, because a change that loses its connection has an unknown outcome. The workaround uses
    private names, so paramiko's version is capped. It can go once sshd accepts a late message, which a test
    checks.
    """

    def __init__(self, sock: Any, tasks: Tasks) -> None:
        super().__init__(sock)
        self._tasks = tasks
        # GCM takes a quarter less CPU time than paramiko's default, and CPU time limits an upload.
        options = self.get_security_options()
        options.ciphers = sorted(options.ciphers, key=lambda name: "-gcm@" not in name)
        self._channels = _Channels(self)
        self._postponed: list[Any] = []
        self._refusals: dict[int | None, ChannelException] = {}
        self._has_requested_service = False
        self.login_banner = b""
        self._handler_table[MSG_SERVICE_ACCEPT] = lambda _message: None
        self.disconnect_reason = ""
        """The server's disconnect message, if it sent one. Untrusted text, already sanitized."""
        self.allowed_methods: list[str] | None = None
        """The login methods that the server listed in its last rejection."""
        self.needs_person = False
        """Whether the login has taken a password, a code or a confirmation, or cannot do without one."""

    def run(self) -> None:
        try:
            super().run()
        finally:
            # paramiko leaves its timer thread running if the connection ends during the handshake.
            self.packetizer.complete_handshake()

    def abort(self) -> None:
        """Close the connection. Unlike `close`, do not wait for a thread that may be blocked."""
        self.active = False
        if isinstance(self.sock, socket.socket):
            with contextlib.suppress(OSError):
                self.sock.shutdown(socket.SHUT_RDWR)
        self.packetizer.close()

    def ping(self) -> None:
        """Return when the server has replied, even with a refusal, or the connection has ended."""
        with suppress(SSHException, EOFError, OSError):
            self.global_request("keepalive@openssh.com", wait=True)

    def restrict(self, algorithms: Iterable[tuple[str, str]]) -> None:
        """Disable the algorithms that ssh is configured not to use. See `Hop.algorithms`."""
        for keyword, listed in algorithms:
            kind = keyword.removesuffix("algorithms")
            # Curve25519 has two names.
            allowed = listed.replace("@libssh.org", "").split(",")
            known = getattr(self, f"_preferred_{kind}") if listed else ()
            self.disabled_algorithms[kind] = [
                n for n in known if n.removesuffix("@libssh.org") not in allowed
            ]

    def prefer(self, kinds: list[str]) -> None:
        """Order host key algorithms like ssh: certificates first, and key types in known_hosts before the
        others.

        Args:
            kinds: the known key types. An empty string stands for certificates signed by a known CA.
        """
        options = self.get_security_options()
        usual = (*(f"{kind}{CERTIFICATE}" for kind in options.key_types), *options.key_types)

        def is_known(kind: str) -> bool:
            plain = kind.removesuffix(CERTIFICATE)
            certified = "" in kinds and plain != kind
            return certified or ("ssh-rsa" if plain.startswith("rsa-") else plain) in kinds

        # ssh keeps the default order if the most preferred key type is already known.
        options.key_types = (
            usual if is_known(usual[-len(usual) // 2]) else sorted(usual, key=is_known, reverse=True)
        )

    def open_channel(self, *args: Any, **more: Any) -> Any:
        """Open a channel that sends nothing after its close message."""
        self._channels.latest.id = None
        try:
            channel = super().open_channel(*args, **more)
        except SSHException as error:
            # paramiko keeps one error for all channels, so simultaneous refusals would get mixed up.
            raise self._refusals.pop(self._channels.latest.id, error) from None
        channel._set_transport(_ChannelTransport(self))
        return channel

    def open_session(self, timeout: float | None = None) -> Any:
        """Open a session. With Dropbear it runs `READ_LINE` at once; see `SESSION_ATTEMPTS`."""
        if "dropbear" not in self.remote_version:  # text of the server
            channel = super().open_session(timeout=timeout)
            if "OpenSSH" in self.remote_version:  # text of the server
                channel.max_line = OPENSSH_MAX_LINE
            return channel
        deadline = time.monotonic() + (timeout or math.inf)
        for _ in range(SESSION_ATTEMPTS):
            try:
                channel = super().open_session(timeout=timeout)
                channel.exec_command(READ_LINE)
            except SSHException as error:
                if isinstance(error, ChannelException) or time.monotonic() > deadline or not self.active:
                    raise
            else:
                channel.reads_line = True
                return channel
        raise SSHException("the server closes each session")

    def _parse_channel_open_failure(self, message: Any) -> None:
        fields = Message(message.get_remainder())
        number = fields.get_int()
        code = fields.get_int()
        self._refusals[number] = ChannelException(code, paramiko.common.CONNECTION_FAILED_CODE.get(code, ""))
        super()._parse_channel_open_failure(message)

    def _send_user_message(self, data: Any) -> None:
        # paramiko renews the keys after every 512 MiB, and makes senders wait meanwhile. If its own thread
        # has to confirm the close of a channel then, it waits for itself, and the connection hangs.
        if threading.current_thread() is self and not self.clear_to_send.is_set():
            self._postponed.append(data)
        else:
            super()._send_user_message(data)

    def _parse_newkeys(self, message: Any) -> None:
        super()._parse_newkeys(message)
        postponed = self._postponed
        self._postponed = []
        for data in postponed:
            self._send_user_message(data)

    def _send_message(self, data: Any) -> None:
        # Channel messages arrive here one at a time, because `_send_user_message` holds a lock.
        sender = getattr(data, "sender", None)
        kind = data.asbytes()[0]
        if kind == MSG_SERVICE_REQUEST:
            self._start_login_attempt(data)
            return
        if sender is not None and not sender.may_send(kind):
            return
        try:
            super()._send_message(data)
        except OSError, EOFError:
            # Closing a channel of a broken connection is not an error.
            if kind not in (MSG_CHANNEL_EOF, MSG_CHANNEL_CLOSE):
                raise

    def _start_login_attempt(self, service_request: Any) -> None:
        """Request the login service only once, and send the attempt without waiting for the confirmation.

        paramiko requests it before every attempt, which doubles the round trips of a login. A server that
        refuses the service disconnects (RFC 4253, 10).
        """
        if not self._has_requested_service:
            self._has_requested_service = True
            super()._send_message(service_request)
        handler = self.auth_handler
        parse_failure = handler._parse_userauth_failure

        def record_methods(message: Any) -> None:
            self.allowed_methods = Message(message.get_remainder()).get_list()
            self.login_banner += handler.banner or b""
            parse_failure(message)

        handler._parse_userauth_failure = record_methods

        def send_attempt() -> None:
            try:
                handler._parse_service_accept(Message(service_request.asbytes()[1:]))
            except Exception as error:  # noqa: BLE001  # raised in the thread that waits for the attempt
                log_error("login attempt", error)
                self.saved_exception = error
                handler.abort()

        # An agent may take long to sign, and the caller's timeout starts only after this method returns.
        self._tasks.spawn("login", send_attempt)

    def _parse_disconnect(self, message: Any) -> None:
        message.get_int()
        self.disconnect_reason = sanitize(message.get_text(), 120)


class _Channels(ChannelMap):  # type: ignore[misc]  # paramiko has no types
    """A channel map that sets each channel's transport before registering the channel.

    paramiko registers the channel first. If the connection drops at that moment, its thread crashes.
    """

    def __init__(self, transport: Transport) -> None:
        super().__init__()
        self._transport = transport
        self.latest = threading.local()
        """The `id` of the channel that the current thread has opened last."""

    def put(self, chanid: int, chan: Any) -> None:
        self.latest.id = chanid
        chan._set_transport(self._transport)
        super().put(chanid, chan)


class _ChannelTransport:
    """A per-channel proxy for the transport that drops messages sent after the channel's close message."""

    def __init__(self, transport: Transport) -> None:
        self._transport = transport
        self._closed = False

    def __getattr__(self, name: str) -> Any:
        return getattr(self._transport, name)

    def _send_user_message(self, message: Any) -> None:
        message.sender = self
        self._transport._send_user_message(message)

    def may_send(self, kind: int) -> bool:
        """Return whether the channel may still send a message. Must be called in sending order."""
        allowed = not self._closed
        self._closed |= kind == MSG_CHANNEL_CLOSE
        return allowed


_ALGORITHMS = {"kex": "KexAlgorithms", "host key": "HostKeyAlgorithms", "ciphers": "Ciphers", "macs": "MACs"}


def no_algorithm(message: str) -> str:
    """Translate paramiko's "no acceptable ..." error into a message that names the sshd option."""
    for word, option in _ALGORITHMS.items():
        if f"no acceptable {word}" in message:  # text of paramiko
            return f"none of the server's {option} is supported by paramiko"
    return sanitize(message, 160)

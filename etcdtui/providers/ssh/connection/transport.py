"""paramiko's transport, with what ssh does differently."""

from __future__ import annotations

from typing import Any

import paramiko
from paramiko.common import MSG_CHANNEL_CLOSE, MSG_CHANNEL_EOF
from paramiko.transport import ChannelMap

from etcdtui.model.text import sanitize
from etcdtui.providers.ssh.connection.host_keys import CERTIFICATE


class Transport(paramiko.Transport):  # type: ignore[misc]  # paramiko has no types
    """paramiko's transport, with channels that end in order.

    paramiko makes a message under its channel's lock and sends it after that. Where the channel is closed in
    between, by another thread or because the server has closed it, the message follows the close, which has
    to be the last (RFC 4254, 5.3). For such a message OpenSSH ends the whole connection, with all that its
    other channels carry: "packet referred to nonexistent channel" (paramiko's issues 1115 and 1705).
    """

    def __init__(self, sock: Any) -> None:
        super().__init__(sock)
        self._channels = _Channels(self)
        self.disconnect_reason = ""
        """Why the server has ended the connection, as far as it said so; untrusted text, sanitized."""

    def prefer(self, kinds: list[str]) -> None:
        """Ask for certificates first, and then for host keys of a known kind, as ssh does.

        Args:
            kinds: an empty one stands for certificates of a known authority.
        """
        options = self.get_security_options()
        usual = (*(f"{kind}{CERTIFICATE}" for kind in options.key_types), *options.key_types)

        def is_known(kind: str) -> bool:
            plain = kind.removesuffix(CERTIFICATE)
            certified = "" in kinds and plain != kind
            return certified or ("ssh-rsa" if plain.startswith("rsa-") else plain) in kinds

        # Where the best kind is known ssh leaves them in their order.
        options.key_types = (
            usual if is_known(usual[-len(usual) // 2]) else sorted(usual, key=is_known, reverse=True)
        )

    def open_channel(self, *args: Any, **more: Any) -> Any:
        """Open a channel, as paramiko does."""
        channel = super().open_channel(*args, **more)
        channel._set_transport(_ChannelTransport(self))
        return channel

    def _send_message(self, data: Any) -> None:
        # Those of channels come one at a time: `_send_user_message` holds a lock.
        sender, kind = getattr(data, "sender", None), data.asbytes()[0]
        if sender is not None and not sender.may_send(kind):
            return
        try:
            super()._send_message(data)
        except (OSError, EOFError):
            # Whoever closes a channel of a broken connection has what they want.
            if kind not in (MSG_CHANNEL_EOF, MSG_CHANNEL_CLOSE):
                raise

    def _parse_disconnect(self, message: Any) -> None:
        message.get_int()
        self.disconnect_reason = sanitize(message.get_text(), 120)


class _Channels(ChannelMap):  # type: ignore[misc]  # paramiko has no types
    """The channels of a transport; each knows it before it is listed.

    paramiko lists a new channel first. A connection that ends at that moment crashes its thread.
    """

    def __init__(self, transport: Transport) -> None:
        super().__init__()
        self._transport = transport

    def put(self, chanid: int, chan: Any) -> None:
        chan._set_transport(self._transport)
        super().put(chanid, chan)


class _ChannelTransport:
    """The transport as one channel sees it: nothing is sent after the channel's close."""

    def __init__(self, transport: Transport) -> None:
        self._transport = transport
        self._closed = False

    def __getattr__(self, name: str) -> Any:
        return getattr(self._transport, name)

    def _send_user_message(self, message: Any) -> None:
        message.sender = self
        self._transport._send_user_message(message)

    def may_send(self, kind: int) -> bool:
        """Return whether a message of the channel may still be sent; asked in the order of the messages."""
        allowed = not self._closed
        self._closed |= kind == MSG_CHANNEL_CLOSE
        return allowed


_ALGORITHMS = {
    "kex": ("KexAlgorithms", "curve25519-sha256@libssh.org or ecdh-sha2-nistp256"),
    "host key": ("HostKeyAlgorithms", "ssh-ed25519 or rsa-sha2-512"),
    "ciphers": ("Ciphers", "aes256-ctr or aes256-gcm@openssh.com"),
    "macs": ("MACs", "hmac-sha2-256 or hmac-sha2-256-etm@openssh.com"),
}


def no_algorithm(message: str) -> str:
    """Return which option of a server leaves no algorithm in common, from paramiko's message."""
    for word, (option, examples) in _ALGORITHMS.items():
        if f"no acceptable {word}" in message:
            return f"none of the server's {option} is supported here; allow {examples} there"
    return sanitize(message, 160)

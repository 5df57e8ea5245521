"""Port forwarding, ProxyCommand support, and TLS for members that use --auto-tls.

An --auto-tls certificate is self-signed, names etcd's listen address, and has a P-521 key. The gRPC library
cannot be used with it: it offers no P-521 signature algorithm, so etcd aborts the handshake, and it always
verifies the hostname and issuer. We use OpenSSL instead, which supports P-521. The certificate is not
verified, because the tunnel terminates on the etcd host, which SSH has already authenticated.
"""

from __future__ import annotations

import contextlib
import os
import signal
import socket
import ssl
import subprocess
import tempfile
import threading
from collections.abc import Callable
from pathlib import Path
from typing import Any

from etcdtui.errors import EtcdtuiError, TlsFailed
from etcdtui.etcd.sockets import Listener
from etcdtui.model.text import sanitize

_CHUNK = 65536


class Tunnel:
    """A unix socket that forwards connections until it is closed.

    Args:
        path: path of the socket. Its directory must deny access to other users.
        connect: opens the remote side of a connection. Raises EtcdtuiError.
    """

    def __init__(self, path: Path, connect: Callable[[], Any]) -> None:
        self.path = path
        self.error: EtcdtuiError | None = None
        """Error of the last connection attempt, or None if it succeeded."""
        self._connect = connect
        self._open: set[Any] = set()
        self._lock = threading.Lock()
        self._listener = Listener(path, self._serve)

    def close(self) -> None:
        self._listener.close()
        with self._lock:
            ends, self._open = self._open, set()
        for end in ends:
            _close_quietly(end)

    def _serve(self, near: socket.socket) -> None:
        try:
            far = self._connect()
        except EtcdtuiError as error:
            self.error = error
            near.close()
            return
        self.error = None
        far.settimeout(None)
        with self._lock:
            self._open |= {near, far}
        back = threading.Thread(
            target=_pump, args=(far.recv, near.sendall, lambda: _close_quietly(near)), daemon=True
        )
        back.start()
        _pump(near.recv, far.sendall, lambda: _close_quietly(far))
        # The reverse copy thread exits when the channel closes.
        back.join(1.0)
        with self._lock:
            self._open -= {near, far}
        _close_quietly(near)
        _close_quietly(far)


def _pump(
    receive: Callable[[int], bytes],
    send: Callable[[bytes], object],
    ended: Callable[[], object],
) -> None:
    with contextlib.suppress(OSError, EOFError):
        while data := receive(_CHUNK):
            send(data)
    ended()


def _close_quietly(end: Any) -> None:
    with contextlib.suppress(OSError, EOFError):
        if isinstance(end, socket.socket):
            end.shutdown(socket.SHUT_RDWR)
        end.close()


_EXIT_TIMEOUT = 0.5
"""Timeout in seconds for a ProxyCommand to exit after it has closed its output."""


class ProxyCommandSocket:
    """A socket for paramiko that is connected to a ProxyCommand, which runs in the user's shell as with ssh.

    paramiko's ProxyCommand class uses no shell, and busy-loops on its pipe after the command exits.

    Args:
        passing: with ProxyUseFdpass, the timeout in seconds for the command to pass a connected socket. 0 if
            the command relays the data itself.

    Raises OSError if the shell cannot be started or no socket is passed in time.
    """

    def __init__(self, command: str, passing: float = 0) -> None:
        self._stderr = tempfile.TemporaryFile()  # noqa: SIM115 - lives as long as the command
        self._closed = self._stopped_by_us = False
        self._closing = threading.Lock()
        self._sock, theirs = socket.socketpair()
        with theirs:
            # With SHLVL unset or 0 and a socket on stdin, bash assumes a remote login and reads .bashrc. Any
            # output from .bashrc would precede the server's banner.
            environ = {**os.environ, "SHLVL": os.environ.get("SHLVL", "").strip("0") or "1"}
            # Use a separate process group, so that Ctrl+C in the terminal does not reach the command.
            self._process = subprocess.Popen(
                [os.environ.get("SHELL") or "/bin/sh", "-c", f"exec {command}"], env=environ,
                stdin=theirs.fileno(), stdout=theirs.fileno(), stderr=self._stderr, start_new_session=True,
            )  # fmt: skip
        # Reap the process whenever it exits, so that it does not become a zombie.
        threading.Thread(target=self._process.wait, name="etcdtui-ssh-proxy", daemon=True).start()
        self._passed = False
        if passing:
            self._take_over(passing)

    def __getattr__(self, name: str) -> Any:
        return getattr(self._sock, name)

    def _take_over(self, timeout: float) -> None:
        """Receive the socket that the command passes. If it passes none, `ended` returns the reason."""
        try:
            self._sock.settimeout(timeout)
            _, passed, _, _ = socket.recv_fds(self._sock, 1, 1)
        except OSError:
            self.close()
            raise
        if passed:
            self._sock.close()
            self._sock, self._passed = socket.socket(fileno=passed[0]), True

    def close(self) -> None:
        """Terminate the command and its child processes without waiting."""
        with self._closing:
            if not self._closed:
                self._stopped_by_us = self._process.returncode is None and not self._hung_up()
            self._closed = True
            if self._process.returncode is None:
                with contextlib.suppress(ProcessLookupError, PermissionError):
                    os.killpg(self._process.pid, signal.SIGTERM)
        with contextlib.suppress(OSError):
            # Wake up any thread that is blocked reading the socket.
            self._sock.shutdown(socket.SHUT_RDWR)
        self._sock.close()

    def _hung_up(self) -> bool:
        try:
            return self._sock.recv(1, socket.MSG_PEEK | socket.MSG_DONTWAIT) == b""
        except (BlockingIOError, TimeoutError):
            return False
        except OSError:
            return True

    def ended(self) -> str:
        """Describe the command's exit. Empty if it is still running or was stopped by `close`.

        The text is untrusted and already sanitized.
        """
        try:
            code = self._process.wait(_EXIT_TIMEOUT)
        except subprocess.TimeoutExpired:
            return ""
        if self._stopped_by_us or self._passed:
            return ""
        size = self._stderr.seek(0, os.SEEK_END)
        self._stderr.seek(max(0, size - 2000))
        lines = self._stderr.read().decode("utf-8", "replace").split("\n")
        last = next((line for line in reversed(lines) if line.strip()), "")
        how = f"exit code {code}" if code >= 0 else f"signal {-code}"
        return f"its ProxyCommand exited ({how})" + (f": {sanitize(last.strip(), 160)}" if last else "")


HANDSHAKE_TIMEOUT = 5.0
"""Timeout in seconds for the TLS handshake."""


class AutoTlsConnection:
    """TLS on top of another connection. Supports one reader thread and one writer thread.

    Args:
        inner: a channel or socket.
        where: name of the remote side, used in messages.

    Raises TlsFailed if the handshake fails or times out.
    """

    def __init__(self, inner: Any, where: str) -> None:
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        context.check_hostname = False
        context.verify_mode = ssl.CERT_NONE
        context.set_alpn_protocols(["h2"])
        self._inner = inner
        self._incoming, self._outgoing = ssl.MemoryBIO(), ssl.MemoryBIO()
        self._tls = context.wrap_bio(self._incoming, self._outgoing)
        self._state = threading.Lock()
        self._sending = threading.Lock()
        inner.settimeout(HANDSHAKE_TIMEOUT)
        try:
            self._handshake()
        except (OSError, EOFError) as error:
            inner.close()
            why = getattr(error, "reason", None) or str(error) or "no answer in time"
            raise TlsFailed(f"TLS failed: {where}: {why}") from None

    def settimeout(self, seconds: float | None) -> None:
        self._inner.settimeout(seconds)

    def recv(self, size: int) -> bytes:
        """Return the next decrypted bytes, or no bytes at EOF. Raises OSError."""
        while True:
            try:
                with self._state:
                    return self._tls.read(size)
            except ssl.SSLWantReadError:
                pass
            except (ssl.SSLZeroReturnError, ssl.SSLEOFError):
                return b""
            # The peer may have requested a key update, which needs a reply.
            self._flush()
            if not (data := self._inner.recv(_CHUNK)):
                return b""
            with self._state:
                self._incoming.write(data)

    def sendall(self, data: bytes) -> None:
        """Send all bytes. Raises OSError."""
        with self._sending:
            with self._state:
                self._tls.write(data)
                out = self._outgoing.read()
            self._inner.sendall(out)

    def close(self) -> None:
        self._inner.close()

    def _handshake(self) -> None:
        while True:
            try:
                self._tls.do_handshake()
                break
            except ssl.SSLWantReadError:
                self._flush()
                if not (data := self._inner.recv(_CHUNK)):
                    raise EOFError("it closed the connection") from None
                self._incoming.write(data)
        self._flush()

    def _flush(self) -> None:
        with self._sending:
            with self._state:
                out = self._outgoing.read()
            if out:
                self._inner.sendall(out)

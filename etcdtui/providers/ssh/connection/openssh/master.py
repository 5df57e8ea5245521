"""Opens sessions and tunnels through the control socket of an OpenSSH master.

This is the protocol of ``ssh -S`` (PROTOCOL.mux in OpenSSH's source). Unlike that command, it needs no
process for each channel, and it distinguishes a refused session and a lost link from the exit code 255.
"""

import contextlib
import os
import select
import socket
import struct
import threading
from collections.abc import Callable, Sequence
from functools import partial

from paramiko.message import Message
from paramiko.ssh_exception import ChannelException, SSHException

from etcdtui.debug_log import suppress
from etcdtui.etcd.sockets import IoTasks, shut_down
from etcdtui.model.text import sanitize
from etcdtui.providers.ssh.connection.commands.launcher import GREET_AND_READ_LINE, SESSION_ATTEMPTS
from etcdtui.providers.ssh.connection.commands.pipes import PipeChannel
from etcdtui.providers.ssh.connection.commands.result import last_line
from etcdtui.providers.ssh.connection.hop import Hop

_HELLO = 1
_VERSION = 4
_NEW_SESSION = 0x10000002
_NEW_FORWARD = 0x10000008
_EXITED = 0x80000004
_OPENED = 0x80000006
_DENIED = 0x80000002
"""The reply of a master that asks its operator about each channel (``ssh -MM``), and got no consent."""
_NO_ESCAPE_CHARACTER = 0xFFFFFFFF
_MAX_MESSAGE = 256 * 1024
_FORBIDDEN, _CONNECT_FAILED = 1, 2
"""SSH's codes for a refused channel."""


class Master:
    """A master connection, with the methods of a paramiko transport that `Connection` uses.

    Args:
        errors: returns the master's stderr. None for the operator's master.
        stop: ends the master. The operator's master is only left.

    Raises OSError or EOFError if no master listens at the path.
    """

    def __init__(
        self,
        hop: Hop,
        path: str,
        errors: Callable[[], str] | None = None,
        stop: Callable[[], None] = lambda: None,
    ) -> None:
        self._hop = hop
        self._path = path
        self._errors = errors
        self._stop = stop
        self._tasks = IoTasks("ssh master")
        self._reached: set[tuple[str, int]] = set()
        self._may_forward: bool | None = None
        self._reason = ""
        # An open client also keeps ControlPersist from expiring.
        self._tasks.spawn("watch", partial(self._watch, self._control(hop.connect_timeout)))

    def is_active(self) -> bool:
        return not self._tasks.closed.is_set()

    is_alive = is_active

    def join(self, timeout: float) -> None:
        self._tasks.closed.wait(timeout)

    def close(self) -> None:
        self._tasks.close()
        self._stop()

    def why_lost(self) -> str:
        return self._reason or "its ssh has exited"

    def ping(self, timeout: float = 0.0) -> None:
        """Return when the server has replied, or give the connection up. The reply is a refused tunnel."""
        timeout = timeout or 2 * self._hop.alive_interval * self._hop.alive_count
        try:
            if tunnel := self._forward("127.0.0.1", 0, timeout):
                tunnel.close()
        except OSError, EOFError:
            if self.is_active():
                self._reason = f"no response for {timeout:g} s"
            self.close()

    def open_session(self, timeout: float) -> MasterSession:
        """Start a shell that waits for its command. Raises ChannelException, OSError or EOFError."""
        for _ in range(SESSION_ATTEMPTS):
            with contextlib.ExitStack() as on_failure:
                session = on_failure.enter_context(contextlib.closing(self._start_shell(timeout)))
                if session.has_started(timeout):
                    on_failure.pop_all()
                    return session
        raise SSHException("the server closes each session")

    def _start_shell(self, timeout: float) -> MasterSession:
        # No terminal, X11, agent or subsystem; then the terminal's type and the command.
        request = _message(_NEW_SESSION, 0, "", 0, 0, 0, 0, _NO_ESCAPE_CHARACTER, "", GREET_AND_READ_LINE)
        session = MasterSession()
        try:
            if (control := self._open(request, session.far_ends, timeout)) is None:
                raise ChannelException(_CONNECT_FAILED, "refused")
        except BaseException:
            session.close()
            raise
        if self._tasks.spawn("session", partial(session.wait_for_exit, control)).cancelled():
            control.close()
            session.close()
            raise EOFError
        return self._tasks.own(session, MasterSession.close)

    def open_channel(self, _kind: str, address: tuple[str, int], _source: object, timeout: float) -> Forward:
        """Open a tunnel. Raises like `open_session`."""
        if tunnel := self._forward(*address, timeout):
            self._reached.add(address)
            return tunnel
        if address not in self._reached and self._is_forbidden(timeout):
            raise ChannelException(_FORBIDDEN, "Administratively prohibited")
        raise ChannelException(_CONNECT_FAILED, "Connect failed")

    def _is_forbidden(self, timeout: float) -> bool:
        """Return whether the server forbids a tunnel that it has refused. A master only logs the reason."""
        if self._errors is not None:
            reason = self._errors().rpartition("open failed: ")[2]  # text of ssh
            return reason.startswith("administratively prohibited")  # text of ssh
        if self._may_forward is None and not self._reached:
            # Only the server's own port is known to be open.
            with (
                suppress(SSHException, ValueError),
                contextlib.closing(self.open_session(timeout)) as session,
            ):
                session.settimeout(timeout)
                session.sendall(b'echo; echo "$SSH_CONNECTION"\n')
                output = b"".join(iter(partial(session.recv, 4096), b"")).decode("utf-8", "replace")
                _, _, host, port = last_line(output).split()
                if tunnel := self._forward(host, int(port), timeout):
                    tunnel.close()
                self._may_forward = tunnel is not None
        return self._may_forward is False

    def _forward(self, host: str, port: int, timeout: float) -> Forward | None:
        # With one socket for both directions, the master could not signal the end of the data.
        with contextlib.ExitStack() as on_failure:
            (up, far_up), (down, far_down) = socket.socketpair(), socket.socketpair()
            for end in (up, down):
                on_failure.enter_context(end)
            request = _message(_NEW_FORWARD, 0, "", host, port)
            if (control := self._open(request, (far_up.detach(), far_down.detach()), timeout)) is None:
                return None
            on_failure.pop_all()
        return self._tasks.own(Forward(control, up, down), Forward.close)

    def _open(self, request: bytes, descriptors: Sequence[int], timeout: float) -> socket.socket | None:
        """Hand descriptors over to a new channel. Return the socket that keeps it open; None if refused."""
        with contextlib.ExitStack() as always, contextlib.ExitStack() as on_failure:
            for descriptor in descriptors:
                always.callback(os.close, descriptor)
            control = on_failure.enter_context(self._control(timeout))
            control.sendall(request)
            for descriptor in descriptors:
                socket.send_fds(control, [b"\0"], [descriptor])
            reply = _receive(control).get_int()
            if reply == _DENIED:
                self._reason = "its master was not allowed to share the connection"
                self.close()
                raise EOFError
            if reply != _OPENED:
                return None
            on_failure.pop_all()
        return control

    def _control(self, timeout: float) -> socket.socket:
        with contextlib.ExitStack() as on_failure:
            control = on_failure.enter_context(self._tasks.connect(self._path, timeout))
            control.sendall(_message(_HELLO, _VERSION))
            hello = _receive(control)
            if (hello.get_int(), hello.get_int()) != (_HELLO, _VERSION):
                raise ConnectionError("its control socket has an unknown protocol")
            on_failure.pop_all()
        return control

    def _watch(self, control: socket.socket) -> None:
        with control, suppress(OSError):
            control.settimeout(None)
            control.recv(1)
        if self._errors is not None and not self._reason:
            line = last_line(self._errors())
            self._reason = "" if "open failed" in line else sanitize(line, 160)  # text of ssh
        self.close()


class MasterSession(PipeChannel):
    """A remote shell that runs the first line of its stdin."""

    reads_line = True

    def __init__(self) -> None:
        super().__init__()
        (far_in, stdin), (stdout, far_out), (stderr, far_err) = os.pipe(), os.pipe(), os.pipe()
        os.set_blocking(stdin, False)
        self.far_ends = far_in, far_out, far_err
        self._pipes = [os.fdopen(stdin, "wb", 0), os.fdopen(stdout, "rb", 0), os.fdopen(stderr, "rb", 0)]
        self._control: socket.socket | None = None

    def has_started(self, timeout: float) -> bool:
        """Wait until the login shell prints or exits. Return False if the server has not run it."""
        self.settimeout(timeout)
        with suppress(ConnectionAbortedError):
            self._received[1][:0] = self.recv(_MAX_MESSAGE)
        return bool(self._received[1]) or self.recv_exit_status() >= 0

    def wait_for_exit(self, control: socket.socket) -> None:
        self._control = control
        with control, suppress(OSError, EOFError):
            control.settimeout(None)
            while not self.closed:
                message = _receive(control)
                if message.get_int() == _EXITED:
                    _session = message.get_int()
                    self._code = message.get_int()
        self.status_event.set()

    def close(self) -> None:
        super().close()
        shut_down(self._control)


class Forward:
    """A tunnel, with the methods of a socket. One thread may send while another receives."""

    def __init__(self, control: socket.socket, up: socket.socket, down: socket.socket) -> None:
        self._sockets = (up, down, control)
        self._closing = threading.Lock()
        self.send = up.send
        self.sendall = up.sendall
        self.recv = down.recv
        self.closed = self._closed = False
        """paramiko reads the second name."""

    @property
    def eof_received(self) -> bool:
        poll = select.poll()
        poll.register(self._sockets[1], select.POLLHUP)
        return bool(poll.poll(0))

    def settimeout(self, timeout: float | None) -> None:
        for end in self._sockets:
            with suppress(OSError):
                end.settimeout(timeout)

    def close(self) -> None:
        with self._closing:
            self.closed = self._closed = True
            for end in self._sockets:
                shut_down(end)
                end.close()


def _message(*fields: int | str) -> bytes:
    body = Message()
    for field in fields:
        (body.add_int if isinstance(field, int) else body.add_string)(field)
    return bytes(Message().add_string(body.asbytes()).asbytes())


def _receive(control: socket.socket) -> Message:
    def read(size: int) -> bytes:
        data = b""
        while len(data) < size:
            if size > _MAX_MESSAGE or not (part := control.recv(size - len(data))):
                raise EOFError
            data += part
        return data

    return Message(read(*struct.unpack(">I", read(4))))

"""Sockets that close with their owner, and private unix sockets for the local end of tunnels.

Loopback ports would be open to all users of the machine, which may be a shared jump host.
"""

import itertools
import os
import selectors
import shutil
import socket
import ssl
import tempfile
import threading
from collections.abc import Callable
from contextlib import ExitStack
from functools import partial
from pathlib import Path
from typing import Any
from weakref import WeakKeyDictionary

from etcdtui.debug_log import suppress
from etcdtui.polling import open_locked
from etcdtui.tasks import Tasks

PREFIX = "etcdtui-"
_LOCKED_DIRS: dict[Path, int] = {}
"""Locked file descriptors of our socket directories. The lock stops other consoles and systemd-tmpfiles from
deleting them.
"""
_DESCRIPTORS_LOCK = threading.Lock()
"""Held while one of these descriptors is closed, replaced or used to create a socket. Once it is closed, any
other file of the process can get its number.
"""
_NUMBERS = itertools.count()
_SOCKET_CHECK_INTERVAL = 3.0
"""Interval in seconds for checking that a socket file still exists."""


_OPEN_FILES = Path("/proc/self/fd")
_MAX_PARENT_LENGTH = 55
"""A socket path has at most 103 bytes on macOS. On Linux, `address_of` shortens any path through /proc."""


def make_directory(*, is_for_others: bool = False) -> Path:
    """Create a socket directory with mode 0700, and delete directories left by consoles that have exited.

    XDG_RUNTIME_DIR is not used, because it is deleted at the last logout while a console in tmux keeps
    running.

    Args:
        is_for_others: whether another process creates a socket in it, so that the path itself must be short.
    """
    parent = Path(tempfile.gettempdir())
    if len(bytes(parent)) > _MAX_PARENT_LENGTH and (is_for_others or not _OPEN_FILES.is_dir()):
        parent = Path("/tmp")  # noqa: S108  # the directory inside it is private
    for old in parent.glob(f"{PREFIX}[0-9]*-*"):
        with suppress(OSError):
            if old.stat().st_uid == os.getuid() and _is_abandoned(old):
                shutil.rmtree(old)
    # Use a hidden name until the directory is locked, so that other consoles do not delete it.
    hidden = Path(tempfile.mkdtemp(prefix=f".{PREFIX}{os.getpid()}-", dir=parent))
    directory = parent / hidden.name[1:]
    _LOCKED_DIRS[directory] = _locked(hidden)
    return hidden.rename(directory)


def _locked(directory: Path) -> int:
    """Open and lock a directory. Raises BlockingIOError if another process holds the lock."""
    return open_locked(directory, 0, os.O_RDONLY | os.O_DIRECTORY | os.O_NOFOLLOW)


def delete_directory(directory: Path) -> None:
    """Delete a directory created by `make_directory`, including its contents."""
    with _DESCRIPTORS_LOCK:
        if (opened := _LOCKED_DIRS.pop(directory, None)) is not None:
            os.close(opened)
        shutil.rmtree(directory, ignore_errors=True)


def _bind(listener: socket.socket, path: Path) -> None:
    """Create a socket's file. Raises OSError, for example after `delete_directory`."""
    with _DESCRIPTORS_LOCK:
        _restore(path.parent)
        # Bind via the short address, because the real path may exceed the kernel's length limit.
        listener.bind(address_of(path).removeprefix("unix:"))
        path.chmod(0o600)


def _restore(directory: Path) -> None:
    """Recreate a socket directory that was deleted. Raises FileExistsError if the name is now taken."""
    if (held := _LOCKED_DIRS.get(directory)) is None:
        return
    with suppress(FileNotFoundError):
        if os.path.samestat(os.fstat(held), directory.stat()):
            return
    directory.mkdir(0o700)
    descriptor = _locked(directory)
    # Keep the same file descriptor number, because `address_of` includes it in addresses.
    os.dup2(descriptor, held, inheritable=False)
    os.close(descriptor)


def new_path(directory: Path) -> Path:
    """Return a path for a new socket. Names are never reused, because addresses contain them."""
    return directory / f"{next(_NUMBERS)}.sock"


def address_of(path: Path) -> str:
    """Return a socket's address via the directory's file descriptor, because its path could be taken over."""
    held = _LOCKED_DIRS.get(path.parent)
    if held is not None and _OPEN_FILES.is_dir():
        return f"unix:{_OPEN_FILES / str(held) / path.name}"
    return f"unix:{path}"


def _is_abandoned(directory: Path) -> bool:
    """Return whether the console that created a directory has exited, based on the directory's lock.

    The pid in the name is not reliable, because a console in a container cannot see other processes.
    """
    try:
        os.close(_locked(directory))
    except BlockingIOError:
        return False
    return True


def shut_down(connection: Any) -> None:
    """Wake the threads that are blocked on a socket, which closing it would not do."""
    if connection is not None and connection.fileno() >= 0:
        with suppress(OSError):
            # SSLSocket.shutdown would free TLS state that those threads still use.
            socket.socket.shutdown(connection, socket.SHUT_RDWR)


class IoTasks(Tasks):
    """Tasks, and the sockets and processes that they or their owner's callers block on."""

    def __init__(self, owner: str) -> None:
        super().__init__(owner)
        self._owned: WeakKeyDictionary[Any, Callable[[Any], object]] = WeakKeyDictionary()

    def own[T](self, resource: T, stop: Callable[[T], object] = shut_down) -> T:
        """Have `close` stop a resource unless it was garbage collected. After `close`, stop it at once."""
        with self._lock:
            if not self.closed.is_set():
                self._owned[resource] = stop
                return resource
        stop(resource)
        return resource

    def connect(self, address: str | tuple[str, int], timeout: float | None) -> socket.socket:
        """Like `socket.create_connection`, but `close` interrupts it. A string is the path of a socket."""
        candidates: list[tuple[Any, ...]] = [(socket.AF_UNIX, address)]
        if not isinstance(address, str):
            candidates = list(socket.getaddrinfo(*address, type=socket.SOCK_STREAM))
        failure: OSError = ConnectionAbortedError("the connection was closed by etcdtui")
        for family, *_, remote in candidates:
            try:
                with ExitStack() as on_failure:
                    connection = self.own(on_failure.enter_context(socket.socket(family)))
                    if self.closed.is_set():
                        break
                    connection.settimeout(timeout)
                    connection.connect(remote)
                    if family != socket.AF_UNIX:
                        connection.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
                    on_failure.pop_all()
                # A shutdown just before the attempt may have had no effect.
                return self.own(connection)
            except OSError as error:
                failure = error
        raise failure

    def close(self, timeout: float | None = 0.0) -> None:
        with self._lock:
            self.closed.set()
            owned = list(self._owned.items())
            self._owned.clear()
        for resource, stop in reversed(owned):
            with suppress(OSError):
                stop(resource)
        super().close(timeout)


class Listener:
    """Listens on a unix socket until closed, and serves each connection in its own task.

    If the socket file is deleted, e.g. by a /tmp cleanup, it is recreated within a few seconds.

    Args:
        path: path of the socket. Its directory must be private.
        serve: called with each connection, and responsible for closing it.

    Raises OSError if the socket cannot be created.
    """

    def __init__(self, path: Path, serve: Callable[[socket.socket], None]) -> None:
        self.path = path
        self.tasks = IoTasks(f"socket {path.name}")
        self._serve = serve
        self._socket = self._listen()
        self.tasks.spawn("accept", self._accept)

    @property
    def closed(self) -> bool:
        return self.tasks.closed.is_set()

    def close(self) -> None:
        """Stop accepting connections, and shut down the open ones without waiting."""
        self.tasks.close()
        self._socket.close()
        with suppress(OSError):
            self.path.unlink()

    def _listen(self) -> socket.socket:
        listener = socket.socket(socket.AF_UNIX, socket.SOCK_STREAM)
        try:
            _bind(listener, self.path)
            listener.listen(16)
        except OSError:
            listener.close()
            raise
        listener.settimeout(_SOCKET_CHECK_INTERVAL)
        return self.tasks.own(listener)

    def _accept(self) -> None:
        while not self.closed:
            try:
                near, _ = self._socket.accept()
            except TimeoutError:
                if not self.closed and not self.path.exists():
                    with suppress(OSError):
                        self._socket = self._listen()
                continue
            except OSError:
                break
            if self.tasks.spawn("carry", partial(self._serve, self.tasks.own(near))).cancelled():
                near.close()
        self._socket.close()


def relay(local: socket.socket, remote: socket.socket) -> None:
    """Copy data both ways until one side closes. Uses one thread because an SSLSocket is not thread-safe."""
    with selectors.DefaultSelector() as selector:
        selector.register(local, selectors.EVENT_READ, (local, remote))
        selector.register(remote, selectors.EVENT_READ, (remote, local))
        while True:
            for key, _ in selector.select():
                source, destination = key.data
                source.settimeout(0)
                try:
                    data = source.recv(1 << 16)
                except ssl.SSLWantReadError:  # the TLS record is incomplete or has no application data
                    continue
                if not data:
                    return
                destination.settimeout(None)
                destination.sendall(data)

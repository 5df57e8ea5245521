"""A TCP proxy in front of a real server that can stall, break or refuse connections."""

import contextlib
import json
import selectors
import socket
import threading
from collections.abc import Iterator
from pathlib import Path
from urllib.parse import urlsplit

import yaml

from tests.support.etcd import EtcdCluster, free_ports
from tests.support.kube import Kube

CHUNK = 64 * 1024


class Gate:
    """A single-threaded TCP proxy on its own loopback port.

    Args:
        address: host and port of the upstream server.
    """

    def __init__(self, address: tuple[str, int]) -> None:
        self._address = address
        self._selector = selectors.DefaultSelector()
        self._peers: dict[socket.socket, socket.socket] = {}
        self._unsent: dict[socket.socket, bytes] = {}
        """Data waiting for each socket to become writable."""
        self._forgotten: list[socket.socket] = []
        self._lock = threading.Lock()
        self._silent = False
        self._closed = False
        # Avoid an ephemeral port: an outgoing connection could take it while the listener is closed.
        (self.port,) = free_ports(1)
        self._listener = socket.create_server(("127.0.0.1", self.port))
        self._thread = threading.Thread(target=self._run, daemon=True)
        self._thread.start()

    @contextlib.contextmanager
    def silent(self) -> Iterator[None]:
        """Keep connections open but forward no data, like a frozen server or a lost route."""
        self._silent = True
        try:
            yield
        finally:
            self._silent = False

    @contextlib.contextmanager
    def shut(self) -> Iterator[None]:
        """Close open connections and refuse new ones, as if the server were down."""
        with self._lock:
            self._listener.close()
        self.cut()
        try:
            yield
        finally:
            with self._lock:
                self._listener = socket.create_server(("127.0.0.1", self.port))

    def cut(self) -> None:
        """Close all open connections, but keep accepting new ones."""
        with self._lock:
            for sock in list(self._peers):
                self._close_pair(sock)

    def forget(self) -> None:
        """Stop forwarding on open connections without closing them, like a NAT router that lost its state."""
        with self._lock:
            for sock in self._peers:
                self._set_events(sock, 0)
            self._forgotten += self._peers
            self._peers.clear()

    def close(self) -> None:
        """Stop the proxy and close all sockets."""
        self._closed = True
        self._thread.join(5)
        self._listener.close()
        self.cut()
        for item in self._forgotten:
            item.close()
        self._selector.close()

    def _run(self) -> None:
        listening: socket.socket | None = None
        while not self._closed:
            with self._lock:
                if listening is not self._listener:
                    listening = self._register_listener(listening)
            for key, events in self._selector.select(0.05):
                with self._lock:
                    self._serve(key.fileobj, events)  # type: ignore[arg-type]
            while self._silent and not self._closed:
                threading.Event().wait(0.02)

    def _register_listener(self, before: socket.socket | None) -> socket.socket | None:
        """Register the current listener with the selector in place of the previous one."""
        if before is not None:
            with contextlib.suppress(KeyError, ValueError):
                self._selector.unregister(before)
        if self._listener.fileno() < 0:
            return None
        self._selector.register(self._listener, selectors.EVENT_READ)
        return self._listener

    def _serve(self, ready: socket.socket, events: int) -> None:
        if ready is self._listener:
            # The listener may have been closed since select() returned, or the upstream connect may fail.
            with contextlib.suppress(OSError):
                self._connect_upstream(ready.accept()[0])
        elif ready in self._peers:
            try:
                self._forward(ready, events)
            except OSError:
                self._close_pair(ready)

    def _connect_upstream(self, near: socket.socket) -> None:
        try:
            far = socket.create_connection(self._address)
        except OSError:
            near.close()
            raise
        self._peers |= {near: far, far: near}
        for sock in (near, far):
            sock.setblocking(False)
            self._unsent[sock] = b""
            self._set_events(sock, selectors.EVENT_READ)

    def _forward(self, one: socket.socket, events: int) -> None:
        """Forward data without blocking, so that a slow reader stalls only its own connection."""
        other = self._peers[one]
        if events & selectors.EVENT_READ:
            self._unsent[other] = one.recv(CHUNK)
            if not self._unsent[other]:
                self._close_pair(one)
                return
        for item in (one, other):
            if data := self._unsent[item]:
                with contextlib.suppress(BlockingIOError):
                    self._unsent[item] = data[item.send(data) :]
        for item, its in ((one, other), (other, one)):
            hears = 0 if self._unsent[its] else selectors.EVENT_READ
            self._set_events(item, hears | (selectors.EVENT_WRITE if self._unsent[item] else 0))

    def _set_events(self, one: socket.socket, events: int) -> None:
        """Set the events that the selector watches on a socket."""
        known = self._selector.get_map().get(one)
        if known is not None and known.events != events:
            self._selector.unregister(one)
        if events and (known is None or known.events != events):
            self._selector.register(one, events)

    def _close_pair(self, one: socket.socket) -> None:
        other = self._peers.pop(one, None)
        if other is not None:
            self._peers.pop(other, None)
            for item in (one, other):
                self._set_events(item, 0)
                del self._unsent[item]
                item.close()


@contextlib.contextmanager
def gated(kube: Kube, file: Path) -> Iterator[Gate]:
    """Yield a proxy in front of the API server, and write a kubeconfig that uses it to `file`."""
    config = json.loads(kube.run("config", "view", "--minify", "--flatten", "-o", "json"))
    cluster = config["clusters"][0]["cluster"]
    url = urlsplit(cluster["server"])
    host = url.hostname or ""
    gate = Gate((host, url.port or 443))
    cluster["server"] = f"https://127.0.0.1:{gate.port}{url.path}"
    cluster["tls-server-name"] = host
    file.write_text(yaml.safe_dump(config))
    file.chmod(0o600)
    try:
        yield gate
    finally:
        gate.close()


@contextlib.contextmanager
def behind_gates(cluster: EtcdCluster, each: int = 2) -> Iterator[list[list[Gate]]]:
    """Make every member of an unstarted cluster advertise client URLs that go through proxies.

    Args:
        each: number of proxies per member.
    """
    gates: list[list[Gate]] = []
    try:
        for proc in cluster.procs:
            url = urlsplit(proc.client_url)
            assert url.hostname is not None and url.port is not None
            gates.append([Gate((url.hostname, url.port)) for _ in range(each)])
            at = proc.argv.index("--advertise-client-urls")
            proc.argv[at + 1] = ",".join(f"{url.scheme}://127.0.0.1:{gate.port}" for gate in gates[-1])
        yield gates
    finally:
        for gate in (gate for group in gates for gate in group):
            gate.close()

"""Network partitions for tests: proxies that can block the peer link between any two members."""

import contextlib
import select
import socket
import socketserver
import struct
import threading
from collections.abc import Iterator
from pathlib import Path

from tests.support.etcd import EtcdCluster, Proc, free_ports, make_cluster


class _Server(socketserver.ThreadingTCPServer):
    daemon_threads = True
    allow_reuse_address = True


class Links:
    """Puts a proxy in front of each member's peer port. The cluster must not be started yet."""

    def __init__(self, cluster: EtcdCluster) -> None:
        self.cluster = cluster
        self._cut: set[frozenset[str]] = set()
        self._open: list[tuple[frozenset[str], socket.socket]] = []
        self.servers = [self._start_proxy(proc) for proc in cluster.procs]

    def _start_proxy(self, proc: Proc) -> _Server:
        (port,) = free_ports(1)
        proc.argv[proc.argv.index("--listen-peer-urls") + 1] = f"http://127.0.0.1:{port}"
        links = self

        class Handler(socketserver.BaseRequestHandler):
            def handle(self) -> None:
                with contextlib.suppress(OSError, ValueError), self.request as near:
                    links._forward(near, port, proc.name)

        server = _Server(("127.0.0.1", int(proc.peer_url.rpartition(":")[2])), Handler)
        threading.Thread(target=server.serve_forever, daemon=True).start()
        return server

    def _forward(self, near: socket.socket, port: int, name: str) -> None:
        link = frozenset((self._owner(near), name))
        self._open.append((link, near))
        if link in self._cut:
            return
        with socket.create_connection(("127.0.0.1", port)) as far:
            while link not in self._cut:
                for sock in select.select([near, far], [], [])[0]:
                    if not (data := sock.recv(65536)):
                        return
                    (far if sock is near else near).sendall(data)

    def _owner(self, near: socket.socket) -> str:
        """Return the member at the other end of a connection."""
        end = f"socket:[{_inode_of_other_end(near)}]"
        for proc in self.cluster.procs:
            with contextlib.suppress(OSError):
                if any(_readlink(file) == end for file in Path(f"/proc/{proc.pid}/fd").iterdir()):
                    return proc.name
        return ""

    def cut(self, one: Proc, other: Proc) -> None:
        """Block all traffic between two members."""
        link = frozenset((one.name, other.name))
        self._cut.add(link)
        for client, near in self._open:
            if client == link:
                with contextlib.suppress(OSError):
                    near.shutdown(socket.SHUT_RDWR)

    def mend(self) -> None:
        """Unblock all links."""
        self._cut.clear()


def _readlink(file: Path) -> str:
    # The file descriptor may have been closed since it was listed.
    with contextlib.suppress(OSError):
        return str(file.readlink())
    return ""


_BY_FAMILY, _REQUEST, _SOCK_DIAG = 20, 1, 4


def _inode_of_other_end(near: socket.socket) -> int:
    """Return the inode of the peer's socket, using sock_diag(7) as ss does.

    Reading /proc/net/tcp takes milliseconds, and partitioned members reconnect constantly, so that approach
    saturated a CPU and delayed heartbeats.
    """
    (here, port), (there, its_port) = near.getsockname(), near.getpeername()
    ends = struct.pack("!HH4s12x4s12x", its_port, port, socket.inet_aton(there), socket.inet_aton(here))
    request = struct.pack("=4BI", socket.AF_INET, socket.IPPROTO_TCP, 0, 0, 0) + ends
    request += struct.pack("=Iq", 0, -1)
    with socket.socket(socket.AF_NETLINK, socket.SOCK_RAW, _SOCK_DIAG) as kernel:
        kernel.send(struct.pack("=IHHII", 16 + len(request), _BY_FAMILY, _REQUEST, 0, 0) + request)
        answer = kernel.recv(4096)
    _, kind = struct.unpack_from("=IH", answer)
    # The peer's socket may already be closed.
    return int(struct.unpack_from("=I", answer, 84)[0]) if kind == _BY_FAMILY else 0


@contextlib.contextmanager
def linked(root: Path, size: int = 3) -> Iterator[Links]:
    """Yield the `Links` of a running, healthy cluster."""
    cluster = make_cluster(root, size)
    links = Links(cluster)
    try:
        cluster.start()
        cluster.wait_healthy()
        yield links
    finally:
        cluster.close()
        for server in links.servers:
            server.shutdown()
            server.server_close()

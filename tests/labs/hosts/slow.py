"""A ProxyCommand that simulates a slow link: `slow.py HOST PORT DELAY LOSS`.

It delays every chunk in both directions by DELAY seconds. With probability LOSS, it also stalls for as long
as TCP's first retransmission would take. It does not simulate reordering or congestion control, so netem is
the better test if the kernel has it.
"""

import os
import random
import socket
import sys
import threading
import time
from collections.abc import Callable
from queue import Queue

STALL = 0.3


def carry(read: Callable[[], bytes], write: Callable[[bytes], object], delay: float, loss: float) -> None:
    """Copy until end of stream, delaying each chunk."""
    chunks: Queue[tuple[float, bytes]] = Queue()

    def deliver() -> None:
        while True:
            due, piece = chunks.get()
            if not piece:
                return
            time.sleep(max(0.0, due - time.monotonic()) + (STALL if random.random() < loss else 0))
            write(piece)

    threading.Thread(target=deliver, daemon=True).start()
    while piece := read():
        chunks.put((time.monotonic() + delay, piece))
    chunks.put((0, b""))


def main() -> None:
    host, port, delay, loss = sys.argv[1], int(sys.argv[2]), float(sys.argv[3]), float(sys.argv[4])
    sock = socket.create_connection((host, port))
    sock.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)

    def write(piece: bytes) -> None:
        sys.stdout.buffer.write(piece)
        sys.stdout.buffer.flush()

    threading.Thread(target=carry, args=(lambda: sock.recv(65536), write, delay, loss), daemon=True).start()
    carry(lambda: os.read(0, 65536), sock.sendall, delay, loss)


if __name__ == "__main__":
    main()

"""A session whose command is connected by three pipes."""

import select
import threading
import time
from typing import IO

from etcdtui.debug_log import suppress
from etcdtui.providers.ssh.connection.commands.result import MAX_OUTPUT
from etcdtui.providers.ssh.connection.hop import CHANNEL_TIMEOUT, CLOSE_CHECK_INTERVAL

_CHUNK = 65536


class PipeChannel:
    """Has the interface of a paramiko session. Other threads may only call `close`."""

    def __init__(self) -> None:
        self.closed = False
        self.status_event = threading.Event()
        self._timeout = CHANNEL_TIMEOUT
        self._pipes: list[IO[bytes]] = []
        """stdin, which must not block, stdout and stderr, once the command has started."""
        self._received = {1: bytearray(), 2: bytearray()}
        self._code = -1

    def settimeout(self, timeout: float) -> None:
        self._timeout = timeout

    def sendall(self, data: bytes) -> None:
        rest = memoryview(data)
        deadline = time.monotonic() + self._timeout
        # If the command exits without reading its input, its exit code reports the reason.
        with suppress(BrokenPipeError):
            while rest:
                rest = rest[self._transfer(deadline, rest[:_CHUNK]) :]

    def shutdown_write(self) -> None:
        self._pipes[0].close()

    def recv(self, size: int) -> bytes:
        return self._receive(1, size)

    def recv_stderr(self, size: int) -> bytes:
        return self._receive(2, size)

    @property
    def eof_received(self) -> bool:
        return self.exit_status_ready()

    def exit_status_ready(self) -> bool:
        return self.status_event.is_set()

    def recv_exit_status(self) -> int:
        self.status_event.wait(self._timeout)
        return self._code

    def close(self) -> None:
        self.closed = True
        for pipe in self._pipes:
            pipe.close()

    def _receive(self, number: int, size: int) -> bytes:
        buffer = self._received[number]
        deadline = time.monotonic() + self._timeout
        while not buffer and not self._pipes[number].closed:
            self._transfer(deadline)
        if self.closed:
            raise ConnectionAbortedError("closed")
        data = bytes(buffer[:size])
        del buffer[:size]
        return data

    def _transfer(self, deadline: float, data: memoryview | None = None) -> int:
        """Serve all pipes once, so that no full pipe blocks the command. Return the number of bytes sent."""
        poll = select.poll()
        sent = 0
        outputs = [n for n, buffer in self._received.items() if len(buffer) <= MAX_OUTPUT]
        wanted = [*([0] if data else []), *(n for n in outputs if not self._pipes[n].closed)]
        try:
            numbers = {self._pipes[number].fileno(): number for number in wanted}
            for descriptor, number in numbers.items():
                poll.register(descriptor, select.POLLIN if number else select.POLLOUT)
            while not (ready := poll.poll(CLOSE_CHECK_INTERVAL * 1000)):
                if self.closed:
                    raise ConnectionAbortedError("closed")
                if time.monotonic() > deadline:
                    raise TimeoutError
            for number in (numbers[descriptor] for descriptor, _ in ready):
                pipe = self._pipes[number]
                if not number:
                    sent = pipe.write(data or b"") or 0
                elif chunk := pipe.read(_CHUNK):
                    self._received[number] += chunk
                else:
                    pipe.close()
        except ValueError:
            # Another thread has closed the pipes.
            raise ConnectionAbortedError("closed") from None
        return sent

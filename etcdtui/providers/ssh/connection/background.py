"""Opens sockets and channels before they are needed."""

from __future__ import annotations

from collections.abc import Callable
from concurrent.futures import Future
from typing import Any, TypeVar

from etcdtui.shared_threads import spawn

T = TypeVar("T")


def in_background(opener: Callable[[], T], name: str) -> Future[T]:
    """Call a function in a daemon thread. An executor's thread would delay the exit if the network hangs."""
    future = Future[T]()

    def run() -> None:
        try:
            future.set_result(opener())
        except Exception as error:  # noqa: BLE001  # raised in the thread that asks for the result
            future.set_exception(error)

    spawn(run, name)
    return future


def discard(opened: Future[Any]) -> None:
    """Close the result as soon as there is one."""
    opened.add_done_callback(lambda done: done.exception() or done.result().close())

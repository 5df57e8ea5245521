"""Lets threads that need the same slow read share one call."""

import contextlib
from collections.abc import Callable, Hashable
from concurrent.futures import CancelledError, Future


class SharedCalls[T]:
    """Caches results by key. An error reaches the threads that are waiting, but is not cached.

    To forget the results, replace the object. A call that is still running then cannot store an old result.
    """

    def __init__(self) -> None:
        self._calls: dict[Hashable, Future[T]] = {}

    def get(self, key: Hashable, read: Callable[[], T]) -> T:
        new_call = Future[T]()
        while (call := self._calls.setdefault(key, new_call)) is not new_call:
            with contextlib.suppress(CancelledError):
                return call.result()
        try:
            result = read()
        except BaseException as error:
            del self._calls[key]
            if isinstance(error, Exception):
                new_call.set_exception(error)
            else:
                # Ctrl+C concerns only this thread, so another one repeats the call.
                new_call.cancel()
            raise
        new_call.set_result(result)
        return result

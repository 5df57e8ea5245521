"""Records which locks are acquired while other locks are held, in running code."""

import contextlib
import linecache
import re
import sys
import threading
from collections.abc import Iterator
from typing import Any

Edge = tuple[str, str]
"""A pair of the lock that was held and the lock that was acquired."""


class Locks:
    """The lock nesting that `watched_locks` has recorded."""

    def __init__(self) -> None:
        self.inside: dict[Edge, str] = {}
        """The ``file:line`` at which the second lock of each pair was first acquired."""
        self._held = threading.local()

    def held(self) -> list[_Lock]:
        """Return the locks that this thread holds, outermost first."""
        locks: list[_Lock] = self._held.__dict__.setdefault("locks", [])
        return locks

    def about_to_take(self, lock: _Lock) -> None:
        """Record the locks held before acquiring `lock`, so that the nesting is seen even in a deadlock."""
        held = self.held()
        if lock in held or not held or _collects_garbage():
            return
        for other in held:
            if (other.owner, lock.owner) not in self.inside:
                self.inside[other.owner, lock.owner] = _place()

    def inside_of(self, owner: str) -> dict[str, str]:
        """Return the locks acquired while a lock of this class was held, with their locations."""
        return {b: at for (a, b), at in self.inside.items() if a.startswith(f"{owner}.")}

    def circles(self) -> list[Edge]:
        """Return etcdtui's lock pairs that are part of a cycle, and so could deadlock."""
        return [pair for pair in self.inside if "." in pair[0] and self._leads(pair[1], pair[0])]

    def _leads(self, start: str, end: str) -> bool:
        seen, open_ = set[str](), [start]
        while open_:
            at = open_.pop()
            if at == end:
                return True
            if at not in seen:
                seen.add(at)
                open_ += [b for a, b in self.inside if a == at]
        return False


class _Lock:
    """A lock wrapper that records each acquisition."""

    def __init__(self, inner: Any, owner: str, locks: Locks) -> None:
        self._inner, self.owner, self._locks = inner, owner, locks

    def acquire(self, blocking: bool = True, timeout: float = -1) -> bool:
        if blocking:
            self._locks.about_to_take(self)
        taken: bool = self._inner.acquire(blocking, timeout)
        if taken:
            self._locks.held().append(self)
        return taken

    def release(self) -> None:
        self._inner.release()
        # A plain lock may be released by a thread other than its holder.
        with contextlib.suppress(ValueError):
            self._locks.held().remove(self)

    def __enter__(self) -> bool:
        return self.acquire()

    def __exit__(self, *_: object) -> None:
        self.release()

    def __getattr__(self, name: str) -> Any:
        return getattr(self._inner, name)


class _Reentrant(_Lock):
    """A reentrant lock wrapper with the private methods that `threading.Condition` uses to wait."""

    def _release_save(self) -> Any:
        held = self._locks.held()
        count = held.count(self)
        held[:] = [lock for lock in held if lock is not self]
        return count, self._inner._release_save()

    def _acquire_restore(self, state: Any) -> None:
        self._inner._acquire_restore(state[1])
        self._locks.held().extend([self] * state[0])


def _frame(*skip: str) -> Any:
    frame = sys._getframe(2)
    while frame.f_back is not None and frame.f_globals.get("__name__") in skip:
        frame = frame.f_back
    return frame


def _place() -> str:
    frame = _frame(__name__, "threading")
    return f"{frame.f_globals.get('__name__')}:{frame.f_lineno}"


def _collects_garbage() -> bool:
    """Return whether a destructor is running, which can happen anywhere and in any thread."""
    frame: Any = sys._getframe(2)
    while frame is not None:
        if frame.f_code.co_name == "__del__":
            return True
        frame = frame.f_back
    return False


_ASSIGNED = re.compile(r"(?:self\.)?(\w+)\b.*=")


def _owner() -> str:
    """Return the class and attribute name for an etcdtui lock, or the package name for any other lock."""
    if sys._getframe(3).f_code is threading.Thread.__init__.__code__:
        # The internal lock that `Thread.start` briefly waits on.
        return "threading"
    frame = _frame(__name__, "threading")
    module = str(frame.f_globals.get("__name__"))
    if not module.startswith("etcdtui."):
        return module.partition(".")[0]
    line = _ASSIGNED.match(linecache.getline(frame.f_code.co_filename, frame.f_lineno).strip())
    maker = type(frame.f_locals["self"]).__name__ if "self" in frame.f_locals else module
    return f"{maker}.{line[1] if line else '?'}"


@contextlib.contextmanager
def watched_locks() -> Iterator[Locks]:
    """Record the use of every lock that is created within the block."""
    locks = Locks()
    plain, reentrant = threading.Lock, threading.RLock
    threading.Lock = lambda: _Lock(plain(), _owner(), locks)  # type: ignore[assignment,return-value]
    threading.RLock = lambda: _Reentrant(reentrant(), _owner(), locks)  # type: ignore[assignment,return-value]
    try:
        yield locks
    finally:
        threading.Lock, threading.RLock = plain, reentrant

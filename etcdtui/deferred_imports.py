"""Shortens the start: postpones garbage collection, and the imports of libraries that we do not use."""

import contextlib
import gc
import sys
import threading
from collections.abc import Iterator
from importlib import import_module
from types import ModuleType
from typing import Any


class _StandIn(ModuleType):
    """Imports the real module when one of its names is read."""

    def __getattr__(self, name: str) -> Any:
        self.withdraw()
        return getattr(import_module(self.__name__), name)

    def withdraw(self) -> None:
        if sys.modules.get(self.__name__) is self:
            sys.modules.pop(self.__name__, None)


@contextlib.contextmanager
def deferred_imports(*names: str, in_any_thread: bool = False) -> Iterator[None]:
    """Within the block, importing one of these modules does not run it yet.

    This has no effect in a background thread, because the main thread may be importing the same modules.
    Pass `in_any_thread` for modules that nothing else imports.
    """
    is_main = threading.current_thread() is threading.main_thread()
    stand_ins = [_StandIn(name) for name in names if is_main or in_any_thread]
    for stand_in in stand_ins:
        sys.modules.setdefault(stand_in.__name__, stand_in)
    try:
        yield
    finally:
        for stand_in in stand_ins:
            stand_in.withdraw()


def resume_collecting() -> None:
    """Enable the garbage collector, which `etcdtui.cli.run` disables. It skips the imported modules."""
    if not gc.isenabled():
        gc.freeze()
        gc.enable()

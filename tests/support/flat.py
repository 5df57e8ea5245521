"""Fake providers that have all their methods in one class. They prove nothing about real nodes."""

from etcdtui.providers.base import Provider
from etcdtui.providers.released.adapter import Adapted

_PARTS = {*Provider.__annotations__, "inspector"} - {"name", "kind"}


class Flat:
    """Gets its parts from the adapter on each use, so that a test can replace a method at any time."""

    def __getattr__(self, name):
        if name not in _PARTS:
            raise AttributeError(name)
        return getattr(Adapted(self), name)

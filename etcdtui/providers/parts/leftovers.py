"""The part that finds and removes what etcdtui has left behind."""

from __future__ import annotations

from collections.abc import Sequence
from contextlib import AbstractContextManager
from typing import Protocol

from etcdtui.model.leftovers import Leftover, Survey, Wanted, everything
from etcdtui.providers.offline.data_dir import DataFiles


class Leftovers(Protocol):
    """All methods raise ProviderError."""

    def find(
        self, node: str | None = None, *, may_create_pod: bool = True, is_wanted: Wanted = everything
    ) -> Survey:
        """Search everywhere, or at least for the wanted leftovers with this `Leftover.node`."""

    def remove(self, node: str, leftovers: Sequence[Leftover]) -> None:
        """Remove leftovers that `find` has just returned."""

    def write_note(self, node: str, data_dir: str, text: str) -> None:
        """Replace the `Leftover.note` of an archive that has a ``member``, atomically. Its age stays."""

    def open_archive(self, node: str, data_dir: str) -> AbstractContextManager[DataFiles]:
        """Give read access to a `Leftover.data_dir`."""

"""The part that finds and removes what etcdtui has left behind."""

from collections.abc import Sequence
from contextlib import AbstractContextManager
from typing import Protocol

from etcdtui.model.leftovers import Leftover, Survey, Wanted
from etcdtui.providers.offline.data_dir import DataFiles


class Leftovers(Protocol):
    """All methods raise ProviderError."""

    def find(
        self, node: str | None = None, *, may_create_pod: bool = True, only_archives: Wanted | None = None
    ) -> Survey:
        """Search everywhere, or at least for the leftovers with this `Leftover.node`.

        Args:
            only_archives: selects the archives that are enough for the caller. That search is quick, because
                it does not check what uses them. So they all count as needed.
        """

    def remove(self, node: str, leftovers: Sequence[Leftover]) -> None:
        """Remove leftovers that `find` has just returned."""

    def write_note(self, node: str, data_dir: str, text: str) -> None:
        """Replace the `Leftover.note` of an archive that has a ``member``, atomically. Its age stays."""

    def open_archive(self, node: str, data_dir: str) -> AbstractContextManager[DataFiles]:
        """Give read access to a `Leftover.data_dir`."""

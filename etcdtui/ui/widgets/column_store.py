"""Stores the user's column choice between launches."""

from msgspec import Struct

from etcdtui.config.profiles import UiSettings
from etcdtui.config.state_file import IfUnreadable, StateFile
from etcdtui.errors import EtcdtuiError, os_errors
from etcdtui.model.views.column_choice import ColumnChoice, is_column
from etcdtui.paths import state_dir


class _Record(Struct, frozen=True):
    columns: tuple[str, ...]
    sort: str
    configured: tuple[tuple[str, ...], str]
    """The configured columns and sort order at the time of the choice."""


def _file() -> StateFile[_Record]:
    return StateFile(state_dir() / "columns.json", _Record, IfUnreadable.IGNORED)


def remembered(settings: UiSettings) -> ColumnChoice | None:
    """Return the user's last column choice, or the configured columns; None for the defaults.

    The stored choice is ignored if the configured columns have changed since it was saved.
    """
    keys, sort = settings.columns, settings.sort
    stored = _file().load()
    if stored is not None and stored.configured == (keys, sort):
        keys, sort = stored.columns, stored.sort
    if not keys and not sort:
        return None
    return ColumnChoice(tuple(filter(is_column, keys)), sort)


def remember(choice: ColumnChoice, settings: UiSettings) -> None:
    """Save a choice for the next launch. Raises EtcdtuiError if it cannot be written."""
    with os_errors(EtcdtuiError, f"could not save the column choice: {_file().path}"):
        _file().write(_Record(choice.keys, choice.sort, (settings.columns, settings.sort)))

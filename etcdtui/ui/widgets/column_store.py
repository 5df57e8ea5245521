"""Stores the user's column choice between launches."""

import json
from pathlib import Path

from etcdtui.config.profiles import UiSettings
from etcdtui.errors import EtcdtuiError, os_errors
from etcdtui.model.formats import newer
from etcdtui.model.views.column_choice import ColumnChoice, is_column
from etcdtui.paths import replace_file, state_dir


def _file() -> Path:
    return state_dir() / "columns.json"


def remembered(settings: UiSettings) -> ColumnChoice | None:
    """Return the user's last column choice, or the configured columns; None for the defaults.

    The stored choice is ignored if the configured columns have changed since it was saved.
    """
    keys, sort, configured_then = _read()
    if configured_then != [list(settings.columns), settings.sort]:
        keys = settings.columns
        sort = settings.sort
    if not keys and not sort:
        return None
    listed = keys if isinstance(keys, list | tuple) else ()
    known = tuple(key for key in listed if isinstance(key, str) and is_column(key))
    return ColumnChoice(known, sort if isinstance(sort, str) else "")


def _read() -> tuple[object, object, object]:
    """Return the stored columns, the sort order, and the configuration at the time they were saved."""
    try:
        stored = dict(json.loads(_file().read_bytes()[:10_000]))
        return ([], "", None) if newer(stored) else (stored["columns"], stored["sort"], stored["configured"])
    except OSError, ValueError, TypeError, KeyError:
        return [], "", None


def remember(choice: ColumnChoice, settings: UiSettings) -> None:
    """Save a choice for the next launch. Raises EtcdtuiError if it cannot be written."""
    configured = settings.columns, settings.sort
    values = {"columns": choice.keys, "sort": choice.sort, "configured": configured}
    with os_errors(EtcdtuiError, f"could not save the column choice: {_file()}"):
        _file().parent.mkdir(mode=0o700, parents=True, exist_ok=True)
        replace_file(_file(), json.dumps(values) + "\n", durable=False)

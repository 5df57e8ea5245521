"""Reads the small JSON records in the state directory. Only a file that does not exist counts as absent."""

from collections.abc import Callable
from pathlib import Path
from typing import Any

from etcdtui.model.formats import newer
from etcdtui.model.unknown import Unknown
from etcdtui.model.untrusted import read_json


def read_record[T](file: Path, parse: Callable[[Any], T], absent: T) -> T | Unknown:
    """Return a file's parsed content, or `absent`. The reason of an `Unknown` says what to do."""
    try:
        data = read_json(file.read_bytes())
        if isinstance(data, dict) and (why := newer(data)):
            return Unknown(f"{file}: {why}; upgrade etcdtui")
        return parse(data)
    except FileNotFoundError, NotADirectoryError:
        return absent
    except OSError as error:
        return Unknown(f"{file}: {error.strerror}; make it readable, or delete it")
    except ValueError, KeyError, TypeError, AttributeError, OverflowError:
        return Unknown(f"{file} is damaged; delete it to start a new record")

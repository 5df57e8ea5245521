"""Finds the paths that etcd's settings name. A leftover that contains one of them is in use."""

import posixpath
import re
from collections.abc import Iterable

from etcdtui.model.settings.tls import FILE_KINDS

_PATH_SETTINGS = (*FILE_KINDS, "data-dir", "wal-dir", "config-file", "log-outputs")
_ABSOLUTE_PATH = re.compile(r"""(?<![^\s"'=,\[])/[^\s"',\]]+""")
_COMMENT = re.compile(r"^\s*#.*", re.MULTILINE)


def paths_in_text(text: str) -> list[str]:
    """Return the absolute paths in a value or a file of any format."""
    return _ABSOLUTE_PATH.findall(_COMMENT.sub("", text))


def paths_in_settings(settings: Iterable[tuple[str, str]], cwd: str) -> list[str]:
    """Return the absolute paths in pairs of a flag name and a value."""
    paths = []
    for name, value in settings:
        paths += paths_in_text(value)
        if value and name in _PATH_SETTINGS:
            paths.append(posixpath.join(cwd or "/", value))
        if value and name == "data-dir":
            paths += (posixpath.join(cwd or "/", value, "member", part) for part in ("wal", "snap/db"))
    return paths

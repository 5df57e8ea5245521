"""The version for bug reports."""

from pathlib import Path

import etcdtui


def version_line() -> str:
    """Return the name and version, and the commit if ``packaging/build_hook.py`` has stored it."""
    line = f"etcdtui {etcdtui.__version__}"
    try:
        return f"{line} ({Path(etcdtui.__file__).with_name('commit.txt').read_text()})"
    except OSError:
        return line

"""The command line: turns arguments into a configuration and runs a command."""

from __future__ import annotations

import sys
from collections.abc import Sequence


def main(argv: Sequence[str] | None = None) -> int:
    args = sys.argv[1:] if argv is None else argv
    if args[:1] == ["--complete"]:
        # Skip the slow imports, because the shell waits for completion on every Tab.
        from etcdtui.cli.completion import complete

        return complete(args[1:])
    from etcdtui.cli import entrypoint

    return entrypoint.main(args)

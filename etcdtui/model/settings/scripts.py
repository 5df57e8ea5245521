"""Finds and edits settings in start scripts, without evaluating the scripts."""

from __future__ import annotations

import re
from collections.abc import Iterable

from etcdtui.model.settings.setting import Setting

_FLAG = re.compile(r"(?:^|\s)--?([a-z][a-z0-9-]*)(?:[= ]+(?!-)(\S+))?")


def of_command(args: Iterable[str], where: str) -> tuple[Setting, ...]:
    """Parse the flags of a command line, including those in an inline script."""
    flags = _FLAG.findall(" ".join(args))
    return tuple(Setting(name, value.strip("\"'"), where, is_flag=True) for name, value in flags)

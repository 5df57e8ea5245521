"""Completes the commands that messages suggest, so that they work after `sudo etcdtui --this-host`."""

from __future__ import annotations

import os
import re
import shlex
from collections.abc import Sequence

_SUGGESTED = (
    r"(?<=`)etcdtui (?!demo|themes|config|launch|adopt|bootstrap)[a-z][^`]*(?=`)"
    r"|(?<!`)etcdtui (?:resume|undo|forget) [0-9a-f]{12}"
)


class FollowUp:
    target: Sequence[str] = ()
    """The arguments that select the cluster, if the running command has --this-host."""


def program() -> list[str]:
    """Return the words that start etcdtui again. Under sudo, the plans and snapshots are in root's home."""
    is_sudo = FollowUp.target and os.getuid() == 0 and "SUDO_USER" in os.environ
    return ["sudo", "etcdtui"] if is_sudo else ["etcdtui"]


def with_target(text: str) -> str:
    """Add sudo and the cluster's arguments to the etcdtui commands in a message."""

    def complete(match: re.Match[str]) -> str:
        words = match[0].removeprefix("etcdtui ").replace(" PROFILE", "")
        if "--this-host" in words or "--help" in words:
            return match[0]
        return " ".join((*program(), words, shlex.join(FollowUp.target)))

    return re.sub(_SUGGESTED, complete, text) if FollowUp.target else text

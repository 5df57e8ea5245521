"""The options of the actions that work on one node at a time."""

from __future__ import annotations

from etcdtui.ops.engine.action import Kind, Options, option
from etcdtui.providers.capabilities import has_hosts

MIN_HEALTHY_PERIOD = 5.0
"""Seconds that the cluster must stay healthy between nodes. etcd counts a member as connected after 5 s."""


def pause_option(hint: str) -> float | None:
    return option("Minimum healthy time between nodes", Kind.DURATION, hint, default=MIN_HEALTHY_PERIOD)


class PauseOption(Options):
    pause = pause_option("at least 5 s, after which etcd treats a member as connected")


class VersionOptions(PauseOption):
    version = option("Version", Kind.CHOICE, required=True)
    release = option(
        "Release",
        Kind.TEXT,
        "path or URL of the tarball, for a version that is not installed on the hosts",
        offered=has_hosts,
    )
    sha256 = option(
        "Checksum",
        Kind.TEXT,
        "SHA-256 of the tarball, from the release's SHA256SUMS; required for a URL",
        offered=has_hosts,
    )
    install_command = option(
        "Install command",
        Kind.TEXT,
        "if a package owns etcd: the command that installs the version, run as root on each host",
        offered=has_hosts,
    )
    undo_command = option(
        "Undo command",
        Kind.TEXT,
        "the command that reinstalls the current version, run only if you undo the plan",
        offered=has_hosts,
    )
    image = option(
        "Image",
        Kind.TEXT,
        "REPOSITORY:TAG; by default the current image, with the version replaced in its tag",
        offered=lambda provider: provider.orchestration is not None,
    )

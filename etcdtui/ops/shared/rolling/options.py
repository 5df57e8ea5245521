"""The options of the actions that work on one node at a time."""

from etcdtui.ops.engine.action import Kind, Options, option
from etcdtui.providers.capabilities import has_hosts, has_pods

MIN_HEALTHY_PERIOD = 5.0
"""Seconds that the cluster must stay healthy between nodes. etcd counts a member as connected after 5 s."""


def pause_option(hint: str) -> float | None:
    return option(
        "Minimum healthy time between nodes",
        Kind.DURATION,
        hint,
        default=MIN_HEALTHY_PERIOD,
        flag_help="continue with the next node only after the cluster has been healthy for this long",
    )


class PauseOption(Options):
    pause = pause_option("at least 5 s, after which etcd treats a member as connected")


class VersionOptions(PauseOption):
    version = option(
        "Version",
        Kind.CHOICE,
        required=True,
        flag_help="the etcd version to run, such as 3.6.17. It may differ by at most one minor version",
    )
    release = option(
        "Release",
        Kind.PATH,
        "path or URL of the tarball, for a version that is not installed on the hosts",
        offered=has_hosts,
        flag_help="install the version from this tarball, a path or a URL (default: use the version that "
        "the hosts have)",
    )
    sha256 = option(
        "Checksum",
        Kind.TEXT,
        "SHA-256 of the tarball, from the release's SHA256SUMS; required for a URL",
        offered=has_hosts,
        flag_help="verify the tarball against this checksum from the release's SHA256SUMS; required for a "
        "URL",
    )
    install_command = option(
        "Install command",
        Kind.TEXT,
        "if a package owns etcd: the command that installs the version, run as root on each host",
        offered=has_hosts,
        flag_help="if a package owns etcd, install the version by running this command as root on each host",
    )
    undo_command = option(
        "Undo command",
        Kind.TEXT,
        "the command that reinstalls the current version, run only if you undo the plan",
        offered=has_hosts,
        flag_help="reinstall the current version with this command if you undo the plan",
    )
    image = option(
        "Image",
        Kind.TEXT,
        "REPOSITORY:TAG; by default the current image, with the version replaced in its tag",
        offered=has_pods,
        flag_help="in Kubernetes, use this REPOSITORY:TAG (default: the current image, with the version "
        "replaced in its tag)",
    )

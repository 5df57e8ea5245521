"""The kinds of work for which a node needs tools."""

from enum import StrEnum


class Work(StrEnum):
    """The value completes "needed to"."""

    WATCH = "watch and diagnose etcd"
    CONTROL = "start and stop etcd"
    FILES = "change settings and certificates"
    DATA = "archive and restore data"
    RECOVER = "recover a quorum"
    INSTALL = "set up members"
    UPGRADE = "switch versions"
    UNPACK = "unpack a release"

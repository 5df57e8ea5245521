"""Thirteen installations in which each pair of values occurs at least once, and the two plainest ones."""

from dataclasses import dataclass

VALUES = {
    "generation": ("3.3", "3.4", "3.5 or newer"),
    "size": (1, 3, 5),
    "service": ("journal", "log-file", "by-hand"),
    "config": ("flags", "env-file", "yaml"),
    "readers": ("all", "root"),
    "security": ("none", "certs", "password"),
    "login": ("root", "sudo", "sudo-password"),
    "urls": ("one", "two", "loopback"),
    "hosts": ("addresses", "names"),
    "wal": ("default", "inside", "mount"),
}

TABLE = """\
name  version  size  service   config    readers  security  login          urls      hosts      wal
c01   3.3      1     journal   env-file  all      none      root           loopback  addresses  default
c02   3.3      1     log-file  env-file  root     password  sudo           two       names      mount
c03   3.3      1     by-hand   env-file  root     certs     sudo-password  one       names      inside
c04   3.3      3     by-hand   yaml      root     none      root           two       names      inside
c05   3.3      5     journal   flags     root     certs     root           one       names      mount
c06   3.4      1     journal   flags     all      password  root           two       addresses  inside
c07   3.4      3     journal   env-file  root     certs     sudo-password  two       names      default
c08   3.4      5     log-file  yaml      all      none      sudo           one       addresses  default
c09   3.4      5     by-hand   yaml      all      password  sudo-password  loopback  names      mount
c10   3.5      1     journal   yaml      all      certs     sudo           loopback  addresses  inside
c11   3.6      3     log-file  flags     root     none      sudo-password  loopback  addresses  mount
c12   3.6      3     by-hand   flags     all      password  sudo           one       addresses  default
c13   3.7      5     log-file  env-file  all      certs     root           two       names      inside
"""
PLAINEST = """\
c14   3.6      3     terminal  flags     all      none      root           one       addresses  default
c15   3.4      1     package   env-file  all      none      sudo           default   localhost  default
"""


@dataclass(frozen=True)
class Installation:
    name: str
    version: str
    size: int
    service: str
    """A unit that logs to the journal, a unit with a log file, a process that was started with nohup, one in
    the foreground of a terminal, or Debian's package.
    """
    config: str
    readers: str
    """The read permissions of the configuration."""
    security: str
    login: str
    """The operator's way to become root on the hosts."""
    urls: str
    """The advertised client URLs: one, two ports, one beside a loopback address, or etcd's default."""
    hosts: str
    """The form of the hosts' names in the advertised URLs."""
    wal: str
    """No `wal-dir`, one inside the data directory, or one on its own mount."""

    @property
    def generation(self) -> str:
        return self.version if self.version in VALUES["generation"] else "3.5 or newer"


def _parse(row: str) -> Installation:
    name, version, size, *others = row.split()
    return Installation(name, version, int(size), *others)


PAIRWISE = tuple(map(_parse, TABLE.splitlines()[1:]))
INSTALLATIONS = (*PAIRWISE, *map(_parse, PLAINEST.splitlines()))

"""Members of other clusters that share a node's TLS files."""

from collections.abc import Mapping
from typing import NamedTuple


class Neighbor(NamedTuple):
    """Another cluster's member on a node, such as the etcd for Kubernetes events."""

    service: str
    """Its unit, or else a description of its process."""
    paths: Mapping[str, str]
    """Its TLS files by setting. A file that it shares has the path under which our member uses it."""
    peer_url: str
    is_running: bool
    refusal: str = ""
    """The reason why etcdtui cannot restart it, if any."""

"""A member's files with a known history."""

import contextlib
import random

from tests.salvage.samples import Writer
from tests.support import tools
from tests.support.etcd import running


@contextlib.contextmanager
def member(root, version=tools.CURRENT):
    with running(
        root / "c", 1, version, extra=["--bcrypt-cost=4"], heartbeat_ms=10, election_ms=100
    ) as cluster:
        writer = Writer(cluster.urls[0], random.Random(1)).connect()
        with writer.channel:
            yield cluster, writer, cluster.procs[0].data_dir

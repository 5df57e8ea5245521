"""Undelete of a prefix. Every measurement gets a new member with the same history.

The peer is given the revision to read, and writes without checking for conflicts. etcdtui has to find the
deletion in the history.
"""

import json
import sys
import tempfile
from collections.abc import Iterator
from contextlib import closing
from functools import partial
from pathlib import Path

from bench.measure import ETCDTUI, Row, command, etcdctl, interleave, seconds
from etcdtui.etcd.rpc import dial
from etcdtui.providers.endpoints import target
from tests.support.etcd import running
from tests.support.keys import QUICK, fill

VALUE = b"x" * 200
SCRIPT = """
import base64, json, subprocess, sys
revision, *etcdctl = sys.argv[1:]
old = subprocess.check_output([*etcdctl, "get", "/config/", "--prefix", "--rev", revision, "-w", "json"])
quote = lambda text: json.dumps(base64.b64decode(text).decode())
puts = [f"put {quote(kv['key'])} {quote(kv['value'])}\\n" for kv in json.loads(old)["kvs"]]
for first in range(0, len(puts), 128):
    batch = "\\n" + "".join(puts[first : first + 128]) + "\\n\\n"
    subprocess.run([*etcdctl, "txn"], input=batch, text=True, check=True)
"""


def run(root: Path, quick: bool) -> Iterator[Row]:
    count, rounds = (1000, 1) if quick else (10_000, 3)
    for others in (0, count // 10):
        sides = (partial(_restore, root, count, others, with_etcdtui=is_ours) for is_ours in (True, False))
        work = f"undelete {count:,} keys" + (f" after {others:,} other deletions" if others else "")
        yield Row(work, "a script with `etcdctl txn`, 128 keys each", "s", 1, *interleave(*sides, rounds))


def _restore(root: Path, count: int, others: int, *, with_etcdtui: bool) -> float:
    """Delete a prefix, then other keys one by one; return the seconds it takes to restore the prefix."""
    with (
        running(
            Path(tempfile.mkdtemp(dir=root)), 1, extra=QUICK, heartbeat_ms=10, election_ms=100
        ) as cluster,
        closing(dial(target(url := cluster.urls[0]))) as api,
    ):
        keys = [b"/config/%05d" % number for number in range(count)]
        other_keys = [b"/other/%05d" % number for number in range(others)]
        fill(cluster, ((key, VALUE) for key in keys + other_keys))
        revision = json.loads(cluster.etcdctl("get", "/", "-w", "json"))["header"]["revision"]
        api.delete(b"/config/", 30, end=b"/config0")
        for key in other_keys:
            api.delete(key, 30)
        if with_etcdtui:
            took = seconds(command, *ETCDTUI, "undelete", "/config/", "--endpoints", url, "--yes")
        else:
            took = seconds(command, sys.executable, "-c", SCRIPT, revision, *etcdctl(url))
        restored = api.read_range(b"/config/", b"/config0", 30).keys
        assert [(kv.key, kv.value) for kv in restored] == [(key, VALUE) for key in keys]
        return took

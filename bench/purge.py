"""The duration of a purge without other writers. Every measurement gets a new member that syncs to disk.

Both sides save the keys durably, and then delete the unchanged keys. The peer reads all keys with
one request, shows no review and does not pause.
"""

import sys
import tempfile
from collections.abc import Iterator
from contextlib import closing
from functools import partial
from pathlib import Path

from bench.measure import ETCDTUI, Row, command, etcdctl, interleave, seconds
from etcdtui.etcd.rpc import dial
from etcdtui.providers.endpoints import target
from tests.support.etcd import raise_alarm, running
from tests.support.keys import QUICK, fill

SCRIPT = """
import base64, json, os, subprocess, sys
path, *etcdctl = sys.argv[1:]
saved = subprocess.check_output([*etcdctl, "get", "/flood/", "--prefix", "-w", "json"])
with open(path, "wb") as file:
    file.write(saved)
    file.flush()
    os.fsync(file.fileno())
quote = lambda text: json.dumps(base64.b64decode(text).decode())
keys = [(quote(kv["key"]), kv["mod_revision"]) for kv in json.loads(saved)["kvs"]]
for first in range(0, len(keys), 128):
    batch = keys[first : first + 128]
    compares = "".join(f'mod({key}) = "{revision}"\\n' for key, revision in batch)
    deletes = "".join(f"del {key}\\n" for key, _ in batch)
    subprocess.run([*etcdctl, "txn"], input=f"{compares}\\n{deletes}\\n\\n", text=True, check=True)
"""


def run(root: Path, quick: bool) -> Iterator[Row]:
    count, rounds = (1000, 1) if quick else (50_000, 3)
    peer = "a script that saves the keys, then `etcdctl txn`, 128 keys each"
    for alarm in ("", "NOSPACE"):
        sides = (partial(_purge, root, count, alarm, with_etcdtui=is_ours) for is_ours in (True, False))
        work = f"purge {count:,} keys" + (f" under a {alarm} alarm" if alarm else " without other writers")
        yield Row(work, peer, "s", 1.5, *interleave(*sides, rounds))


def _purge(root: Path, count: int, alarm: str, *, with_etcdtui: bool) -> float:
    with (
        tempfile.TemporaryDirectory(dir=root) as directory,
        running(Path(directory), 1, extra=QUICK[:1]) as cluster,
        closing(dial(target(url := cluster.urls[0]))) as api,
    ):
        fill(cluster, ((b"/flood/%07d" % number, b"x" * 200) for number in range(count)))
        if alarm:
            raise_alarm(url, api.status(30).member_id, alarm)
        if with_etcdtui:
            took = seconds(command, *ETCDTUI, "purge", "/flood/", "--endpoints", url, "--yes")
        else:
            took = seconds(command, sys.executable, "-c", SCRIPT, f"{directory}/saved", *etcdctl(url))
        assert api.read_range(b"/flood/", b"/flood0", 30, count_only=True).count == 0
        return took

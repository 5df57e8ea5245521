"""The peak memory of `undelete --from`, for the file that a purge of Kubernetes Secrets has saved."""

import json
import tempfile
import time
import uuid
from collections.abc import Iterator
from contextlib import closing
from functools import partial
from pathlib import Path

from bench.measure import Row, interleave, peak_memory
from etcdtui.etcd.rpc import dial
from etcdtui.etcd.values import KeyValue, prefix_range
from etcdtui.ops.shared.keys import deleted_keys
from etcdtui.providers.endpoints import target
from tests.support.etcd import running
from tests.support.keys import QUICK

PREFIX = "/registry/secrets/ci/"


def run(root: Path, quick: bool) -> Iterator[Row]:
    large, small = (5000, 500) if quick else (500_000, 50_000)
    sides = (partial(_restore, _save(root, count), count) for count in (large, small))
    work = f"peak memory of undelete for {large:,} objects"
    # Unlike a time, the peak does not depend on the load, so one round is enough.
    yield Row(work, f"itself, with {small:,}", "MB", 1.5, *interleave(*sides, 1))


def _object(kind: str, **metadata: str) -> bytes:
    metadata["uid"] = str(uuid.uuid4())
    body = {"apiVersion": "v1", "kind": kind, "metadata": metadata, "data": {"token": "x" * 400}}
    return json.dumps(body).encode()


def _save(root: Path, count: int) -> Path:
    def secret(revision: int) -> KeyValue:
        value = _object("Secret", name=(name := f"job-{revision:07}"), namespace="ci")
        return KeyValue(f"{PREFIX}{name}".encode(), value, revision, revision, 1, 0)

    file, origin = root / f"{count}.keys", deleted_keys.DeletionOrigin("1", count, time.time(), "purge")
    deleted_keys.save(file, origin, map(secret, range(1, count + 1)))
    return file


def _restore(file: Path, count: int) -> float:
    with (
        tempfile.TemporaryDirectory(dir=file.parent) as directory,
        running(Path(directory), 1, extra=QUICK) as cluster,
        closing(dial(target(url := cluster.urls[0]))) as api,
    ):
        api.put(b"/registry/namespaces/ci", _object("Namespace", name="ci"), 30)
        _, peak = peak_memory("undelete", PREFIX, "--from", file, "--endpoints", url, "--yes")
        assert api.read_range(*prefix_range(PREFIX.encode()), 30, count_only=True).count == count
        return peak

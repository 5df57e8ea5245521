"""Feeds mutated copies of a real data directory to our readers of the WAL, bbolt and ``.snap`` formats.

``python -m tests.salvage.fuzz --minutes 10`` fails on an unexpected exception, a hang or 2 GB of memory.
"""

import argparse
import contextlib
import faulthandler
import itertools
import random
import resource
import tempfile
import time
import traceback
from pathlib import Path

import google_crc32c

from etcdtui.errors import EtcdtuiError, NodeError
from etcdtui.etcd.salvage.read_wal import _records
from etcdtui.etcd.salvage.rescue import rescue
from etcdtui.etcd.storage.wal import frame_of
from etcdtui.ops.shared.backups.snapshots import snapshot_status
from etcdtui.ops.shared.recovery.member_files import find_files
from etcdtui.providers.offline.data_dir import LocalFiles, inspect
from tests.salvage.damage import PAGE
from tests.salvage.samples import Writer
from tests.salvage.trial import read_values
from tests.support.aged_state import Gateway
from tests.support.etcd import running

_EXTREMES = (b"\0", b"\1", b"\2", b"\xff", b"\xff\xff\xff\x7f", b"\xff" * 8, b"\xff" * 9 + b"\1", bytes(8))


def no_etcd(version):
    raise NodeError("no etcd")


def make_input(root):
    """Return the content of a small member's files by name. The WAL is a list of records."""
    flags = ["--enable-v2", "--bcrypt-cost=4", "--snapshot-count=40"]
    with running(root / "c", 1, "3.5", extra=flags, heartbeat_ms=10, election_ms=100) as cluster:
        writer = Writer(cluster.urls[0], random.Random(1)).connect()
        with writer.channel:
            writer.write(35)
            writer.compact()
            writer.enable_auth(cluster)
            Gateway(cluster.urls[0]).v2("PUT", "/pg/status", value="1")
            writer.write(10)
    member = cluster.procs[0].data_dir / "member"
    files = {f"snap/{path.name}": path.read_bytes() for path in member.glob("snap/*")}
    files["snap/db"] = files["snap/db"].rstrip(b"\0")
    files["snap/db"] += bytes(-len(files["snap/db"]) % PAGE)
    (path,) = member.glob("wal/*.wal")
    with path.open("rb") as stream:
        files[f"wal/{path.name}"] = [record[:2] for record in _records(stream.fileno(), 1 << 20)]
    return files


def _mutated(generator, data, counts):
    data = bytearray(data)
    for _ in range(generator.choice(counts) if data else 0):
        # Most of the structure is at the start of a page or a record.
        at = generator.randrange(0, len(data), PAGE) + generator.randrange(
            generator.choice((16, 64, 700, PAGE))
        )
        at, source = at % len(data), generator.randrange(0, len(data), 8)
        flipped = bytes([data[at] ^ 1 << generator.randrange(8)])
        new = generator.choice((flipped, generator.choice(_EXTREMES), data[source : source + 16]))
        data[at : at + len(new)] = new
    return bytes(data)


def check(files, seed, work):
    """Run all readers on one mutation. They may only fail with a message."""
    generator = random.Random(seed)
    for name, content in files.items():
        if isinstance(content, list):
            # With valid checksums, the mutations reach the decoders of entries and requests.
            frames, checksum, counts = [], 0, generator.choice(([0], [0] * 30 + [1]))
            for kind, data in content:
                data = _mutated(generator, data, counts)
                frames.append(frame_of(kind, data, checksum := google_crc32c.extend(checksum, data)))
            content = b"".join(frames) + bytes(PAGE)
        content = _mutated(generator, content, (0, 1, 4, 30))
        (work / "member" / name).parent.mkdir(parents=True, exist_ok=True)
        size = generator.randrange(len(content)) if generator.random() < 0.1 else None
        (work / "member" / name).write_bytes(content[:size])
    for read in (
        lambda: inspect("n1", LocalFiles(work), wal_members=True),
        lambda: read_values(work),
        lambda: snapshot_status(work / "member/snap/db", copies=True),
    ):
        with contextlib.suppress(EtcdtuiError):
            read()
    try:
        rescued = rescue(find_files(work), work / "out.db", no_etcd)
    except NodeError as error:
        assert "no key is readable" in error.message
    else:
        assert len(read_values(work / "out.db")) <= rescued.keys


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--minutes", type=float, default=10, help="of CPU time")
    minutes, failures = parser.parse_args().minutes, set()
    with tempfile.TemporaryDirectory() as directory:
        files = make_input(Path(directory))
        resource.setrlimit(resource.RLIMIT_DATA, (2 << 30, 2 << 30))
        for seed in itertools.takewhile(lambda _: time.process_time() < 60 * minutes, itertools.count()):
            faulthandler.dump_traceback_later(60, exit=True)
            try:
                check(files, seed, Path(directory))
            except Exception as error:  # noqa: BLE001  # each place is reported once, and the run continues
                if (place := str(traceback.extract_tb(error.__traceback__)[-2:])) not in failures:
                    failures.add(place)
                    print(f"seed {seed}: {traceback.format_exc(-3)}", flush=True)
    print(f"{seed + 1} inputs, {len(failures)} distinct failures")
    return int(bool(failures))


if __name__ == "__main__":
    raise SystemExit(main())

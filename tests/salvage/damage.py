"""Seeded damage to a copy of a data directory."""

from __future__ import annotations

import os
import struct

PAGE = 4096


def _database(data_dir):
    return data_dir / "member/snap/db"


def _wal(data_dir):
    return max(data_dir.glob("member/wal/*.wal"))


def _used_pages(path):
    with path.open("rb") as stream:
        return -(-len(stream.read(8 << 20).rstrip(b"\0")) // PAGE)


def _write(path, offset, data):
    with path.open("r+b") as stream:
        os.pwrite(stream.fileno(), data, offset)


def _read(path, offset, length=PAGE):
    with path.open("rb") as stream:
        return os.pread(stream.fileno(), length, offset)


def _pages(path, random):
    pages = range(_used_pages(path))
    return [page * PAGE for page in random.sample(pages, min(len(pages), random.choice((2, 4, 16))))]


def _zero(path, random):
    for offset in _pages(path, random):
        _write(path, offset, bytes(PAGE))


def _overwrite(path, random):
    for offset in _pages(path, random):
        _write(path, offset, random.randbytes(PAGE))


def _swap(path, random):
    offsets = _pages(path, random)
    for one, other in zip(offsets[::2], offsets[1::2], strict=False):
        first, second = _read(path, one), _read(path, other)
        _write(path, one, second)
        _write(path, other, first)


def _truncate(path, random):
    os.truncate(path, random.randrange(_used_pages(path) * PAGE))


def _tear_meta(path, random):
    newest = max((0, PAGE), key=lambda offset: struct.unpack("<Q", _read(path, offset + 64, 8)))
    _write(path, newest + random.randrange(24, 72), random.randbytes(32))


def _flip_bits(path, random):
    for page in _pages(path, random):
        offset = page + random.randrange(PAGE)
        _write(path, offset, bytes(byte ^ 1 << random.randrange(8) for byte in _read(path, offset, 1)))


def _remove_raft_snapshots(data_dir, _):
    for path in data_dir.glob("member/snap/*.snap"):
        path.unlink()


def _both(data_dir, random):
    random.choice((_zero, _overwrite, _swap, _truncate))(_database(data_dir), random)
    random.choice((_zero, _overwrite, _swap, _truncate))(_wal(data_dir), random)


def _on(file, change):
    return lambda data_dir, random: change(file(data_dir), random)


KINDS = {
    "database: zeroed pages": _on(_database, _zero),
    "database: overwritten pages": _on(_database, _overwrite),
    "database: swapped pages": _on(_database, _swap),
    "database: torn meta page": _on(_database, _tear_meta),
    "database: both meta pages zeroed": _on(_database, lambda path, _: _write(path, 0, bytes(2 * PAGE))),
    "database: truncated": _on(_database, _truncate),
    "database: missing": _on(_database, lambda path, _: path.unlink()),
    "WAL: zeroed pages": _on(_wal, _zero),
    "WAL: overwritten pages": _on(_wal, _overwrite),
    "WAL: swapped pages": _on(_wal, _swap),
    "WAL: truncated": _on(_wal, _truncate),
    "WAL: missing": _on(_wal, lambda path, _: path.unlink()),
    "database and WAL": _both,
}
ALL_KINDS = {
    **KINDS,
    "database: flipped bits": _on(_database, _flip_bits),
    "WAL: flipped bits": _on(_wal, _flip_bits),
    "WAL: first page zeroed": lambda data_dir, _: _write(
        min(data_dir.glob("member/wal/*.wal")), 0, bytes(PAGE)
    ),
    "raft snapshots: missing": _remove_raft_snapshots,
    "none": lambda *_: None,
}
"""`KINDS`, and further kinds for aged stores."""

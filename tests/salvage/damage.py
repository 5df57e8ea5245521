"""Seeded damage to a copy of a data directory."""

import os
import struct

PAGE = 4096
BRANCH = 1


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


def used_pages(data):
    """Return the offset, type and element count of each page of the last transaction, the root first."""
    _, root = max(
        struct.unpack_from("<Q", data, at + 64) + struct.unpack_from("<Q", data, at + 32) for at in (0, PAGE)
    )
    pages, numbers = [], [root]
    for number in numbers:
        at = number * PAGE
        kind, count = struct.unpack_from("<HH", data, at + 8)
        pages.append((at, kind, count))
        for element in range(at + 16, at + 16 + 16 * count, 16):
            flags, begin, size, _ = struct.unpack_from("<IIII", data, element)
            if kind == BRANCH:
                numbers += struct.unpack_from("<Q", data, element + 8)
            elif flags:
                numbers += filter(None, struct.unpack_from("<Q", data, element + begin + size))
    return pages


def _in_header(data, random):
    return random.choice(used_pages(data))[0] + random.choice((0, 8, 10, 10, 10, 11, 12))


def _any_element(data, random):
    at, kind, count = random.choice([page for page in used_pages(data) if page[2]])
    return at + 16 + 16 * random.randrange(count), kind


def _in_element(data, random):
    return _any_element(data, random)[0] + random.choice((0, 4, 8, 12)) + random.choice((0, 0, 1))


def _in_revision(data, random):
    element, kind = _any_element(data, random)
    begin, size = struct.unpack_from("<II", data, element + 4 * (kind != BRANCH))
    return element + begin + min(size - 1, random.choice((6, 7, 7, 8, 16, 17)))


def _in_root_page(data, random):
    at = used_pages(data)[0][0]
    return at + random.randrange(len(data[at : at + PAGE].rstrip(b"\0")))


def _flip_one_bit(choose):
    def flip(path, random):
        offset = choose(data := path.read_bytes(), random)
        _write(path, offset, bytes([data[offset] ^ 1 << random.randrange(8)]))

    return _on(_database, flip)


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
STRUCTURE_KINDS = {
    "database: one bit in a page header": _flip_one_bit(_in_header),
    "database: one bit in an offset or size": _flip_one_bit(_in_element),
    "database: one bit in a revision": _flip_one_bit(_in_revision),
    "database: one bit in the root page": _flip_one_bit(_in_root_page),
}
ALL_KINDS = {
    **KINDS,
    **STRUCTURE_KINDS,
    "database: flipped bits": _on(_database, _flip_bits),
    "WAL: flipped bits": _on(_wal, _flip_bits),
    "WAL: first page zeroed": lambda data_dir, _: _write(
        min(data_dir.glob("member/wal/*.wal")), 0, bytes(PAGE)
    ),
    "raft snapshots: missing": _remove_raft_snapshots,
    "none": lambda *_: None,
}
"""`KINDS`, and further kinds for aged stores."""

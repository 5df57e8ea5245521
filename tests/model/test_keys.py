"""The key space as a prefix tree, and usage and write counts per prefix."""

import pytest

from etcdtui.model.views.key_tree import (
    Entry,
    Size,
    Usage,
    UsageTree,
    WriteCount,
    child_of,
    ordered,
    parent_of,
)


@pytest.mark.parametrize(
    ("key", "prefix", "child"),
    [
        (b"/registry/pods/a", b"", b"/registry/"),
        (b"/registry/pods/a", b"/registry/", b"/registry/pods/"),
        (b"/registry/pods/a", b"/registry/po", b"/registry/pods/"),
        (b"/registry/pods/a", b"/registry/pods/", b""),
        (b"plain", b"", b""),
        (b"a/b", b"", b"a/"),
        (b"/", b"", b""),
        (b"a//b", b"a/", b""),
    ],
)
def test_child_of(key: bytes, prefix: bytes, child: bytes) -> None:
    assert child_of(key, prefix) == child


def test_parent_chain_ends_at_the_empty_prefix() -> None:
    way = [b"/registry/pods/default/"]
    while way[-1]:
        way.append(parent_of(way[-1]))
    assert way[1:] == [b"/registry/pods/", b"/registry/", b""]
    assert parent_of(b"a/") == b""


def test_dominant_child_prefix_replaces_its_parent_in_the_ranking() -> None:
    tree = UsageTree()
    for number in range(100):
        tree.add(b"/registry/pods/ns%d/%d" % (number % 2, number), 10)
    tree.add(b"/registry/big", 5000)
    assert tree.total == Usage(101, 6000)
    assert tree.biggest(3) == [
        (b"/registry/", Usage(101, 6000)), (b"/registry/pods/", Usage(100, 1000)),
        (b"/registry/pods/ns0/", Usage(50, 500)),
    ]  # fmt: skip
    assert tree.biggest(1, by_keys=True) == [(b"/registry/pods/", Usage(100, 1000))]


def test_writes_are_counted_by_prefix_and_writer() -> None:
    count = WriteCount()
    for number in range(3):
        count.add(b"/a/%d" % number, 10, False, "kubelet")
    count.add(b"/a/0", 4, True)
    count.add(b"/b/0", 1, False)
    assert count.total == 5
    first, second = count.most(5)
    assert (first.prefix, first.puts, first.deletes, first.bytes, first.managers) == (
        b"/a/",
        3,
        1,
        34,
        ("kubelet",),
    )
    assert second.prefix == b"/b/"


def test_entries_can_be_sorted_by_name_keys_or_size() -> None:
    entries = [Entry(b"b/", 5, is_prefix=True), Entry(b"a", 1), Entry(b"c/", 9, is_prefix=True)]
    sizes = {b"a": Size(100), b"b/": Size(7), b"c/": Size(8)}
    assert [[e.key for e in ordered(entries, order, sizes)] for order in ("name", "keys", "size")] == [
        [b"a", b"b/", b"c/"], [b"c/", b"b/", b"a"], [b"a", b"c/", b"b/"],
    ]  # fmt: skip

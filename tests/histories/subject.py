"""Runs etcdtui's comparison on a pair, without a provider."""

import contextlib

from etcdtui.etcd.access import Target
from etcdtui.etcd.rpc import dial
from etcdtui.model.unknown import attempt
from etcdtui.ops.shared.copies.comparison import compare
from etcdtui.ops.shared.copies.stores import Directory, Serving, Snapshot
from etcdtui.providers.offline.data_dir import LocalFiles
from etcdtui.providers.offline.recent_writes import read_copy

OWN_KEYS = frozenset({b"/etcdtui/lock"})


def directory(path):
    files = LocalFiles(path)
    copy = attempt(lambda: read_copy(path.name, files, OWN_KEYS))
    return Directory(path.name, copy, lambda: contextlib.nullcontext(files))


def compare_serving(pair):
    url = pair.kept_url
    with contextlib.closing(dial(Target(url, url.split("://")[-1]))) as api:
        return compare(directory(pair.copy_dir), Serving(api, lambda: directory(pair.kept_dir)), OWN_KEYS)


def compare_stopped(pair):
    return compare(directory(pair.copy_dir), directory(pair.kept_dir), OWN_KEYS)


def compare_snapshot(pair):
    """Compare as the end of a restore does."""
    with pair.kept_snapshot().open("rb") as stream:
        return compare(directory(pair.copy_dir), Snapshot(stream, OWN_KEYS), OWN_KEYS)

"""Keeps a temporary copy of a member's database on this machine."""

import contextlib
import shutil
import tempfile
from collections.abc import Iterable, Iterator

from etcdtui import paths
from etcdtui.errors import NodeError, os_errors
from etcdtui.etcd.api import EtcdReader
from etcdtui.etcd.storage.database import File, UncachedFile
from etcdtui.model.state.space import WAL_SEGMENT_BYTES, time_for
from etcdtui.model.text import si_bytes
from etcdtui.providers.progress import report_progress

_TIMEOUT = 600.0
_QUIET_BYTES = 4 << 20
"""A smaller database arrives too quickly to report progress."""


def snapshot_of(api: EtcdReader, size: int) -> contextlib.AbstractContextManager[File]:
    """Read the database through etcd's API, which needs neither a shell nor access to its files."""
    return downloaded(api.snapshot(_TIMEOUT + time_for(size)), size)


@contextlib.contextmanager
def downloaded(chunks: Iterable[bytes], size: int) -> Iterator[File]:
    """Yield a file without a name, so that a kill leaves no keys behind. Raises NodeError or EtcdError."""
    # /tmp is often small and in memory.
    folder = paths.cache_dir()
    hint = f"a copy of the database needs {si_bytes(size)} there"
    with os_errors(NodeError, folder, hint):
        folder.mkdir(parents=True, exist_ok=True, mode=0o700)
        # An etcd may share this disk.
        if (free := shutil.disk_usage(folder).free) < size + 2 * WAL_SEGMENT_BYTES:
            raise NodeError(f"{folder} has only {si_bytes(free)} free", hint)

        with tempfile.TemporaryFile(dir=folder) as stream:
            for chunk in chunks:
                stream.write(chunk)
                if size > _QUIET_BYTES:
                    report_progress(f"reading the database: {si_bytes(size)}", stream.tell(), size)
            stream.flush()
            yield UncachedFile(stream)

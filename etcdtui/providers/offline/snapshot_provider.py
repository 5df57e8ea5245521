"""Presents a snapshot file, or a stopped member's data directory, as a read-only cluster."""

from collections.abc import Callable, Iterator
from typing import cast

from etcdtui.errors import Refused
from etcdtui.etcd.access import Target
from etcdtui.etcd.api import EtcdWriter
from etcdtui.etcd.storage.snapshot_file import SnapshotFile
from etcdtui.etcd.values import HashKv, KeyPage, KeyValue, MetricsResponse, Watch
from etcdtui.model.cluster import Alarm, EndpointStatus, Member
from etcdtui.providers.base import Provider
from etcdtui.providers.parts.reading import Observer

_MEMBER = 1
_URL = "file:"


class SnapshotEndpoint:
    """Implements the methods of `etcdtui.etcd.api.EtcdReader` that a file can support."""

    def __init__(self, file: SnapshotFile) -> None:
        self._file = file
        self.target = Target(_URL, _URL)

    def status(self, _timeout: float) -> EndpointStatus:
        size = self._file.path.stat().st_size
        return EndpointStatus(0, _MEMBER, self._file.revision, 0, "", size, _MEMBER, 0)

    def member_list(self, _timeout: float, *, linearizable: bool = False) -> tuple[Member, ...]:  # noqa: ARG002
        return ()

    def alarms(self, _timeout: float) -> tuple[Alarm, ...]:
        return ()

    def get(self, key: bytes, timeout: float, *, serializable: bool = False) -> KeyValue | None:
        keys = self.read_range(key, b"", timeout, limit=1, serializable=serializable).keys
        return keys[0] if keys else None

    def read_range(
        self,
        start: bytes,
        end: bytes,
        _timeout: float,
        *,
        limit: int = 0,
        revision: int = 0,
        serializable: bool = False,  # noqa: ARG002
        keys_only: bool = False,
        count_only: bool = False,
    ) -> KeyPage:
        """Return keys like etcd's Range. Raises Refused for a compacted or future revision."""
        if revision and revision < self._file.compacted:
            raise Refused("compacted", details="mvcc: required revision has been compacted")
        if revision > self._file.revision:
            raise Refused("not reached", details="mvcc: required revision is a future revision")
        page = self._file.page(start, end, 0 if count_only else limit or -1, revision)
        # Leases only exist in a running cluster.
        keys = [kv._replace(value=b"" if keys_only else kv.value, lease=0) for kv in page.keys]
        return KeyPage(keys, page.count, page.more, page.revision)

    def watch(self, *_args: object, **_options: object) -> Watch:
        raise Refused("a snapshot file cannot be watched")

    def lease_ttl(self, _lease: int, _timeout: float) -> int:
        return -1

    def hash_kv(self, _timeout: float, *, revision: int = 0) -> HashKv:  # noqa: ARG002
        raise Refused("a snapshot file has no hash")

    def snapshot(self, _timeout: float) -> Iterator[bytes]:
        raise Refused("this is already a snapshot")

    def auth_is_on(self, _timeout: float) -> bool:
        return False

    def user_names(self, _timeout: float) -> tuple[str, ...]:
        return ()

    def user_roles(self, _name: str, _timeout: float) -> tuple[str, ...]:
        return ()

    def metrics(self, _timeout: float) -> MetricsResponse:
        raise Refused("a snapshot file has no metrics")

    def v2_keys(self, _timeout: float) -> tuple[str, ...]:
        return ()

    def v2_values(self, _directory: str, _timeout: float) -> dict[str, str]:
        return {}

    def v2_store(self, _timeout: float) -> None:
        return None

    def http_request(self, _path: str, _body: bytes | None, _timeout: float) -> tuple[int, str]:
        raise Refused("a snapshot file has no HTTP API")

    def certificate(self, _timeout: float) -> bytes:
        return b""

    def on_disconnect(self, callback: Callable[[], None]) -> None:
        """Do nothing: there is no connection."""

    def close(self) -> None:
        """Do nothing: the provider closes the file."""


class SnapshotProvider(Provider):
    """A provider that serves a database file instead of a cluster."""

    kind = "file"
    observer = Observer()

    def __init__(self, file: SnapshotFile) -> None:
        self.name = file.path.name
        self._file = file

    def seeds(self) -> tuple[str, ...]:
        return (_URL,)

    def dial(self, _url: str) -> EtcdWriter:
        """Return an endpoint for the file. It has no write methods, because the session is read-only."""
        return cast("EtcdWriter", SnapshotEndpoint(self._file))

    def close(self) -> None:
        self._file.close()

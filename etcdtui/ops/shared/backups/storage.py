"""Reads and writes objects: the files of a directory, or the objects of a bucket through obstore.

An object is written completely or not at all. Only a few parts of it are in memory at a time.
"""

import contextlib
import inspect
import os
import queue
import re
from collections.abc import Callable, Generator, Iterator
from concurrent.futures import Future, wait
from datetime import timedelta
from functools import partial
from pathlib import Path
from typing import Any, NamedTuple, Protocol

from etcdtui.debug_log import logger, suppress, timed
from etcdtui.errors import UsageError
from etcdtui.model.text import sanitize
from etcdtui.ops.shared.backups import credentials, snapshots
from etcdtui.ops.shared.backups.address import BucketAddress, is_address, parse
from etcdtui.ops.shared.backups.snapshots import SnapshotError
from etcdtui.paths import install_command
from etcdtui.tasks import Tasks
from etcdtui.user_files import user_path

try:
    import obstore.store
except ImportError:
    obstore = None

Write = Callable[[bytes], None]
"""Takes the next chunk of an object."""


class NotFound(SnapshotError):
    """The object does not exist."""


class StorageDenied(SnapshotError):
    """The user or account lacks a permission."""


class Storage(Protocol):
    """The objects in one folder. All methods raise SnapshotError."""

    def __str__(self) -> str:
        """Return the address, with a trailing slash."""

    def sizes(self) -> dict[str, int]:
        """Return the size in bytes of every object, by name."""

    def read(self, name: str, start: int, length: int) -> bytes:
        """Return a byte range of an object; fewer bytes at its end."""

    def blocks(self, name: str) -> Iterator[bytes]:
        """Yield an object in chunks."""

    def create(self, name: str, data: bytes) -> None:
        """Write a small object, unless it exists."""

    def replace(self, name: str, data: bytes) -> None:
        """Write a small object."""

    def upload(self, name: str, expected: int) -> contextlib.AbstractContextManager[Write]:
        """Write a large object. It appears only if the context exits without an error."""

    def delete(self, name: str) -> None:
        """Delete an object, if it exists."""


def open_storage(location: str) -> Storage:
    """Return the storage at an address or in a directory. Raises UsageError."""
    if is_address(location):
        return Bucket(parse(location))
    return Directory(user_path(location).absolute())


# -- a directory ------------------------------------------------------------------------------


@contextlib.contextmanager
def _file_errors(subject: Path | str) -> Iterator[None]:
    """Turn an OSError into a SnapshotError that names the file."""
    try:
        yield
    except OSError as error:
        kind = {FileNotFoundError: NotFound, PermissionError: StorageDenied}.get(type(error), SnapshotError)
        raise kind(f"{subject}: {error.strerror}") from None


class Directory:
    """The files of a directory."""

    def __init__(self, path: Path) -> None:
        self.path = path

    def __str__(self) -> str:
        return f"{str(self.path).rstrip('/')}/"

    def sizes(self) -> dict[str, int]:
        with _file_errors(self.path):
            sizes = {}
            if self.path.exists():
                for file in self.path.iterdir():
                    try:
                        if not file.name.startswith(".") and file.is_file():
                            sizes[file.name] = file.stat().st_size
                    except OSError as error:
                        # Another process may have deleted the file, and a symlink can point anywhere.
                        if not isinstance(error, FileNotFoundError) and not file.is_symlink():
                            raise
            return sizes

    def read(self, name: str, start: int, length: int) -> bytes:
        with _file_errors(self.path / name), (self.path / name).open("rb") as stream:
            stream.seek(start)
            return stream.read(length)

    def blocks(self, name: str) -> Iterator[bytes]:
        return snapshots.blocks(self.path / name)

    def create(self, name: str, data: bytes) -> None:
        with _file_errors(self.path / name):
            self.path.mkdir(parents=True, exist_ok=True, mode=0o700)
            with suppress(FileExistsError), (self.path / name).open("xb") as stream:
                stream.write(data)

    def replace(self, name: str, data: bytes) -> None:
        with snapshots.atomic_writer(self.path / name, len(data), cleans_up=False) as write:
            write(data)

    def upload(self, name: str, expected: int) -> contextlib.AbstractContextManager[Write]:
        return snapshots.atomic_writer(self.path / name, expected)

    def delete(self, name: str) -> None:
        with _file_errors(f"{self.path / name}: cannot be deleted"):
            (self.path / name).unlink(missing_ok=True)


# -- a bucket ---------------------------------------------------------------------------------

_LOG = logger("storage")
_PART_BYTES = 8 << 20
"""Minimum size of an upload part. S3 accepts up to 10,000 parts."""
_PARALLEL_PARTS = 3
_BLOCK_BYTES = 1 << 20
"""etcd sends 32 KiB chunks. They are passed to the upload thread in blocks of this size."""


class _RetryPolicy(NamedTuple):
    """The retry settings for obstore. Durations are in seconds."""

    retries: int
    first_backoff: float
    request_timeout: float
    retry_timeout: float
    """No retry starts later than this after the first attempt."""


_QUICK = _RetryPolicy(2, 0.1, 30, 180)
"""Short timeouts for small requests, so that a wrong address is reported soon."""
_TRANSFER = _RetryPolicy(10, 1, 600, 840)
"""Timeouts for snapshot data. The retry timeout is the longer one, so that a part is retried even if it
fails late on a slow link. A retry reuses the signature, which S3 accepts for 900 s."""


class Bucket:
    """The objects in a bucket folder. Raises UsageError if obstore or the credentials are missing."""

    def __init__(self, address: BucketAddress) -> None:
        self.address = address
        if obstore is None:
            hint = install_command("obstore")
            raise UsageError(f"{address}: object storage needs the package obstore", hint)
        self._errors = (obstore.exceptions.BaseError, OSError, ValueError)
        self._options = credentials.options(address.cloud, os.environ)
        self._quick, self._transfer = self._client(_QUICK), self._client(_TRANSFER)

    def __str__(self) -> str:
        return str(self.address)

    def _client(self, policy: _RetryPolicy) -> Any:
        kind = {"s3": "S3Store", "gs": "GCSStore", "az": "AzureStore"}[self.address.cloud]
        backoff = {
            "init_backoff": timedelta(seconds=policy.first_backoff),
            "max_backoff": timedelta(seconds=15),
            "base": 2,
        }
        retry_timeout = timedelta(seconds=policy.retry_timeout)
        timeout = policy.request_timeout
        options = self._options | {
            "prefix": self.address.folder or None,
            "retry_config": {
                "max_retries": policy.retries,
                "backoff": backoff,
                "retry_timeout": retry_timeout,
            },
            "client_options": {**self._options["client_options"], "timeout": timedelta(seconds=timeout)},
        }
        with self._storage_errors():
            return getattr(obstore.store, kind)(self.address.bucket, **options)

    @contextlib.contextmanager
    def _storage_errors(self, name: str = "") -> Iterator[None]:
        """Turn the errors of obstore into SnapshotError."""
        try:
            yield
        except self._errors as error:
            raise self._translate(error, name) from None

    def _request(self, verb: str, name: str, call: Callable[[], Any]) -> Any:
        """Send a request from a task, so that Ctrl+C works while obstore waits for the network."""
        with timed(_LOG, f"{verb} {self.address}{name}"), contextlib.closing(Tasks("")) as tasks:
            return _wait_for(tasks.submit("storage", call))

    def _translate(self, error: BaseException, name: str) -> SnapshotError:
        subject = f"{self.address}{sanitize(name)}"
        text = _error_text(error)
        code = next(iter(re.findall(r"(?:<Code>|\(code: )(\w+)", text)), "")
        for pattern, kind, message, hint in _KNOWN_ERRORS:
            if re.search(pattern, code or text):
                reason = message.format(bucket=self.address.bucket, code=code).removesuffix(" ()")
                return kind(f"{subject}: {reason}", hint)
        if code:
            message = "".join(re.findall(r"<Message>([^<]*)</Message>", text)[:1])
            hint = _CHECKSUM_HINT if "checksum" in message.lower() else ""
            return SnapshotError(f"{subject}: {code}: {sanitize(message, 200)}", hint)
        if status := re.search(r"status code: (\d{3}[\w ]*)", text):
            return SnapshotError(f"{subject}: the server answered {status[1].strip()}")
        # The query string of a URL can contain a signature.
        line = re.sub(r"\?\S*", "", text.splitlines()[0] if text else type(error).__name__)
        return SnapshotError(f"{subject}: {sanitize(line, 200)}")

    def sizes(self) -> dict[str, int]:
        with self._storage_errors():
            try:
                listing = self._request("list", "", lambda: obstore.list_with_delimiter(self._quick))
                objects = listing["objects"]
            except self._errors as error:
                if not re.search(_INVALID_KEY, _error_text(error)):
                    raise
                # obstore rejects a whole listing that has a key such as prod//x or prod/./x. These keys sort
                # before "0", and our names start with a hex digit. Only a recursive listing takes an offset.
                objects = self._request("list", "", lambda: obstore.list(self._quick, offset="0").collect())
        sizes = {entry["path"].removeprefix(self.address.folder): entry["size"] for entry in objects}
        return {name: size for name, size in sizes.items() if name and "/" not in name}

    def read(self, name: str, start: int, length: int) -> bytes:
        with self._storage_errors(name):
            try:
                data = self._request(
                    "get",
                    name,
                    lambda: obstore.get_range(self._quick, name, start=start, length=length),
                )
            except self._errors as error:
                # The answer for an empty object.
                if re.search(r"<Code>InvalidRange<|status code: 416", _error_text(error)):
                    return b""
                raise
            return bytes(data)

    def blocks(self, name: str) -> Iterator[bytes]:
        with self._storage_errors(name):
            size = self._request("head", name, lambda: obstore.head(self._quick, name))["size"]
            # One request per block, because a single request for everything would hit the timeout.
            for start in range(0, size, _PART_BYTES):
                span = {"start": start, "length": min(_PART_BYTES, size - start)}
                get = partial(obstore.get_range, self._transfer, name, **span)
                yield bytes(self._request("get", name, get))

    def create(self, name: str, data: bytes) -> None:
        exists = (obstore.exceptions.AlreadyExistsError, obstore.exceptions.PreconditionError)
        with self._storage_errors(name), suppress(*exists):
            self._request("put", name, lambda: obstore.put(self._quick, name, data, mode="create"))

    def replace(self, name: str, data: bytes) -> None:
        with self._storage_errors(name):
            self._request("put", name, lambda: self._put(name, data))

    def _put(self, name: str, data: bytes | Generator[bytes], **options: Any) -> None:
        """Write an object. If the server does not support checksums, continue without them."""
        try:
            obstore.put(self._transfer, name, data, **options)
        except self._errors as error:
            if "checksum_algorithm" not in self._options or not _rejects_checksums(_error_text(error)):
                raise
            del self._options["checksum_algorithm"]
            self._quick, self._transfer = self._client(_QUICK), self._client(_TRANSFER)
            if not isinstance(data, bytes) and inspect.getgeneratorstate(data) != inspect.GEN_CREATED:
                # Some of the stream is consumed, so only the next upload can succeed.
                raise
            obstore.put(self._transfer, name, data, **options)

    @contextlib.contextmanager
    def upload(self, name: str, expected: int) -> Iterator[Write]:
        options = {"chunk_size": max(_PART_BYTES, expected // 5000), "max_concurrency": _PARALLEL_PARTS}
        with self._storage_errors(name), timed(_LOG, f"upload {self.address}{name}"):
            upload = _UploadThread(lambda blocks: self._put(name, blocks, use_multipart=True, **options))
            try:
                yield upload.write
                upload.finish()
            except BaseException:
                upload.abort()
                raise

    def delete(self, name: str) -> None:
        with self._storage_errors(name), suppress(FileNotFoundError):
            self._request("delete", name, lambda: obstore.delete(self._quick, name))


def _error_text(error: BaseException) -> str:
    """Return the message of an obstore error without its debug dump, which lists all settings."""
    return str(error).partition("Debug source")[0]  # text of obstore


def _rejects_checksums(text: str) -> bool:
    """Return whether an error for an unconditional write can mean that checksums are not supported."""
    return re.search(r"(?is)not ?implemented|^(?=.*checksum).*(unsupported|not ?supported)", text) is not None


_INVALID_KEY = r"contained empty path segment|Error parsing Path"
_CHECKSUM_HINT = "Object Lock needs checksums; AWS_REQUEST_CHECKSUM_CALCULATION=when_required turns them off"
_KNOWN_ERRORS = (
    # The pattern for the error code or text, the exception, its message, its hint.
    (r"^(NoSuchBucket|ContainerNotFound)$", SnapshotError, "the bucket {bucket} does not exist",
     "create it, or correct the address"),
    (r"^(RequestTimeTooSkewed|RequestExpired)$", SnapshotError,
     "the server rejects the request time ({code})", "set this machine's clock"),
    (r"^(InvalidAccessKeyId|SignatureDoesNotMatch|InvalidToken|ExpiredToken|AuthenticationFailed)$",
     SnapshotError, "the credentials are refused ({code})",
     "check the credentials that the cloud's own CLI uses, such as AWS_PROFILE"),
    (r"^(AccessDenied|AllAccessDisabled|Authorization(Permission|Failure|Resource)\w*)$|lacked the necessary",
     StorageDenied, "not permitted ({code})",
     "the account must list, read and write objects there; retention must also delete them"),
    (r"^((Permanent|Temporary)Redirect|AuthorizationHeaderMalformed|IllegalLocationConstraintException)$"
     r"|redirect without LOCATION|error following redirect",
     SnapshotError, "the bucket {bucket} is in another region", "set AWS_REGION to the bucket's region"),
    (r"^(XMinioStorageFull|QuotaExceeded|InsufficientStorage)\w*$", SnapshotError,
     "the storage is full ({code})", "free some space"),
    (r"^(NoSuchKey|BlobNotFound)$|^Object at location .* not found", NotFound, "there is no such object",
     "etcdtui snapshot list shows the snapshots"),
    (r"^IncompleteBody$", SnapshotError, "the upload was cut off ({code})", "the server's disk may be full"),
    (r"HTTP client error: builder error", SnapshotError, "there are no usable CA certificates",
     "install ca-certificates, and check AWS_CA_BUNDLE"),
    (r"HTTP error: error sending request|Connect", SnapshotError, "the server cannot be reached",
     "check the network, and AWS_ENDPOINT_URL if the server is not Amazon's"),
    (r"(?i)timed out|^\w*Timeout$", SnapshotError, "the request timed out", "try again"),
)  # fmt: skip


def _wait_for(future: Future[Any]) -> Any:
    while not future.done():
        wait([future], 0.5)
    return future.result()


class _UploadThread:
    """Passes written chunks to a thread that uploads them, so that Ctrl+C works during an upload."""

    def __init__(self, send: Callable[[Generator[bytes]], None]) -> None:
        self._queue: queue.Queue[bytes | None] = queue.Queue(4)
        self._buffer = bytearray()
        self._tasks = Tasks("")
        self._upload = self._tasks.submit("upload", lambda: send(self._blocks()))

    def _blocks(self) -> Generator[bytes]:
        while (block := self._queue.get()) is not None:
            yield block
        if self._tasks.closed.is_set():
            raise ValueError("aborted")

    def write(self, chunk: bytes) -> None:
        """Add a chunk. Raises the error of the upload, if it has failed."""
        self._buffer += chunk
        if len(self._buffer) >= _BLOCK_BYTES:
            self._enqueue(bytes(self._buffer))
            self._buffer.clear()

    def _enqueue(self, block: bytes | None) -> None:
        while not self._upload.done():
            with contextlib.suppress(queue.Full):
                self._queue.put(block, timeout=0.5)
                return
        self._upload.result()

    def finish(self) -> None:
        """Wait until the upload is complete. Raises its error."""
        if self._buffer:
            self._enqueue(bytes(self._buffer))
        self._enqueue(None)
        _wait_for(self._upload)

    def abort(self) -> None:
        """Stop without creating the object, and wait briefly until the uploaded parts are deleted."""
        self._tasks.close()
        while not self._upload.done():
            try:
                self._queue.put_nowait(None)
                break
            except queue.Full:
                with contextlib.suppress(queue.Empty):
                    self._queue.get_nowait()
        wait([self._upload], 5)

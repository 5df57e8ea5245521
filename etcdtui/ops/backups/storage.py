"""Reads and writes objects: files of a directory, or of a bucket, by obstore.

Objects are there whole or not at all. Of what is read or written no more than a few parts are in memory.
"""

from __future__ import annotations

import contextlib
import queue
import re
import threading
from collections.abc import Callable, Iterable, Iterator
from datetime import timedelta
from importlib import import_module
from pathlib import Path
from typing import Any, Protocol

from etcdtui.errors import UsageError
from etcdtui.model.text import sanitize
from etcdtui.ops.backups import credentials, snapshots
from etcdtui.ops.backups.address import Address, is_address, parse
from etcdtui.ops.backups.snapshots import SnapshotError
from etcdtui.paths import installing

Write = Callable[[bytes], None]
"""Takes the next part of an object."""


class Storage(Protocol):
    """The objects in one folder."""

    def __str__(self) -> str:
        """Return the address, with a slash at the end."""

    def sizes(self) -> dict[str, int]:
        """Return the bytes of each object by its name. Raises SnapshotError, like all others here."""

    def read(self, name: str, start: int, length: int) -> bytes:
        """Return a part of an object, less than `length` at its end."""

    def blocks(self, name: str) -> Iterator[bytes]:
        """Yield an object in parts."""

    def create(self, name: str, data: bytes) -> bool:
        """Write a small object unless it is there; return whether that was so."""

    def replace(self, name: str, data: bytes) -> None:
        """Write a small object."""

    def upload(self, name: str, expected: int) -> contextlib.AbstractContextManager[Write]:
        """Write a large object, which is there once the context has ended without an error."""

    def delete(self, name: str) -> None:
        """Delete an object, if it is there."""


def storage(place: str) -> Storage:
    """Return what is at an address or in a directory. Raises UsageError."""
    return Bucket(parse(place)) if is_address(place) else Directory(Path(place).expanduser().absolute())


# -- a directory ------------------------------------------------------------------------------


@contextlib.contextmanager
def _naming(path: Path) -> Iterator[None]:
    """Have errors of the disk name the file."""
    try:
        yield
    except OSError as error:
        raise SnapshotError(f"{path}: {error.strerror}") from None


class Directory:
    """The files of a directory."""

    def __init__(self, path: Path) -> None:
        self.path = path

    def __str__(self) -> str:
        return f"{self.path}/"

    def sizes(self) -> dict[str, int]:
        with _naming(self.path):
            if not self.path.exists():
                return {}
            found = {}
            for each in self.path.iterdir():
                # Others may delete files meanwhile.
                with contextlib.suppress(FileNotFoundError):
                    if each.is_file() and not each.name.startswith("."):
                        found[each.name] = each.stat().st_size
            return found

    def read(self, name: str, start: int, length: int) -> bytes:
        with _naming(self.path / name), (self.path / name).open("rb") as stream:
            stream.seek(start)
            return stream.read(length)

    def blocks(self, name: str) -> Iterator[bytes]:
        return snapshots.blocks(self.path / name)

    def create(self, name: str, data: bytes) -> bool:
        with _naming(self.path / name):
            self.path.mkdir(parents=True, exist_ok=True, mode=0o700)
            try:
                with (self.path / name).open("xb") as stream:
                    stream.write(data)
            except FileExistsError:
                return False
            return True

    def replace(self, name: str, data: bytes) -> None:
        with self.upload(name, len(data)) as write:
            write(data)

    def upload(self, name: str, expected: int) -> contextlib.AbstractContextManager[Write]:
        return snapshots.replacing(self.path / name, expected)

    def delete(self, name: str) -> None:
        with _naming(self.path / name):
            (self.path / name).unlink(missing_ok=True)


# -- a bucket ---------------------------------------------------------------------------------

PART = 8 << 20
"""Bytes of a part; S3 takes up to 10,000 parts."""
_AT_ONCE = 3
"""Parts on their way at the same time."""
_BLOCK = 1 << 20
"""Bytes that are handed over at once: etcd sends 32 KiB."""


class Bucket:
    """The objects in a folder of object storage. Raises UsageError: no credentials, or obstore is missing."""

    def __init__(self, address: Address) -> None:
        self.address = address
        try:
            self._obstore: Any = import_module("obstore")
            stores: Any = import_module("obstore.store")
        except ImportError:
            hint = installing("obstore google-crc32c")
            raise UsageError(f"{address}: object storage needs the package obstore", hint) from None
        made = {"s3": stores.S3Store, "gs": stores.GCSStore, "az": stores.AzureStore}[address.cloud]
        options = credentials.environment(address.cloud)

        def store(retries: int, pause: float, seconds: float) -> Any:
            backoff = {
                "init_backoff": timedelta(seconds=pause),
                "max_backoff": timedelta(seconds=15),
                "base": 2,
            }
            more: Any = {"retry_config": {"max_retries": retries, "backoff": backoff}}
            more["client_options"] = {**options["client_options"], "timeout": timedelta(seconds=seconds)}
            with self._explained():
                return made(address.bucket, prefix=address.folder or None, **{**options, **more})

        # A wrong address is to be told soon. For a long upload, the server may start again, and a part of it
        # takes long on a slow line.
        self._store, self._patient = store(2, 0.1, 30), store(10, 1, 600)

    def __str__(self) -> str:
        return str(self.address)

    @contextlib.contextmanager
    def _explained(self, name: str = "") -> Iterator[None]:
        """Turn the errors of obstore into ours."""
        try:
            yield
        except (self._obstore.exceptions.BaseError, OSError, ValueError) as error:
            raise self._error(error, name) from None

    def _error(self, error: BaseException, name: str) -> Exception:
        if isinstance(error, SnapshotError | UsageError):
            return error
        # What follows has every setting in it, such as those of timeouts.
        text = str(error).partition("Debug source")[0]
        code = next(iter(re.findall(r"<Code>(\w+)</Code>", text)), "")
        for pattern, says, hint in _ERRORS:
            if re.search(pattern, code or text):
                what = says.format(bucket=self.address.bucket, code=code).removesuffix(" ()")
                return SnapshotError(f"{self.address}{name}: {what}", hint)
        if code:
            told = "".join(re.findall(r"<Message>([^<]*)</Message>", text)[:1])
            return SnapshotError(f"{self.address}{name}: {code}: {sanitize(told, 200)}")
        # Its first line, without signatures and the like, which may be in the query of an address.
        line = re.sub(r"\?\S*", "", text.splitlines()[0] if text else type(error).__name__)
        return SnapshotError(f"{self.address}{name}: {sanitize(line, 200)}")

    def sizes(self) -> dict[str, int]:
        with self._explained():
            # The objects of this folder alone, not of those in it.
            listed = _waited(self._obstore.list_with_delimiter, self._store)["objects"]
            start = self.address.folder
            return {each["path"].removeprefix(start): each["size"] for each in listed}

    def read(self, name: str, start: int, length: int) -> bytes:
        with self._explained(name):
            return bytes(_waited(self._obstore.get_range, self._store, name, start=start, length=length))

    def blocks(self, name: str) -> Iterator[bytes]:
        with self._explained(name):
            size = _waited(self._obstore.head, self._store, name)["size"]
            # Each by a request of its own, as one for all would have to end in time.
            for at in range(0, size, PART):
                length = min(PART, size - at)
                yield bytes(_waited(self._obstore.get_range, self._patient, name, start=at, length=length))

    def create(self, name: str, data: bytes) -> bool:
        with self._explained(name):
            try:
                _waited(self._obstore.put, self._store, name, data, mode="create")
            except (self._obstore.exceptions.AlreadyExistsError, self._obstore.exceptions.PreconditionError):
                return False
            return True

    def replace(self, name: str, data: bytes) -> None:
        with self._explained(name):
            _waited(self._obstore.put, self._patient, name, data)

    @contextlib.contextmanager
    def upload(self, name: str, expected: int) -> Iterator[Write]:
        part = max(PART, expected // 5000)

        def send(blocks: Iterable[bytes]) -> None:
            self._obstore.put(
                self._patient, name, blocks, chunk_size=part, max_concurrency=_AT_ONCE, use_multipart=True
            )

        sending = _Sending(send)
        try:
            yield sending.write
            sending.finish()
        except BaseException as error:
            sending.abandon()
            if isinstance(error, (self._obstore.exceptions.BaseError, OSError, ValueError)):
                raise self._error(error, name) from None
            raise

    def delete(self, name: str) -> None:
        with self._explained(name), contextlib.suppress(FileNotFoundError):
            _waited(self._obstore.delete, self._store, name)


_CREDENTIALS = "check the credentials that the tools of this cloud use, such as AWS_PROFILE"
_ERRORS = (
    # What is in the answer, what that means, what to do.
    (r"^(NoSuchBucket|ContainerNotFound)$", "the bucket {bucket} does not exist",
     "create it, or correct the address"),
    (r"^(RequestTimeTooSkewed|RequestExpired)$", "the server refuses this machine's time", "set the clock"),
    (r"^(InvalidAccessKeyId|SignatureDoesNotMatch|InvalidToken|ExpiredToken|AuthenticationFailed)$",
     "the credentials are refused ({code})", _CREDENTIALS),
    (r"^(AccessDenied|AllAccessDisabled|Authorization(Permission|Failure|Resource)\w*)$|lacked the necessary",
     "not permitted ({code})", "the account must list, read, write and delete objects there"),
    (r"^(PermanentRedirect|AuthorizationHeaderMalformed|IllegalLocationConstraintException)$",
     "the bucket {bucket} is in another region", "set AWS_REGION"),
    (r"^(XMinioStorageFull|QuotaExceeded|InsufficientStorage)\w*$", "the storage is full ({code})",
     "free some space"),
    (r"^(NoSuchKey|BlobNotFound)$|^Object at location .* not found", "there is no such object",
     "etcdtui snapshot list shows those that are there"),
    (r"^IncompleteBody$", "the storage did not take all of it ({code})", "its disk may be full"),
    (r"^InvalidRange$", "the object is empty or incomplete", "use another one"),
    (r"HTTP client error: builder error", "there are no usable CA certificates",
     "install ca-certificates, and check AWS_CA_BUNDLE"),
    (r"HTTP error: error sending request|Connect", "the server cannot be reached",
     "check the network, and AWS_ENDPOINT_URL if it is not Amazon's"),
    (r"(?i)timed? ?out", "the server does not answer in time", "try again"),
)  # fmt: skip


def _waited(function: Callable[..., Any], *args: Any, **options: Any) -> Any:
    """Return what a function returns that runs in a thread: Ctrl+C works while the network hangs."""
    found: list[tuple[Any, BaseException | None]] = []

    def run() -> None:
        try:
            found.append((function(*args, **options), None))
        except BaseException as error:  # noqa: BLE001  # raised again below
            found.append((None, error))

    thread = threading.Thread(target=run, name="etcdtui-storage", daemon=True)
    thread.start()
    while thread.is_alive():
        thread.join(0.5)
    value, error = found[0]
    if error is not None:
        raise error
    return value


class _Sending:
    """Hands an object over to a thread that sends it, for the same reason."""

    def __init__(self, send: Callable[[Iterable[bytes]], None]) -> None:
        self._send = send
        self._blocks: queue.Queue[bytes | None] = queue.Queue(4)
        self._waiting = bytearray()
        self._abandoned = False
        self._error: BaseException | None = None
        self._thread = threading.Thread(target=self._run, name="etcdtui-upload", daemon=True)
        self._thread.start()

    def _run(self) -> None:
        try:
            self._send(self._taken())
        except BaseException as error:  # noqa: BLE001  # raised again where the object is written
            self._error = error

    def _taken(self) -> Iterator[bytes]:
        while (block := self._blocks.get()) is not None:
            yield block
        if self._abandoned:
            raise ValueError("abandoned")

    def write(self, block: bytes) -> None:
        """Take the next part. Raises what sending has raised."""
        self._waiting += block
        if len(self._waiting) >= _BLOCK:
            self._put(bytes(self._waiting))
            self._waiting.clear()

    def _put(self, block: bytes | None) -> None:
        while self._thread.is_alive():
            with contextlib.suppress(queue.Full):
                self._blocks.put(block, timeout=0.5)
                return
        if self._error is not None:
            raise self._error

    def finish(self) -> None:
        """Wait until all of it is there. Raises what sending has raised."""
        if self._waiting:
            self._put(bytes(self._waiting))
        self._put(None)
        while self._thread.is_alive():
            self._thread.join(0.5)
        if self._error is not None:
            raise self._error

    def abandon(self) -> None:
        """End it so that no object is made; wait a moment for the parts to be deleted."""
        self._abandoned = True
        while self._thread.is_alive():
            try:
                self._blocks.put_nowait(None)
                break
            except queue.Full:
                with contextlib.suppress(queue.Empty):
                    self._blocks.get_nowait()
        self._thread.join(5)

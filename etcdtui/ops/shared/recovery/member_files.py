"""Finds a member's files in a directory, in an archive or on a node, and an etcd that can replay them."""

import contextlib
import hashlib
import itertools
import re
import tempfile
from collections.abc import Iterator, Mapping, Sequence
from pathlib import Path, PurePosixPath

from etcdtui import paths
from etcdtui.debug_log import suppress
from etcdtui.errors import EtcdtuiError, NodeError, UsageError, file_errors, os_errors
from etcdtui.etcd.salvage.rescue import MemberFiles
from etcdtui.etcd.salvage.scratch import ScratchEtcd
from etcdtui.etcd.storage.archive import DAMAGED_ARCHIVE, GZIP, Archive, TooLargeError
from etcdtui.model.releases.versions import minor_version, version_key
from etcdtui.model.text import sanitize
from etcdtui.ops.shared.backups import encryption, snapshots
from etcdtui.providers.local.binaries import find_releases
from etcdtui.providers.offline.data_dir import DATABASE, DataFiles, download
from etcdtui.providers.offline.scratch_etcd import on_this_machine
from etcdtui.providers.parts.nodes import Data

_MAX_FILES = 100_000
"""Limit for the databases, WAL files and raft snapshots in an archive."""
_ETCD_FILE = re.compile(rb"(?!\._)(.*\.)?db|[0-9a-f]{16}-[0-9a-f]{16}\.(wal|snap)")
"""Other software has ``.wal`` and ``.snap`` files too. macOS adds a "._" file for each file."""
_MAX_NAME_BYTES = 4096


@contextlib.contextmanager
def work_directory(parent: Path) -> Iterator[Path]:
    """Yield a private temporary directory. It is not in /tmp, which is often small and in memory."""
    with os_errors(UsageError, f"{parent}: cannot be written"):
        parent.mkdir(parents=True, exist_ok=True, mode=0o700)
        directory = tempfile.TemporaryDirectory(prefix=".etcdtui-salvage-", dir=parent)
    with directory:
        yield Path(directory.name)


def find_files(path: Path, wal_dir: Path | None = None) -> MemberFiles:
    """Return the files of a data directory, given that directory, a directory in it, or a database file."""
    with file_errors(UsageError, "cannot be read"):
        folder = (path.parent if path.is_file() else path).resolve()
        if (path / "member").is_dir():
            member = path / "member"
        elif folder.name in ("snap", "wal"):
            member = folder.parent
        else:
            member = path

        is_database = path.is_file() and path.suffix not in (".wal", ".snap")
        database = path if is_database else member / DATABASE

        directory = wal_dir or member / "wal"
        wal = sorted(directory.iterdir()) if wal_dir or directory.is_dir() else []
        wal = [file for file in wal if file.suffix == ".wal" and file.is_file()]
        raft_snapshots = [file for file in member.glob("snap/*.snap") if file.is_file()]

        # Unlike `exists`, this reports a missing permission.
        with suppress(FileNotFoundError, NotADirectoryError):
            database.stat()

    if not wal and not database.is_file():
        raise UsageError(
            f"{path}: has neither member/snap/db nor a WAL file", "specify an etcd data directory"
        )
    return MemberFiles(database, wal, raft_snapshots)


def copy_files(files: DataFiles, member: Path, *patterns: str) -> MemberFiles:
    """Copy a node's files to a directory on this machine; see `download`. Raises NodeError if it has none."""
    if not download(files, member, *patterns):
        raise NodeError(f"{sanitize(files.path)} holds no data")
    return MemberFiles(
        member / DATABASE, sorted(member.glob("wal/*.wal")), sorted(member.glob("snap/*.snap"))
    )


def fingerprint(listing: Mapping[str, tuple[int, int]], wal: Sequence[Path]) -> str:
    """Return a digest of a node's files that changes with every write.

    Modification times have only seconds, so the digest includes the last WAL file, which gets every write.

    Args:
        listing: the result of `DataFiles.list`, from before the files were copied.
        wal: the copies of the WAL files, in order.
    """
    digest = hashlib.sha256(repr(sorted(listing.items())).encode())
    if wal:
        for block in snapshots.blocks(wal[-1]):
            digest.update(block)
    return digest.hexdigest()


def current_fingerprint(files: DataFiles, work: Path) -> str:
    """Return the `fingerprint` of a node. Only its last WAL file is copied, to `work`."""
    listing = files.list()
    wal_names = sorted(name for name in listing if name.startswith("wal/"))
    download(files, work, *wal_names[-1:])
    return fingerprint(listing, list(work.glob("wal/*.wal")))


def unpacked(path: Path, member: Path) -> Path:
    """Unpack a tar archive or a gzip file into an empty directory and return that; return any other path.

    Raises UsageError for an archive that is damaged, ambiguous, too large or of another kind.
    """
    try:
        if not path.is_file():
            return path

        with path.open("rb") as stream:
            head = stream.read(64)
        if head.startswith(encryption.MAGIC):
            raise UsageError(f"{path}: the file is encrypted", "decrypt it first with `age --decrypt`")

        for name in ("snap", "wal"):
            (member / name).mkdir()
        with contextlib.closing(Archive(path, head)) as archive:
            if archive.is_tar():
                _unpack_tar(path, archive, member)
                return member
            if head.startswith(GZIP):
                archive.decompress(member / DATABASE)
                return member
    except (TooLargeError, MemoryError) as error:
        reason = str(error) or "out of memory"
        hint = "unpack only etcd's data, and salvage that directory"
        raise UsageError(f"{path}: the archive is too large: {reason}", hint) from None
    except DAMAGED_ARCHIVE as error:
        hint = "copy it again, or unpack its readable part and salvage that directory"
        raise UsageError(f"{path}: the archive is damaged: {sanitize(str(error), 200)}", hint) from None
    except OSError as error:
        raise UsageError(f"{error.filename or path}: {error.strerror or error}") from None

    snapshots.refuse_compressed(path, head)
    return path


def _unpack_tar(path: Path, archive: Archive, member: Path) -> None:
    """Unpack one member's files, ignoring their paths."""
    files = dict[PurePosixPath, int]()
    numbers = itertools.count(1)
    for text, offset in archive.files():
        basename_start = text.rfind(b"/") + 1
        if len(text) <= _MAX_NAME_BYTES and _ETCD_FILE.fullmatch(text, basename_start):
            files[PurePosixPath(text.decode(errors="replace"))] = offset
            if next(numbers) > _MAX_FILES:
                raise TooLargeError(f"it has more than {_MAX_FILES:,} databases, WAL files and .snap files")

    wal = [name for name in files if name.suffix == ".wal"]
    databases = (
        [name for name in files if name.match(DATABASE)]
        or [name for name in files if name.name == "db"]
        or [name for name in files if name.suffix == ".db" and not wal]
    )

    wal_directories = list({name.parent for name in wal})
    for found in (databases, wal_directories):
        if len(found) > 1:
            names = sanitize(", ".join(sorted(map(str, found))), 200)
            raise UsageError(f"{path}: the archive has several members: {names}", "unpack it, and name one")
    if not databases and not wal:
        raise UsageError(f"{path}: the archive has no etcd database or WAL", "unpack it, and name the file")

    for name in sorted(files, key=files.__getitem__):
        if name in databases:
            archive.extract(files[name], member / DATABASE)
        elif name.suffix in (".wal", ".snap"):
            archive.extract(files[name], member / name.suffix[1:] / name.name)


def local_etcd(version: str) -> ScratchEtcd:
    """Return the newest etcd of a minor version on this machine, or of any version. Raises NodeError."""
    minor = minor_version(version)
    binaries = [b for b in find_releases(paths.cache_dir()) if not minor or minor_version(b.version) == minor]
    if not binaries:
        wanted = f"etcd {minor[0]}.{minor[1]}" if minor else "etcd"
        raise NodeError(f"no {wanted} is on PATH")

    binary = max(binaries, key=lambda binary: (binary.version == version, version_key(binary.version)))
    return on_this_machine(binary.path, binary.version)


def node_etcd(data: Data, node: str, version: str) -> ScratchEtcd:
    """Return a node's etcd. A local one of the same version is preferred, because it needs no transfer.

    Args:
        version: the cluster version, for a node whose etcd cannot be run.
    """
    try:
        on_node = data.scratch_etcd(node)
    except EtcdtuiError:
        with suppress(NodeError):
            if version:
                return local_etcd(version)
        raise

    with suppress(NodeError):
        local = local_etcd(on_node.version)
        if local.version == on_node.version:
            return local
    return on_node
